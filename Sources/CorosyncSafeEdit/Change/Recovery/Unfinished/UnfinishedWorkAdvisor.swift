package import CorosyncConf

/// Chooses the ways out of unfinished work, each with just the `--force` options that it needs.
///
/// Every command that tells of such work takes its advice from here.
package struct UnfinishedWorkAdvisor: Sendable {
  private typealias Verdict = RecoveryForecast.Verdict

  /// What the command that gives the advice has just failed at, for a reason that it has printed.
  enum Failure: Sendable {
    /// A step or a change was made, and did not succeed.
    case step

    /// The next step was refused.
    case refusal(SafeEditError)
  }

  package let work: UnfinishedWork

  /// What `recover` would do now; nil if that is not known, so that all ways are offered.
  let forecast: RecoveryForecast?

  /// The checks that the user has overridden.
  let forced: Set<String>

  var failure: Failure?

  /// The checks whose failure the user was shown, so that an override of them may be offered.
  var explainedChecks: Set<String> = []

  var isNetworkBroken = false

  /// The machine on which the work can be ended; nil for this one.
  var place: CommandPlace?

  package init(_ work: UnfinishedWork, forecast: RecoveryForecast? = nil, forced: Set<String> = [])
  {
    self.work = work
    self.forecast = forecast
    self.forced = forced
  }

  /// What the user can do without a command of ours, as one clause; nil if nothing helps.
  package var hint: String? {
    switch work.state {
    case .running where work.otherNode != nil, .waiting: nil
    case .running, .rollingBack: "wait for it to finish"
    case .held where work.isDeadlineFar: nil
    case .held: "a minute after that is over, the change is rolled back automatically"
    case .stopped where awaitsDaemon: "the steps can go on only while corosync is running"
    case .stopped: nil
    }
  }

  /// The commands between which the user can choose, the usual one first.
  package var ways: [WayOut] {
    waysOnThisMachine.map { way in
      var way = way
      way.place = way.place ?? place
      return way
    }
  }

  /// The reasons why a way is closed now, unless they were printed before, and then the ``ways``.
  package var lines: [String] {
    let reasons = failure == nil ? reasonsAgainstWays.map { "warning: \($0)" }.uniqued() : []
    return reasons + [hint].compactMap(\.self) + ways.flatMap(\.lines)
  }

  /// The ``hint`` and the ``ways`` as one clause.
  var clause: String {
    let choice = ways.map(\.clause).joined(separator: "; or, ")
    guard let hint else { return choice }
    return ways.isEmpty ? hint : "\(hint); \(choice)"
  }

  /// The field `unfinished` of `status` and `verify`.
  package var json: JSONObject { work.json.adding(["steps": ways]) }

  private var waysOnThisMachine: [WayOut] {
    switch work.state {
    case .running:
      guard let node = work.otherNode else { return [] }
      // The series may have stopped there, and ssh may fail from there too.
      var diagnosis = WayOut(.diagnose)
      diagnosis.place = CommandPlace(name: node, shell: nil)
      return [diagnosis]
    case .waiting: return confirmation + [rollback]
    // A job stops the node that it has added, so only an offline node keeps it from going back.
    case .held where work.kind == .job:
      return waysToRecover.filter { $0.action != .undoSteps || !work.hasOfflineNodes }
    case .held:
      // The survivor of a pair can't confirm, and may get its quorum back with the old file.
      let ways = confirmation + [rollback].filter { $0.condition == .offlineNodesAreOff }
      return work.lacksQuorum ? ways + [WayOut(.diagnose)] : ways
    // Nothing shows if the guards that undo the earlier steps are still alive.
    case .rollingBack: return work.kind == .series ? [WayOut(.undoSteps, if: .noProgress)] : []
    case .stopped: return waysToRecover
    }
  }

  // MARK: Before the confirmation

  /// The way to confirm the change; empty if it would be refused.
  private var confirmation: [WayOut] {
    guard let overrides = work.decisions.overridesToConfirm else { return [] }
    return [WayOut(.confirm, despite: overrides)]
  }

  var rollback: WayOut {
    WayOut(.rollBack, despite: work.decisions.overridesToRollBack)
  }

  // MARK: After a stop

  private var awaitsDaemon: Bool { work.kind == .series && work.isDaemonStopped }

  /// True if `recover` is likely to be refused, so that only `doctor` can tell what comes first.
  private var needsDiagnosis: Bool {
    switch work.kind {
    case .change: false
    case .series: work.lacksQuorum || work.hasOfflineNodes
    // A job may have stopped nodes itself.
    case .job: work.lacksQuorum
    }
  }

  private var waysToRecover: [WayOut] {
    if awaitsDaemon { return [] }
    if needsDiagnosis { return [WayOut(.diagnose)] }
    // The checks can't foresee what makes a step fail, nor a fault such as a full disk.
    let onward = way(
      work.kind == .change ? .settle : .resume, by: forecast?.onward,
      waitsForFix: hasFailedStep || isRefusalUnexplained)
    // A job that has failed and is still unfinished could not be rolled back either.
    let hasFailedToUndo = work.kind == .job && hasFailedStep
    let back = way(
      .undoSteps, by: forecast?.back, waitsForFix: hasFailedToUndo || isRefusalUnexplained)
    let canKeep = forecast?.canKeep ?? true
    let keep = WayOut(.keep, if: canKeep && !hasFailedToUndo ? nil : .causeIsFixed)

    // Only the steps of a series are each a sound state, so elsewhere keeping is the last resort.
    let lastResort = hasFailedStep ? [keep] : []
    return switch work.kind {
    case .series: [onward, back, keep]
    case .job where !work.isPastReturn: [onward, back]
    case .job, .change: [onward] + lastResort
    }
  }

  private func way(_ action: WayOut.Action, by verdict: Verdict?, waitsForFix: Bool) -> WayOut {
    let overrides = verdict?.overrides ?? []
    var way = WayOut(action)
    way.keptOverrides = verdict?.keptOverrides ?? forced
    if !waitsForFix, verdict.map(isOpen) ?? true {
      way.keptOverrides.formUnion(forced.intersection(overrides.map(\.id)))
      way.overrides = overrides.filter { !forced.contains($0.id) }
    } else {
      way.condition = .causeIsFixed
      way.keptOverrides.formUnion(forcedAfterFix.intersection(overrides.map(\.id)))
    }
    return way
  }

  /// True if a way works now, with no other `--force` than the user has given or can judge.
  private func isOpen(_ verdict: Verdict) -> Bool {
    if verdict.needsNetwork, isNetworkBroken { return false }
    // To go on without quorum is never the next step.
    let allowed = forced.union(explainedChecks.subtracting([Preflight.Check.quorum.rawValue]))
    return verdict.obstacles.isEmpty && verdict.overrides.allSatisfy { allowed.contains($0.id) }
  }

  var verdicts: [RecoveryForecast.Verdict] {
    [forecast?.onward, forecast?.back].compactMap(\.self)
  }

  private var reasonsAgainstWays: [Objection] {
    verdicts.filter { !isOpen($0) }.flatMap { $0.obstacles + $0.overrides }
  }

  private var hasFailedStep: Bool { if case .step = failure { true } else { false } }

  /// True if the next step was refused for a reason that the forecast does not show.
  private var isRefusalUnexplained: Bool {
    guard case .refusal = failure else { return false }
    return verdicts.allSatisfy { $0.obstacles.isEmpty && $0.overrides.isEmpty }
  }

  /// The user's overrides that a repair of the network does not make needless.
  var forcedAfterFix: Set<String> { forced.subtracting([Preflight.Check.links.rawValue]) }
}
