enum AddressOnTwoLinksRule: Rule {
  static let ids: [RuleID] = ["address-on-two-links"]
  static let explanation = RuleExplanation(
    finds: "A node that has one address on two links.",
    why: "The second link is not a second path: both fail together. With equal ports the daemon "
      + "can't bind both, and from 3.1.8 on does not start.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      file.nodes[2][3] = "ring1_addr: 10.0.0.3"
    },
    fix: "Write the address of another network interface, or remove the link.",
    source: "totemknet.c totemknet_member_add")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedAddresses.within.map { repeated in
      let port = subject.configuration.port(of: repeated.address.linkNumber)
      let isSamePort = port == subject.configuration.port(of: repeated.first.linkNumber)
      let clash = isSamePort ? ", and with port \(port) twice it can't be bound" : ""
      return finding(
        at: repeated.address.range,
        "address \"\(redacted(repeated.address.value))\" is on two links of node "
          + "'\(escaped(repeated.otherNode.label))', so the second link is no second path\(clash)",
        notes: [repeated.note])
    }
  }
}
