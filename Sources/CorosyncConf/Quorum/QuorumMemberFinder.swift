/// Finds the members of quorum settings by name or nodeid, each in constant time.
///
/// Unlike the nodes of the file, the members include those that only `expected_votes` implies.
package struct QuorumMemberFinder {
  private let members: [QuorumMember]
  private let byLabel: [String: QuorumMember]
  private let byID: [UInt32: QuorumMember]
  private var nodesOfFile: [NodeID?: Node] = [:]

  package init(_ settings: QuorumSettings) {
    members = settings.members
    byLabel = members.keyed(by: \.label)
    byID = members.keyed(by: \.id.rawValue)
  }

  /// Creates a finder that also knows the positions of the nodes in a file.
  package init(_ configuration: Configuration) {
    self.init(QuorumSettings(configuration))
    nodesOfFile = configuration.nodes.keyed(by: \.id?.value)
  }

  /// Returns the id of a member; throws if there is none.
  package func id(_ text: String) throws(EditError) -> NodeID {
    if let member = byLabel[text] ?? UInt32(text).flatMap({ byID[$0] }) { return member.id }
    let labels = members.map { escaped($0.label) }.joined(separator: ", ")
    throw .refused(
      "no node has the name or nodeid \"\(redacted(text))\"",
      instead: members.isEmpty ? "the file lists no nodes" : "the nodes are \(labels)")
  }

  /// Returns the position in the file of a member; throws if the file has no node with its id.
  package func position(of text: String) throws(EditError) -> Int {
    guard let node = nodesOfFile[try id(text)] else {
      throw .refused("node \"\(redacted(text))\" has no nodeid", instead: "give it one first")
    }
    return node.position
  }
}
