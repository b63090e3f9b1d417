import TestSupport

/// The sum of many runs in which an operator follows advice.
struct AdviceTally: CustomStringConvertible {
  private var runs = 0

  /// The seeds of the failed runs, by their flaw.
  private var failures: [AdviceFollower.Flaw: [UInt64]] = [:]

  /// Counts a run; `flaw` is nil if the operator has arrived.
  mutating func add(_ flaw: AdviceFollower.Flaw?, of seed: UInt64) {
    runs += 1
    if let flaw { failures[flaw, default: []].append(seed) }
  }

  var description: String {
    let failed = failures.values.joined().count
    let harmed = failures.filter(\.key.isHarm).values.joined().count
    let share = SimulatedRuns.share(failed, of: runs)
    let seedsByKind = Dictionary(uniqueKeysWithValues: failures.map { ($0.key.rawValue, $0.value) })
    let heading = "\(runs) runs, \(share) failed, \(harmed) with harm"
    return ([heading] + SimulatedRuns.rows(of: seedsByKind, in: runs)).joined(separator: "\n")
  }
}

extension AdviceFollower.Flaw {
  /// True if the advice has cost or risked quorum, a member, a resource or `/etc/pve`.
  var isHarm: Bool {
    switch self {
    case .unannouncedLoss, .forcedQuorum, .harmfulReturn: true
    case .refused, .defeated, .circle, .unexplained, .repeatedError, .falseCause, .stranded,
      .detour, .failedRecovery, .needlessForce, .forgottenCause:
      false
    }
  }
}
