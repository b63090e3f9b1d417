import ArgumentParser
import CorosyncConf

/// Reads lists of nodes: names or ids, separated by commas.
struct NodeListArgumentParser {
  let settings: QuorumSettings

  func ids(_ text: String) throws -> Set<NodeID> {
    Set(try text.split(separator: ",", omittingEmptySubsequences: false).map { try id(String($0)) })
  }

  /// Reads groups of nodes, separated by slashes.
  func groups(_ text: String) throws -> [Set<NodeID>] {
    var seen: Set<NodeID> = []
    return try text.split(separator: "/", omittingEmptySubsequences: false).map { part in
      let group = try ids(String(part))
      guard seen.isDisjoint(with: group) else {
        throw ValidationError("--partition \(text): a node can be in one group only")
      }
      seen.formUnion(group)
      return group
    }
  }

  func id(_ text: String) throws -> NodeID {
    let member =
      settings.members.first { $0.label == text }
      ?? settings.members.first { UInt32(text) == $0.id.rawValue }
    if let member { return member.id }
    let labels = settings.members.map { escaped($0.label) }.joined(separator: ", ")
    let known = settings.members.isEmpty ? "the file lists no nodes" : "the nodes are \(labels)"
    throw CommandError(.refused, "no node has the name or nodeid \"\(escaped(text))\"; \(known)")
  }
}
