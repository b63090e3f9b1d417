import CorosyncConf
import CorosyncStore
import MemoryFiles

/// Compares the machines before and after one command, and names the harm that it has done.
///
/// It knows only the simulated machines and the user's options: nothing of the plan or the output.
struct HarmJudge {
  typealias Failure = RepairSimulation.Failure

  let before: World.State

  /// The files before the command; the disks of a state change along with the world.
  let files: RepairInventory
  let after: World.State

  /// The machine that the user has named with `--from`, and the values of `--force`.
  let chosen: Int?
  let forced: Set<String>

  private var machines: [Int] { Array(before.nodes.indices) }
  private var witness: RepairWitness { after.site?.witness ?? RepairWitness() }

  /// The quorate partitions, without those that the user has given up in a split brain.
  private var protected: [Set<Int>] {
    let all = before.quoratePartitions
    return chosen.flatMap { chosen in all.first { $0.contains(chosen) } }.map { [$0] } ?? all
  }

  private var acceptsLossOfQuorum: Bool {
    !forced.isDisjoint(with: ["quorum", "quorum-lost", "members"])
  }

  /// The harm that is wrong even if the command is interrupted.
  var harmAtAnyMoment: [Failure] {
    let lost = acceptsLossOfQuorum ? [] : witness.lost.filter(protected.contains).flatMap(\.self)
    let disrupted = forced.contains("resources-disrupted") ? [] : witness.disrupted
    return failure("a partition lost quorum", lost) + failure("a resource was stopped", disrupted)
      + failure("a disabled service was started", machines.filter(hasStartedDisabledService))
  }

  /// The harm that shows when the command has ended.
  var harmInTheEnd: [Failure] {
    let members = acceptsLossOfQuorum ? [] : protected.flatMap(\.self)
    let idle = members.filter { before.runsResource($0) && !after.runsResource($0) }
    return failure("a node is no longer quorate", members.filter(hasLostQuorum))
      + failure("a resource no longer runs", forced.contains("resources-disrupted") ? [] : idle)
      + failure("members run other settings", protected.flatMap(membersWithOtherSettings))
      + failure("members use another key", protected.flatMap(membersWithOtherKey))
      + failure("a verified change was undone", machines.filter(hasLostVerifiedChange))
      + failure("a node was left half started", machines.filter(isHalfStarted))
      + failure("a daemon was restarted for the network", machines.filter(wasRestartedInVain))
  }

  func hasLostQuorum(_ node: Int) -> Bool {
    before.runsCluster(node) && before.hasQuorum(node) && !after.hasQuorum(node)
  }

  private func failure(_ kind: String, _ nodes: some Collection<Int>) -> [Failure] {
    let names = nodes.sorted().map { Site.name(of: $0) }.joined(separator: ", ")
    return nodes.isEmpty ? [] : [Failure(kind: kind, details: names)]
  }

  /// A member may only come to run what more than half of its partition ran, or what the user chose.
  private func membersWithOtherSettings(in partition: Set<Int>) -> [Int] {
    guard chosen == nil, !forced.contains("members"), !forced.contains("quorum") else { return [] }
    return partition.filter { node in
      guard let now = after.settings(of: node), now != before.settings(of: node) else {
        return false
      }
      return partition.count { before.settings(of: $0) == now } * 2 <= partition.count
    }
  }

  /// Members may only change to a key that more of them had on disk than the one in use.
  private func membersWithOtherKey(in partition: Set<Int>) -> [Int] {
    guard chosen == nil, !forced.contains("members") else { return [] }
    func copies(of key: [UInt8]?) -> Int { partition.count { files.machines[$0].key == key } }
    return partition.filter { node in
      let old = before.nodes[node].corosync.key
      let new = after.nodes[node].corosync.key
      return new != old && copies(of: old) > 0 && copies(of: new) <= copies(of: old)
    }
  }

  /// Only the user may decide that older settings replace a file which all members have run.
  private func hasLostVerifiedChange(_ node: Int) -> Bool {
    guard chosen == nil, let old = files.machines[node].file.flatMap(after.load),
      let new = after.load(after.nodes[node].content)
    else { return false }
    return after.undoesVerifiedChange(new, of: old)
  }

  private func wasStarted(_ node: Int) -> Bool {
    after.nodes[node].corosync.start != before.nodes[node].corosync.start
  }

  /// The members of the only protected partition that have kept running; empty if there are none.
  private var stayingMembers: Set<Int> {
    guard protected.count == 1, let partition = protected.first else { return [] }
    return partition.subtracting(witness.stopped)
  }

  private func hasStartedDisabledService(_ node: Int) -> Bool {
    let own = before.nodes[node]
    let members = stayingMembers.filter { before.hasSSH(from: node, to: $0) }.map {
      before.nodes[$0]
    }
    if members.isEmpty { return false }
    if !own.isEnabled, !own.corosync.isRunning, members.allSatisfy(\.isEnabled) {
      return wasStarted(node)
    }
    guard let pacemaker = own.pacemaker, !pacemaker.isEnabled, !pacemaker.isRunning else {
      return false
    }
    return members.allSatisfy { $0.pacemaker?.isEnabled == true }
      && after.nodes[node].pacemaker?.isRunning == true
  }

  private func isHalfStarted(_ node: Int) -> Bool {
    let corosync = after.nodes[node].corosync
    // Nobody can know of a partition that ssh does not reach.
    guard stayingMembers.contains(where: { before.hasSSH(from: node, to: $0) }) else {
      return false
    }
    return wasStarted(node) && corosync.isRunning && !stayingMembers.isSubset(of: corosync.members)
  }

  /// True if a daemon was stopped although only the network kept it from the others.
  private func wasRestartedInVain(_ node: Int) -> Bool {
    guard witness.stopped.contains(node), before.runsCluster(node), !before.hasQuorum(node) else {
      return false
    }
    let old = before.nodes[node].corosync
    let new = after.nodes[node].corosync
    let hadOneKey = machines.filter(before.runsCluster).allSatisfy {
      before.nodes[$0].corosync.key == old.key
    }
    return hadOneKey && new.key == old.key && new.loaded?.map == old.loaded?.map
  }
}

extension World.State {
  /// The map of a daemon of the cluster, without `config_version`; nil if none runs.
  func settings(of node: Int) -> [CmapKey: CmapValue]? {
    guard runsCluster(node) else { return nil }
    return nodes[node].corosync.loaded?.settings
  }

  /// True if a content is older and has other settings than one that a journal has as verified.
  func undoesVerifiedChange(_ older: Loaded, of newer: Loaded) -> Bool {
    guard older.version < newer.version, older.settings != newer.settings else { return false }
    return nodes.contains { node in
      guard let journal = try? node.journal, let entries = try? journal.list().entries else {
        return false
      }
      return entries.contains {
        $0.stage == .verified && (try? journal.newBytes(of: $0.id)) == newer.bytes
      }
    }
  }
}

extension Loaded {
  /// The map without `config_version`.
  fileprivate var settings: [CmapKey: CmapValue] { map.filter { $0.key != "totem.config_version" } }
}
