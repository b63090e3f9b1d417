import CorosyncConf

/// The host names in `ringX_addr`, as this node resolves them and as its daemon uses them.
extension ReadsLocalNode {
  /// Returns the names of a running file for which this node's daemon refuses a reload.
  func outdatedNames(in file: Configuration) throws(SafeEditError) -> [NodeLocation] {
    guard file.hasHostNames else { return [] }
    return unreliableNames(in: file, try clusterState()).filter(\.isOutdated)
  }

  /// Returns the names of a running file for which some member may refuse a reload.
  func unreliableNames(in file: Configuration, _ state: ClusterState?) -> [NodeLocation] {
    let state = state?.addingOfflineNodes(of: file, from: cluster)
    return file.unreliableNames(in: state, localNode.host?.resolver)
  }

  /// Returns members with the addresses in use in place of names for which no name server answers.
  ///
  /// Without these addresses, ssh could not reach the nodes while DNS is down.
  func pinningUnansweredNames(of nodes: [Node]) -> [Node] {
    guard nodes.contains(where: { !$0.hostNames.isEmpty }), let resolver = localNode.host?.resolver,
      let live = try? liveConfiguration(), let state = try? clusterState()
    else { return nodes }
    let unanswered = live.locations(in: state, resolver).filter { location in
      location.isName && resolver.answer(for: location.written) == .noAnswer
    }
    if unanswered.isEmpty { return nodes }
    let pinned = live.pinning(unanswered)
    return nodes.map { pinned.node($0.id?.value) ?? $0 }
  }

  /// Returns the addresses that a change writes in place of such names, by these names.
  func namesPinned(from old: Configuration, to new: Configuration, _ state: ClusterState?)
    -> [String: String]
  {
    let state = state?.addingOfflineNodes(of: old, from: cluster)
    return old.names(pinnedIn: new, state, localNode.host?.resolver)
  }
}

extension Objection {
  /// Creates the objection to a host name that no longer resolves to the address in use.
  init(outdated name: NodeLocation, so consequence: String) {
    self.init(
      id: RuleID.linkAddressChanged.rawValue,
      message: "\(name.discrepancy) on link \(name.link), so \(consequence)",
      referral: Referral("for the command that settles this"))
  }
}

extension NodeLocation {
  /// How an outdated host name differs from the address in use, as one clause.
  var discrepancy: String {
    let now = agreedAddress.map { "resolves to \($0)" } ?? "does not resolve"
    let used = list(inUse.filter { $0 != agreedAddress }.map(\.description))
    return "\"\(redacted(written))\" \(now), but corosync uses \(used)"
  }
}
