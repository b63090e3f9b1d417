import CorosyncConf
import CorosyncStore

/// Puts off a guard's rollback for as long as it would do harm, by moving the deadline.
///
/// The hold has no time limit, since its end would only cause the outage that it prevents.
final class RollbackHold: ReadsLocalNode {
  /// The seconds by which the deadline stays ahead, so that a flapping link starts no rollback.
  static let lead = 60

  /// The seconds for which a verdict on an unchanged cluster counts, and a moved deadline stays.
  private static let interval = 5

  let localNode: LocalNode
  private let held: HeldEntry

  /// Nil until the contents of the change have been read.
  private var judge: RollbackJudge?
  private var latest: (state: ClusterState, time: Duration, reasons: [String])?

  /// The uptime since which an offline node has been connected; nil while none is.
  private var connectedSince: Duration?

  private var entry: JournalEntry { held.entry }

  init(of held: HeldEntry, on node: LocalNode) {
    self.held = held
    localNode = node
  }

  /// Records if the rollback is held in a state of the cluster; returns true if it is.
  func update(_ rule: GuardRule, in state: ClusterState) -> Bool {
    let mayHold = rule.mayHoldRollback && entry.canHoldRollback(in: state)
    let reasons = mayHold ? reasons(in: state) : []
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
    if reasons != entry.holdReasons || secondsLeft <= Self.lead - Self.interval {
      try? held.holdRollback(for: reasons, until: clock.now().adding(seconds: Self.lead))
    }
    return true
  }

  /// True if a rollback has to wait in a state of the cluster.
  func isHarmful(in state: ClusterState) -> Bool { !reasons(in: state).isEmpty }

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

  private func reasons(in state: ClusterState) -> [String] {
    // The state does not show the networks of links that corosync no longer has. So these are probed
    // again from time to time, and just before the rollback.
    if let latest, latest.state == state, entry.awaitsConfirmation(at: clock.now()),
      clock.uptime() - latest.time < .seconds(Self.interval)
    {
      return latest.reasons
    }
    if judge == nil { judge = try? rollbackJudge(of: entry) }
    let reasons = judge?.harm(in: state).holdReasons ?? []
    latest = (state, clock.uptime(), reasons)
    return reasons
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
