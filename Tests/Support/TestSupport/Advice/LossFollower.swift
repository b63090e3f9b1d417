/// The machines that are left after a ``NodeLoss``.
public protocol SurvivingCluster {
  var survivors: [String] { get }

  /// Runs a command, and waits until the daemons have settled.
  func run(_ command: TypedCommand) throws -> AdviceFollower.Reply

  /// Stops all survivors, boots them, and waits until the daemons have settled.
  func coldStart() throws

  /// Returns the quorum as the daemons show it.
  func quorum() throws -> SurvivorQuorum

  /// Returns the content of corosync.conf on each survivor.
  func files() throws -> [String]
}

/// An operator who knows that the absent machines are lost for good, and types only what `doctor`
/// prints.
public struct LossFollower<Cluster: SurvivingCluster> {
  private let cluster: Cluster
  private var transcript: [String] = []

  /// The commands that were typed, apart from `doctor`.
  public private(set) var commands: [TypedCommand] = []

  public init(on cluster: Cluster) { self.cluster = cluster }

  /// Follows the advice until `doctor` is content, also after a cold start; throws ``LossFailure``.
  public mutating func recover() throws {
    // At most, the nodes go one at a time, and then the device.
    for _ in 0..<6 {
      let report = try enter(doctor)
      if report.status == 0 { return try requireLastingQuorum() }
      let offer = nextStep(in: report)
      if offer.isEmpty { throw failure(.stranded) }
      for command in offer { try type(command) }
    }
    throw failure(.circle)
  }

  /// Types a command, which must succeed, and must not cost quorum.
  public mutating func type(_ command: TypedCommand) throws {
    let before = try cluster.quorum()
    let reply = try enter(command)
    commands.append(command)
    guard reply.status == 0 else { throw failure(.refused) }
    let after = try cluster.quorum()
    if before.isQuorate, !after.isQuorate { throw failure(.lostQuorum) }
    guard after.lossCount > before.lossCount else { return }
    guard before.hasDeviceVotes, !after.hasDeviceVotes else { throw failure(.needlessInstant) }
    let isAnnounced = reply.output.contains(/warning: .*lose quorum for an instant/)
    guard isAnnounced else { throw failure(.unannouncedInstant) }
  }

  /// Throws unless the cluster is quorate and sound, now and after a cold start.
  public mutating func requireLastingQuorum() throws {
    let hasRunTimeVotes = try cluster.files().contains { $0.contains(/votes: 0|expected_votes/) }
    if hasRunTimeVotes { throw failure(.runTimeVotesWritten) }
    try requireSoundCluster()
    transcript.append("(cold start)")
    try cluster.coldStart()
    try requireSoundCluster()
  }

  private var doctor: TypedCommand {
    TypedCommand("corosync-edit doctor", on: cluster.survivors[0])
  }

  private mutating func requireSoundCluster() throws {
    let report = try enter(doctor)
    guard report.status == 0, try cluster.quorum().isQuorate else { throw failure(.notLasting) }
  }

  /// Returns the first step without a condition, or else the steps for machines that are lost.
  private func nextStep(in report: AdviceFollower.Reply) -> [TypedCommand] {
    let lines = report.output.split(separator: "\n")
    let usual = lines.prefix { !$0.hasPrefix("only if ") }
    let offers = PrintedAdvice.offers(
      in: usual.joined(separator: "\n"), of: report.command, isCauseFixed: false)
    let possible = offers.first { offer in
      offer.allSatisfy { !$0.isInquiry && cluster.survivors.contains($0.node) }
    }
    return possible ?? lines.dropFirst(usual.count).flatMap(commands(inLine:))
  }

  private func commands(inLine line: Substring) -> [TypedCommand] {
    // The indented lines are risks.
    if line.hasPrefix(" ") { return [] }
    let pattern = /(?<each>on each surviving node)?: (?<command>corosync-[^;]*)/
    return line.matches(of: pattern).flatMap { match in
      let nodes = match.each == nil ? [doctor.node] : cluster.survivors
      return nodes.map { TypedCommand(match.command, on: $0) }
    }
  }

  private mutating func enter(_ command: TypedCommand) throws -> AdviceFollower.Reply {
    let reply = try cluster.run(command)
    transcript += ["\(command)", reply.output, "(exit \(reply.status ?? -1))"]
    return reply
  }

  private func failure(_ flaw: LossFailure.Flaw) -> LossFailure {
    LossFailure(flaw: flaw, transcript: transcript)
  }
}

/// The quorum of a ``SurvivingCluster``.
public struct SurvivorQuorum: Sendable {
  /// True if all survivors are quorate.
  public let isQuorate: Bool

  /// True if a quorum device adds to their votes.
  let hasDeviceVotes: Bool

  /// The number of times that their daemons have lost quorum, even for an instant.
  public let lossCount: Int

  public init(isQuorate: Bool, hasDeviceVotes: Bool, lossCount: Int) {
    self.isQuorate = isQuorate
    self.hasDeviceVotes = hasDeviceVotes
    self.lossCount = lossCount
  }
}

/// A flaw of the advice after a ``NodeLoss``, and the session that has ended with it.
public struct LossFailure: Error, CustomStringConvertible {
  public enum Flaw: String, Sendable {
    case stranded = "doctor finds a fault, and prints no command"
    case circle = "the advice does not end"
    case refused = "an advised command fails"
    case lostQuorum = "an advised command ends the quorum"
    case needlessInstant = "quorum is lost for an instant, and not with the device's last vote"
    case unannouncedInstant = "quorum is lost for an instant without a warning"
    case runTimeVotesWritten = "votes that were set at run time are in a file"
    case notLasting = "the cluster lacks quorum in the end, or doctor finds a fault"
  }

  public let flaw: Flaw
  let transcript: [String]

  public var description: String { ([flaw.rawValue] + transcript).joined(separator: "\n") }
}
