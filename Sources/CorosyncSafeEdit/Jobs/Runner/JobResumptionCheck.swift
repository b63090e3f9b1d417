import CorosyncConf
import CorosyncStore

/// Makes the ``RecoveryForecast`` for the job that is on record on this machine.
struct JobResumptionCheck {
  /// The contexts of `recover` and of `recover --force members`; each serves both directions, so
  /// that it waits only once for a machine that does not answer.
  private let plain: JobContext
  private let forcing: JobContext

  /// Returns nil if this user has no state directory.
  init?(command: String, options: EditOptions) {
    var options = options
    options.isDryRun = true
    options.reach?.isInteractive = false
    guard let runner = try? JobRunner(command: command, options: options) else { return nil }
    options.checks.forcedByCaller.insert(.members)
    guard let forcingRunner = try? JobRunner(command: command, options: options) else { return nil }
    plain = JobContext(runner)
    forcing = JobContext(forcingRunner)
  }

  /// Returns nil without a readable record, and on a machine that leaves the job to the members.
  func forecast() -> RecoveryForecast? {
    guard let record = try? plain.folder.record(), !record.isOfRepair else { return nil }
    var onward = verdict(on: record, going: .onward)
    let members = record.machines.filter(\.isMember)
    guard members.isEmpty || plain.here?.isMember == true else { return nil }
    var back = verdict(on: record, going: .back)
    // The steps make their own checks of the network. A rollback accepts dead links, but it waits
    // for all members.
    onward.needsNetwork = true
    let joined = (try? plain.cluster().state.joinedIDs) ?? []
    back.needsNetwork = members.contains { !joined.contains(NodeID(rawValue: $0.id)) }
    return RecoveryForecast(onward: onward, back: back)
  }

  private func verdict(on record: JobRecord, going direction: SeriesDirection)
    -> RecoveryForecast.Verdict
  {
    RecoveryForecast.Verdict { (forced: Set<CheckName>) throws(SafeEditError) in
      let context = forced.contains(.members) ? forcing : plain
      let job = try rethrowing(
        PreparedJob(resuming: record, direction, context), as: \StepFailure.error)
      try job.requireResumable()
    }
  }
}
