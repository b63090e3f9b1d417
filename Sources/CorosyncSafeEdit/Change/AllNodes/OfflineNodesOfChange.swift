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
    let id = Preflight.Check.members.rawValue
    let message = "change \(entry) is still open, because \(notMembers(names))"
    let bringBack = "bring \(list(names)) back, or "
    guard let way = wayToContinue(in: live, state, host) else {
      let referral = Referral("to regain quorum").after(bringBack)
      return Objection(id: id, message: message, referral: referral)
    }
    return Objection(id: id, message: message, advice: bringBack + way)
  }

  /// Returns the advice on going on without the nodes; nil unless that is known to be possible.
  private func wayToContinue(in live: Configuration, _ state: ClusterState?, _ host: HostReader?)
    -> String?
  {
    let recover: ShellCommand = "corosync-edit recover --force members"
    guard awaitsQuorum(state), let state else {
      let isNextStepRefused = isStepOfSeries && state?.quorum?.isQuorate == false
      return isNextStepRefused ? nil : "continue anyway: \(here: recover)"
    }
    guard let rescue = ExpectedVotesPreflight.advice(for: state, live, host) else { return nil }
    let commands = ShellCommand(inOrder: [rescue.command, recover])
    return "continue \(rescue.condition): \(here: commands)"
  }
}
