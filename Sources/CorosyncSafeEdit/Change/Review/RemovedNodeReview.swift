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
    if change.store.isOfProxmox { review.shown.notes = nodes.flatMap(notesOnProxmox) }
    if change.isForProxmox {
      review.shown.afterwards = nodes.map(tasksOnProxmox)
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

  /// Returns the guests of a node; nil if they can't be read.
  private func guests(of node: Node) -> [ProxmoxGuest]? {
    guard change.store.isOfProxmox, let files = change.files() else { return nil }
    let guests = ProxmoxGuest.all(of: node.label, in: files)
    return files.failures.isEmpty ? guests : nil
  }

  private func notesOnProxmox(about node: Node) -> [String] {
    let name = escaped(node.label)
    var notes: [String] = []
    let suitsPvecm = change.state.map { state in
      LostNodeRemoval(of: [node], from: change.old, in: state)?.suitsPvecm == true
    }
    if suitsPvecm != false {
      notes.append("Proxmox's own command for this is \"\(PvecmCommand.delnode(node.label))\"")
    }
    // Only a member can migrate its guests; those of other nodes are taken over afterwards.
    let isOffline = change.state.map { change.old.nodes(awayFrom: $0).contains { $0 === node } }
    if isOffline != true, case let guests = guests(of: node), guests != [] {
      let subject = guests?.names ?? "the guests of \(name)"
      notes.append("\(subject) would stay in /etc/pve/nodes/\(name): migrate what you need first")
    }
    return notes
  }

  private func tasksOnProxmox(for node: Node) -> Tasks {
    let name = escaped(node.label)
    let separation = CommandPlace(name: node.label, shell: nil)
      .advice(toRun: "corosync-edit node remove \(node.label) --stop --with-files")
    let isolation =
      "never power it on in this network with its old configuration: reinstall it, or to make it "
      + "stand alone, \(separation)"
    let removal = "remove /etc/pve/nodes/\(name)"
    let heir = change.new.node(change.state?.localNode) ?? change.new.nodes.first
    guard let guests = guests(of: node), let heir else {
      return Tasks([isolation, "after moving its guests: \(removal)"], ", for \(name)")
    }
    if guests.isEmpty { return Tasks([isolation, removal], ", for \(name)") }
    let takeover = StrandedGuests(node: node.label, guests: guests).takeover(by: heir.label)
    return Tasks(
      [isolation, "it has \(guests.names); \(takeover)", "then \(removal)"], ", for \(name)")
  }
}
