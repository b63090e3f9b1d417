import CorosyncConf

/// The problems that the ``Doctor`` has found; encodes as the JSON of `corosync-edit doctor`.
public struct DoctorReport: Sendable, Encodable {
  /// A problem of one machine, with its solution.
  public struct Finding: Sendable, Encodable, CustomStringConvertible {
    /// The node with the problem; nil for this machine, and for a problem between nodes.
    public fileprivate(set) var node: String?
    var cause: Cause

    /// The names of the nodes that share the problem, as on a network; empty if it is one node's.
    var concerned: Set<String> = []

    /// The labels of all machines that have the problem, if it is listed once for several.
    var sharers: Set<String> = []

    /// The ``subjects`` if they don't follow from ``node``.
    var namedSubjects: [String]?

    /// The labels that precede the message in the text; a message about the network names its own.
    var subjects: [String] {
      if let namedSubjects { return namedSubjects }
      guard let node, concerned.isEmpty else { return [] }
      return [node]
    }

    /// The commands of the next step if that solves the problem; several are alternatives.
    var steps: [AdvisedStep] = []

    /// The one of the ``steps`` that needs no choice by the user; nil if there is none.
    var usualStep: AdvisedStep?

    /// The labels of the machines that have the problem; empty if it is one of the whole cluster.
    var machines: Set<String> { concerned.union(sharers).union([node].compactMap(\.self)) }

    /// The name of the kind of problem, such as `key-differs`; `cause` in JSON.
    public var id: String { cause.kind.rawValue }

    /// True if corosync can't run, or can't join the others, while the problem exists.
    public var isBlocking: Bool { cause.has(.blocksJoin) }

    /// The command lines that solve the problem, in this order; empty if none does.
    public var commands: [String] {
      (usualStep.map { [$0.line] } ?? cause.commands).map(\.description)
    }

    /// The machine on which to run the commands; nil for this one.
    public var commandsOn: String? {
      if let usualStep { return usualStep.node }
      if cause.isRepairable { return nil }
      return cause.place ?? node
    }

    /// True if the problem is that a member can't be checked.
    package var isNotChecked: Bool { cause.kind == .notAsked }

    /// True if the cluster is not whole and quorate while the problem exists.
    var isFatal: Bool {
      if cause.isNote { return false }
      return isBlocking || cause.has(.costsQuorum) || cause.has(.costsPmxcfs)
    }

    var severity: String {
      if cause.isNote { return "note" }
      return isBlocking ? "error" : "warning"
    }

    /// The solution if there are no ``commands``, as one clause.
    private var advice: String {
      let clauses = [cause.advice].compactMap(\.self) + steps.map(\.clause)
      guard clauses.isEmpty else { return clauses.joined(separator: "; or, ") }
      return "deal with the other faults first, and then run: \(here: "corosync-edit doctor")"
    }

    /// The way to fix the problem by hand, as a line below it; nil if there is none.
    func hint(on node: String?) -> String? {
      if cause.commands.isEmpty { return cause.advice.map { "hint: \($0)" } }
      let place = (cause.place ?? node).map { " on \(escaped($0))" } ?? ""
      return "run\(place): \(ShellCommand(inOrder: cause.commands))"
    }

    /// The commands or the advice, as one clause; nil for a note that has neither.
    var remedy: String? {
      if let usualStep { return usualStep.clause }
      if !cause.commands.isEmpty { return hint(on: node) }
      let hasSolution = cause.advice != nil || !steps.isEmpty
      if cause.isNote, !hasSolution { return nil }
      return advice
    }

    private var headline: String { "\(severity): \(problem)" }

    /// The message, with the name of its node.
    var problem: String {
      // The message of a problem of the network names its nodes.
      guard let node, concerned.isEmpty else { return cause.message }
      return "\(escaped(node)): \(cause.message)"
    }

    /// The problem and what to do about it, as one line.
    public var description: String { headline + (remedy.map { "; \($0)" } ?? "") }

    /// Returns this finding with the commands of the next step, if that solves it.
    func solved(by next: NextStep) -> Finding {
      var finding = self
      if next.solved.contains(cause) {
        finding.steps = next.steps
        finding.usualStep = next.usualStep
      } else if cause.lastResort != nil, let lastResort = next.lastResort {
        finding.steps = [lastResort]
      }
      return finding
    }

    /// Returns this finding as it is printed on the machine `here`, for which nil then stands.
    func seen(from here: String?) -> Finding {
      var finding = self
      // The subjects are fixed first, because they depend on the node.
      finding.namedSubjects = subjects
      if node == here { finding.node = nil }
      if node == here, cause.place == here { finding.cause.place = nil }
      return finding
    }

    /// Encodes the finding as an element of `causes`.
    public func encode(to encoder: any Encoder) throws {
      let risks = (usualStep.map { [$0] } ?? steps).flatMap(\.risks)
      let nodes = concerned.union(sharers)
      let listedRisks = risks.isEmpty ? nil : risks
      let listedNodes = nodes.isEmpty ? nil : nodes.sorted()
      let advice = commands.isEmpty ? remedy : nil
      let json: JSONObject = [
        "node": node, "cause": id, "severity": severity, "message": cause.message,
        "commands": commands, "commandsOn": commandsOn, "advice": advice, "risks": listedRisks,
        "nodes": listedNodes,
      ]
      try json.encode(to: encoder)
    }
  }

  /// The problems, the most important first; empty if there are none.
  ///
  /// A node that should have been examined and could not be asked is a problem, too.
  public internal(set) var causes: [Finding]

  /// The quorum and the missing nodes in one line; nil if no machine knows a cluster.
  package internal(set) var summary: String?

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

  /// The one thing to do now.
  package let next: NextStep

  /// True if the ``next`` step is to carry out the ``plan``, or to answer its question.
  package var isPlanNext: Bool {
    next.steps.contains { $0.work == .repair } && !next.steps.contains { $0.work == .edit }
  }

  init(
    _ findings: [Finding], next: NextStep, notAsked: [UnreachableNode], soundSubjects: [String],
    machineCount: Int, history: PastIncidentsReport?
  ) {
    self.next = next
    causes = findings.filter { !$0.cause.isNote }.sorted { $0.cause.kind < $1.cause.kind }
    notes = findings.filter(\.cause.isNote)
    let away = Set(findings.filter { $0.cause.kind == .machineAway }.map(\.node))
    self.notAsked = notAsked.filter { !away.contains($0.label) }
    self.soundSubjects = soundSubjects
    self.machineCount = machineCount
    self.history = history
  }

  /// Encodes the report as `corosync-edit-json(8)` describes it.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "healthy": causes.isEmpty, "causes": causes, "notes": notes, "right": soundSubjects,
      "notAsked": notAsked.map { ["node": $0.label, "reason": $0.reason] }, "history": history,
      "plan": plan, "next": next,
      "unfinished": (causes + notes).lazy.compactMap(\.cause.work).first?.json,
    ]
    try json.encode(to: encoder)
  }
}
