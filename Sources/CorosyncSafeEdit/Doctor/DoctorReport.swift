import CorosyncConf

/// The problems that the ``Doctor`` has found; encodes as the JSON of `corosync-edit doctor`.
public struct DoctorReport: Sendable, Encodable {
  /// A problem of one machine, with its solution.
  public struct Finding: Sendable, Encodable, CustomStringConvertible {
    /// The node with the problem; nil for this machine, and for a problem between nodes.
    public let node: String?
    var cause: Cause

    /// The names of the nodes that a problem of the network hits; empty for other problems.
    var concerned: Set<String> = []

    /// The name of the kind of problem, such as `key-differs`; `cause` in JSON.
    public var id: String { cause.kind.rawValue }

    /// True if corosync can't run, or can't join the others, while the problem exists.
    public var isBlocking: Bool { cause.kind.isBlocking }

    /// The command lines that solve the problem, in this order; empty if none does.
    public var commands: [String] { cause.commands.map(\.description) }

    /// The machine on which to run the commands; nil for this one.
    public var commandsOn: String? { cause.isRepairable ? nil : cause.place ?? node }

    /// True if the problem is that a member can't be checked.
    package var isNotChecked: Bool { cause.kind == .notAsked }

    /// True if the cluster is not whole and quorate while the problem exists.
    var isFatal: Bool {
      let kinds: [Cause.Kind] = [
        .notQuorate, .waitsForAll, .pmxcfsStopped, .pmxcfsDead, .pmxcfsLocal, .pmxcfsNotJoined,
      ]
      return !cause.isNote && (isBlocking || kinds.contains(cause.kind))
    }

    private var severity: String {
      if cause.isNote { return "note" }
      return isBlocking ? "error" : "warning"
    }

    /// The commands or the advice, as one clause; nil if there is neither.
    var remedy: String? {
      if commands.isEmpty { return cause.advice }
      let place = commandsOn.map { " on \(escaped($0))" } ?? ""
      return "run\(place): \(ShellCommand(inOrder: cause.commands))"
    }

    private var headline: String { "\(severity): \(problem)" }

    /// The message, with the name of its node.
    var problem: String {
      // The message of a problem of the network names its nodes.
      let subject = concerned.isEmpty ? node.map { "\(escaped($0)): " } : nil
      return "\(subject ?? "")\(cause.message)"
    }

    /// The problem and what to do about it, as one line.
    public var description: String { headline + (remedy.map { "; \($0)" } ?? "") }

    /// The problem, and below it what to do.
    package var lines: [String] {
      guard let remedy else { return [headline] }
      return [headline, commands.isEmpty ? "  hint: \(remedy)" : "  \(remedy)"]
    }

    /// Encodes the finding as an element of `causes`.
    public func encode(to encoder: any Encoder) throws {
      let json: JSONObject = [
        "node": node, "cause": id, "severity": severity, "message": cause.message,
        "commands": commands, "commandsOn": commandsOn,
        "advice": commands.isEmpty ? cause.advice : nil,
        "risks": cause.risks.isEmpty ? nil : cause.risks,
        "nodes": concerned.isEmpty ? nil : concerned.sorted(),
      ]
      try json.encode(to: encoder)
    }
  }

  /// The problems, the most important first; empty if there are none.
  ///
  /// A node that should have been examined and could not be asked is a problem, too.
  public internal(set) var causes: [Finding]

  /// The things that are worth knowing, and are no problems.
  package internal(set) var notes: [Finding]

  /// The machines that could not be asked, except those that are offline.
  public let notAsked: [UnreachableNode]

  /// Those of the machines in ``notAsked`` about which no cause says anything.
  package var unmentioned: [UnreachableNode] {
    let mentioned = Set(causes.compactMap(\.node) + causes.flatMap(\.cause.unreachedNodes))
    return notAsked.filter { !mentioned.contains($0.label) }
  }

  /// The subjects of the checks that were made on all machines, and found no problem.
  package let soundSubjects: [String]

  /// The number of machines that were checked, without those that did not answer.
  package let machineCount: Int

  /// The incidents in the past; nil if they were not asked for.
  package let history: PastIncidentsReport?

  /// What `doctor --fix` would do; nil if it has nothing to do or to ask.
  package internal(set) var plan: RepairPlan?

  /// The repair if the ``plan`` discards an edit that a command of the ``causes`` would finish.
  var repairToDiscardEdit: RepairCommand?

  /// The advice to discard that edit; empty if the ``plan`` discards none.
  package var linesToDiscardEdit: [String] {
    guard let repair = repairToDiscardEdit else { return [] }
    return ["to discard the edit instead: \(repair.line)"] + repair.risks.map { "  \($0)" }
  }

  /// The risks of the `--force` options in the ``causes``, one line each.
  package var risks: [String] { causes.flatMap(\.cause.risks).uniqued() }

  init(
    _ findings: [Finding], notAsked: [UnreachableNode], soundSubjects: [String], machineCount: Int,
    history: PastIncidentsReport?
  ) {
    causes = findings.filter { !$0.cause.isNote }.sorted { $0.cause.kind < $1.cause.kind }
    notes = findings.filter(\.cause.isNote)
    let away = Set(findings.filter { $0.cause.kind == .machineAway }.map(\.node))
    self.notAsked = notAsked.filter { !away.contains($0.label) }
    self.soundSubjects = soundSubjects
    self.machineCount = machineCount
    self.history = history
  }

  /// Encodes the report with the fields `healthy`, `causes`, `notes`, `right`, `notAsked` and `plan`.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "healthy": causes.isEmpty, "causes": causes, "notes": notes, "right": soundSubjects,
      "notAsked": notAsked.map { ["node": $0.label, "reason": $0.reason] }, "history": history,
      "plan": plan,
    ]
    try json.encode(to: encoder)
  }
}
