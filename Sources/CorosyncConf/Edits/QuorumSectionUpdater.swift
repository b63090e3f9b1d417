/// Adjusts the section `quorum` when nodes or the votes of the quorum device change.
struct QuorumSectionUpdater {
  private let configuration: Configuration

  init(_ configuration: Configuration) { self.configuration = configuration }

  private var document: Document { configuration.document }

  /// Returns the edits that adjust the votes of the quorum device, `expected_votes` and `two_node`
  /// when a node is added or removed.
  ///
  /// `voteChange` is the change of the nodes' total votes.
  func nodeChangeEdits(voteChange: Int64, newNodeCount: Int) throws(EditError) -> [SourceEdit] {
    var edits = try deviceVoteEdits(voteChange: voteChange)
    let deviceFollowsNodes = !edits.isEmpty
    let deviceVoteChange = deviceFollowsNodes ? voteChange : 0
    edits += try expectedVotesEdits(adding: voteChange + deviceVoteChange)
    // On Proxmox VE, a removal must not bring a forgotten `two_node` into effect.
    let keepsTwoNode = newNodeCount == 2 && !(configuration.nodes.count > 2 && isOfProxmox)
    if let twoNode = configuration.quorum.twoNode, twoNode.value, !keepsTwoNode {
      edits += try document.replacingValue(at: twoNode.range, with: "0")
    }
    return edits
  }

  /// Returns the edits that adjust `expected_votes`, if the file has that key, when the quorum
  /// device gets `deviceVotes` votes.
  func expectedVotesEdits(deviceVotes: UInt32) throws(EditError) -> [SourceEdit] {
    let settings = QuorumSettings(configuration)
    let change = Int64(deviceVotes) - Int64(settings.votesOfDevice ?? 0)
    let allVotes = Int64(settings.votesOfNodes) + Int64(deviceVotes)
    if change == 0 { return [] }
    // Someone may have adjusted `expected_votes` by hand already.
    if let expected = settings.expectedVotes, Int64(expected) == allVotes { return [] }
    return try expectedVotesEdits(adding: change)
  }

  private func expectedVotesEdits(adding change: Int64) throws(EditError) -> [SourceEdit] {
    guard let expected = configuration.quorum.expectedVotes else { return [] }
    let number = UInt32(clamping: max(1, Int64(expected.value) + change))
    return try document.replacingValue(at: expected.range, with: "\(number)")
  }

  /// Returns the edits that switch `two_node` on if the only node would otherwise lose quorum when
  /// a second node is added.
  ///
  /// Two votes are needed from then on, but there is only one until the new node has joined.
  /// Source: votequorum(5); seen on a running cluster.
  func twoNodeEdits(secondNodeVotes: UInt32) throws(EditError) -> [SourceEdit] {
    guard needsTwoNode(secondNodeVotes: secondNodeVotes) else { return [] }
    return try SetKey(QuorumOption.twoNode.path, to: "1").edits(in: configuration.index)
  }

  /// Returns true if `two_node` has to be switched on when a second node is added.
  func needsTwoNode(secondNodeVotes: UInt32) -> Bool {
    // Proxmox VE does not use the option, and no running node depends on this file for quorum.
    if document.profile == .proxmox { return false }
    var settings = QuorumSettings(configuration)
    // Only the votes of the second node matter here, so any id will do.
    settings.members.append(QuorumMember(NodeID(rawValue: .max), votes: secondNodeVotes))
    settings.expectedVotes = settings.expectedVotes.map { $0 &+ secondNodeVotes }
    return settings.needsTwoNode
  }

  /// False where `two_node` would let both nodes act without fencing: on Proxmox VE, if Pacemaker
  /// has fencing disabled, and with `wait_for_all: 0`.
  var mayKeepTwoNode: Bool {
    !isOfProxmox && QuorumSettings(configuration).waitForAll != false
      && !document.isFencingDisabled()
  }

  /// Returns the edits that switch `two_node` on if `removal` leaves two nodes that need each other,
  /// and that ``mayKeepTwoNode``.
  func twoNodeEdits(after removal: [SourceEdit]) throws(EditError) -> [SourceEdit] {
    // `removal` takes away one node or the device, so more than three nodes can't become two.
    guard configuration.nodes.count <= 3, let after = try? document.edited(removal)
    else { return [] }
    let rest = QuorumSettings(Configuration(after))
    guard rest.needsTwoNode, mayKeepTwoNode else { return [] }
    return try SetKey(QuorumOption.twoNode.path, to: "1").edits(in: configuration.index)
  }

  /// True if the file belongs to Proxmox VE; if its origin is unknown, its layout decides.
  private var isOfProxmox: Bool {
    if document.profile == .proxmox { return true }
    if let belongsToProxmox = document.isOfProxmox { return belongsToProxmox }
    // Proxmox VE sorts the sections, and writes `quorum_votes` for every node.
    return document.isInOrderOfProxmox && configuration.nodes.allSatisfy { $0.votes != nil }
  }

  /// Returns the edit that keeps the votes of an lms device at one less than the sum of the nodes'
  /// votes.
  ///
  /// Empty if the device has another number of votes. If the file has no votes for the device, the
  /// daemon computes them itself.
  private func deviceVoteEdits(voteChange: Int64) throws(EditError) -> [SourceEdit] {
    guard let device = configuration.quorum.device, let written = device.votes,
      device.net.algorithm?.value == "lms"
    else { return [] }
    let allButOne = Int64(QuorumSettings(configuration).votesOfNodes) - 1
    let newVotes = allButOne + voteChange
    guard Int64(written.value) == allButOne, newVotes > 0 else { return [] }
    return try document.replacingValue(at: written.range, with: "\(newVotes)")
  }

  /// Returns the edits that remove a node from `auto_tie_breaker_node`, if others are listed there.
  func tieBreakerEdits(removing id: NodeID) throws(EditError) -> [SourceEdit] {
    guard let key = configuration.quorum.autoTieBreakerNode else { return [] }
    let nodes = key.value.split { $0 == " " || $0 == "\t" }
    let rest = nodes.filter { UInt32($0) != id.rawValue }
    let isListed = nodes.contains { UInt32($0) == id.rawValue }
    guard isListed, !rest.isEmpty else { return [] }
    return try document.replacingValue(at: key.range, with: rest.joined(separator: " "))
  }
}

extension Configuration {
  /// Returns this file without the `two_node` that a second node has needed only in order to join.
  ///
  /// Returns nil if the option is not new since the `former` file, or if it may stay.
  package func withoutTemporaryTwoNode(since former: Configuration) -> Document? {
    guard former.nodes.count == 1, QuorumSettings(self).isTwoNodeInEffect,
      !QuorumSectionUpdater(former).mayKeepTwoNode
    else { return nil }
    return try? SetKey(QuorumOption.twoNode.path, to: "0").apply(to: document)
  }
}
