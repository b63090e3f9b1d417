/// A name that two nodes get.
///
/// The daemons accept it. At its next start, the daemon on a machine with this name believes that
/// it is the first node with the name: it uses the nodeid and address of the other machine, and
/// forms a cluster of its own. Names are compared byte by byte. Source: the daemon's
/// `find_local_node`.
enum NodeNameRepeatedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeNameRepeated]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let former = repeatedNames(in: subject.old)
    var first: [[UInt8]: Node] = [:]
    return subject.new.nodes.compactMap { node in
      guard let name = node.name, !name.value.isEmpty else { return nil }
      let bytes = Array(name.value.utf8)
      guard let other = first[bytes] else {
        first[bytes] = node
        return nil
      }
      return former.contains(bytes) ? nil : hazard(name, of: other, and: node)
    }
  }

  private static func repeatedNames(in configuration: Configuration) -> Set<[UInt8]> {
    var seen: Set<[UInt8]> = []
    var repeated: Set<[UInt8]> = []
    for name in configuration.nodes.compactMap(\.name) {
      let bytes = Array(name.value.utf8)
      if !seen.insert(bytes).inserted { repeated.insert(bytes) }
    }
    return repeated
  }

  private static func hazard(_ name: Sourced<String>, of first: Node, and second: Node) -> Hazard {
    let taken = number(of: first)
    return hazard(
      "\(taken) and \(number(of: second)) would both be named '\(redacted(name.value))', so after "
        + "a restart that host identifies itself as \(taken) and is cut off",
      advice: "name every node after its host (\"corosync-edit node rename\" does this safely)",
      at: name.range)
  }

  /// Returns words that tell nodes with the same name apart.
  private static func number(of node: Node) -> String {
    node.id.map { "nodeid \($0.value)" } ?? "node number \(node.position + 1)"
  }
}
