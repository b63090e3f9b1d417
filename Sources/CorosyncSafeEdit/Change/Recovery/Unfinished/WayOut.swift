package import CorosyncConf

/// A command that ends unfinished work, or shows how to end it.
package struct WayOut: Hashable, Sendable {
  package enum Action: Sendable {
    // For a change that waits for confirmation.
    case confirm, rollBack

    /// Completes a single change if the cluster runs it, and rolls it back otherwise.
    case settle

    // For the steps of a series or a job.
    case resume, undoSteps

    /// Closes the record, and leaves the file as it is.
    case keep

    case repeatRepair, diagnose, verify
  }

  /// What has to be true before the command is typed; the raw value begins the advice.
  package enum Condition: String, Sendable {
    case causeIsFixed = "when the cause is fixed"
    case otherAdviceIsFollowed = "afterwards"
    case offlineNodesAreOff = "once the offline nodes are powered off"
    case noProgress = "if that makes no progress for a few minutes"
  }

  let action: Action

  /// Nil if the command can be typed now.
  var condition: Condition?

  /// The overrides that the user has given before, and that are still needed.
  var keptOverrides: Set<String> = []

  /// The objections that have to be overridden besides, one for each check.
  var overrides: [Objection] = []

  /// The machine on which to run the command; nil for this one.
  var place: CommandPlace?

  package init(_ action: Action, if condition: Condition? = nil) {
    self.action = action
    self.condition = condition
  }

  /// Creates the way to confirm or roll back a change despite some objections.
  init(_ action: Action, despite objections: [Objection]) {
    let mayHaveRival = objections.contains { $0.id == ExpectedVotesPreflight.otherPartition }
    self.init(action, if: mayHaveRival ? .offlineNodesAreOff : nil)
    overrides = objections
  }

  /// The command without any `--force`.
  package var plainCommand: ShellCommand {
    switch action {
    case .confirm: "corosync-edit confirm"
    case .rollBack: "corosync-edit rollback"
    case .settle, .resume: "corosync-edit recover"
    case .undoSteps: "corosync-edit recover --back"
    case .keep: "corosync-edit recover --keep"
    case .repeatRepair: "corosync-edit doctor --fix"
    case .diagnose: "corosync-edit doctor"
    case .verify: "corosync-edit verify"
    }
  }

  var command: ShellCommand {
    plainCommand.forcing(keptOverrides.union(overrides.map(\.id)).sorted())
  }

  var purpose: String {
    switch action {
    case .confirm: "to keep the change"
    case .rollBack: "to roll it back now"
    case .settle: "to complete or roll back the change"
    case .resume: "to continue"
    case .undoSteps: "to roll back"
    case .keep: "to keep the current state"
    case .repeatRepair: "to try again"
    case .diagnose: "to find the next step"
    case .verify: "to check the result"
    }
  }

  /// The condition and the purpose.
  var lead: String { [condition?.rawValue, purpose].compactMap(\.self).joined(separator: ", ") }

  /// The ``lead`` and the command, as one clause.
  package var clause: String {
    guard let place else { return "\(lead): \(here: command)" }
    return "\(lead), \(place.advice(toRun: command))"
  }

  /// The risk of each new `--force`, one clause each.
  package var risks: [String] {
    overrides.map { "risk of --force \($0.id): \($0.risk.isEmpty ? $0.message : $0.risk)" }
  }

  /// The ``clause``, and below it the risks.
  package var lines: [String] { [clause] + risks.map { "  \($0)" } }
}

extension WayOut: Encodable {
  package func encode(to encoder: any Encoder) throws {
    let shell = place.map { $0.shell ?? .plain } ?? .here
    let json: JSONObject = [
      "command": shell.line(command), "commandOn": place?.name, "purpose": purpose,
      "condition": condition?.rawValue, "risks": risks,
    ]
    try json.encode(to: encoder)
  }
}
