enum TwoNodeMissingRule: Rule {
  static let ids: [RuleID] = ["two-node-missing"]
  static let explanation = RuleExplanation(
    finds: "Two nodes with one vote each, and no two_node, tie breaker or quorum device.",
    why: "When one node fails, the other has only half of the votes and loses quorum, so the "
      + "cluster stops.",
    example: ExampleBuilder.with { $0.nodes.removeLast() },
    fix: "Add a quorum device, or set two_node: 1 if fencing is configured to stop one of the two "
      + "nodes.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.needsTwoNode, subject.quorum.twoNode == nil,
      let place = subject.quorum.provider
    else { return [] }
    let remedy =
      if subject.options.profile == .proxmox {
        "add a QDevice: corosync-edit qdevice setup HOST"
      } else {
        "add a quorum device, or set \"two_node: 1\" if fencing works"
      }
    return oneFinding(
      at: place.range, "neither of the two nodes is quorate on its own; \(remedy)")
  }
}
