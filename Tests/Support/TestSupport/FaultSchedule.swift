public import Testing

/// One fault at one moment of a change, with its end; a real cluster and the simulation try each.
///
/// The first of three nodes makes the change. A request to the second node is held back until the
/// other nodes have carried theirs out. Then the fault strikes, and the request goes on its way. The
/// fault lasts for ``aftermath`` seconds after the command has ended. Then stopped daemons are
/// started, and `recover` runs on the first node.
public struct FaultSchedule: Sendable, CustomTestStringConvertible {
  /// A request of the protocol between the nodes, by its name there.
  public enum Request: String, Sendable {
    case stage = "StageChange"
    case place = "PlaceChange"
    case prove = "VerifyLoad"
    case stand = "CommitChange"
    case close = "CloseChange"
  }

  /// Something that happens to the program of the user, or to the second node.
  public enum Fault: String, Sendable {
    case killedProgram = "the program is killed"
    case interruption = "the user types Ctrl-C"
    case killedAgent = "the agent is killed"
    case killedDaemon = "corosync is killed"
    case readOnlyDisk = "the disk becomes read-only"
    case cutCable = "the cable is cut"
    case powerLoss = "the power fails"
  }

  /// The result that the user is told.
  public enum Told: Sendable { case nothing, verified, notWritten, rolledBack, uncertain }

  /// The content that all nodes have and run in the end, by the increase of its `config_version`.
  public enum Content: Int, Sendable { case old, new, rollback }

  public struct End: Sendable, Hashable {
    public let told: Told
    public let content: Content?

    public init(_ told: Told, _ content: Content?) { (self.told, self.content) = (told, content) }
  }

  public static let aftermath = 12

  public let fault: Fault
  public let request: Request
  public let end: End

  public var testDescription: String { "\(fault.rawValue) before \(request)" }

  /// The bytes by which the request is recognized in a message.
  public var mark: String { "\"kind\":\"\(request.rawValue)\"" }

  private init(_ fault: Fault, before request: Request, _ told: Told, _ content: Content) {
    (self.fault, self.request, end) = (fault, request, End(told, content))
  }

  /// The schedules whose fault strikes while the other nodes have the new file.
  public static let oneOfEachKind = all.filter { $0.request == .place }

  /// All schedules whose end does not depend on which program is faster.
  public static let all = [
    FaultSchedule(.killedProgram, before: .stage, .nothing, .old),
    FaultSchedule(.killedProgram, before: .place, .nothing, .rollback),
    FaultSchedule(.killedProgram, before: .prove, .nothing, .new),
    FaultSchedule(.killedProgram, before: .stand, .nothing, .new),
    FaultSchedule(.killedProgram, before: .close, .nothing, .new),
    FaultSchedule(.interruption, before: .stage, .rolledBack, .old),
    FaultSchedule(.interruption, before: .place, .rolledBack, .old),
    FaultSchedule(.interruption, before: .prove, .rolledBack, .rollback),
    FaultSchedule(.interruption, before: .stand, .verified, .new),
    FaultSchedule(.interruption, before: .close, .verified, .new),
    FaultSchedule(.killedAgent, before: .stage, .notWritten, .old),
    FaultSchedule(.killedAgent, before: .place, .rolledBack, .rollback),
    FaultSchedule(.killedAgent, before: .prove, .rolledBack, .rollback),
    FaultSchedule(.killedAgent, before: .stand, .uncertain, .new),
    FaultSchedule(.killedAgent, before: .close, .verified, .new),
    FaultSchedule(.killedDaemon, before: .stage, .notWritten, .old),
    FaultSchedule(.killedDaemon, before: .place, .uncertain, .rollback),
    FaultSchedule(.killedDaemon, before: .prove, .uncertain, .rollback),
    FaultSchedule(.killedDaemon, before: .close, .verified, .new),
    FaultSchedule(.readOnlyDisk, before: .stage, .notWritten, .old),
    FaultSchedule(.readOnlyDisk, before: .place, .rolledBack, .old),
    FaultSchedule(.readOnlyDisk, before: .prove, .uncertain, .new),
    FaultSchedule(.readOnlyDisk, before: .stand, .uncertain, .new),
    FaultSchedule(.readOnlyDisk, before: .close, .verified, .new),
    FaultSchedule(.cutCable, before: .stage, .notWritten, .old),
    FaultSchedule(.cutCable, before: .place, .rolledBack, .rollback),
    FaultSchedule(.cutCable, before: .prove, .rolledBack, .rollback),
    FaultSchedule(.cutCable, before: .stand, .uncertain, .rollback),
    FaultSchedule(.cutCable, before: .close, .verified, .new),
    FaultSchedule(.powerLoss, before: .stage, .notWritten, .old),
    FaultSchedule(.powerLoss, before: .place, .rolledBack, .rollback),
    FaultSchedule(.powerLoss, before: .prove, .rolledBack, .rollback),
    FaultSchedule(.powerLoss, before: .close, .verified, .new),
  ]
}
