/// The removal of a node that other parts of Proxmox VE still name.
///
/// Replication jobs can't be removed once their node is gone; all else can. Source: pvecm(1).
enum ProxmoxNodeInUseHazard: HazardRule {
  static let ids: [Hazard.ID] = [.replicationLeft, .nodeInUse]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let uses = subject.host?.machine?.usesInProxmox else { return [] }
    return subject.removedNodes.flatMap { node -> [Hazard] in
      guard let name = node.name?.value, let use = uses[name] else { return [] }
      return replication(use.replicationJobs, of: name) + notices(use, of: name)
    }
  }

  private static func replication(_ jobs: [String], of name: String) -> [Hazard] {
    jobs.map { job in
      hazard(
        "replication job \(escaped(job)) uses node '\(escaped(name))', and can't be removed once "
          + "the node is gone",
        advice:
          "first: \(ProxmoxStorageCommand.deleteReplication(job)); if the node is permanently "
          + "offline, add --force 1")
    }
  }

  private static func notices(_ use: NodeUsesInProxmox, of name: String) -> [Hazard] {
    let node = "node '\(escaped(name))'"
    var messages: [String] = []
    if !use.haResources.isEmpty {
      messages.append(
        "\(node) has HA resources, which only HA can move: "
          + list(use.haResources.map { escaped($0) }))
    }
    if !use.haRules.isEmpty {
      messages.append(
        "remove \(node) from these HA rules and groups: \(list(use.haRules.map { escaped($0) }))")
    }
    if use.hasCephMonitor {
      messages.append(
        "\(node) has a Ceph monitor, which counts towards Ceph quorum until it is removed")
    }
    if use.hasSSHKey {
      messages.append(
        "\(node) can log in to all nodes until you remove its line from "
          + "/etc/pve/priv/authorized_keys")
    }
    return messages.map { Hazard(ids[1], .notice, $0, advice: "") }
  }
}
