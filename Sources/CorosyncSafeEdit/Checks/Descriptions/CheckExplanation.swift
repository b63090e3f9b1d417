package import CorosyncConf
package import CorosyncReport

/// The explanation of a check, as text or JSON.
package struct CheckExplanation: Sendable {
  private let check: CheckDescription
  private let group: CheckGroup

  /// The names of all checks.
  package static var ids: [RuleID] { CheckGroup.allCases.flatMap(\.checks).map(\.id) }

  /// Finds a check; nil if none has this name.
  package init?(_ id: RuleID) {
    for group in CheckGroup.allCases {
      guard let check = group.checks.first(where: { $0.id == id }) else { continue }
      self.check = check
      self.group = group
      return
    }
    return nil
  }

  package var json: JSONObject {
    ["check": check.id.rawValue, "meaning": check.meaning, "isForcible": group.isForcible]
  }

  package var lines: [String] { [heading, "", check.meaning, "", effect] }

  /// Returns the lines that follow the description of a rule with the same name.
  package func lines(after rule: RuleDescription) -> [String] {
    rule.finds == check.meaning ? [heading, "", effect] : lines
  }

  private var heading: String { "\(check.id): check of a change" }

  private var effect: String {
    switch group {
    case .notes: "This is a note, which does not block the change."
    case .refusedByReload: "corosync would reject the reload, so --force can't override this check."
    case .preconditions: "This check can't be overridden."
    case .runningCluster, .harmfulReload, .stoppingCorosync, .separation, .others:
      "If the refusal offers it, \"--force \(check.id)\" overrides this check."
    }
  }
}
