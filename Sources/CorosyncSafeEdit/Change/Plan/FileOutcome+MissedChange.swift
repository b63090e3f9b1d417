import CorosyncConf
import CorosyncStore

extension PreparedEdit {
  /// The task for the nodes that are not members; empty if all are, or if they can rejoin as they are.
  var tasksForAbsentNodes: [ShownPlan.Tasks] {
    guard let state, live.version != candidate.version else { return [] }
    return tasks(forNodesThatMiss: (live, candidate), in: state)
  }

  fileprivate func tasks(
    forNodesThatMiss change: (old: Configuration, new: Configuration), in state: ClusterState,
    besides supplied: [String] = []
  ) -> [ShownPlan.Tasks] {
    // A renumbering has its own advice for absent nodes, and a removed node can repair nothing.
    guard !delivery.isOfRenumbering, change.new.node(state.localNode) != nil else { return [] }
    let missed = MissedChange(
      from: change.old, to: change.new, in: state, isOfProxmox: live.document.isOfProxmox == true,
      besides: supplied + stoppedNodes.recipients)
    return missed.map { [$0.tasks] } ?? []
  }
}

extension FileOutcome {
  /// The task for the nodes that were not members during a change that was undone or given up.
  ///
  /// A rollback raises the `config_version`, so these nodes are left with an old file all the same.
  package var tasksAfterFailure: [ShownPlan.Tasks] {
    guard let (last, old, left) = abandonedChange, let state = last.state,
      let version = last.version, version != old.version, let new = left.withVersion(version)
    else { return [] }
    // A node that was lost during the change rolls back by itself.
    let formerMembers = old.nodes(in: last.edit.state?.joinedIDs ?? []).map(\.label)
    return last.edit.tasks(forNodesThatMiss: (old, new), in: state, besides: formerMembers)
  }

  /// The last reload, the first content, and the one that is left; nil if the change has succeeded,
  /// or has steps left, which the nodes will miss too.
  private var abandonedChange: (last: EditOutcome, old: Configuration, left: Configuration)? {
    switch self {
    case .single(let outcome):
      guard case .rolledBack = outcome.result else { return nil }
      return (outcome, outcome.edit.live, outcome.edit.live)
    case .series(let outcome):
      switch outcome.ending {
      case .completed: guard outcome.position == 0 else { return nil }
      case .rolledBackUnconfirmed: break
      default: guard outcome.wasDiscarded else { return nil }
      }
      let contents = outcome.series.contents
      guard let last = outcome.lastStep, contents.indices.contains(outcome.position) else {
        return nil
      }
      return (
        last, Configuration(Document(contents[0])),
        Configuration(Document(contents[outcome.position]))
      )
    }
  }
}

extension ReadsLocalNode {
  /// Returns the task for the nodes that are not members at the end of a change.
  func tasksForAbsentNodes(
    afterChanging old: Configuration, to new: Configuration, besides supplied: [String]
  ) -> [ShownPlan.Tasks] {
    // Without an answer of corosync, no node is known to be absent.
    guard let state = try? clusterState() else { return [] }
    let missed = MissedChange(
      from: old, to: new, in: state, isOfProxmox: store.isOfProxmox, besides: supplied)
    return missed.map { [$0.tasks] } ?? []
  }
}
