import CorosyncConf

/// The problems that the ``Doctor`` has found; encodes as the JSON of `corosync-edit doctor`.
public struct DoctorReport: Sendable, Encodable {
  /// A problem of one machine, with its solution.
  public struct Finding: Sendable, Encodable, CustomStringConvertible {
    /// The node with the problem; nil for this machine.
    public let node: String?
    let cause: Cause

    /// The name of the kind of problem, such as `key-differs`; `cause` in JSON.
    public var id: String { cause.kind.rawValue }

    /// True if corosync can't run, or can't join the others, while the problem exists.
    public var isBlocking: Bool { cause.kind.isBlocking }

    /// The command lines that solve the problem, in this order; empty if none does.
    public var commands: [String] { cause.commands.map(\.description) }

    /// The machine on which to run the commands; nil for this one.
    public var commandsOn: String? { cause.place ?? node }

    private var severity: String { isBlocking ? "error" : "warning" }

    /// The problem and what to do about it, as one line.
    public var description: String {
      let place = commandsOn.map { " on \(escaped($0))" } ?? ""
      let step =
        commands.isEmpty
        ? cause.advice.map { "; \($0)" } ?? ""
        : "; type\(place): \(ShellCommand(inOrder: cause.commands))"
      return "\(severity): \(node.map { "\(escaped($0)): " } ?? "")\(cause.message)\(step)"
    }

    /// Encodes the finding as an element of `causes`.
    public func encode(to encoder: any Encoder) throws {
      let json: JSONObject = [
        "node": node, "cause": id, "severity": severity, "message": cause.message,
        "commands": commands, "commandsOn": commandsOn,
        "advice": commands.isEmpty ? cause.advice : nil,
      ]
      try json.encode(to: encoder)
    }
  }

  /// The problems, the most important first; empty if there are none.
  public private(set) var causes: [Finding] = []

  /// The machines that could not be asked, except those with a problem in ``causes``.
  public internal(set) var notAsked: [UnreachableNode] = []

  /// The subjects of the checks that found no problem on any machine.
  package private(set) var soundSubjects: [String] = []
  private var faultySubjects: Set<String> = []

  /// The number of machines that were checked, without those that did not answer.
  package private(set) var machineCount = 0

  /// Encodes the report with the fields `healthy`, `causes`, `right` and `notAsked`.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "healthy": causes.isEmpty, "causes": causes, "right": soundSubjects,
      "notAsked": notAsked.map { ["node": $0.label, "reason": $0.reason] },
    ]
    try json.encode(to: encoder)
  }

  mutating func add(_ diagnosis: Diagnosis, of node: String?) {
    // A problem between two machines, or of the whole cluster, is reported once.
    let known = Set(causes.map(\.cause.kind).filter(\.isShared))
    causes += diagnosis.causes.filter { !known.contains($0.kind) }
      .map { Finding(node: node, cause: $0) }
    causes.sort { $0.cause.kind < $1.cause.kind }
    faultySubjects.formUnion(diagnosis.wrong)
    soundSubjects += diagnosis.sound.filter { !soundSubjects.contains($0) }
    soundSubjects.removeAll(where: faultySubjects.contains)
    if !diagnosis.sound.isEmpty { machineCount += 1 }
  }

  /// Removes the findings about links that are explained by a problem at one of their ends.
  ///
  /// `label` is the name of this machine.
  mutating func dropExplainedLinks(seenFrom label: String) {
    let blocked = Set(
      causes.filter { $0.cause.kind.isBlocking && !$0.cause.kind.isOfLink }
        .map { $0.node ?? label })
    causes.removeAll { finding in
      finding.cause.kind.isOfLink
        && [finding.node ?? label, finding.cause.peer].contains { end in
          end.map(blocked.contains) ?? false
        }
    }
  }
}
