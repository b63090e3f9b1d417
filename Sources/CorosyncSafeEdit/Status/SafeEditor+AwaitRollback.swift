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

  /// Waits until all members run the rollback file of a change, which the guards load.
  ///
  /// `before` is the cluster at the moment when the user asked for the rollback. The last step of a
  /// series is not awaited, because another program rolls the earlier steps back afterwards.
  package func awaitRollback(of entry: JournalEntry, since before: ClusterState?)
    -> ObservedRollback
  {
    guard entry.change.seriesStep == nil else { return ObservedRollback() }
    let version = entry.change.rollbackVersion.flatMap { UInt64($0) }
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
