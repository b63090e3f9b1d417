enum DuplicateNodeNameRule: Rule {
  static let ids: [RuleID] = ["duplicate-node-name"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "Two nodes whose names are the same, or differ only in case.",
    why: "corosync identifies the local node by name, so both hosts may identify as the first of "
      + "the two nodes. Proxmox VE keeps only one of them. Pacemaker and DNS are case-insensitive.",
    example: ExampleBuilder.with { $0.nodes[2][0] = "name: dos" },
    fix: "Name each node after its host.",
    source: "totemconfig.c find_local_node; PVE::Corosync; pacemaker membership.c")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.nodes.mayRepeat(by: { $0.name?.value.caselessCode }) else { return [] }
    var first: [String: Sourced<String>] = [:]
    return subject.nodes.compactMap { node in
      guard let name = node.name, !name.value.isEmpty else { return nil }
      guard let other = first[name.value.lowercased()] else {
        first[name.value.lowercased()] = name
        return nil
      }
      let what =
        if name.value == other.value {
          "is already used by another node; give each node a unique name"
        } else {
          "differs from another node's name only in case, which Pacemaker and DNS ignore"
        }
      return finding(
        at: name.range, "name \"\(redacted(name.value))\" \(what)",
        notes: [Diagnostic.Note(at: other.range, "first used here")])
    }
  }
}
