/// Settings that corosync or corosync-qdevice refuses; the messages about them are in the rules.
///
/// Source: the daemon's `votequorum_readconfig`; corosync-qdevice(8).
extension QuorumSettings {
  /// A reason why corosync does not start with the settings.
  ///
  /// A reload still accepts such settings.
  public enum StartFault: Sendable, Hashable {
    /// An option that can't be used with a quorum device; the text is the name of its key.
    case optionWithDevice(String)
    /// `auto_tie_breaker` with `last_man_standing`, if the number of votes is odd and
    /// `wait_for_all` is off.
    case tieBreakerWithLastManStanding
    /// The device has no `votes`, and the daemon can't compute them.
    case deviceVotesMissing
    /// The device's votes leave fewer than two of `expected_votes` for the nodes.
    case deviceVotesTooHigh
  }

  /// All reasons why corosync does not start; empty if it does.
  package var startFaults: [StartFault] {
    guard isVoting else { return [] }
    var faults: [StartFault] = []
    if isTieBreakerOdd && lastManStanding { faults.append(.tieBreakerWithLastManStanding) }
    guard let device else { return faults }
    let options = [
      ("two_node", twoNode), ("last_man_standing", lastManStanding),
      ("auto_tie_breaker", effectiveTieBreaker != .off), ("allow_downscale", allowDownscale),
    ]
    for (name, isOn) in options where isOn { faults.append(.optionWithDevice(name)) }
    if device.votes == nil, !canComputeDeviceVotes { faults.append(.deviceVotesMissing) }
    if let expectedVotes, let votes = device.votes, votes > 0 {
      let leftForNodes = Int32(bitPattern: expectedVotes &- votes)
      if leftForNodes < 2 { faults.append(.deviceVotesTooHigh) }
    }
    return faults
  }

  /// The reason why corosync-qdevice never casts the device's votes.
  enum DeviceFault: Hashable {
    /// corosync-qdevice does not have the model or algorithm.
    case unknown
    /// The algorithm is ffsplit, but the device or a node does not have exactly one vote.
    case ofDeviceVotes, ofNodeVotes
    /// The algorithm is 2nodelms, but there are not exactly two nodes.
    case ofNodeCount
  }

  /// The reason why the device's votes are never cast; nil if they are or if there is no device.
  var deviceFault: DeviceFault? {
    guard let device else { return nil }
    switch device.algorithm {
    case nil: return .unknown
    case .ffsplit where device.votes != 1: return .ofDeviceVotes
    case .ffsplit where members.contains { $0.votes != 1 }: return .ofNodeVotes
    case .twoNodeLMS where members.count != 2: return .ofNodeCount
    default: return nil
    }
  }
}
