import CorosyncConf

/// The result of a repair, from a survey of the machines after its last step.
///
/// Its JSON is that of `corosync-edit doctor --fix`; `corosync-edit-json(8)` describes it.
public struct RepairOutcome: Sendable {
  /// The result of a repair.
  public enum Result: String, Encodable, Sendable {
    /// The cluster was whole, and nothing was changed.
    case healthy
    /// The cluster is whole now.
    case repaired
    /// A fault remains; ``RepairOutcome/remaining`` and ``RepairOutcome/reasons`` name it.
    case incomplete
    /// Nothing was changed, because the caller has to name one of ``RepairOutcome/choices``.
    case needsChoice = "needs-choice"
    /// There is something to repair, and nothing was changed.
    case dryRun = "dry-run"
  }

  /// An edit that was written but never loaded, and that the repair has replaced.
  public struct SavedEdit: Encodable, Sendable {
    /// The node on which the edit is saved.
    public let node: String

    /// The path of the saved file.
    public let path: String

    /// The command that applies the edit as an ordinary change, to be run on ``node``.
    public let command: String

    /// The risk of each `--force` in the ``command``, one clause each.
    package var risks: [String] = []

    private enum CodingKeys: CodingKey { case node, path, command }
  }

  /// The result of the repair.
  public internal(set) var result: Result

  /// The faults that the repair can't correct, the most important first.
  public internal(set) var remaining: [DoctorReport.Finding]

  /// What worked before the repair and no longer does: quorum, members and resources; one clause each.
  public internal(set) var losses: [String] = []

  /// What the repair has achieved, one clause each.
  var gains: [String] = []

  /// True if all nodes are members of one quorate partition, and run the same file.
  ///
  /// The nodes that a move has left out don't count.
  var isWhole = false

  /// Those of the ``reasons`` that say why Pacemaker has to wait for absent nodes.
  var deferredStarts: [Objection] = []

  /// False if the machines could not be surveyed after the last step.
  var isChecked = true

  /// The steps that failed.
  public internal(set) var reasons: [Objection] = []

  /// The edits that the repair has saved for the user to apply.
  public internal(set) var savedEdits: [SavedEdit] = []

  /// The paths of the copies of all that was replaced, by the names of their nodes.
  public internal(set) var backups: [String: [String]] = [:]

  package let plan: RepairPlan

  /// The faults before the repair, as `doctor` lists them.
  var causes: [DoctorReport.Finding] = []

  /// The one thing to do about the ``remaining`` faults.
  package private(set) var next = NextStep()

  /// The machines as they were seen last.
  var machines: [JobOutcome.Machine] = []

  /// The nodes between whose configurations the caller has to choose; empty if there is no choice.
  public var choices: [String] { plan.choices }

  /// True if the plan stops nodes that have quorum, or costs them their quorum for a while.
  public var interruptsQuorum: Bool { plan.interruptsQuorum }

  /// The result as one clause.
  public var summary: String {
    let version = plan.target?.file.configVersion.map { "config_version \($0)" }
    let count = plan.target?.file.nodes.count ?? 0
    let nodes =
      switch count {
      case 1: "the node runs"
      case 2: "both nodes are members and run"
      default: "all \(count) nodes are members and run"
      }
    let state = "\(nodes) \(version ?? "the same configuration")"
    return switch result {
    case .healthy: "nothing to repair: \(state)"
    case .repaired: "repaired: \(state)"
    case .incomplete where !isChecked: "incomplete: the result of the repair could not be checked"
    case .incomplete where plan.hasWork: "incomplete: \(balance.joined(separator: "; "))"
    case .incomplete: "nothing was changed: the remaining faults need manual work"
    case .needsChoice: "nothing was changed: choose a node with --from"
    case .dryRun: "dry run: nothing was changed"
    }
  }

  /// Returns this outcome with a next step, unless nothing is left to do.
  func followed(by next: NextStep) -> RepairOutcome {
    let hasFault = remaining.contains { !$0.cause.isNote }
    guard hasFault || result == .needsChoice else { return self }
    var outcome = self
    outcome.next = next
    // A failure of the repair may have a cause that the survey afterwards does not show.
    if case .nothing = next.action { outcome.next.action = .byHand(obstacles: []) }
    outcome.remaining = remaining.map { $0.solved(by: next) }
    return outcome
  }

  /// What an incomplete repair has lost, has achieved and has left, one clause each.
  private var balance: [String] {
    var clauses = losses + gains
    if !reasons.isEmpty {
      clauses.append("\(counted(reasons.count, "step")) failed")
    } else if gains.isEmpty {
      clauses.append("the planned steps were carried out")
    }
    let faults = remaining.count { !$0.cause.isNote }
    if faults > 0 { clauses.append(counted(faults, "fault remains", "faults remain")) }
    return clauses
  }
}

extension RepairOutcome: Encodable {
  /// Encodes the outcome as the JSON of `corosync-edit doctor --fix`.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "result": result, "summary": summary, "plan": plan, "choices": choices,
      "remaining": remaining, "reasons": reasons.map(\.description), "savedEdits": savedEdits,
      "backups": backups, "losses": losses, "causes": causes, "next": next,
    ]
    try json.encode(to: encoder)
  }
}

extension RepairOutcome {
  init(_ result: Result, _ plan: RepairPlan, _ findings: [DoctorReport.Finding], _ survey: Survey) {
    // The second sort is stable, so findings of the same priority stay in the order of their kinds.
    let byKind = findings.sorted { $0.cause.kind < $1.cause.kind }
    self.init(result: result, remaining: byKind.sorted { $0.priority < $1.priority }, plan: plan)
    let reached = survey.machines.map { machine in
      JobOutcome.Machine(
        name: machine.label, isReached: true, configVersion: machine.state.cluster?.version)
    }
    let unreached = survey.unreachable.map { machine in
      JobOutcome.Machine(name: machine.label, isReached: false, configVersion: nil)
    }
    machines = reached + unreached
  }

  /// The failed steps and the faults that keep the cluster from being whole.
  var objections: [Objection] {
    losses.map { Objection(message: $0) } + reasons
      + remaining.filter(\.isFatal).map { Objection($0) }
  }
}

extension DoctorReport.Finding {
  /// The order in which to deal with remaining faults; later ones often follow from earlier ones.
  fileprivate enum Priority: Comparable {
    case network, machine, absence, consequence, warning
  }

  fileprivate var priority: Priority {
    if cause.has(.ofNetwork) || cause.kind == .addressTaken { return .network }
    if cause.has(.ofUnaskedMachine) { return .absence }
    guard isFatal || cause.has(.costsDeviceVote) else { return .warning }
    let needsManualWork = isBlocking && !cause.isRepairable && cause.kind != .fileDiffers
    return needsManualWork ? .machine : .consequence
  }
}

extension Objection {
  /// Describes a cause that `doctor` has found; that is no check, so the objection has no id.
  init(_ finding: DoctorReport.Finding) {
    // The message of a problem that several nodes share says itself whom it concerns.
    let node = finding.concerned.isEmpty ? finding.node : nil
    self.init(node: node ?? "", message: finding.cause.message, advice: finding.remedy ?? "")
  }
}
