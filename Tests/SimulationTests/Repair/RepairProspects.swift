import CorosyncConf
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

  /// The machines on which corosync may run.
  private var usable: [Int] { own.filter { nodes[$0].isEnabled || nodes[$0].corosync.isRunning } }

  /// The contents in the files and daemons of the cluster's machines.
  private var allContents: [Loaded] {
    contents + own.filter(state.runsCluster).compactMap { nodes[$0].corosync.loaded }
  }

  private var lacksKey: Bool { keys.isEmpty && allContents.contains { $0.keyPath != nil } }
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
  ///
  /// These are:
  ///
  /// - all, if ssh reaches all, one has a key, and one has a valid file whose addresses connect
  ///   them;
  /// - otherwise those that can join the only quorate partition, if its file still exists, and its
  ///   key is on a member or on a node that joins;
  /// - otherwise a reached majority, if no other machine runs the cluster.
  ///
  /// Nothing is promised if filters exist and no partition is quorate, because the end depends on
  /// which nodes meet first.
  var promised: Set<Int> {
    // With other nodes or votes, the end depends on the file that the user chooses.
    let current = own.filter { state.site?.machines[$0].isRemoved == false }
    let candidates =
      current.flatMap(state.contentsOfCluster)
      + own.filter(state.runsCluster).compactMap { nodes[$0].corosync.loaded }
    let listed = nodes.indices.filter { state.site?.machines[$0].isRemoved == false }
    let hasUsualVotes = candidates.allSatisfy {
      $0.votes == Dictionary(keepingFirst: listed.map { ($0, 1) })
    }
    let isOutcomeFixed = hasUsualVotes && !lacksKey && state.site?.filters.isEmpty == true
    let largest =
      current.flatMap(state.contentsOfCluster).map { connected(by: $0) }.max { $0.count < $1.count }
      ?? []
    let partitions = state.quoratePartitions
    if isOutcomeFixed, largest.count == listed.count,
      partitions.allSatisfy({ !hasAddress(in: $0) || runningLinksConnectAll })
    {
      return largest
    }
    if let partition = partitions.first {
      return partitions.count == 1 && hasUsualVotes ? machines(thatCanJoin: partition) : []
    }
    let isMajority = largest.count * 2 > listed.count
    return isOutcomeFixed && isMajority && !unreached.contains(where: state.runsCluster)
      ? largest : []
  }

  private func hasAddress(in partition: Set<Int>) -> Bool {
    partition.contains { node in
      (nodes[node].corosync.loaded?.links.values.map { $0.addresses[node] } ?? []).contains {
        address in
        state.site?.machines[node].addresses.contains { $0 == address } == true
      }
    }
  }

  /// True if whatever a quorate daemon runs connects all usable machines.
  private var runningLinksConnectAll: Bool {
    state.quoratePartitions.joined().compactMap { nodes[$0].corosync.loaded }
      .allSatisfy { connected(by: $0).count == usable.count }
  }

  /// Returns the largest set of machines that one link of a content connects, along with `members`.
  private func connected(by content: Loaded, with members: Set<Int> = []) -> Set<Int> {
    let groups = content.links.sorted { $0.key < $1.key }.compactMap { _, link -> Set<Int>? in
      func isOnLink(_ node: Int) -> Bool {
        state.site?.carries(link.addresses[node], at: node) == true
      }
      return members.allSatisfy(isOnLink) ? Set(usable.filter(isOnLink)) : nil
    }
    return groups.max { $0.count < $1.count } ?? []
  }

  private func machines(thatCanJoin partition: Set<Int>) -> Set<Int> {
    let daemons = partition.sorted().map { nodes[$0].corosync }
    guard partition.contains(where: own.contains), let running = daemons.first?.loaded,
      contents.contains(where: { $0.bytes == running.bytes }),
      daemons.allSatisfy({ $0.loaded?.bytes == running.bytes }),
      partition.subtracting(own).allSatisfy(state.runsItsFiles)
    else { return [] }
    let onLink = connected(by: running, with: partition)
    let joining = onLink.filter { node in
      partition.contains(node)
        || !nodes.indices.contains {
          state.site?.separates(node, $0) == true && (onLink.contains($0) || state.runsCluster($0))
        }
    }
    if running.keyPath == nil { return joining }
    // A daemon does not reveal its key. Only a reload settles it, and that needs all members.
    let holders = partition.isSubset(of: reached) ? joining : joining.intersection(partition)
    let hasKey = holders.contains { nodes[$0].files.bytes(at: Node.key) == daemons.first?.key }
    return hasKey ? joining : []
  }

  // MARK: Questions

  /// True if more than one file or key could be meant, so that only the user can choose.
  var isChoiceOpen: Bool {
    let partitions = state.quoratePartitions.filter { !$0.isDisjoint(with: reached) }
    if partitions.count > 1 || Set(allContents.map(\.votes)).count > 1 { return true }
    if mayUndoVerifiedChange { return true }
    if let partition = partitions.first, hasAddress(in: partition) {
      return !isUnanimous(partition)
    }
    if Set(keys).count > 1 { return true }
    let running = own.filter(state.runsCluster).compactMap { nodes[$0].corosync.loaded }
    // A newer file that no daemon has loaded does not settle a tie between those that run.
    return [contents + running, running].contains { candidates in
      let most = candidates.map { connected(by: $0).count }.max() ?? 0
      let working = candidates.filter { connected(by: $0).count == most }
      let highest = working.map(\.version).max() ?? 0
      return Set(working.filter { $0.version == highest || $0.version == 0 }.map(\.bytes)).count > 1
    }
  }

  /// True if a machine has the file of a verified change, and an older content could take its place.
  ///
  /// That is one which has quorum, or whose addresses connect more machines.
  private var mayUndoVerifiedChange: Bool {
    let quorate = state.quoratePartitions.joined().compactMap { nodes[$0].corosync.loaded }
    return contents.contains { newer in
      let better = allContents.filter { connected(by: $0).count > connected(by: newer).count }
      return (quorate + better).contains { state.undoesVerifiedChange($0, of: newer) }
    }
  }

  /// True if the members run the same settings, and no other key than theirs could be meant.
  private func isUnanimous(_ partition: Set<Int>) -> Bool {
    guard Set(partition.map(state.settings)).count == 1 else { return false }
    return Set(keys).count < 2
      || partition.allSatisfy { nodes[$0].files.bytes(at: Node.key) == nodes[$0].corosync.key }
  }

  /// True if the risk of an objection exists, as far as the repair can know.
  func hasRisk(_ id: String) -> Bool {
    switch id {
    case "members": own.count < nodes.count || Set(allContents.map(\.votes)).count > 1
    case "resources-disrupted": own.contains(where: state.runsResource)
    case "quorum": !state.quoratePartitions.isEmpty || !unreached.isEmpty
    case "quorum-lost", "member-removed": Set(allContents.map(\.votes)).count > 1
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
    case "machine-away", "not-asked":
      node.map { !reached.contains($0) || isCloned($0) }
        ?? allContents.contains { $0.places["spare"] != nil }
    case "node-separated", "node-unknown":
      node.map { state.allegiance(of: $0) != .own || isCloned($0) }
        ?? nodes.indices.contains(where: isCloned)
    case "corosync-not-started": node.map { !nodes[$0].isEnabled } ?? false
    case "port-filtered": state.site?.filters.isEmpty == false
    case "device-host-away": state.site?.isDeviceHostDown == true
    case "address-missing" where node.map(isCloned) == true,
      "address-taken" where node.map(isCloned) == true:
      true
    case "address-missing": node.map(lacksAddress) ?? false
    case "cable-out", "interface-down": node.map(hasCutCable) ?? false
    case "network-renumbered": reached.allSatisfy(lacksAddress)
    case "network-cut":
      state.site?.filters.isEmpty == false
        || nodes.indices.contains { hasCutCable($0) || lacksAddress($0) }
    case "file-missing", "file-refused", "example-runs": contents.isEmpty
    case "key-missing": lacksKey || keys.isEmpty && allContents.isEmpty
    default: false
    }
  }

  /// True if a filter separates two reached daemons that have the same settings and key.
  var hasMeasurableNetworkFault: Bool {
    let running = own.filter(state.runsCluster)
    return (state.site?.filters ?? []).contains { filter in
      let ends = [filter.source, filter.target]
      return ends.allSatisfy { running.contains($0) && state.runsItsFiles($0) }
        && Set(ends.map(state.settings)).count == 1
        && Set(ends.map { nodes[$0].corosync.key }).count == 1
    }
  }

  /// True if a machine shares its host name with another one.
  private func isCloned(_ node: Int) -> Bool {
    let machines = state.site?.machines ?? []
    return machines[node].cloneOf != nil || machines.contains { $0.cloneOf == node }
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

  /// True if the map of the daemon is that of the file on the disk.
  func runsItsFile(_ node: Int) -> Bool {
    nodes[node].corosync.isRunning
      && nodes[node].corosync.loaded?.map == load(nodes[node].content)?.map
  }

  func usesItsKeyFile(_ node: Int) -> Bool {
    nodes[node].corosync.key.map { $0 == nodes[node].files.bytes(at: Node.key) } ?? true
  }

  func runsItsFiles(_ node: Int) -> Bool { runsItsFile(node) && usesItsKeyFile(node) }
}
