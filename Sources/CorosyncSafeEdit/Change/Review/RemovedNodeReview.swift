import CorosyncConf
import CorosyncStore

/// The part of a ``ChangeReview`` that is about the nodes that a change removes.
struct RemovedNodeReview {
  private typealias Tasks = ShownPlan.Tasks

  private let change: ReviewedChange

  init(_ change: ReviewedChange) { self.change = change }

  var review: ChangeReview {
    var review = ChangeReview()
    let nodes = change.removedNodes
    if nodes.isEmpty { return review }
    if change.store.isOfProxmox { review.shown.notes = nodes.map(noteOnProxmox) }
    if change.isForProxmox {
      review.shown.afterwards = nodes.map(Self.tasksOnProxmox)
    } else if !change.work.stopsRemovedNodes {
      let runsPacemaker = change.pacemaker()?.isRunning == true
      review.shown.afterwards = nodes.map { tasks(for: $0, runsPacemaker: runsPacemaker) }
    }
    let ofOtherTools = (change.hostLists()?.afterRemoving(nodes) ?? []) + cleanupsForPcs(on: nodes)
    review.shown.afterwards.append(Tasks(ofOtherTools, " in other tools"))
    return review
  }

  private func tasks(for node: Node, runsPacemaker: Bool) -> Tasks {
    let name = escaped(node.label)
    var disabling = "run on \(name): systemctl disable corosync"
    // An enabled Pacemaker starts corosync even if that is disabled.
    if runsPacemaker { disabling += " pacemaker" }
    let keepsFiles = !change.work.nodesWithoutFiles.contains(node.label)
    if keepsFiles { disabling += ", and remove its \(escaped(change.path)) and key" }
    // A node without a name has the label "nodeid N", and the command takes the number alone.
    let removal = PacemakerCommand.forget(String(node.label.trimmingPrefix("nodeid ")))
    return Tasks([disabling, "with Pacemaker: \(removal), on a node that stays"], ", for \(name)")
  }

  /// Returns the steps after which pcs accepts the machines again; none for one that keeps running.
  private func cleanupsForPcs(on nodes: [Node]) -> [String] {
    guard let machine = change.machineOfCluster, machine.runsPcsd, let state = change.state
    else { return [] }
    let running = change.work.stopsRemovedNodes ? [] : state.joinedIDs
    let reach = change.reach ?? NodeReach()
    return nodes.compactMap { node in
      guard let id = node.id?.value, !running.contains(id),
        let command = reach.line(toRun: PcsCommand.destroy, on: node)
      else { return nil }
      return "\(escaped(node.label)) keeps its CIB and Pacemaker's authkey, so pcs won't add it "
        + "again; to delete them, run: \(command)"
    }
  }

  // MARK: Proxmox VE

  private func noteOnProxmox(about node: Node) -> String {
    let name = escaped(node.label)
    let guests =
      "the guests of \(name) stay in /etc/pve/nodes/\(name): migrate those that you need first"
    if let state = change.state {
      guard LostNodeRemoval(of: [node], from: change.old, in: state)?.suitsPvecm == true else {
        return guests
      }
    }
    return "Proxmox's own command for this is \"\(PvecmCommand.delnode(node.label))\"; \(guests)"
  }

  private static func tasksOnProxmox(for node: Node) -> Tasks {
    let name = escaped(node.label)
    let separation = CommandPlace(name: node.label, shell: nil)
      .advice(toRun: "corosync-edit node remove \(node.label) --stop --with-files")
    let steps = [
      "never power it on in this network with its old configuration: reinstall it, or to make it "
        + "stand alone, \(separation)",
      "after migrating its guests: remove /etc/pve/nodes/\(name)",
    ]
    return Tasks(steps, ", for \(name)")
  }
}
