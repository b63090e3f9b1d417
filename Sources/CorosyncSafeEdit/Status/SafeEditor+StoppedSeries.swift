import CorosyncConf
import CorosyncStore

/// A series of changes that has stopped partway, for ``SafeEditor/verify()``.
///
/// It blocks every other change until it is recovered. A series that is still running is no problem.
extension SafeEditor {
  /// The seconds for which a series counts as running if the node that began it can't be asked.
  private static let longestSeries = 15 * 60

  /// Returns the problem of a stopped series on this node or on one of the `others`; nil for none.
  func stoppedSeries(others: [OtherNode], areAllAsked: Bool, at now: UTCTime) throws(SafeEditError)
    -> VerifyReport.Problem?
  {
    let records = SeriesRecordKeeper(
      localNode: localNode, members: context.members, observer: context.observer,
      lockLimit: options.lockLimit, isDryRun: true)
    guard let series = try records.open().first else {
      return areAllAsked ? Self.stoppedSeries(onlyOn: others) : nil
    }
    guard try !mayBeRunning(series, records, at: now) else { return nil }
    let position = try records.position(in: series)
    // It may have ended while the other nodes were asked.
    guard try records.open().contains(series) else { return nil }
    let progress = SafeEditError.unfinishedSeries(series, position).seriesProgress
    return VerifyReport.Problem(kind: .unfinishedJob, description: escaped(progress))
  }

  private func mayBeRunning(_ series: ChangeSeries, _ records: SeriesRecordKeeper, at now: UTCTime)
    throws(SafeEditError) -> Bool
  {
    if try rethrowing(store.journal.isHeldByLivingProcess(series)) { return true }
    // The last step may be waiting for confirmation, after its command has exited.
    let entries = try rethrowing(store.openEntries())
    let awaitsConfirmation = entries.contains { entry in
      guard let seconds = entry.secondsToConfirm(at: now) else { return false }
      return seconds > 0
    }
    if awaitsConfirmation { return true }
    guard let workplace = try records.workplace(of: series) else { return false }
    return workplace.isCertain || series.id.time.seconds(until: now) < Self.longestSeries
  }

  /// Returns the problem of a series of which this node has no record, as before its first step.
  private static func stoppedSeries(onlyOn others: [OtherNode]) -> VerifyReport.Problem? {
    let mayBeRunning = others.contains { other in
      let isWorkedOn = other.series?.isHeld ?? false
      return isWorkedOn || other.hasOpenChange
    }
    if mayBeRunning { return nil }
    for other in others {
      guard let series = other.series else { continue }
      return VerifyReport.Problem(
        kind: .unfinishedJob, node: other.label,
        description: "\(escaped(other.label)): \"\(escaped(series.purpose))\" is not finished")
    }
    return nil
  }
}
