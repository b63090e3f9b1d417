package import CorosyncConf
package import CorosyncStore

/// A rollback that the guards make on the user's request, as this node has seen it.
package struct ObservedRollback: Sendable {
  /// The cluster that runs the rollback content; nil unless all nodes were seen to run it.
  package var verified: RunningProof?

  /// The members and the quorum that the rollback has cost, one clause each.
  package var warnings: [String] = []
}

extension SafeEditor {
  /// The time that all nodes get to run the rollback content after this one has loaded it.
  private static let timeToSettle = Duration.seconds(15)

  /// Waits until all members run the rollback file of a change, which the guards load.
  ///
  /// `before` is the cluster at the moment when the user asked for the rollback. The last step of a
  /// series is not awaited, because another program rolls the earlier steps back afterwards.
  package func awaitRollback(of entry: JournalEntry, since before: ClusterState?)
    -> ObservedRollback
  {
    guard entry.change.seriesStep == nil else { return ObservedRollback() }
    let version = entry.change.wayBackVersion.flatMap { UInt64($0) }
    var losses = LossWatch(since: before)
    var latest: RunningProof?
    /// Returns this node's view if its daemon has loaded the rollback content; it needs no ssh.
    func look() -> RunningProof? {
      // A failed read is repeated, like a failed check.
      guard let local = try? runningProof() else { return nil }
      latest = local
      losses.note(local.state)
      return local.state.loadedVersion == version ? local : nil
    }
    let interval = Duration.milliseconds(500)
    _ = clock.poll(every: interval, within: RollbackBarrier.limit, look)
    let verified = clock.poll(every: interval, within: Self.timeToSettle) { () -> RunningProof? in
      guard look()?.messages.isEmpty == true, let report = try? verifyCorosync() else { return nil }
      return report.isVerified ? report.running : nil
    }
    guard let last = verified ?? latest else { return ObservedRollback() }
    let absent = last.away.map { "\(last.configuration.label(of: $0)) is not a member" }
    return ObservedRollback(
      verified: verified,
      warnings: losses.warnings(at: last.state, in: last.configuration) + absent)
  }
}
