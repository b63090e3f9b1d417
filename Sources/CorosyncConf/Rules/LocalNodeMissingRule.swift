enum LocalNodeMissingRule: Rule {
  static let ids: [RuleID] = ["local-node-missing"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds:
      "A node list without the host whose corosync starts with the file. Checked only for the "
      + "corosync.conf that this machine's corosync reads.",
    why: "The daemon looks for its host name and its addresses in name and ring0_addr of the "
      + "nodes, and does not start if it finds none.",
    example: ExampleBuilder().text,
    fix:
      "Write the host name (uname -n) as the node's name, or give the machine its old name back.",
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
      "no node has the name or address of this machine, \"\(redacted(machine.hostName))\"\(having); "
        + "write them in its section \"node\"")
  }
}
