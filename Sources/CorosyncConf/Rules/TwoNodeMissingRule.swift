enum TwoNodeMissingRule: Rule {
  static let ids: [RuleID] = ["two-node-missing"]
  static let explanation = RuleExplanation(
    finds: "Two nodes with one vote each, without two_node, tie breaker and quorum device.",
    why: "When one node is lost the other one has half of the votes, which is not enough for "
      + "quorum: the cluster stops.",
    example: ExampleBuilder.with { $0.nodes.removeLast() },
    fix: "Add a quorum device; or write two_node: 1, if fencing stops one of the two nodes.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.needsTwoNode, subject.quorum.twoNode == nil,
      let place = subject.quorum.provider
    else { return [] }
    let remedy =
      if subject.options.profile == .proxmox {
        "add a QDevice: pvecm qdevice setup ADDRESS"
      } else {
        "add a quorum device, or write \"two_node: 1\" if fencing works"
      }
    return oneFinding(
      at: place.range, "neither of two nodes has quorum alone; \(remedy)")
  }
}
