enum TwoNodeOnProxmoxRule: Rule {
  static let ids: [RuleID] = ["two-node-on-proxmox"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, two_node in a cluster of two nodes.",
    why: "If the nodes lose contact, both stay quorate (split brain). Proxmox VE fences only a "
      + "node without quorum, so both write to /etc/pve, and both may start the same guest.",
    example: ExampleBuilder.with { file in
      file.nodes.removeLast()
      file.quorum.append("two_node: 1")
    },
    fix: "Remove the key, and add a third vote: corosync-edit qdevice setup HOST.",
    source: "votequorum(5); pmxcfs, which is writable wherever there is quorum")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard subject.options.profile == .proxmox, quorum.isVoting, let place = subject.quorum.twoNode
    else { return [] }
    // Other rules report a `two_node` that is not in effect, or is in another kind of cluster.
    let isPair = quorum.members.count == 2 && quorum.votesOfNodes == 2
    guard quorum.isTwoNodeInEffect, isPair, quorum.device == nil else { return [] }
    return oneFinding(
      at: place.range,
      "with two_node both nodes stay quorate if they lose contact, and Proxmox VE fences neither; "
        + "remove it, and add a QDevice: corosync-edit qdevice setup HOST")
  }
}
