enum DuplicateNodeNameRule: Rule {
  static let ids: [RuleID] = ["duplicate-node-name"]
  static let explanation = RuleExplanation(
    finds: "Nodes that have the name of another node, or differ from it in capitals only.",
    why: "A daemon finds its own node by the name: both hosts may believe that they are the first "
      + "of the two nodes. Proxmox VE keeps only one of the two. Pacemaker and DNS ignore the case "
      + "of letters.",
    example: ExampleBuilder.with { $0.nodes[2][0] = "name: dos" },
    fix: "Write each machine's own host name.",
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
          "is already that of another node; give each its own"
        } else {
          "differs from that of another node in capitals only, which Pacemaker and DNS do not see"
        }
      return finding(
        at: name.range, "name \"\(redacted(name.value))\" \(what)",
        notes: [Diagnostic.Note(at: other.range, "first used here")])
    }
  }
}
