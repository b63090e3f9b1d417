extension QuorumSettings {
  /// True if the failure of one node can cost quorum while the quorum device casts no vote.
  package var needsDeviceToSurviveFailure: Bool {
    guard isVoting, device != nil else { return false }
    // A device excludes the options with which less than a majority is quorate.
    let mostVotes = members.map(\.votes).max() ?? 0
    let needed = QuorumCount.majority(of: count.expectedVotes)
    return Int64(votesOfNodes) - Int64(mostVotes) < Int64(needed)
  }
}
