import CorosyncConf
import CorosyncStore

/// The offline nodes that keep a change open although all members agree on its result.
///
/// The guards can't tell a dead node from one in another partition, which may still roll the change
/// back. So they wait, until the user overrides the check `members`.
struct OfflineNodesOfChange {
  private let entry: String
  private let nodes: Set<NodeID>

  /// True if the change can't be closed yet, because the shared file of Proxmox VE lacks its result.
  let isSharedFileDue: Bool

  /// True if the change is a step of a series, with which `recover` would go on.
  private let isStepOfSeries: Bool

  /// Returns nil unless the members have the same file, and their guards wait only for offline nodes.
  init?(_ views: [NodeFileAndOpenChanges]) {
    let open = views.compactMap(\.open)
    guard let first = open.first, let nodes = first.offlineNodes else { return nil }
    let haveSameFile = views.allSatisfy { $0.file == views.first?.file }
    let awaitSameNodes = open.allSatisfy { change in
      change.entry == first.entry && change.isGuarded && change.offlineNodes == nodes
    }
    guard haveSameFile, awaitSameNodes else { return nil }
    entry = first.entry
    self.nodes = Set(nodes.map { NodeID(rawValue: $0) })
    isSharedFileDue = open.contains(where: \.isSharedFileDue)
    isStepOfSeries = views.contains { $0.series != nil }
  }

  /// Returns true if the shared file is due, and can't be written for lack of quorum.
  func awaitsQuorum(_ state: ClusterState?) -> Bool {
    isSharedFileDue && state?.quorum?.isQuorate == false
  }

  /// Closes the change on the members that have it open; throws if one can't record why.
  func close(on group: [NodeConnection]) throws(SafeEditError) {
    _ = try group.replies { _ in ExcuseOfflineNodes(entry: entry) }
    _ = group.refusals(of: .told, about: entry)
  }

  /// Returns the objection to other changes, with the commands that close this one.
  func objection(in live: Configuration, _ state: ClusterState?, _ host: HostReader?) -> Objection {
    let names = nodes.sorted().map(live.label(of:))
    return Objection(
      id: Preflight.Check.members.rawValue,
      message: "change \(entry) is still open, because \(notMembers(names))",
      advice: "bring \(list(names)) back" + alternative(in: live, state, host))
  }

  /// Returns the end of the advice: how to go on without the nodes, if that is known to be possible.
  private func alternative(in live: Configuration, _ state: ClusterState?, _ host: HostReader?)
    -> String
  {
    let recover: ShellCommand = "corosync-edit recover --force members"
    let diagnosis = ", or to regain quorum: \(here: "corosync-edit doctor")"
    guard awaitsQuorum(state), let state else {
      let isNextStepRefused = isStepOfSeries && state?.quorum?.isQuorate == false
      return isNextStepRefused ? diagnosis : ", or continue anyway: \(here: recover)"
    }
    guard let rescue = ExpectedVotesPreflight.advice(for: state, live, host) else {
      return diagnosis
    }
    let commands = ShellCommand(inOrder: [rescue.command, recover])
    return ", or continue \(rescue.condition): \(here: commands)"
  }
}
