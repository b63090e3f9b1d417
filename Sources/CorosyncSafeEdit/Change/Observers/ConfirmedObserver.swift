/// The observer of work to which the user has agreed already: it says yes, and passes events on.
package struct ConfirmedObserver: EditObserver {
  /// The notifications that can be kept from the base observer.
  enum Notification {
    case willWrite, reached, recovering, startingOver, written, step, rollingBack
  }

  let base: any EditObserver
  var isInterruptible = true
  var hiding: Set<Notification> = []

  /// True if the base observer is shown the plans of the work, which it has not seen yet.
  var showsPlans = false

  /// Returns false to pause a series before a step.
  var allowsStep: @Sendable (SeriesStep) -> Bool = { _ in true }

  package var interruption: String? { isInterruptible ? base.interruption : nil }

  package func confirm(_ edit: PreparedEdit) -> Bool {
    show(edit)
    return true
  }

  package func confirm(_ migration: PreparedMigration) -> Bool { confirm(migration.edit) }

  package func confirmRestart(_ restart: PreparedRestart) -> Bool {
    if let edit = restart.edit { show(edit) }
    return true
  }

  package func confirmJob(_ preview: ChangePreview) -> Bool { true }
  package func goOn(with step: SeriesStep) -> Bool { allowsStep(step) }
  package func willWrite() { if !hiding.contains(.willWrite) { base.willWrite() } }
  package func report(_ event: EditEvent) { if !hides(event) { base.report(event) } }

  private func hides(_ event: EditEvent) -> Bool {
    switch event {
    case .reached: hiding.contains(.reached)
    case .recovering: hiding.contains(.recovering)
    case .startingOver: hiding.contains(.startingOver)
    case .written: hiding.contains(.written)
    case .step: hiding.contains(.step)
    case .rollingBack: hiding.contains(.rollingBack)
    default: false
    }
  }
}

extension ConfirmedObserver: WaitObserver {
  private var baseOfWaits: (any WaitObserver)? { base as? any WaitObserver }

  package var showsWaits: Bool { baseOfWaits?.showsWaits ?? false }
  package func isWaiting(for state: AwaitedState) { baseOfWaits?.isWaiting(for: state) }

  package func willAwaitConfirmation(of step: EditOutcome) {
    baseOfWaits?.willAwaitConfirmation(of: step)
  }

  package func holdDidChange(to reasons: [String]) { baseOfWaits?.holdDidChange(to: reasons) }
}

extension ConfirmedObserver: PlanObserver {
  package func show(_ edit: PreparedEdit) { if showsPlans { base.ofPlans?.show(edit) } }
  package func show(_ plan: ShownPlan) { if showsPlans { base.ofPlans?.show(plan) } }

  package func didEnd(_ step: SeriesStep, succeeded: Bool) {
    if !hiding.contains(.step) { base.ofPlans?.didEnd(step, succeeded: succeeded) }
  }

  package func didSettle(_ change: SettledChange) { base.ofPlans?.didSettle(change) }

  package func didRollBack(_ step: SeriesStep) {
    if !hiding.contains(.step) { base.ofPlans?.didRollBack(step) }
  }
}

extension ConfirmedObserver {
  /// Creates an observer that passes on all events and interruptions.
  package init(reportingTo base: any EditObserver) { self.init(base: base) }
}
