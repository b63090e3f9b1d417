import CorosyncConf
import CorosyncStore

/// Waits until the steps of a series can be undone, after the guards have rolled back its last step.
///
/// The guards verify only versions. But the next undo needs the links that their rollback has
/// brought back, and those between other nodes can connect later than this node's.
struct RollbackSettlingWait: ReadsLocalNode {
  private static let interval = Duration.milliseconds(500)

  let localNode: LocalNode
  let comparer: ClusterComparer
  let members: OtherMemberReader

  /// Waits, and calls `whenSeen` with each state of the cluster that it sees.
  func run(whenSeen: (ClusterState) -> Void = { _ in }) {
    awaitThisNode(whenSeen)
    // Without an answer there is nothing to wait for; the checks of the next step then say why.
    try? awaitLinksOfOthers()
  }

  /// Waits until the cluster runs the restored content, with all links of this node that still work.
  private func awaitThisNode(_ whenSeen: (ClusterState) -> Void) {
    let start = clock.uptime()
    while clock.uptime() - start < localNode.timeLimit {
      if let running = try? comparer.compare() {
        whenSeen(running.state)
        if running.messages.isEmpty { return }
        // No wait ends a pending restart.
        let failures = running.verification.failures.filter { !$0.waitsForRestart }
        let isWhole = running.away.isEmpty && running.copyFault == nil
        let hadTimeToConnect = clock.uptime() - start > running.configuration.timeToConnect
        if isWhole, failures.allSatisfy(\.isDeadLink), hadTimeToConnect { return }
      }
      cluster?.rest(for: Self.interval)
    }
  }

  /// Gives the links of the other members as much time to connect as a step does.
  private func awaitLinksOfOthers() throws(SafeEditError) {
    let state = try clusterState()
    guard let (group, _) = try members.connect(in: state, besides: state?.localNode) else { return }
    let live = try liveConfiguration()
    _ = clock.poll(every: Self.interval, within: live.timeToConnect + live.pauseAfterStep) {
      let isAnyLinkDown = group.ask(Read(.comparison), within: localNode.timeLimit).contains {
        $0.answer[\.comparison].reply?.hasDeadLinks == true
      }
      return isAnyLinkDown ? nil : true
    }
    members.reach?.keep(group)
  }
}
