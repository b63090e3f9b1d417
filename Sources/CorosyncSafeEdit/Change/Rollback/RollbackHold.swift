import CorosyncConf
import CorosyncStore

/// Puts off a guard's rollback for as long as it is unsafe or has no purpose, by moving the deadline.
///
/// The hold has no time limit, since its end would only cause the outage that it prevents.
final class RollbackHold: ReadsLocalNode {
  /// The seconds by which the deadline stays ahead, so that a flapping link starts no rollback.
  static let lead = 60

  /// The seconds for which a verdict on an unchanged cluster counts, and a moved deadline stays.
  private static let interval = 5

  let localNode: LocalNode
  private let held: HeldEntry

  private var knownJudge: RollbackJudge?
  private var latest: (state: ClusterState, time: Duration, objections: [Objection])?

  /// The uptime since which an offline node has been connected; nil while none is.
  private var connectedSince: Duration?

  private var entry: JournalEntry { held.entry }

  /// Nil while the contents of the change can't be read.
  private var judge: RollbackJudge? {
    // A failed change counts as verified once it is held, which makes its series part of the rollback.
    if knownJudge?.isVerified != entry.hasWaitedForConfirmation {
      knownJudge = try? rollbackJudge(of: entry)
    }
    return knownJudge
  }

  init(of held: HeldEntry, on node: LocalNode) {
    self.held = held
    localNode = node
  }

  /// Records if the rollback is held in a state of the cluster; returns true if it is.
  func update(_ rule: GuardRule, in state: ClusterState) -> Bool {
    let mayHold = rule.mayHoldRollback && entry.canHoldRollback(in: state)
    let objections = mayHold ? objections(in: state) : []
    let reasons = objections.map(\.message)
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
    let secondsLeft = entry.secondsToConfirm(at: clock.now()) ?? 0
    // An added member is no fault, so until the deadline the change just waits.
    let isHealthy =
      rule.isWhole && state.quorum?.isQuorate != false
      && objections.allSatisfy { $0.id == RuleID.memberRemoved.rawValue }
    if isHealthy, entry.holdReasons == nil, secondsLeft > Self.interval { return false }
    if reasons != entry.holdReasons || secondsLeft <= Self.lead - Self.interval {
      try? held.holdRollback(for: reasons, until: clock.now().adding(seconds: Self.lead))
    }
    return true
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
    guard ofOfflineNodes.contains(where: \.isConnected) else {
      connectedSince = nil
      return false
    }
    let start = connectedSince ?? clock.uptime()
    connectedSince = start
    // A node that can join needs much less than that.
    return clock.uptime() - start > judge.live.timeToConnect * 3
  }

  private func objections(in state: ClusterState) -> [Objection] {
    // The state does not show the networks of links that corosync no longer has. So these are probed
    // again from time to time, and just before the rollback.
    if let latest, latest.state == state, entry.awaitsConfirmation(at: clock.now()),
      clock.uptime() - latest.time < .seconds(Self.interval)
    {
      return latest.objections
    }
    let objections = judge?.objections(in: state) ?? []
    latest = (state, clock.uptime(), objections)
    return objections
  }
}

extension JournalEntry {
  /// False if the rollback has to go on, whatever it costs.
  func canHoldRollback(in state: ClusterState) -> Bool {
    // At the stage `prepared`, the user or the command has decided on the rollback.
    stage != .prepared && wasLoaded(by: state)
  }

  /// True if all nodes of the change are known to have loaded its new content, even offline ones.
  ///
  /// A node that has not could never rejoin, and so never end a hold.
  private func wasLoaded(by state: ClusterState) -> Bool {
    if hasWaitedForConfirmation { return true }
    let loaded = state.members.filter { $0.configVersion.flatMap(content(withVersion:)) == .new }
    return nodes.isSubset(of: loaded.map(\.id))
  }
}
