package import CorosyncConf

extension QuorumCluster {
  /// Simulates one case: `failures` one after another, and then a split into `groups`.
  ///
  /// `reach` has the nodes that see the quorum device; nil for all. With `coldStart` all nodes were
  /// off before. Otherwise the case starts from `live`, or from a whole cluster if that is nil.
  package static func after(
    _ failures: [Set<NodeID>], splitInto groups: [Set<NodeID>]?, device reach: Set<NodeID>?,
    coldStart: Bool, _ settings: QuorumSettings, from live: LiveQuorum? = nil
  ) -> QuorumCluster {
    var cluster: QuorumCluster =
      if coldStart {
        QuorumCluster(settings)
      } else {
        live?.cluster ?? .running(settings)
      }
    var left = live?.state.joinedIDs ?? settings.ids
    for failure in failures {
      left.subtract(failure)
      // With a cold start the failed nodes have never run, so there is nothing to wait for.
      if coldStart { continue }
      cluster.form([left], device: reach)
      if failure != failures.last || groups != nil { cluster.passWindow() }
    }
    if let groups {
      cluster.form(groups.map { $0.intersection(left) }, device: reach)
    } else if coldStart {
      cluster.form([left], device: reach)
    }
    return cluster
  }
}
