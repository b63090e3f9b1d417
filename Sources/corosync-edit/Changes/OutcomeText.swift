import CorosyncConf
import CorosyncSafeEdit

/// The result of a change as lines for the user.
struct OutcomeText {
  let outcome: EditOutcome
  let path: String
  var reasonForNoCluster: String?

  /// True if a change that waited for a confirmation has got it since.
  var isConfirmed = false

  var summary: String {
    let version = versionText(outcome.version)
    let state = pendingRestart.state
    return switch outcome.result {
    case .unchanged: "nothing to do: \(path) is already as requested"
    case .dryRun: "dry run: nothing was written"
    case .written: "written to \(path), config_version \(version); not loaded: \(notLoaded)"
    case .verified where !outcome.connectedNewLinks.isEmpty:
      "\(state): \(newLinks), config_version \(version)"
    case .verified where !outcome.nodes.isEmpty:
      "\(state): \(nodes) run config_version \(version)"
    case .verified:
      "\(state): \(members) config_version \(version)"
    case .unconfirmed(let seconds):
      "\(nodes) run config_version \(version); automatic rollback in \(seconds) s unless "
        + wayToConfirm
    case .rolledBack where !outcome.lostNodes.isEmpty:
      "rolled back: \(restoredQuorum)the previous configuration is restored on \(nodes), "
        + "config_version \(version); "
        + "\(list(outcome.lostNodes.map { escaped($0) })) can't be reached, and will roll back automatically"
    case .rolledBack where !outcome.nodes.isEmpty:
      "rolled back: \(restoredQuorum)the previous configuration is restored on \(nodes), "
        + "config_version \(version)"
    case .rolledBack:
      "rolled back: the previous configuration is restored, config_version \(version)"
    case .uncertain where outcome.failureAccount?.nextStep == .continueMove:
      "the move is not finished: \(path) has config_version \(version)"
    case .uncertain:
      "the outcome is uncertain: \(restoredQuorum)\(path) has config_version \(version)"
    }
  }

  /// The clause that says how and where a change is confirmed.
  var wayToConfirm: String {
    // The command tells all other nodes, and it is not known if each can log in to them.
    let place =
      outcome.isConfirmableOnAllNodes ? "any node with ssh access to the others" : "this node"
    return "you run \"\(here: "corosync-edit confirm")\" on \(place)"
  }

  /// Each node of a change of all nodes has verified its links; otherwise only this one has.
  private var newLinks: String {
    let links = outcome.connectedNewLinks
    let place = outcome.nodes.isEmpty ? "to all other members" : "on \(nodes)"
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
    guard outcome.result.exitStatus != .done else { return [] }
    let account = outcome.failureAccount
    if let account, account.nextStep == .continueMove {
      let lead =
        account.isInterruption ? "to continue the move" : "when that is fixed, continue the move"
      return ["\(lead): \(here: "corosync-edit recover")"]
    }
    if let doctor = doctorForLostNodes { return ["to find the cause: \(doctor)"] }
    // The other commands need this node's corosync.
    let hasLostDaemon = outcome.edit.state != nil && outcome.state == nil
    let step = hasLostDaemon ? .doctor : account?.nextStep
    return switch step {
    case .doctor: ["to find the cause: \(here: "corosync-edit doctor")"]
    case .recover, .continueMove: ["to try again: \(here: "corosync-edit recover")"]
    case .verify: ["to check the result: \(here: "corosync-edit verify")"]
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

  /// The nodes that were offline during the change, and may still have the former file.
  var awayNodes: [Node] {
    guard let state = outcome.state, !outcome.edit.delivery.isOfRenumbering else { return [] }
    let away = outcome.edit.live.nodeIDs.subtracting(state.joinedIDs)
    switch outcome.result {
    // The steps for new nodes are printed elsewhere.
    case .verified: return outcome.edit.candidate.nodes(in: away)
    case .unconfirmed where isConfirmed: return outcome.edit.candidate.nodes(in: away)
    // A node that was lost during the change rolls back by itself.
    case .rolledBack where outcome.version != outcome.edit.live.totem.configVersion?.value:
      return outcome.edit.live.nodes(in: away.subtracting(outcome.edit.state?.joinedIDs ?? []))
    default: return []
    }
  }

  /// Advice for nodes that were offline and don't get the new file in another way.
  ///
  /// `answers` are the reports of their machines, in the same order.
  func advice(
    for awayNodes: [Node], _ answers: [Result<MachineState, UnreachableNode>]
  ) -> [String] {
    let candidate = outcome.edit.candidate
    guard candidate.node(outcome.state?.localNode) != nil else { return [] }
    return zip(awayNodes, answers).compactMap { node, answer in
      let label = escaped(node.label)
      let doctor = "\(here: "corosync-edit doctor \(node.label)")"
      guard let report = try? answer.get() else {
        return "\(label) is unreachable and may have the old file, with which its corosync "
          + "can't join; when it is back online, run: \(doctor)"
      }
      if let fault = report.fileFault {
        return "\(label) may have the old file; \(escaped(fault))"
      }
      if report.bytes == candidate.document.bytes { return nil }
      let names = [candidate, outcome.edit.live].map(\.totem.clusterName?.value)
      if let file = report.configuration, !names.contains(file.totem.clusterName?.value) {
        return "the machine that answers as \(label) has the file of another cluster"
      }
      return "\(label) has the old file, with which its corosync can't join; run: "
        + "\(here: "corosync-edit doctor --fix")"
    }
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
    case .verified where !outcome.nodes.isEmpty, .unconfirmed: false
    case .verified: evenIfHealthy || !outcome.edit.candidate.nodes(awayFrom: state).isEmpty
    case .rolledBack, .uncertain: evenIfHealthy || !isRestoredEverywhere
    }
  }

  /// True if the rollback was verified on each node of the file.
  private var isRestoredEverywhere: Bool {
    guard case .rolledBack = outcome.result, let state = outcome.state else { return false }
    return !outcome.nodes.isEmpty && outcome.lostNodes.isEmpty
      && outcome.edit.live.nodes(awayFrom: state).isEmpty
  }

  private var nodes: String {
    list(outcome.nodes.filter { !outcome.lostNodes.contains($0) }.map { escaped($0) })
  }

  private var members: String {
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
