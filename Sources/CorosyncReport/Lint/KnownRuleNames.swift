package import CorosyncConf

/// The names of rules that a user may write: those in ``LintRules``, and a program's own.
package struct KnownRuleNames: Sendable {
  private let own: [RuleID]
  private var acceptsAll = false

  package init(own: [RuleID] = []) { self.own = own }

  /// Accepts any name, for readers of settings that check no rules.
  static var unchecked: KnownRuleNames {
    var names = KnownRuleNames()
    names.acceptsAll = true
    return names
  }

  func contains(_ id: RuleID) -> Bool { acceptsAll || LintRules.isKnown(id) || own.contains(id) }

  /// The end of a message about an unknown name; empty if no rule has a similar name.
  func suggestion(for name: String) -> String {
    Catalogue.nearest(to: name, in: (LintRules.ids + own).lazy.map(\.rawValue)).first
      .map { "; did you mean \"\($0)\"?" } ?? ""
  }

  /// The message about the first name that no rule has; nil if all are known.
  package func mistake(among names: [String]) -> String? {
    names.first { !contains(RuleID(rawValue: $0)) }
      .map { "there is no rule \"\(escaped($0))\"\(suggestion(for: $0))" }
  }
}
