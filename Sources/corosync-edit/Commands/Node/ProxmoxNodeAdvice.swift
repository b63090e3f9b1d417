import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The refusals of changes of nodes on Proxmox VE, where a node is more than its lines
/// in `corosync.conf`.
struct ProxmoxNodeAdvice {
  private let configuration: Configuration

  /// The running cluster; nil if it can't be asked.
  private let state: ClusterState?

  /// The nodes through which a new machine can join, in the order of the file.
  private let peers: [Node]

  /// Reads the file and the members; returns nil for a file that Proxmox VE does not manage.
  static func read(from target: TargetFile) -> ProxmoxNodeAdvice? {
    guard target.store.isOfProxmox, let configuration = try? target.configuration() else {
      return nil
    }
    let state = try? target.clusterState()
    // If the members are not known, every node counts as one.
    let joined = state?.joinedIDs
    let peers = configuration.nodes.filter { node in
      guard let joined, let id = node.id?.value else { return true }
      return joined.contains(id)
    }
    return ProxmoxNodeAdvice(configuration: configuration, state: state, peers: peers)
  }

  /// Returns the reason why no cluster is created, with the commands that do it.
  static func refusalToCreate(_ cluster: NewConfiguration) -> CommandError {
    var hints = PvecmCommand.create(cluster).enumerated().map { position, step in
      "\(position == 0 ? "run" : "then run") on \(escaped(step.node)): \(step.command)"
    }
    if !PvecmCommand.accepts(clusterName: cluster.clusterName) {
      hints.append(PvecmCommand.clusterNameRule)
    }
    return CommandError(.refused, "on Proxmox VE, clusters are created with pvecm", hints: hints)
  }

  /// The reason why no node is added here, with the command for the new machine.
  ///
  /// `pvecm` refuses a machine that has guests, a key or a cluster of its own, unless it is forced.
  /// If the node were already in the file, `pvecm` would always have to be forced.
  func refusalToAdd(_ node: AddNode) -> CommandError {
    if configuration.nodes.contains(where: { $0.label == node.name }) {
      return CommandError(.refused, "node '\(escaped(node.name))' is already in the nodelist")
    }
    // A QDevice has to be removed before a node joins, and is set up again afterwards.
    guard let setup = configuration.commandToSetUpDeviceAgain else { return refusal(joining: node) }
    var preparation = [
      "remove the QDevice; on this node run: \(here: "corosync-edit qdevice remove --with-service")"
    ]
    let hasOfflineNodes = peers.count < configuration.nodes.count
    if hasOfflineNodes {
      preparation.insert("bring all nodes online, which the QDevice steps need", at: 0)
    }
    // Proxmox VE recommends a QDevice only for an even number of nodes.
    let count = configuration.nodes.count + 1
    let condition =
      count.isMultiple(of: 2) ? "" : "only if you want a QDevice with \(count) nodes, "
    return refusal(
      joining: node, after: preparation,
      before: [condition + deviceStep(for: node.name, setup)])
  }

  /// Returns the reason why no node is replaced here, with the commands that do it.
  ///
  /// `addresses` has those that differ from the old machine's.
  func refusalToReplace(_ label: String, addresses: [LinkNumber: String]) -> CommandError {
    guard let old = configuration.nodes.first(where: { $0.label == label }) else {
      return CommandError(.refused, "node '\(redacted(label))' is not in the nodelist")
    }
    let all = old.addresses.mapValues(\.withoutSecret).merging(addresses) { _, given in given }
    let member = peers.first { $0.label != label }?.label ?? "another node"
    let way = ProxmoxRemovalAdvice(
      for: old, in: configuration, seen: state, on: place(of: member))
    let removal = "with the old machine powered off, \(way)"
    // The device stays if it can, because the remaining nodes may have quorum only with its vote.
    let setup = configuration.quorum.device?.net.host.map { host in
      deviceStep(for: label, "corosync-edit qdevice setup \(host.withoutSecret)")
    }
    return refusal(
      joining: AddNode(name: label, id: nil, addresses: all, votes: old.votes?.value),
      after: [removal], before: [setup].compactMap(\.self))
  }

  private func place(of member: String) -> CommandPlace {
    let isHere = configuration.node(state?.localNode)?.label == member
    return CommandPlace(name: member, shell: isHere ? .here : nil)
  }

  /// Returns the step that gives a new node the vote of the QDevice, which `pvecm add` does not do.
  private func deviceStep(for node: String, _ setup: ShellCommand) -> String {
    "install corosync-qdevice on \(escaped(node)), and on this node run: \(here: setup)"
  }

  private func refusal(
    joining node: AddNode, after earlierSteps: [String] = [], before laterSteps: [String] = []
  ) -> CommandError {
    if let link = Set(node.addresses.keys).subtracting(configuration.links).min() {
      return CommandError(.refused, "the cluster has no link \(link)")
    }
    let others = peers.map(\.label).filter { $0 != node.name }
    let command = PvecmCommand.add(
      through: others.compactMap { Invocation.machine.managementAddress(of: $0) }.first,
      links: configuration.links,
      addresses: node.addresses, id: node.id, votes: node.votes)
    let steps = earlierSteps + ["run on \(escaped(node.name)): \(command)"] + laterSteps
    return CommandError(
      .refused, "on Proxmox VE, nodes join with pvecm; nothing was written",
      hints: steps.prefix(1) + steps.dropFirst().map { "then \($0)" })
  }
}

extension TargetFile {
  /// Ends the command if pvecm, which it is about to advise, would hang in `/etc/pve`.
  func requireWorkingPmxcfs(by reach: NodeReach?, _ overridden: ForceOptions) throws {
    let editor = editor(EditOptions(reach: reach, forced: overridden.force, isDryRun: true))
    try console.showingObjections(of: editor.requireWorkingPmxcfs(), toChanging: path)
  }
}
