import CorosyncConf

extension Configuration {
  /// Returns what the user must know if a change leaves two votes; empty for other changes.
  func notesOnTwoNodes(afterChangeTo new: Configuration) -> [String] {
    let before = QuorumSettings(self)
    let after = QuorumSettings(new)
    let losesDevice = quorum.device != nil && new.quorum.device == nil
    let losesVoter = new.nodes.count < nodes.count || losesDevice
    guard after.twoNode, !before.twoNode else {
      guard losesVoter, after.needsTwoNode else { return [] }
      return [
        "neither of the two remaining nodes is quorate alone; to add a third vote: "
          + "\(here: "corosync-edit qdevice setup HOST")"
      ]
    }
    let meaning =
      "either node stays quorate alone, which requires fencing; at startup, each waits for the "
      + "other (wait_for_all)"
    if losesVoter { return ["two_node will be enabled, because only two votes remain", meaning] }
    if new.nodes.count > nodes.count {
      return [
        "two_node is enabled with the second node, so that the first one keeps its quorum", meaning,
      ]
    }
    return [Self.noteOnTwoNodeSplit]
  }

  /// The risk of `two_node`.
  static let noteOnTwoNodeSplit =
    "if the two nodes lose contact, both stay quorate: only fencing prevents a split brain"

  /// True if a change to another configuration enables `two_node`.
  func enablesTwoNode(in new: Configuration) -> Bool {
    QuorumSettings(new).twoNode && !QuorumSettings(self).twoNode
  }
}
