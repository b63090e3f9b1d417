import CorosyncConf

extension SurveyedMachine {
  /// True if the machine has only the host name of a node, while another machine is that member.
  ///
  /// A node that has got new addresses looks the same, except that the others have lost it.
  func impersonatesMember(of files: [Configuration], seenBy others: [SurveyedMachine]) -> Bool {
    let isOutsider = !state.isRunning || memberIDs.count == 1
    guard isOutsider, claim(in: files) != .ownAddress,
      let id = files.lazy.compactMap(node).first?.id?.value
    else { return false }
    var witnesses = others.filter(\.canSeeMembers)
    witnesses.prefer(where: \.isQuorate)
    return !witnesses.isEmpty && witnesses.allSatisfy { $0.isInTouch(withPeer: id) }
  }

  /// False for a daemon without a working link, whose membership may be stale.
  private var canSeeMembers: Bool {
    guard runsOwnCluster, let file = running?.configuration else { return false }
    return !workingLinks(in: file).isEmpty
  }

  private func isInTouch(withPeer id: NodeID) -> Bool {
    guard let cluster = state.cluster, id != state.nodeID, memberIDs.contains(id) else {
      return false
    }
    // A node stays a member for seconds after its last link has gone down.
    let downLinks = cluster.downLinks.count { $0.peer == id }
    if downLinks == 0 { return true }
    return running.map { downLinks < $0.configuration.links.count } ?? false
  }
}
