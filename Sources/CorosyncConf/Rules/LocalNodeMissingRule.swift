enum LocalNodeMissingRule: Rule {
  static let ids: [RuleID] = ["local-node-missing"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds:
      "A nodelist that does not contain the local host. Checked only for the corosync.conf that "
      + "the local corosync uses.",
    why: "corosync matches the local host name and addresses against name and ring0_addr of each "
      + "node, and does not start if none matches.",
    example: ExampleBuilder().text,
    fix:
      "Set the node's name to the host name (uname -n), or restore the previous host name.",
    source: "totemconfig.c find_local_node, totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    if subject.nodes.isEmpty { return [] }
    if let host = subject.options.localNode {
      guard subject.links.local == nil else { return [] }
      return oneFinding(
        at: subject.place(ofSection: "nodelist"),
        "no node has the name or address of host \"\(redacted(host))\"")
    }
    guard let machine = subject.options.machine, machine.node(in: subject.configuration) == nil
    else { return [] }
    let addresses = machine.addresses.filter { !$0.isLoopback && !$0.isLinkLocal }.prefix(3)
    let having = addresses.isEmpty ? "" : " with \(list(addresses.map(\.description)))"
    return oneFinding(
      at: subject.place(ofSection: "nodelist"),
      "no node has the name or address of this machine, "
        + "\"\(redacted(machine.hostName))\"\(having); set them in its \"node\" section")
  }
}
