enum DuplicateAddressRule: Rule {
  static let ids: [RuleID] = ["duplicate-address"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "Addresses that two nodes have, however they are written.",
    why: "Of two nodes with one address only one is reachable at a time, and the other is cut off; "
      + "the daemon does not check this.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.1" },
    fix: "Write each node's own address.",
    source: "the daemon has no check of it")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedAddresses.between.map { repeated in
      finding(
        at: repeated.address.range,
        "address \"\(redacted(repeated.address.value))\" is already used by node "
          + "'\(escaped(repeated.otherNode.label))'; write this node's own address",
        notes: [repeated.note])
    }
  }
}
