import CorosyncReport

/// The directories of a node that guests can mount with virtiofs, from `mapping/directory.cfg`.
///
/// A section there is a line with the id, and an indented `map node=NODE,path=PATH` for each node.
struct DirectoryMappings {
  struct Directory {
    let path: String

    /// True if other nodes have the mapping too, where a guest expects the same data.
    let isOnOtherNodes: Bool
  }

  private var paths: [String: String] = [:]
  private var idsOfOtherNodes: Set<String> = []

  init(of node: String, in files: WorkloadFileReader) {
    var id = ""
    for line in files.lines(of: "/etc/pve/mapping/directory.cfg") {
      let words = line.split(maxSplits: 1, whereSeparator: \.isWhitespace)
      guard let first = words.first, !first.hasPrefix("#") else { continue }
      if line.first?.isWhitespace == false {
        id = String(first)
      } else if first == "map", words.count == 2 {
        let entry = ProxmoxPropertyString(words[1].trimming(\.isWhitespace))
        if entry["node"] == node { paths[id] = entry["path"] } else { idsOfOtherNodes.insert(id) }
      }
    }
  }

  /// The node's directory for a mapping; nil if the node has none.
  subscript(id: String) -> Directory? {
    paths[id].map { Directory(path: $0, isOnOtherNodes: idsOfOtherNodes.contains(id)) }
  }
}
