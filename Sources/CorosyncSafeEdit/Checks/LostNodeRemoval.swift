package import CorosyncConf

/// A removal of nodes after which the members are quorate by the new file alone.
///
/// Its reload resets the votes that were set at run time. So if quorum is forced, all lost nodes have
/// to go in one change, and with them a quorum device that the members can't outvote.
package struct LostNodeRemoval {
  /// The nodes, in the order of the file; empty if only the quorum device goes.
  package let nodes: [Node]
  let includesDevice: Bool

  private let file: Configuration
  private let result: Configuration

  /// The running cluster; if it lacks quorum, as it will be once that is forced.
  private let state: ClusterState

  /// Plans the removal of exactly these nodes; nil if the members would lose quorum.
  init?(
    of nodes: [Node], withDevice: Bool = false, from file: Configuration, in state: ClusterState
  ) {
    let names = nodes.compactMap(\.nameOrID)
    var operations: [any EditOperation] = LazyEditOperation.removeNodes(names, ifNeeded: false)
    if withDevice { operations.append(RemoveDevice()) }
    guard !operations.isEmpty, let document = try? file.document.applying(operations) else {
      return nil
    }
    self.nodes = nodes
    includesDevice = withDevice
    self.file = file
    result = Configuration(document)
    self.state = state.withForcedQuorum
    guard QuorumCluster(loading: result, over: file, seen: self.state).hasQuorum else { return nil }
  }

  /// Plans the removal of all offline nodes, and of `member`; the device goes only if it has to.
  ///
  /// Without such nodes, this is the removal of a device that does not vote. Nil if there is nothing
  /// to remove, or if no removal leaves the members quorate.
  package init?(
    ofOfflineNodesIn state: ClusterState, and member: Node? = nil, from file: Configuration
  ) {
    let nodes = file.nodes(notIn: state.joinedIDs.filter { $0 != member?.id?.value })
    let withDevice = { LostNodeRemoval(of: nodes, withDevice: true, from: file, in: state) }
    guard let removal = LostNodeRemoval(of: nodes, from: file, in: state) ?? withDevice() else {
      return nil
    }
    // Beside a dead device, the remaining nodes may have no vote to spare.
    if !state.hasDeviceVote, !removal.isAccepted, let both = withDevice(), both.isAccepted {
      self = both
    } else {
      self = removal
    }
  }

  package var command: ShellCommand {
    if nodes.isEmpty { return LeftoverDevice.removal }
    let removal: ShellCommand = "corosync-edit node remove \(nodes.compactMap(\.nameOrID))"
    return includesDevice ? removal.appending(["--with-device"]) : removal
  }

  /// The clause that says when the ``command`` is right.
  package var condition: String {
    let lost = nodes.isEmpty ? ["the qnetd host"] : nodes.map { escaped($0.label) }
    return "only if \(list(lost)) \(lost.count == 1 ? "is" : "are") permanently lost"
  }

  /// The words for the purpose of a removal that ``isNeededForQuorum``.
  package static let lastingQuorum = "to keep quorum after a reload or reboot"

  /// True if the members would not get quorum by the present file when they start.
  package var isNeededForQuorum: Bool {
    !QuorumSettings(file)
      .canBeQuorate(state.joinedIDs, withDevice: state.hasDeviceVote, after: .coldStart)
  }

  /// True if neither the two files nor the state of the cluster give a reason to refuse the change.
  var isAccepted: Bool {
    let plan = Plan(from: file, to: result, cluster: state)
    return !plan.isReloadRefused && plan.hazards.allSatisfy { $0.kind == .notice }
  }

  /// The removal of just one of the ``nodes``, if that avoids an instant without quorum; else nil.
  ///
  /// An lms device loses a vote with each node.
  var firstOfSeveral: LostNodeRemoval? {
    guard hasDip, let first = LostNodeRemoval(of: Array(nodes.prefix(1)), from: file, in: state),
      !first.hasDip
    else { return nil }
    return first
  }

  /// True if `pvecm delnode` makes the same change, which it does without any check.
  package var suitsPvecm: Bool {
    nodes.count == 1 && !includesDevice && result.nodes(awayFrom: state).isEmpty
  }

  private var hasDip: Bool { !QuorumDip.warnings(through: [file, result], in: state).isEmpty }
}

extension ClusterState {
  /// The state once only the present votes are expected; unchanged if it has quorum.
  fileprivate var withForcedQuorum: ClusterState {
    guard let quorum, !quorum.isQuorate else { return self }
    let forced = QuorumState(
      isQuorate: true, totalVotes: quorum.totalVotes, expectedVotes: quorum.totalVotes,
      quorum: QuorumCount.majority(of: quorum.totalVotes), device: quorum.device)
    return ClusterState(
      localNode: localNode, loadedVersion: loadedVersion, members: members, links: links,
      quorum: forced)
  }
}
