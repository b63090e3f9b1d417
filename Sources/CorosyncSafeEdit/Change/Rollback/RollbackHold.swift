import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Puts off a guard's rollback for as long as it is unsafe or has no purpose, by moving the deadline.
///
/// A rollback is unsafe if this guard finds it so, or if another one raises the ``HoldSignal``. The
/// hold has no time limit, since its end would only cause the outage that it prevents.
final class RollbackHold: ReadsLocalNode {
  /// The seconds by which the deadline stays ahead, so that a flapping link starts no rollback.
  static let lead = 60

  /// The seconds for which a verdict on an unchanged cluster counts, and a moved deadline stays.
  private static let interval = 5

  let localNode: LocalNode
  let signal: HoldSignal
  private let held: HeldEntry
  private let reach: NodeReach?

  /// The uptime at which the guard took the change over.
  private let start: Duration

  private var knownJudge: RollbackJudge?
  private var latest: (state: ClusterState, time: Duration, verdict: RollbackJudge.Verdict)?

  /// The uptime since which an offline node has been connected; nil while none is.
  private var connectedSince: Duration?

  /// The offline nodes that say over ssh that they run the new content; nil until they are asked.
  private var loadedWhileOffline: Set<NodeID>?

  private var entry: JournalEntry { held.entry }

  /// Nil while the contents of the change can't be read.
  private var judge: RollbackJudge? {
    // A failed change counts as verified once it is held, which makes its series part of the rollback.
    if knownJudge?.isVerified != entry.hasWaitedForConfirmation {
      knownJudge = try? rollbackJudge(of: entry)
    }
    return knownJudge
  }

  init(of held: HeldEntry, on node: LocalNode, reach: NodeReach?) {
    self.held = held
    self.reach = reach
    localNode = node
    signal = HoldSignal(
      node.setup.machine?.rollbackSignal(.hold, of: held.entry.id), clock: node.store.clock)
    start = node.store.clock.uptime()
  }

  /// Records if the rollback is held in a state of the cluster; returns true if it is.
  func update(_ rule: GuardRule, in state: ClusterState) -> Bool {
    askNodesCutOffDuringReload(rule, in: state)
    let reasons = exchangeReasons(rule, in: state)
    // A record that can't be written is tried again in the next round, and the hold does not need it.
    if reasons.isEmpty {
      connectedSince = nil
      if entry.holdReasons != nil { try? held.endHold() }
      return false
    }
    if isStalled(in: state) {
      try? held.advance(to: .prepared, note: "rolling back")
      return false
    }
    if reasons != entry.holdReasons || secondsLeft <= Self.lead - Self.interval {
      try? held.holdRollback(for: reasons, until: clock.now().adding(seconds: Self.lead))
    }
    return true
  }

  /// True while the other guards may not yet have signaled a dead path that this one can't see.
  ///
  /// If the command dies before the change is verified, all guards start at once, and no deadline
  /// gives them time to judge. A cluster that has lost a member or quorum can't afford to wait.
  func awaitsOtherGuards(_ rule: GuardRule, in state: ClusterState) -> Bool {
    let hasPathsOfOthers = state.joined.count > 2
    return mayHold(rule, in: state) && !entry.hasWaitedForConfirmation && hasPathsOfOthers
      && isIntact(rule, in: state) && clock.uptime() - start < RollbackHarm.timeToJudge
  }

  /// True if the guard may follow a rollback that it has found on a machine that is no member.
  func isSafe(in state: ClusterState) -> Bool { judge?.harm(in: state).losses.isEmpty ?? true }

  /// True if the daemon is alone since its start, and the rollback would give it quorum at once.
  ///
  /// A reload that turns `two_node` on skips `wait_for_all`, while the other node may have quorum.
  func skipsWaitForAll(in state: ClusterState) -> Bool {
    guard state.hasMetNobody, let quorum = state.quorum, !quorum.isQuorate,
      quorum.hasTwoNode != true, let rollback = judge?.contents.first
    else { return false }
    return QuorumSettings(rollback).isTwoNodeInEffect
  }

  /// True if a node is back, but can't join because its rollback file lacks a member.
  ///
  /// corosync then forms one membership after the other, and delivers no message. That node counts as
  /// a member that runs the rollback, which all others have to follow.
  private func isStalled(in state: ClusterState) -> Bool {
    guard let judge, let cluster, let rollback = judge.contents.first,
      !state.joinedIDs.isSubset(of: rollback.nodeIDs)
    else { return false }
    let links = cluster.linkCounters(of: judge.live, waiting: .seconds(1)).map(\.link)
    let ofOfflineNodes = links.filter { !state.joinedIDs.contains($0.peer) }
    // The list is empty if corosync is too busy to answer.
    if ofOfflineNodes.isEmpty { return false }
    let connected = Set(ofOfflineNodes.filter(\.isConnected).map(\.peer))
    if connected.isEmpty {
      connectedSince = nil
      return false
    }
    let start = connectedSince ?? clock.uptime()
    connectedSince = start
    // A node that can join needs much less than that.
    guard clock.uptime() - start > judge.live.timeToConnect * 3 else { return false }
    guard haveNewFile(judge.live.nodes(in: connected), askingFrom: state.localNode) else {
      return true
    }
    // They are asked again after the same time, because they may still roll back.
    connectedSince = nil
    return false
  }

