import CorosyncConf
import CorosyncSafeEdit

/// What the operator has to do outside of the file before a change; a job does this itself.
struct ManualPreparation {
  private let old: Configuration
  private let new: Configuration
  private let isOfProxmox: Bool

  init(for edit: PreparedEdit) {
    old = edit.live.withoutSecrets
    new = edit.candidate.withoutSecrets
    isOfProxmox = edit.live.document.isOfProxmox == true
  }

  var plan: ShownPlan {
    var plan = ShownPlan()
    plan.prerequisites = tasksForNewDevice
    guard isOfProxmox else { return plan }
    for node in old.nodes {
      guard let id = node.id?.value else { continue }
      guard let successor = new.node(id) else {
        plan.notes.append(Self.note(onRemoving: node.label))
        continue
      }
      if let former = node.name?.value, let name = successor.name?.value, name != former {
        plan.warn([Self.warning(onRenaming: escaped(former), to: escaped(name))])
      }
    }
    return plan
  }

  private var tasksForNewDevice: [ShownPlan.Tasks] {
    guard old.quorum.device == nil, let net = new.quorum.device?.net, let host = net.host?.value
    else { return [] }
    let install = isOfProxmox ? "apt install" : "install the package"
    let installation = ShownPlan.Tasks(["\(install) corosync-qdevice"], ", on every node")
    if ["off", "no", "0"].contains(net.tls?.value.lowercased()) { return [installation] }
    let cluster = new.totem.clusterName?.value ?? "CLUSTER"
    let certify: ShellCommand =
      "corosync-qdevice-net-certutil -Q -n \(cluster) \(host) \(new.nodes.map(\.label))"
    return [installation, ShownPlan.Tasks([certify.description], ", on one node")]
  }

  private static func note(onRemoving label: String) -> String {
    let name = escaped(label)
    return "Proxmox's own command for this is \"\(PvecmCommand.delnode(label))\"; the guests of "
      + "\(name) stay in /etc/pve/nodes/\(name): migrate those that you need first"
  }

  private static func warning(onRenaming old: String, to name: String) -> String {
    "Proxmox VE keeps the guests of \(old) in /etc/pve/nodes/\(old), and won't find them under the "
      + "new name: first migrate them to other nodes, or shut them down and move their files to "
      + "/etc/pve/nodes/\(name) afterwards"
  }
}
