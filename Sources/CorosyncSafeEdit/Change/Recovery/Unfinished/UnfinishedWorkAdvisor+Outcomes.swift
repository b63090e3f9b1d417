import CorosyncConf
import CorosyncStore

/// The advice of a command that leaves its own work unfinished.
extension UnfinishedWorkAdvisor {
  /// Creates the advisor for work that has stopped, and about which nothing else is known.
  package init(stopped kind: UnfinishedWork.Kind) { self.init(UnfinishedWork(kind, .stopped)) }

  /// Creates the advisor for a change or a job that could be neither completed nor rolled back.
  package init(failed kind: UnfinishedWork.Kind) {
    self.init(stopped: kind)
    failure = .step
  }

  /// Creates the advisor for a series that has ended before its goal.
  package init(after outcome: SeriesOutcome, forecast: RecoveryForecast?, forced: Set<String>) {
    self.init(UnfinishedWork(.series, .stopped), forecast: forecast, forced: forced)
    switch outcome.ending {
    case .stopped(.interrupted): break
    case .stopped(let error):
      failure = .refusal(error)
      explainedChecks = Set(error.reasons.map(\.id))
    case .failed where !outcome.wasInterrupted: failure = .step
    default: break
    }
  }

  /// The way to make the remaining steps after something else has been dealt with.
  package var wayForLater: WayOut {
    var way = WayOut(.resume, if: .otherAdviceIsFollowed)
    way.keptOverrides = forcedAfterFix
    return way
  }

  /// The reasons for the refusal of the next step if their own offers of `--force` would mislead.
  ///
  /// For the checks of the cluster, the ``ways`` have the overrides that would work.
  package var reasonsWithoutOverrides: [Objection]? {
    guard case .refusal(let error) = failure, forecast != nil,
      error.reasons.contains(where: \.isForcible)
    else { return nil }
    let isOfCluster = error.reasons.contains { Preflight.Check(rawValue: $0.id) != nil }
    let isOverrideInVain = verdicts.flatMap(\.obstacles).contains { !$0.isForcible }
    return isOfCluster || isOverrideInVain ? error.reasons : nil
  }
}

extension SafeEditor {
  /// Returns the lines with the ways out of the hold in which a change has ended; usually none.
  package func adviceOnHold(after outcome: EditOutcome?) -> [String] {
    guard outcome?.isRollbackHeld == true, let entry = try? unconfirmedEntry(),
      entry.holdReasons != nil
    else { return [] }
    return UnfinishedWorkAdvisor(unconfirmedWork(entry)).lines
  }
}

extension Recovery.Result {
  /// The lines that say what to do next; empty if nothing is left to do.
  package var advice: [String] {
    switch self {
    case .notWritten, .verified, .completed, .rolledBack, .overtaken, .inProgress: []
    case .kept: WayOut(.verify).lines
    case .failed: UnfinishedWorkAdvisor(failed: .change).lines
    case .waitingForOthers: WayOut(.diagnose).lines
    case .waiting(_, let version):
      ["start corosync on this node, then run \"\(here: WayOut(.settle).command)\""]
        + (version.map(Self.adviceAfterStop) ?? [])
    }
  }

  /// Advice for nodes that share a file, if the other nodes may have loaded the new content without
  /// this node seeing it.
  private static func adviceAfterStop(_ version: UInt64) -> [String] {
    [
      "if corosync then exits with \"Received config version (\(version))\", the other nodes run the "
        + "new content:",
      "  \(here: WayOut(.keep).command)",
      "  corosync-edit set totem.config_version=\(version + 1) --here",
      "  start corosync", "  \(here: "corosync-edit reload")",
    ]
  }
}

extension UnfinishedJob {
  package static let objectionID = "job-unfinished"

  /// The objection to other changes.
  package var objection: Objection { objection(on: nil) }

  /// Returns the objection to other changes; `machine` has the record, and is nil for this one.
  func objection(on machine: CommandPlace?) -> Objection {
    var advisor = UnfinishedWorkAdvisor(UnfinishedWork(self))
    advisor.place = machine
    let doubt = process == nil ? "unless it is still running, " : ""
    return Objection(id: Self.objectionID, message: description, advice: doubt + advisor.clause)
  }
}
