package import CorosyncConf
package import CorosyncRuntime
import CorosyncStore

/// A change of the votes that the running cluster expects.
package struct ExpectedVotesSetter {
  /// The result of setting the number.
  package enum Outcome {
    /// This node uses the number, and has quorum.
    case done(QuorumStatus)
    /// corosync refused the number.
    case refused
    /// corosync took the number, but this node has no quorum; nil if it does not use the number.
    case uncertain(QuorumStatus?)
  }

  private static let limit = LocalDaemonProcess.askLimit

  /// The number to set: the one that the user gave, or more if the daemon would raise it anyway.
  package let votes: UInt32
  package let before: QuorumStatus
  package let check: ExpectedVotesPreflight

  /// The change without which the quorum would not last; nil if none is needed or possible.
  package let removal: LostNodeRemoval?
  private let runtime: any ClusterRuntime

  /// Checks a number; nil if corosync runs without a quorum provider.
  package static func prepare(
    _ wanted: UInt32, configuration: Configuration, on runtime: any ClusterRuntime,
    resourceManager: String?
  ) throws(RuntimeError) -> ExpectedVotesSetter? {
    guard let status = try runtime.quorumStatus(within: limit) else { return nil }
    let votes = wanted < status.totalVotes ? wanted : max(wanted, status.rescue.leastExpected)
    let state = try runtime.state(within: limit)
    let removal = LostNodeRemoval(ofOfflineNodesIn: state, from: configuration)
      .flatMap { $0.isNeededForQuorum && $0.isAccepted ? $0 : nil }
    let check = ExpectedVotesPreflight(
      votes, status: status, members: state.joinedIDs, settings: QuorumSettings(configuration),
      manager: resourceManager)
    return ExpectedVotesSetter(
      votes: votes, before: status, check: check, removal: removal, runtime: runtime)
  }

  package var isDone: Bool {
    before.isQuorate && before.highestExpectedVotes == votes && before.expectedVotes == votes
  }

  /// True if the members and votes are still those that were checked, as they may not be after a question.
  package func isCurrent() throws(RuntimeError) -> Bool {
    try runtime.quorumStatus(within: Self.limit) == before
  }

  /// Sets the number, and waits until this node uses it.
  package func carryOut() throws(RuntimeError) -> Outcome {
    guard try runtime.setExpectedVotes(votes, within: Self.limit) else { return .refused }
    let status = try waitUntilSeen()
    if let status, status.isQuorate { return .done(status) }
    return .uncertain(status)
  }

  /// Waits until this node has the new expected votes, and the quorum that follows from them.
  ///
  /// The quorum changes a moment later, on all nodes together. If the time is up before that, the
  /// result is the last status with the new expected votes, or nil if there was none.
  private func waitUntilSeen() throws(RuntimeError) -> QuorumStatus? {
    let deadline = runtime.clock.uptime() + Self.limit
    var seen: QuorumStatus?
    while runtime.clock.uptime() < deadline {
      if let status = try runtime.quorumStatus(within: Self.limit),
        status.expectedVotes == votes, status.highestExpectedVotes == votes
      {
        if status.quorum == check.shownQuorum, status.isQuorate { return status }
        seen = status
      }
      runtime.rest(for: .milliseconds(50))
    }
    return seen
  }
}
