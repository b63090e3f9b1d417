import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The refusals and notes for changes of nodes on Proxmox VE, where a node is more than its lines
/// in `corosync.conf`.
struct ProxmoxNodeAdvice {
  /// The nodes through which a new machine can join, in the order of the file.
  private let peers: [Node]

  /// Nil for a file that Proxmox VE does not manage.
  init?(_ target: TargetFile) {
    guard target.store.isOfProxmox, let configuration = try? target.configuration() else {
      return nil
    }
    // If the members are not known, every node counts as one.
    let joined = (try? target.clusterState())?.joinedIDs
    peers = configuration.nodes.filter { node in
      node.id.map { joined?.contains($0.value) ?? true } ?? true
    }
  }

  /// The reason why no node is added here, with the command for the new machine.
  ///
  /// `pvecm` refuses a machine that has guests, a key or a cluster of its own, unless it is forced.
  /// If the node were already in the file, `pvecm` would always have to be forced.
  func refusalToAdd(_ node: AddNode) -> CommandError {
    var words = ["pvecm", "add", peers.first?.addressInAdvice ?? "NODE"]
    if let id = node.id { words += ["--nodeid", "\(id)"] }
    if let votes = node.votes { words += ["--votes", "\(votes)"] }
    words += node.addresses.sorted { $0.key < $1.key }.flatMap { ["--link\($0.key)", $0.value] }
    return CommandError(
      .refused,
      "on Proxmox VE, nodes join with pvecm; nothing was written",
      hints: ["run on \(escaped(node.name)): \(ShellCommand(words: words))"])
  }

  /// Returns the reason why no node is replaced here, with the commands that do it.
  func refusalToReplace(_ label: String) -> CommandError {
    let address = peers.first { $0.label != label }?.addressInAdvice ?? "NODE"
    return CommandError(
      .refused,
      "on Proxmox VE, nodes join with pvecm; nothing was written",
      hints: [
        "run here: \(command: "pvecm delnode \(label)")",
        "then on the new machine: \(command: "pvecm add \(address)")",
      ])
  }

  /// Notes for the user before nodes are removed.
  func beforeRemoving(_ labels: [String]) -> [String] {
    labels.map { label in
      let name = escaped(label)
      return
        "note: Proxmox's own command for this is \"\(command: "pvecm delnode \(label)")\"; the guests "
        + "of \(name) stay in /etc/pve/nodes/\(name): migrate those that you need first"
    }
  }

  /// Notes for the user before a node gets another name.
  func beforeRenaming(_ old: String, to name: String) -> [String] {
    let old = escaped(old)
    let name = escaped(name)
    return [
      "warning: Proxmox VE keeps the guests of \(old) in /etc/pve/nodes/\(old), and won't find them under "
        + "the new name: migrate them to other nodes first, or move their files to /etc/pve/nodes/\(name) afterwards"
    ]
  }
}
