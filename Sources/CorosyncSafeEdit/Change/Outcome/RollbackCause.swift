import CorosyncConf
import CorosyncStore

/// The reason why the guards have rolled back a change that waited for confirmation.
package enum RollbackCause: Sendable {
  case deadline

  /// Somebody has asked for it.
  case request

  /// It came early, but a fault may have started it.
  case unknown

  /// The most seconds by which the deadlines of the nodes differ, since each node sets its own.
  private static let spread = 10

  /// Tells the cause at the moment when the rollback is noticed; a guard does not record it.
  ///
  /// `before` is the cluster when the change began to wait.
  init(
    of entry: JournalEntry?, since before: ClusterState?, in now: ClusterState?, at time: UTCTime
  ) {
    guard let entry, let deadline = entry.deadline else {
      self = .unknown
      return
    }
    if time.seconds(until: deadline) <= Self.spread {
      self = .deadline
      return
    }
    guard let before, let now else {
      self = .unknown
      return
    }
    // Beside a fault, another guard may have acted by itself.
    let isWhole = now.joinedIDs.isSuperset(of: before.joinedIDs) && now.quorum?.isQuorate != false
    self = isWhole && entry.holdReasons == nil ? .request : .unknown
  }

  /// The cause as one clause.
  package var clause: String {
    switch self {
    case .deadline: "the change was not confirmed in time"
    case .request: "somebody requested the rollback before the deadline"
    case .unknown: "the change was not confirmed"
    }
  }
}
