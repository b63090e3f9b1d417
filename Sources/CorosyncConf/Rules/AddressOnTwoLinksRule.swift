enum AddressOnTwoLinksRule: Rule {
  static let ids: [RuleID] = ["address-on-two-links"]
  static let explanation = RuleExplanation(
    finds: "A node that has the same address on two links.",
    why: "The second link adds no redundancy, because both fail together. If the ports are also "
      + "the same, corosync can't bind both, and since 3.1.8 does not start.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      file.nodes[2][3] = "ring1_addr: 10.0.0.3"
    },
    fix: "Use the address of a different NIC, or remove the link.",
    source: "totemknet.c totemknet_member_add")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedAddresses.within.map { repeated in
      let port = subject.configuration.port(of: repeated.address.linkNumber)
      let isSamePort = port == subject.configuration.port(of: repeated.first.linkNumber)
      let clash = isSamePort ? ", and port \(port) can't be bound twice" : ""
      return finding(
        at: repeated.address.range,
        "address \"\(redacted(repeated.address.value))\" is on two links of "
          + "\(repeated.otherNode.quotedMention), so the second link adds no redundancy\(clash)",
        notes: [repeated.note])
    }
  }
}
