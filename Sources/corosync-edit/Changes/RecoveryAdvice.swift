import CorosyncConf
import CorosyncSafeEdit

/// The ways to end a series that has stopped, each with just the `--force` options that it needs.
struct RecoveryAdvice {
  private typealias Verdict = RecoveryForecast.Verdict

  /// What `recover` would do now; nil if that is not known, so that all ways are offered.
  private let forecast: RecoveryForecast?

  /// The checks that the user has overridden.
  private let forced: Set<String>

  /// The error with which the next step was refused; nil if the series has stopped otherwise.
  private var refusal: SafeEditError?

  /// True if a step was made and has failed, for a reason that has been printed.
  private var hasFailedStep = false

  /// Creates the advice for a series whose next step has not been tried.
  init(forecast: RecoveryForecast? = nil, forced: Set<String> = []) {
    self.forecast = forecast
    self.forced = forced
  }

  init(after outcome: SeriesOutcome, forecast: RecoveryForecast?, forced: Set<String>) {
    self.init(forecast: forecast, forced: forced)
    switch outcome.ending {
    case .stopped(.interrupted): break
    case .stopped(let error): refusal = error
    case .failed: hasFailedStep = !outcome.wasInterrupted
    default: break
    }
  }

  /// The commands to continue, to roll back and to keep the current state, in this order.
  var lines: [String] {
    let hasPrintedCause = refusal != nil || hasFailedStep
    let causes = hasPrintedCause ? [] : warnings
    return causes + linesToContinue + linesToRollBack + [lineToKeep]
  }

  /// The command to continue after something else has been dealt with.
  var lineForLater: String {
    "afterwards, to make the remaining steps: \(command([], forcing: forcedAfterFix))"
  }

  /// The refusal of the next step without its offers of `--force`; nil to print it as usual.
  ///
  /// For the checks of the cluster, the ``lines`` have the overrides that would work.
  var refusalWithoutOverrides: [String]? {
    guard let reasons = refusal?.reasons, reasons.contains(where: \.isForcible), forecast != nil
    else { return nil }
    let obstacles = verdicts.flatMap(\.obstacles)
    let isOfCluster = reasons.contains { Preflight.Check(rawValue: $0.id) != nil }
    guard isOfCluster || obstacles.contains(where: { !$0.isForcible }) else { return nil }
    return reasons.flatMap(\.linesWithoutOverride) + ["error: the next step is refused"]
  }

  private var verdicts: [Verdict] { [forecast?.onward, forecast?.back].compactMap(\.self) }

  /// The reasons why a way is not offered now.
  private var warnings: [String] {
    let objections = verdicts.filter { !isOffered($0) }.flatMap { $0.obstacles + $0.overrides }
    return objections.map { "warning: \($0)" }.uniqued()
  }

  private var linesToContinue: [String] {
    let verdict = forecast?.onward
    // The checks can't foresee what makes a step fail, nor a fault such as a full disk.
    let hasUnforeseenCause = hasFailedStep || isRefusalUnexplained
    return lines(to: "continue", [], verdict, waitsForFix: hasUnforeseenCause)
  }

  private var linesToRollBack: [String] {
    lines(to: "roll back", ["--back"], forecast?.back, waitsForFix: isRefusalUnexplained)
  }

  private var lineToKeep: String {
    let condition = forecast?.canKeep == false ? "when the cause is fixed, " : ""
    return "\(condition)to keep the current state: \(here: "corosync-edit recover --keep")"
  }

  /// True if the next step was refused for a reason that the forecast does not show.
  private var isRefusalUnexplained: Bool {
    refusal != nil && verdicts.allSatisfy { $0.obstacles.isEmpty && $0.overrides.isEmpty }
  }

  private func lines(to goal: String, _ options: [String], _ verdict: Verdict?, waitsForFix: Bool)
    -> [String]
  {
    let overrides = verdict?.overrides ?? []
    let kept = verdict?.keptOverrides ?? forced
    guard !waitsForFix, verdict.map(isOffered) ?? true else {
      let stillNeeded = kept.union(forcedAfterFix.intersection(overrides.map(\.id)))
      return ["when the cause is fixed, to \(goal): \(command(options, forcing: stillNeeded))"]
    }
    let risks = overrides.filter { !forced.contains($0.id) }.map { objection in
      "  risk of --force \(objection.id): \(objection.risk.isEmpty ? objection.message : objection.risk)"
    }
    return ["to \(goal): \(command(options, forcing: kept.union(overrides.map(\.id))))"] + risks
  }

  /// True if a way works now; a new `--force` is offered only below the error that explains it.
  private func isOffered(_ verdict: Verdict) -> Bool {
    let explained = forced.union(refusal?.reasons.map(\.id) ?? [])
    return verdict.obstacles.isEmpty && verdict.overrides.allSatisfy { explained.contains($0.id) }
  }

  /// The user's overrides that a repair of the network does not make needless.
  private var forcedAfterFix: Set<String> { forced.subtracting([Preflight.Check.links.rawValue]) }

  private func command(_ options: [String], forcing checks: Set<String>) -> String {
    let recover: ShellCommand = "corosync-edit recover"
    return "\(here: recover.appending(options + checks.sorted().flatMap { ["--force", $0] }))"
  }
}
