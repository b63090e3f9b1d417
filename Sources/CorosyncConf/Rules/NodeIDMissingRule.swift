enum NodeIDMissingRule: Rule {
  static let ids: [RuleID] = ["node-id-missing", "node-id-out-of-range"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "Nodes without a nodeid, or with one that knet can't use.",
    why: "With knet, corosync refuses the file. Since 3.1.5 it checks every node, earlier versions "
      + "only the local node. With other transports the nodeid is derived from the IPv4 address, "
      + "and changes with the address.",
    example: ExampleBuilder.with { $0.nodes[2].remove(at: 1) },
    fix: "Give the node a nodeid from 1 to 65535 that has never been used in the cluster.",
    source: "totemconfig.c put_nodelist_members_to_config")

  static func explanation(of id: RuleID) -> RuleExplanation {
    if id == "node-id-out-of-range" {
      return explanation.about(
        "A nodeid above 65535 with knet, since 3.1.5.",
        example: ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 70000" })
    }
    return explanation.about("A node without a nodeid.", example: explanation.example)
  }

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet,
      let values = Catalogue.key("nodeid", inSection: "nodelist.node")?
        .meantValues(transport: .knet, in: subject.release)
    else { return [] }
    let refused = Set(subject.projection.problems.map { String(decoding: $0.key, as: UTF8.self) })
    return subject.nodes.compactMap { node in
      guard isChecked(node, subject) else { return nil }
      guard let id = node.id else { return missing(node, refused, subject) }
      guard checksAll(subject), values.contains(id.value.rawValue) == false else {
        return nil
      }
      return Diagnostic(
        "node-id-out-of-range", .error, at: id.range,
        "nodeid \"\(id.value)\" is too high; knet accepts 1 to 65535")
    }
  }

  /// Returns the finding about a node without an id.
  ///
  /// Nil if the value is no number at all, which another rule reports.
  private static func missing(
    _ node: Node, _ refused: Set<String>, _ subject: RuleSubject
  ) -> Diagnostic? {
    let key = "nodelist.node.\(node.position).nodeid"
    if refused.contains(key) { return nil }
    let advice = "give it one from 1 to 65535 that has never been used"
    if let zero = CmapKey(key).flatMap({ subject.number($0) }) {
      return finding(
        at: zero.range, "nodeid 0 of \(node.quotedMention) is treated as unset; \(advice)")
    }
    return finding(at: subject.place(of: node), "\(node.quotedMention) has no nodeid; \(advice)")
  }

  private static func checksAll(_ subject: RuleSubject) -> Bool {
    subject.release >= Release(3, 1, 5) && subject.usesNodeList
  }

  /// Returns true if a daemon checks the node's id; every daemon checks the id of its own node.
  private static func isChecked(_ node: Node, _ subject: RuleSubject) -> Bool {
    let links = subject.links
    guard let local = links.local else { return true }
    guard subject.usesNodeList else { return false }
    if node === local { return true }
    return checksAll(subject) && node.hasAddress
  }
}
