enum DuplicateAddressRule: Rule {
  static let ids: [RuleID] = ["duplicate-address"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "An address that is used by two nodes, in any notation.",
    why: "Only one of the two nodes is reachable at a time, and the other is cut off. corosync "
      + "does not check for this.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.1" },
    fix: "Give each node a unique address.",
    source: "the daemon has no check of it")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedAddresses.between.map { repeated in
      finding(
        at: repeated.address.range,
        "address \"\(redacted(repeated.address.value))\" is already used by "
          + "\(repeated.otherNode.quotedMention); give each node its own address",
        notes: [repeated.note])
    }
  }
}
