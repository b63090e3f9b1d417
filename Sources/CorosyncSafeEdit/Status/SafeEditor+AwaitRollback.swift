package import CorosyncConf
package import CorosyncStore

/// A rollback that the guards make on the user's request, as this node has seen it.
package struct ObservedRollback: Sendable {
  /// The cluster that runs the rollback content; nil unless all members were seen to run it.
  package var verified: ClusterComparison?

  /// The members and the quorum that the rollback has cost, one clause each.
  package var warnings: [String] = []
}

extension SafeEditor {
  /// The time that all nodes get to run the rollback content after this one has loaded it.
  private static let timeToSettle = Duration.seconds(15)

  /// The time that a node without quorum gets to rejoin the others with the rollback content.
  private static let timeToRejoin = Duration.seconds(5)

  /// The time that a guard gets to undo one more step.
  private static let timeToUndoStep = Duration.seconds(45)

  /// Waits until all members run the rollback file of a change, which the guards load.
  ///
  /// `before` is the cluster at the moment when the user asked for the rollback. Steps for links or
  /// votes are not awaited, because another program needs a while to roll the earlier ones back.
  package func awaitRollback(of entry: JournalEntry, since before: ClusterState?)
    -> ObservedRollback
  {
    var version = entry.change.rollbackVersion.flatMap { UInt64($0) }
    if entry.change.seriesStep != nil {
      guard let restored = try? awaitRemovalOfTemporaryPings() else { return ObservedRollback() }
      version = restored.configVersion
    }
    var losses = LossWatch(since: before)
    var latest: ClusterComparison?
    /// Returns this node's view if its daemon has loaded the rollback content; it needs no ssh.
    func look() -> ClusterComparison? {
      // A failed read is repeated, like a failed check.
      guard let local = try? compareWithCluster() else { return nil }
      latest = local
      losses.note(local.state)
      return local.state.loadedVersion == version ? local : nil
    }
    let interval = Duration.milliseconds(500)
    _ = clock.poll(every: interval, within: RollbackBarrier.limit, look)
    if before?.quorum?.isQuorate == false {
      _ = clock.poll(every: interval, within: Self.timeToRejoin) {
        look().flatMap { $0.away.isEmpty ? $0 : nil }
      }
    }
    let verified = clock.poll(every: interval, within: Self.timeToSettle) {
      () -> ClusterComparison? in
      guard let local = look(), local.isNoWorse(than: before),
        let report = try? verifyCorosync(explainsAbsences: false),
        report.running.isNoWorse(than: before)
      else { return nil }
      // This node's own view is judged above.
      let haveOthersProblems = report.problems.contains { $0.node != nil && $0.kind != .nodeAway }
      let doFilesDiffer = report.problems.contains { $0.kind == .otherFile }
      return haveOthersProblems || doFilesDiffer ? nil : report.running
    }
    guard let last = verified ?? latest else { return ObservedRollback() }
    let absent = last.away.map { "\(last.configuration.label(of: $0)) is not a member" }
    let lacksQuorum = last.state.quorum?.isQuorate == false && !losses.hasLostQuorum
    return ObservedRollback(
      verified: verified,
      warnings: losses.warnings(at: last.state, in: last.configuration) + absent
        + (lacksQuorum ? ["this node is not quorate"] : []))
  }

  /// Waits until the guards have undone a series with temporary ping timers; returns the file.
  ///
  /// Returns nil for other series, and if the guards don't get that far in time.
  private func awaitRemovalOfTemporaryPings() throws(SafeEditError) -> Configuration? {
    guard let series = try openSeries().first, series.plan.isWithinTemporaryPings else {
      return nil
    }
    // This spares the guards their quiet time before they undo the first step.
    try context.with(observer: SilentObserver()).openChangeWait.run()
    // A failed read is repeated.
    let isClosed = clock.poll(every: .milliseconds(200), within: Self.timeToUndoStep) {
      (try? reader.openSeries().isEmpty) == true ? true : nil
    }
    guard isClosed == true, try position(in: series) == 0 else { return nil }
    return try liveConfiguration()
  }
}

extension ClusterComparison {
  /// True if the members run the file, and only the nodes and the quorum are missing that were
  /// missing `before`; a rollback does not wait for those.
  fileprivate func isNoWorse(than before: ClusterState?) -> Bool {
    guard let before else { return messages.isEmpty }
    guard before.joinedIDs.isDisjoint(with: away), copyFault == nil else { return false }
    return verification.failures.allSatisfy { failure in
      switch failure {
      case .notQuorate: before.quorum?.isQuorate == false
      case .linkDown(_, let node), .memberLost(let node): away.contains(node)
      // The guards refresh the ping timers only when all nodes are back.
      case .pingsDiffer: !away.isEmpty
      default: false
      }
    }
  }
}
