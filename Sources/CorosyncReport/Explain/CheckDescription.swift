package import CorosyncConf

/// The meaning of a check whose name a refusal or a note prints in brackets.
///
/// `explain` prints these texts, and corosync-edit-checks(8) is generated from them.
package struct CheckDescription: Sendable {
  package let id: RuleID

  /// What the check finds, why that matters, and what to do: whole sentences.
  package let meaning: String

  package init(_ id: RuleID, _ meaning: String) {
    self.id = id
    self.meaning = meaning
  }
}
