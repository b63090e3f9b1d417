/// A ``RenumberedCluster`` as an ``AdviceFollower`` works on it.
///
/// It kills the command that the scenario wants killed, and checks each claim of success.
final class AdvisedRenumbering<Cluster: RenumberedCluster>: AdvisedCluster {
  private let scenario: RenumberingScenario
  private let cluster: Cluster
  private let wanted: String

  /// The step in which the next command is killed; nil once a command has begun its steps.
  private var fatalStep: Int?
  private var hasArrived = false

  /// The number of commands that were meant to change something.
  private(set) var commandCount = 0
  private var refusalCount = 0

  /// The faults that were left by commands which have succeeded.
  private(set) var untruths: [String] = []
  private(set) var transcript: [String] = []

  init(_ scenario: RenumberingScenario, on cluster: Cluster, wanting wanted: String) {
    self.scenario = scenario
    self.cluster = cluster
    self.wanted = wanted
    fatalStep = scenario.killedStep
  }

  /// Runs commands as if they were joined by `&&`; there must be at least one.
  func run(all commands: [TypedCommand]) throws -> AdviceFollower.Reply {
    var reply = try run(commands[0])
    for command in commands.dropFirst() where reply.status == 0 { reply = try run(command) }
    return reply
  }

  // MARK: AdvisedCluster

  /// Only one session is played, so it leaves out the commands that merely show more details.
  func canRun(_ command: TypedCommand) -> Bool {
    command.isOurs && !command.isInquiry && !hasArrived
  }

  func run(_ command: TypedCommand) throws -> AdviceFollower.Reply {
    let reply = try cluster.run(command, killedInStep: command.isInquiry ? nil : fatalStep)
    transcript.append(
      "\n\(command)\n\(reply.output)(\(reply.status.map { "exit \($0)" } ?? "killed"))")
    if command.isInquiry { return reply }

    commandCount += 1
    if reply.isRefusal { refusalCount += 1 }
    let wasKilled = reply.status == nil && fatalStep != nil
    if wasKilled || reply.status == 0 { fatalStep = nil }
    if reply.status == 0 { untruths += try scenario.untruths(ofSuccess: command, cluster) }
    hasArrived = try shortfalls().isEmpty
    guard wasKilled, !hasArrived else { return reply }
    if scenario.repeatsCommand { return try run(command) }
    // The terminal is gone, with all that the command had printed.
    return .init(to: command, status: nil, output: "")
  }

  /// Each command that is not refused counts as a change, because a killed one's steps can't be seen.
  ///
  /// A circle shows in the ``commandCount``.
  func state() -> AnyHashable { commandCount - refusalCount }

  func faults() throws -> [String] { try cluster.faults() }
  func shortfalls() throws -> [String] { try scenario.differences(of: cluster, from: wanted) }

  /// The machines keep their new addresses, and a dead one stays dead.
  func presence(of cause: NamedCause, seenFrom desk: String) -> CausePresence { .permanent }
  func fix(_ causes: [NamedCause], seenFrom desk: String) {}

  func reconnectUnpluggedNode(stopsFirst: (String) -> Bool) -> [Loss]? { nil }

  /// ssh reaches all living machines, and together they have quorum.
  func runningPeers(outsidePartitionOf desk: String) -> [String] {
    scenario.living.map { cluster.machineNames[$0] }.filter { $0 != desk }
  }

  /// If the machines have several unused networks in common, only the user knows the right one.
  ///
  /// After a refusal, only a choice between two quorate partitions, or a dead node, is a reason to
  /// override anything.
  func fillingPlaceholders(in output: String, on desk: String) -> String {
    let justified =
      (scenario.hasTwoNode ? ["quorum"] : []) + (scenario.dead == nil ? [] : ["members"])
    return output.replacing("NETWORK", with: scenario.otherNetwork(cluster.prefix))
      .replacing(/(?:to override:|add) --force ([a-z-]+)/) { hint in
        justified.contains(String(hint.1)) ? hint.0 : ""
      }
  }
}
