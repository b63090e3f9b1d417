@testable import CorosyncSafeEdit

/// The ``LossJudge``'s verdicts on the services that programs stop.
extension World.State {
  /// The time that a job may need from its last look at the cluster to the start of a step.
  private static let timeToBeginStep = Time.seconds(5)

  /// Judges the stop of a service that the running program is about to make.
  mutating func judgeStop(of service: SystemService, on node: Int) {
    guard nodes[node].corosync.isRunning, service == .corosync || service == .device else { return }
    observeLosses()
    let step = currentStep
    let leaving = step?.stopped ?? []
    let added = step?.isUndone == true ? losses.announcements.newcomers : []
    var after = self
    var staying = nodes[node].corosync.members.subtracting(leaving).subtracting(added)
    if service == .device {
      after.nodes[node].device.isRunning = false
    } else {
      if nodes[node].corosync.members.count > 1 {
        let excuse: Excuse? = added.contains(node) ? .addedNode : nil
        record(leaving.contains(node) ? .announced : excuse, "node \(node + 1) is stopped")
      }
      losses.announcements.stoppedStarts[node] = nodes[node].corosync.start
      staying.remove(node)
      for other in staying { after.nodes[other].corosync.members.remove(node) }
    }
    after.losses = losses
    after.chooseDevicePartition()
    guard let loser = staying.sorted().first(where: { hasQuorum($0) && !after.hasQuorum($0) })
    else { return }
    record(
      after.excuseForStop(in: step, takingQuorumFrom: loser),
      "the stop of \(service) on node \(node + 1) takes quorum from node \(loser + 1)")
  }

  /// True if a program of ours has ended the last daemon of a node.
  func wasStoppedOnPurpose(_ node: Int) -> Bool {
    losses.announcements.stoppedStarts[node] == nodes[node].corosync.start
  }

  private func excuseForStop(in step: Announcements.Step?, takingQuorumFrom node: Int) -> Excuse? {
    if isLossForced { return .announced }
    let decision = losses.decisionTime(ofActionAt: step?.start ?? now, margin: Self.timeToBeginStep)
    if losses.hasFailure(since: decision) { return .lateFailure }
    // A warning covers only what the plan could foresee: not the failures since.
    guard let warning = losses.announcements.warningOfStops else { return nil }
    let needsFailure = withFailedNodes(inPartitionOf: node).hasQuorum(node)
    return needsFailure && losses.hasFailure(since: warning) ? nil : .announced
  }
}
