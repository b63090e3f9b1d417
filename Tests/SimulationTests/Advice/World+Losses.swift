import CorosyncConf
import TestSupport

/// The judge of what advice has cost; it knows only the simulated machines.
extension World.State {
  /// Returns what was lost since a state in which ``beginWatch()`` was called.
  func losses(since before: World.State) -> [Loss] {
    let witness = site?.witness ?? RepairWitness()
    let members = Set(before.livingQuoratePartitions.joined())
      .subtracting(quoratePartitions.joined()).subtracting(witness.lost.joined())
    var losses = members.sorted().map { Loss.member(Site.name(of: $0)) }
    losses += witness.lost.map { .quorum(of: $0.sorted().map(Site.name(of:))) }
    losses += witness.stoppedResources.sorted().map {
      .resource("service\($0 + 1)", on: Site.name(of: $0))
    }
    let hung = nodes.indices.filter { isPmxcfsHung($0) && !before.isPmxcfsHung($0) }
    return losses + hung.map { .pmxcfs(on: Site.name(of: $0)) }
  }

  /// Returns the members of the only quorate partition that were stopped, and run the same as before.
  func needlessRestarts(since before: World.State) -> [Loss] {
    let partitions = before.livingQuoratePartitions
    guard partitions.count == 1, let stopped = site?.witness.stopped else { return [] }
    return stopped.intersection(partitions[0]).sorted().compactMap { node in
      let former = before.nodes[node].corosync
      let daemon = nodes[node].corosync
      let isSame =
        daemon.isRunning && daemon.loaded?.map == former.loaded?.map && daemon.key == former.key
      return isSame ? .member(Site.name(of: node)) : nil
    }
  }

  /// True if a daemon that a closed port keeps from a running one was started, and is stopped again.
  func hasStartedDaemonBehindFilter(since before: World.State) -> Bool {
    let closedPorts = site?.filters.filter(\.passesPings) ?? []
    return closedPorts.contains { filter in
      let ends = [filter.source, filter.target]
      let wasStoppedAgain = ends.contains { node in
        let daemon = nodes[node].corosync
        return daemon.start != before.nodes[node].corosync.start && !daemon.isRunning
      }
      return wasStoppedAgain && ends.contains(where: runsCluster)
    }
  }

  /// True if a node with another file exchanges packets with some quorate members, but not with all.
  ///
  /// Simulated daemons just leave one node out, while real ones never settle.
  func stallsMembers(_ node: Int) -> Bool {
    guard runsCluster(node) else { return false }
    return quoratePartitions.contains { members in
      let reached = members.filter { accepts($0, node) && accepts(node, $0) }
      let hasOtherFile = reached.contains {
        nodes[$0].corosync.loaded?.map != nodes[node].corosync.loaded?.map
      }
      return !members.contains(node) && hasOtherFile && reached != members
    }
  }

  /// Plugs in all cables of a machine that was taken for dead.
  mutating func reconnect(_ node: Int) {
    guard var machine = site?.machines[node] else { return }
    machine.isDead = false
    machine.hasSSH = true
    for index in machine.nics.indices { machine.nics[index].hasCable = true }
    site?.machines[node] = machine
    site?.filters.removeAll { $0.source == node || $0.target == node }
    schedule(.gather, after: .seconds(2))
    noteChange()
  }
}
