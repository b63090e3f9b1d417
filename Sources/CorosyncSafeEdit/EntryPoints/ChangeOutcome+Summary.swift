import CorosyncStore

extension ChangeOutcome: CustomStringConvertible {
  /// The reasons why the change did not succeed, one clause each; empty after a success.
  public var reasons: [String] { isSuccess ? [] : summaries.flatMap(\.reasons) }

  /// True if the state of the cluster is uncertain, or if steps are left unfinished.
  ///
  /// Call ``SafeEditor/recoverAll(_:)`` then, and verify the cluster. A change that was rolled back
  /// completely needs no recovery.
  public var needsRecovery: Bool { summaries.contains(where: \.needsRecovery) }

  /// The result with its ``reasons``, for people; the wording may change.
  public var description: String {
    let result = summaries.map(\.result).joined(separator: "; ")
    return reasons.isEmpty ? result : "\(result): \(reasons.joined(separator: "; "))"
  }

  private var summaries: [Summary] { [file?.summary, restart?.summary].compactMap(\.self) }
}

/// What has become of the file, or of the restart.
private struct Summary {
  static let dryRun = Summary(result: "the dry run has passed")

  let result: String
  var reasons: [String] = []
  var needsRecovery = false
}

extension FileOutcome {
  fileprivate var summary: Summary {
    switch self {
    case .single(let outcome): Summary(of: outcome.result)
    case .series(let outcome): Summary(of: outcome)
    }
  }
}

extension ChangeOutcome.Restart {
  fileprivate var summary: Summary {
    switch self {
    case .ran(let job):
      Summary(
        result: job.summary, reasons: job.reasons.map(\.description),
        needsRecovery: job.result == .uncertain)
    case .refused(let error):
      Summary(result: "no node was restarted", reasons: error.reasons.map(\.description))
    case .declined: Summary(result: "no node was restarted", reasons: ["the restart was declined"])
    }
  }
}

extension Summary {
  init(of result: EditOutcome.Result) {
    switch result {
    case .unchanged: self.init(result: "the file is already as requested")
    case .dryRun: self = .dryRun
    case .written: self.init(result: "the file is written, but not loaded")
    case .verified: self.init(result: "the change is verified on all members")
    case .unconfirmed(let seconds):
      self.init(result: "the change will be rolled back in \(seconds) s unless it is confirmed")
    case .held(let reasons):
      self.init(
        result: "the change stays until it can be rolled back without harm, or is confirmed",
        reasons: reasons)
    case .rolledBack(let reasons): self.init(result: "the change was rolled back", reasons: reasons)
    case .uncertain(let reasons):
      self.init(result: "the outcome is uncertain", reasons: reasons, needsRecovery: true)
    }
  }

  init(of outcome: SeriesOutcome) {
    let progress =
      "the change stopped with \(outcome.position) of \(outcome.series.titles.count) steps applied"
    switch outcome.ending {
    case .completed: self.init(of: .verified)
    case .dryRun: self = .dryRun
    case .rolledBackUnconfirmed: self.init(of: .rolledBack(reasons: [outcome.rollbackCause.clause]))
    case .dropped: self.init(result: progress, reasons: ["the remaining steps were cancelled"])
    case .overtaken: self.init(result: progress, reasons: ["someone else changed the file"])
    case .paused: self.init(result: progress, reasons: ["it was interrupted"], needsRecovery: true)
    case .stopped(let error):
      let reasons = error.reasons.map(\.description)
      self.init(result: progress, reasons: reasons, needsRecovery: !outcome.wasDiscarded)
    case .failed(let step):
      switch step.result {
      case .rolledBack where outcome.wasDiscarded, .held, .uncertain: self.init(of: step.result)
      case .rolledBack(let reasons):
        self.init(result: progress, reasons: reasons, needsRecovery: true)
      default: self.init(of: .uncertain(reasons: ["the last step may or may not be confirmed"]))
      }
    }
  }
}
