import MemoryFiles
import TestSupport

/// What a repair can achieve and what it may ask, judged from the true state of the machines.
///
/// It shares no code with the planner. Where it promises nothing, the repair must still be safe.
struct RepairProspects {
  private let state: World.State

  /// The machines that ssh reaches from the one on which the command runs.
  let reached: Set<Int>

  /// The reached machines that clearly belong to the cluster.
  let own: [Int]

  /// The valid contents of the cluster in the files of these machines.
  let contents: [Loaded]

  /// The key files of these machines.
  let keys: [[UInt8]]

  private var nodes: [Node] { state.nodes }
  private var unreached: [Int] { nodes.indices.filter { !reached.contains($0) } }

  init(_ state: World.State, from desk: Int) {
    self.state = state
    reached = Set(state.nodes.indices.filter { $0 == desk || state.hasSSH(from: desk, to: $0) })
    own = reached.sorted().filter { state.allegiance(of: $0) == .own }
    contents = own.flatMap(state.contentsOfCluster)
    keys = own.compactMap { state.nodes[$0].files.bytes(at: Node.key) }
  }

  // MARK: The end

  /// The machines that must end as members of one quorate partition; empty if none must.
  var promised: Set<Int> {
    let largest = contents.map { connected(by: $0) }.max { $0.count < $1.count } ?? []
    if largest.count == nodes.count, !keys.isEmpty { return largest }
    let partitions = state.quoratePartitions
    if let partition = partitions.first {
      return partitions.count == 1 ? machines(thatCanJoin: partition) : []
    }
    let isMajority = largest.count * 2 > nodes.count
    return isMajority && !keys.isEmpty && !unreached.contains(where: state.runsCluster)
      ? largest : []
  }

  /// Returns the largest set of machines that one link of a content connects, along with `members`.
  private func connected(by content: Loaded, with members: Set<Int> = []) -> Set<Int> {
    let groups = content.links.sorted { $0.key < $1.key }.compactMap { _, link -> Set<Int>? in
      func isOnLink(_ node: Int) -> Bool {
        state.site?.carries(link.addresses[node], at: node) == true
      }
      return members.allSatisfy(isOnLink) ? Set(own.filter(isOnLink)) : nil
    }
    return groups.max { $0.count < $1.count } ?? []
  }

  private func machines(thatCanJoin partition: Set<Int>) -> Set<Int> {
    let daemons = partition.sorted().map { nodes[$0].corosync }
    guard partition.contains(where: own.contains), let running = daemons.first?.loaded,
      contents.contains(where: { $0.bytes == running.bytes }),
      daemons.allSatisfy({ $0.loaded?.bytes == running.bytes }),
      partition.subtracting(own).allSatisfy({ nodes[$0].runsItsFiles })
    else { return [] }
    let joining = connected(by: running, with: partition)
    // A daemon does not reveal its key. Only a reload settles it, and that needs all members.
    let holders = partition.isSubset(of: reached) ? joining : joining.intersection(partition)
    let hasKey = holders.contains { nodes[$0].files.bytes(at: Node.key) == daemons.first?.key }
    return hasKey ? joining : []
  }

  // MARK: Questions

  /// True if more than one file could be meant, so that only the user can choose.
  var isChoiceOpen: Bool {
    let partitions = state.quoratePartitions.filter { !$0.isDisjoint(with: reached) }
    if partitions.count > 1 { return true }
    if let partition = partitions.first { return !isContentClear(in: partition) }
    let running = own.filter(state.runsCluster).compactMap { nodes[$0].corosync.loaded }
    // A newer file that no daemon has loaded does not settle a tie between those that run.
    return [contents + running, running].contains { candidates in
      let most = candidates.map { connected(by: $0).count }.max() ?? 0
      let working = candidates.filter { connected(by: $0).count == most }
      let highest = working.map(\.version).max() ?? 0
      return Set(working.filter { $0.version == highest || $0.version == 0 }.map(\.bytes)).count > 1
    }
  }

  /// True if a file has what a partition runs, apart from members that have missed a reload.
  private func isContentClear(in partition: Set<Int>) -> Bool {
    let members = partition.intersection(reached).map { nodes[$0] }
    let running = members.compactMap(\.corosync.loaded)
    guard let newest = running.max(by: { $0.version < $1.version }),
      contents.contains(where: { $0.bytes == newest.bytes })
    else { return false }
    let others = running.filter { $0.bytes != newest.bytes }
    if others.isEmpty { return true }
    let isMajority = (running.count - others.count) * 2 > partition.count
    return others.allSatisfy { $0.version < newest.version }
      && (isMajority || members.allSatisfy { $0.content == newest.bytes })
  }

  /// True if the risk of an objection exists, as far as the repair can know.
  func hasRisk(_ id: String) -> Bool {
    switch id {
    case "members": own.count < nodes.count
    case "resources-disrupted":
      own.contains { nodes[$0].pacemaker?.isRunning == true && state.hasQuorum($0) }
    default: false
    }
  }

  /// True if a user who knows the true state would override an objection.
  func isAcceptable(_ id: String) -> Bool {
    id != "members" || !promised.isEmpty
  }

  // MARK: Causes

  /// True if a cause is true of a machine, and is nothing that a repair could correct.
  func isOutsideCause(_ id: String, on node: Int?) -> Bool {
    switch id {
    case "machine-away", "not-asked": node.map { !reached.contains($0) } ?? false
    case "node-separated", "node-unknown": node.map { state.allegiance(of: $0) != .own } ?? false
    case "address-missing": node.map(lacksAddress) ?? false
    case "cable-out", "interface-down": node.map(hasCutCable) ?? false
    case "network-renumbered": reached.allSatisfy(lacksAddress)
    case "network-cut": nodes.indices.contains { hasCutCable($0) || lacksAddress($0) }
    case "file-missing", "file-refused", "example-runs": contents.isEmpty
    case "key-missing": keys.isEmpty
    default: false
    }
  }

  private func hasCutCable(_ node: Int) -> Bool {
    state.site?.machines[node].nics.contains { !$0.hasCable } == true
  }

  /// True if a machine lacks an address that a file or a daemon of the cluster has for it.
  private func lacksAddress(_ node: Int) -> Bool {
    let addresses = state.site?.machines[node].addresses ?? []
    let running = own.filter(state.runsCluster).compactMap { nodes[$0].corosync.loaded }
    return (contents + running).flatMap(\.links.values).compactMap { $0.addresses[node] }
      .contains { !addresses.contains($0) }
  }
}

extension World.State {
  /// The valid contents of the cluster in a machine's file and in its shared file.
  func contentsOfCluster(on node: Int) -> [Loaded] {
    [nodes[node].content, nodes[node].pmxcfs?.content].compactMap { $0.flatMap(load) }
      .filter { $0.name == Site.clusterName }
  }

  /// True if a file or the daemon of a machine names the other nodes.
  func knowsCluster(_ node: Int) -> Bool {
    runsCluster(node) || !contentsOfCluster(on: node).isEmpty
  }
}

extension Node {
  /// True if the daemon runs the file and the key that are on the disk.
  ///
  /// A file that was restored from the daemon's map may have its lines in another order.
  var runsItsFiles: Bool {
    func lines(_ bytes: [UInt8]?) -> [Substring]? {
      bytes.map { String(decoding: $0, as: UTF8.self).split(separator: "\n").sorted() }
    }
    return corosync.isRunning && lines(corosync.loaded?.bytes) == lines(content)
      && corosync.key == files.bytes(at: Self.key)
  }
}
