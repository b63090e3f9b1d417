/// The ``VotesJumpHazard`` of a change whose removed nodes will have been stopped before it is made.
enum VotesJumpAfterStopHazard: HazardRule {
  static let ids = VotesJumpHazard.ids
  static let kind = VotesJumpHazard.kind

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let staying = subject.new.nodeIDs
    let cluster = subject.cluster.map { now in
      ClusterState(
        localNode: now.localNode, loadedVersion: now.loadedVersion,
        members: now.members.filter { staying.contains($0.id) },
        links: now.links.filter { staying.contains($0.peer) }, quorum: now.quorum)
    }
    return VotesJumpHazard.hazards(
      of: HazardSubject(
        from: subject.old, to: subject.new, cluster: cluster, host: subject.host,
        options: subject.options))
  }
}

extension HazardRuleSet {
  /// These rules for a change whose removed nodes will have been stopped before it is made.
  package var afterStopOfRemovedNodes: HazardRuleSet {
    HazardRuleSet(
      without([.memberRemoved]).rules.map { rule in
        rule.ids == VotesJumpHazard.ids ? VotesJumpAfterStopHazard.self : rule
      })
  }
}
