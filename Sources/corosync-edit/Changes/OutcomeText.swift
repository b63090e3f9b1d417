import CorosyncConf
import CorosyncSafeEdit

/// The result of a change as lines for the user.
struct OutcomeText {
  let outcome: EditOutcome
  let path: String

  /// The reason why no daemon uses the file; nil if one does, or with `--no-reload`.
  var reasonForNoCluster: String?

  /// True if a change that waited for a confirmation has got it since.
  var isConfirmed = false

  /// True if the files of all nodes were changed together, and not only that of this node.
  private var isOfAllNodes: Bool { !outcome.nodes.isEmpty }

  var summary: String { result + ignoredKeys }

  /// The end of the summary if corosync has got keys that it does not know; otherwise empty.
  private var ignoredKeys: String {
    let keys = outcome.edit.ignoredKeys
    guard outcome.result == .verified || outcome.result == .written, let first = keys.first else {
      return ""
    }
    let others = keys.count == 1 ? "" : " and \(counted(keys.count - 1, "other key"))"
    return "; corosync ignores \(first)\(others)"
  }

  private var result: String {
    let version = versionText(outcome.version)
    let state = pendingRestart.state
    return switch outcome.result {
    case .unchanged: "nothing to do: \(path) is already as requested"
    case .dryRun: "dry run: nothing was written"
    case .written: "written to \(path), config_version \(version); not loaded: \(notLoaded)"
    case .verified where !outcome.connectedNewLinks.isEmpty:
      "\(state): \(newLinks), config_version \(version)"
    case .verified where isOfAllNodes:
      "\(state): \(reachedNodes) run config_version \(version)"
    case .verified:
      "\(state): \(membersRun) config_version \(version)"
    case .held:
      "\(reachedNodes) \(outcome.nodes.count - outcome.lostNodes.count == 1 ? "stays" : "stay") on "
        + "config_version \(version) until the rollback is harmless, or you confirm the change"
    case .unconfirmed(let seconds):
      "\(reachedNodes) run config_version \(version); automatic rollback in \(seconds) s unless "
        + wayToConfirm
    case .rolledBack where !outcome.lostNodes.isEmpty:
      "rolled back: \(restoredQuorum)the previous configuration is restored on \(reachedNodes), "
        + "config_version \(version); "
        + "\(list(outcome.lostNodes.map { escaped($0) })) can't be reached, and will roll back automatically"
    case .rolledBack where isOfAllNodes:
      "rolled back: \(restoredQuorum)the previous configuration is restored on \(reachedNodes), "
        + "config_version \(version)"
    case .rolledBack:
      "rolled back: the previous configuration is restored, config_version \(version)"
    case .uncertain where outcome.failureAccount?.nextStep == .continueMove:
      "the move is not finished: \(path) has config_version \(version)"
    case .uncertain where outcome.failureAccount?.isContentUnknown == true:
      "the outcome is uncertain: \(path) may have the old content or the new one"
    case .uncertain:
      "the outcome is uncertain: \(restoredQuorum)\(path) has config_version \(version)"
    }
  }

  /// The clause that says how and where a change is confirmed.
  var wayToConfirm: String {
    // `confirm` has to tell all other nodes, and it is not known if every node can log in to them.
    let place =
      outcome.isConfirmableOnAllNodes ? "any node with ssh access to the others" : "this node"
    return "you run \"\(here: WayOut(.confirm).plainCommand)\" on \(place)"
  }

  /// The clause that says where the new links were seen to be connected.
  ///
  /// In a change of all nodes, each node has verified its links; otherwise only this one has.
  private var newLinks: String {
    let links = outcome.connectedNewLinks
    let place = isOfAllNodes ? "on \(reachedNodes)" : "to all other members"
    return "\(text(of: links)) \(links.count == 1 ? "is" : "are") connected \(place)"
  }

  /// The first clause of a summary if a rollback has restored quorum; otherwise empty.
  var restoredQuorum: String {
    outcome.quorumChange == .restored ? "the cluster is quorate again; " : ""
  }

