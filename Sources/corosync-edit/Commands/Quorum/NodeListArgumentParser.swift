import ArgumentParser
import CorosyncConf

/// Reads lists of nodes: names or ids, separated by commas.
struct NodeListArgumentParser {
  let members: QuorumMemberFinder

  func ids(_ text: String) throws -> Set<NodeID> {
    let names = text.split(separator: ",", omittingEmptySubsequences: false)
    return Set(try names.map { try members.id(String($0)) })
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
}
