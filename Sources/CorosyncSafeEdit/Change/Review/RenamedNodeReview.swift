import CorosyncConf
import CorosyncStore

/// The part of a ``ChangeReview`` that is about the nodes that get another name.
struct RenamedNodeReview {
  private typealias Tasks = ShownPlan.Tasks

  private struct Renaming {
    /// The node as the old file has it.
    let node: Node
    let old: String
    let new: String
  }

  private let change: ReviewedChange

  init(_ change: ReviewedChange) { self.change = change }

  var review: ChangeReview {
    var review = ChangeReview()
    let renamings = renamings
    if renamings.isEmpty { return review }
    let hostNames = hostNames(of: renamings.map(\.node))
    for (renaming, hostName) in zip(renamings, hostNames) {
      let hasNewHostName = hostName.map { isName(renaming.new, of: $0) } ?? false
      let command: ShellCommand = "hostnamectl set-hostname \(renaming.new)"
      let naming = hasNewHostName ? nil : "set the host name of the machine: \(command)"
      if change.isForProxmox {
        review.shown = review.shown.adding(planOnProxmox(for: renaming, naming, hostName: hostName))
        let objection = objection(toLeavingGuestsOf: renaming, hasNewHostName: hasNewHostName)
        review.objections += [objection].compactMap(\.self)
      } else {
        review.shown.afterwards.append(tasks(after: renaming, naming))
      }
    }
    return review
  }

  private var renamings: [Renaming] {
    let successors = change.new.nodesByID
    let replaced = change.replacedIDs
    return change.old.nodes.compactMap { node in
      guard let id = node.id?.value, let old = node.name?.value,
        let new = successors[id]?.name?.value, new != old, !replaced.contains(id)
      else { return nil }
      return Renaming(node: node, old: old, new: new)
    }
  }

  /// Returns the host names of the nodes' machines; nil for each one that can't be asked.
  private func hostNames(of nodes: [Node]) -> [String?] {
    // A file that no daemon here loads may have the addresses of another network.
    guard change.isLoaded else { return nodes.map { _ in nil } }
    return nodes.map { node in
      if node.id?.value == change.state?.localNode {
        return change.localNode.host?.machine()?.hostName
      }
      guard let reach = change.reach else { return nil }
      return try? reach.reports(of: [reach.destination(of: node)]).first?.get().hostName
    }
  }

  /// `naming` is the task that sets the host name; nil if the machine has the new one.
  private func tasks(after renaming: Renaming, _ naming: String?) -> Tasks {
    let (old, new) = (renaming.old, renaming.new)
    var steps = [naming].compactMap(\.self)
    if change.pacemaker() != nil {
      steps.append(
        "with Pacemaker: start it on all nodes, and update the references to \(escaped(old)) "
          + "in the CIB")
    }
    if let files = change.filesOfCluster() {
      steps += StaleReferenceFinder(in: files).tasks(afterRenaming: old, to: new, in: change.new)
    }
    steps += change.hostLists()?.afterRenaming(old, to: new) ?? []
    return Tasks(steps, " for \(escaped(new))")
  }

  // MARK: Proxmox VE

  private func planOnProxmox(for renaming: Renaming, _ naming: String?, hostName: String?)
    -> ShownPlan
  {
    let rename = ProxmoxRename(
      from: renaming.old, to: renaming.new, in: change.new,
      files: change.store.isOfProxmox ? change.files() : nil)
    var plan = ShownPlan()
    let place = " on \(escaped(renaming.new))"
    let hasOtherHostName = hostName != nil && naming != nil
    if !hasOtherHostName, rename.hasNeverRunUnderOldName {
      plan.afterwards = [Tasks(rename.tasksForKeptName(isHostNameKnown: hostName != nil), place)]
      return plan
    }
    if change.store.isOfProxmox { plan.warn([Self.warningOfGuests(after: renaming)]) }
    let tasks = rename.tasks(hostNameTask: naming, canReboot: isSafeToReboot(renaming.node))
    plan.afterwards = [Tasks(tasks, "\(place), in this order")]
    return plan
  }

  /// Returns nil if the node has no guests, or if its machine has lost them already.
  private func objection(toLeavingGuestsOf renaming: Renaming, hasNewHostName: Bool) -> Objection? {
    guard change.store.isOfProxmox, let files = change.files() else { return nil }
    if hasNewHostName {
      // A node makes its directory when its services start with the new name.
      let runsWithNewName = files.exists("/etc/pve/nodes/\(renaming.new)")
      // The only node has no other to migrate to, and must be renamed for corosync to start.
      if runsWithNewName || change.old.nodes.count == 1 { return nil }
    }
    let guests = ProxmoxGuest.all(of: renaming.old, in: files)
    let (old, new) = (escaped(renaming.old), escaped(renaming.new))
    let problem: String
    if !guests.isEmpty {
      problem = "\(old) has \(guests.names), which it would not find as \(new)"
    } else if let failure = files.failures.first {
      problem = "\(old) may have guests, which it would not find as \(new): \(failure)"
    } else {
      return nil
    }
    return Objection(
      forcedBy: RuleID.nodeLosesGuests, problem, advice: "first migrate its guests to other nodes"
    ).risking("they can't be started or managed until you move their files, as the plan describes")
  }

  /// True if the reboot of a node costs no other member its quorum; false if they are unknown.
  private func isSafeToReboot(_ node: Node) -> Bool {
    guard let id = node.id?.value, let state = change.state else { return false }
    return ProxmoxRename.canReboot(id, of: change.new, in: state)
  }

  private static func warningOfGuests(after renaming: Renaming) -> String {
    let (old, new) = (escaped(renaming.old), escaped(renaming.new))
    return "Proxmox VE keeps the guests of \(old) in /etc/pve/nodes/\(old), and won't find them "
      + "under the new name: first migrate them to other nodes, or shut them down and move their "
      + "files to /etc/pve/nodes/\(new) afterwards"
  }
}

/// True if a host name is the name of a node, or if both are equal without their domains.
func isName(_ name: String, of hostName: String) -> Bool {
  name.prefix { $0 != "." } == hostName.prefix { $0 != "." }
}
