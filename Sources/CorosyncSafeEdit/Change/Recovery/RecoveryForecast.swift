import CorosyncConf
import CorosyncStore

/// What `recover` would do on this machine now, according to the checks that it would make.
package struct RecoveryForecast: Sendable {
  /// The prospects of going in one direction.
  package struct Verdict: Sendable {
    /// The reasons why it would be refused or fail, even with the ``overrides``; empty if none is known.
    package var obstacles: [Objection] = []

    /// The failed checks of the cluster that need `--force`, one objection for each check.
    package var overrides: [Objection] = []

    /// The checks that the caller has overridden, and that may still fail in a later step.
    package var keptOverrides: Set<String> = []

    /// True if a broken network would make it fail in a way that its checks don't foresee.
    var needsNetwork = false
  }

  package var onward: Verdict

  /// The verdict on `recover --back`; nil for a single change, which has no steps to roll back.
  package var back: Verdict?

  /// False if even `recover --keep` would fail, because the record can't be closed now.
  package var canKeep = true
}

extension RecoveryForecast.Verdict {
  /// Makes a check, and repeats it with the checks of the cluster overridden that have failed.
  init(asking check: (_ forced: Set<CheckName>) throws(SafeEditError) -> Void) {
    self.init()
    let objections = Self.objections(of: check, forcing: [])
    let ofCluster = objections.filter { $0.isForcible && Preflight.Check(rawValue: $0.id) != nil }
    if ofCluster.isEmpty {
      obstacles = objections
      return
    }
    overrides = ofCluster.uniqued(on: \.id)
    obstacles = Self.objections(of: check, forcing: CheckName.set(of: overrides.map(\.id)))
  }

  private static func objections(
    of check: (Set<CheckName>) throws(SafeEditError) -> Void, forcing forced: Set<CheckName>
  ) -> [Objection] {
    do {
      try check(forced)
      return []
    } catch {
      guard case .differentFiles = error else { return error.reasons }
      let advice = "give all nodes the right one: \(here: "corosync-edit sync --from NODE")"
      return error.reasons.map { Objection(message: $0.message, advice: advice) }
    }
  }
}