  /// True if all these nodes say over ssh that they have the new file.
  ///
  /// A dead path to another member also keeps a connected node out, and no rollback cures that.
  private func haveNewFile(_ nodes: [Node], askingFrom local: NodeID) -> Bool {
    guard let reach, let new = try? store.journal.content(.new, of: entry) else { return false }
    let reached = reach.connect(to: nodes, from: local, state: store.journal.directory.path)
    let views = reached.group.readFiles(within: .seconds(5)).compactMap(\.answer.reply)
    return views.count == nodes.count && views.allSatisfy { $0.file.elementsEqual(new) }
  }
}

// MARK: The reasons

extension RollbackHold {
  private var secondsLeft: Int { entry.secondsToConfirm(at: clock.now()) ?? 0 }

  /// Signals what this guard finds; returns its reasons to hold, or else those of the other guards.
  private func exchangeReasons(_ rule: GuardRule, in state: ClusterState) -> [String] {
    guard mayHold(rule, in: state) else {
      signal.withdraw()
      return []
    }
    var verdict = verdict(in: state)
    if case .harmful(let harm) = verdict {
      guard needsNoHoldYet(for: harm, rule, in: state) else {
        signal.raise()
        return harm.holdReasons
      }
      verdict = .allowed
    }
    // A lack of purpose is not signaled, because another node may see a purpose.
    signal.withdraw()
    // The verdict can take seconds, so the signals are read after it.
    let objecting = signal.objectingMembers(in: state)
    if objecting.isEmpty { return verdict.holdReasons }
    return ["it is unsafe for \(judge?.names(of: objecting) ?? "other nodes")"]
  }

  private func mayHold(_ rule: GuardRule, in state: ClusterState) -> Bool {
    rule.mayHoldRollback && entry.canHoldRollback(in: state, loadedBy: loadedWhileOffline ?? [])
  }

  /// Asks the nodes that were cut off during the reload if they have loaded the new content.
  ///
  /// That can take seconds, so it is done once, and only if the answer can prevent harm.
  private func askNodesCutOffDuringReload(_ rule: GuardRule, in state: ClusterState) {
    let unseen = entry.nodesNotSeenToLoad(in: state)
    guard loadedWhileOffline == nil, rule.mayHoldRollback, !unseen.isEmpty,
      entry.canHoldRollback(in: state, loadedBy: unseen), !isSafe(in: state), let reach, let judge
    else { return }
    let reached = reach.connect(
      to: judge.live.nodes(in: unseen), from: state.localNode, state: store.journal.directory.path)
    loadedWhileOffline = reached.group.nodesRunning(
      judge.live.version, within: .seconds(5), of: clock)
  }

  private func isIntact(_ rule: GuardRule, in state: ClusterState) -> Bool {
    rule.isWhole && state.quorum?.isQuorate != false
  }

  /// True if the rollback would only remove an added member, and is not about to begin.
  ///
  /// An added member is no fault, and every guard sees it. So the change just waits for its deadline,
  /// or is completed if it is confirmed.
  private func needsNoHoldYet(for harm: RollbackHarm, _ rule: GuardRule, in state: ClusterState)
    -> Bool
  {
    let onlyRemovesMembers = harm.losses.allSatisfy { $0.id == RuleID.memberRemoved.rawValue }
    guard onlyRemovesMembers, isIntact(rule, in: state) else { return false }
    return entry.stage == .confirmed || entry.holdReasons == nil && secondsLeft > Self.interval
  }

  private func verdict(in state: ClusterState) -> RollbackJudge.Verdict {
    // The state does not show the networks of links that corosync no longer has. So these are probed
    // again from time to time, and just before the rollback.
    if let latest, latest.state == state, entry.awaitsConfirmation(at: clock.now()),
      clock.uptime() - latest.time < .seconds(Self.interval)
    {
      return latest.verdict
    }
    let verdict = judge?.verdict(in: state) ?? .allowed
    latest = (state, clock.uptime(), verdict)
    return verdict
  }
}

extension JournalEntry {
  /// False if the rollback has to go on, whatever it costs.
  ///
  /// `loaded` has the offline nodes that say over ssh that they run the new content. A node that
  /// has not loaded it could never rejoin, and so never end a hold.
  func canHoldRollback(in state: ClusterState, loadedBy loaded: Set<NodeID>) -> Bool {
    // At the stage `prepared`, the user or the command has decided on the rollback.
    stage != .prepared && nodesNotSeenToLoad(in: state).isSubset(of: loaded)
  }

  /// Returns the nodes of the change of which corosync does not know that they have loaded it.
  func nodesNotSeenToLoad(in state: ClusterState) -> Set<NodeID> {
    if hasWaitedForConfirmation { return [] }
    let loaded = state.members.filter { $0.configVersion.flatMap(content(withVersion:)) == .new }
    return nodes.subtracting(loaded.map(\.id))
  }
}
