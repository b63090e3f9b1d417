import CorosyncConf
import CorosyncStore

/// Waits after a step of a series until the links between all members are ready for the next one.
///
/// This node can't see the links between other nodes, so it asks both ends.
struct PauseAfterStep: ReadsLocalNode {
  private static let interval = Duration.milliseconds(100)

  let localNode: LocalNode
  let members: OtherMemberReader

  /// Returns once all nodes report all links as connected, and at the latest after
  /// `Configuration.pauseAfterStep`.
  func run(after step: EditOutcome) {
    let pause = step.edit.candidate.pauseAfterStep
    // Without the agents of the step, new logins could take longer than the pause.
    guard step.edit.delivery == .allNodes, let group = allNodes(of: step.edit.candidate) else {
      cluster?.rest(for: pause)
      return
    }
    let deadline = clock.uptime() + pause
    _ = clock.poll(every: Self.interval, within: pause) {
      // A time limit would cost a slow node its connection, so late answers are only given up.
      let answers = group.ask(Read(.cluster)) { _ in clock.uptime() >= deadline }
      let areReady = answers.allSatisfy { _, answer in
        answer[\.cluster].reply?.isReady(after: step) == true
      }
      return areReady ? true : nil
    }
    members.reach?.keep(group)
  }

  /// Returns the connections to all nodes of a file; nil unless these are the members, and answer.
  private func allNodes(of file: Configuration) -> [NodeConnection]? {
    // The checks of the next step report a daemon or a node that does not answer.
    guard let state = try? clusterState(), state.joinedIDs == file.nodeIDs,
      let (group, missing) = try? members.connect(in: state)
    else { return nil }
    if missing.isEmpty { return group }
    members.reach?.keep(group)
    return nil
  }
}

extension ClusterState {
  /// True if all nodes run the content of a step, and all its links to this node are connected.
  ///
  /// The node must also have quorum, and the vote of the quorum device if there is one.
  fileprivate func isReady(after step: EditOutcome) -> Bool {
    let file = step.edit.candidate
    guard joinedIDs == file.nodeIDs, let version = step.version else { return false }
    return Verification.failures(of: file, version: version, in: self, before: nil).isEmpty
  }
}

extension Configuration {
  /// The longest pause after a step with this content, in which links can become ready.
  ///
  /// It is two ping intervals, but at most 10 seconds.
  var pauseAfterStep: Duration {
    let interval = timers.pings.values.map(\.interval.rawValue).max() ?? 0
    return .milliseconds(min(2 * Int(interval), 10_000))
  }
}