  /// The causes of an uncertain outcome that were not printed yet, and then the state of the nodes.
  var failureLines: [String] {
    guard let account = outcome.failureAccount else { return [] }
    return account.causes.flatMap(\.linesWithoutOverride) + account.state
  }

  /// The one command to type after a failure; empty if there is nothing to do.
  var nextStep: [String] {
    guard outcome.exitStatus != .done else { return [] }
    let account = outcome.failureAccount
    if let account, account.nextStep == .continueMove {
      return WayOut(.resume, if: account.isInterruption ? nil : .causeIsFixed).lines
    }
    if let doctor = doctorForLostNodes { return ["to find the cause: \(doctor)"] }
    // If this node's corosync answered before the change and no longer does, only `doctor` works.
    let hasLostDaemon = outcome.edit.state != nil && outcome.state == nil
    let step = hasLostDaemon ? .doctor : account?.nextStep
    return switch step {
    case .doctor: ["to find the cause: \(here: "corosync-edit doctor")"]
    case .recover, .continueMove: WayOut(.settle, if: .causeIsFixed).lines
    case .verify: WayOut(.verify).lines
    case nil: []
    }
  }

  /// The command that examines the nodes that are offline or cut off; nil if the change lost none.
  private var doctorForLostNodes: ShellCommand? {
    guard let state = outcome.state else { return nil }
    let deadLinksBefore = outcome.edit.state?.deadLinkCount ?? 0
    guard outcome.hasLostMembers || state.deadLinkCount > deadLinksBefore else { return nil }
    return outcome.edit.live.doctorCommand(for: state)
  }

  var pendingRestart: PendingRestartText {
    outcome.result == .verified ? PendingRestartText(after: outcome.edit) : PendingRestartText()
  }

  /// The state of each member after the change, one line each.
  ///
  /// Without `evenIfHealthy`, nothing is listed if all nodes run the change.
  func memberLines(evenIfHealthy: Bool) -> [String] {
    guard let state = outcome.state, listsMembers(of: state, evenIfHealthy: evenIfHealthy) else {
      return []
    }
    return state.members.compactMap { member in
      let node = outcome.edit.candidate.node(member.id)
      // A removed node is expected to be offline, so it is not listed.
      guard member.isJoined || node != nil else { return nil }
      let name = (node ?? outcome.edit.live.node(member.id)).map { escaped($0.label) }
      let label = name ?? "nodeid \(member.id)"
      let membership = member.isJoined ? "online" : "offline"
      return "  \(label): \(membership), config_version \(versionText(member.configVersion))"
    }
  }

  private func listsMembers(of state: ClusterState, evenIfHealthy: Bool) -> Bool {
    switch outcome.result {
    case .unchanged, .dryRun, .written: false
    // The summary names the nodes.
    case .verified where isOfAllNodes, .unconfirmed, .held: false
    case .verified: evenIfHealthy || !outcome.edit.candidate.nodes(awayFrom: state).isEmpty
    case .rolledBack, .uncertain: evenIfHealthy || !isRestoredEverywhere
    }
  }

  /// True if the rollback was verified on each node of the file.
  private var isRestoredEverywhere: Bool {
    guard case .rolledBack = outcome.result, let state = outcome.state else { return false }
    return isOfAllNodes && outcome.lostNodes.isEmpty
      && outcome.edit.live.nodes(awayFrom: state).isEmpty
  }

  /// The names of the nodes that were changed together, without those that were lost.
  private var reachedNodes: String {
    list(outcome.nodes.filter { !outcome.lostNodes.contains($0) }.map { escaped($0) })
  }

  private var membersRun: String {
    let count = outcome.state?.joined.count ?? 0
    if count == 1 { return "the only member runs" }
    return "all \(counted(count, "member")) run"
  }

  private var notLoaded: String { reasonForNoCluster ?? "--no-reload was given" }
}

extension EditOutcome {
  var hasLostMembers: Bool {
    guard let before = edit.state, let state else { return false }
    return !state.joinedIDs.isSuperset(of: before.joinedIDs)
  }
}

extension ClusterState {
  fileprivate var deadLinkCount: Int { links.count { !$0.isConnected } }
}
