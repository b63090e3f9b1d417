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

  /// True if the base observer decides about a plan that takes the place of the confirmed one.
  var passesQuestions = false

  /// Returns false to pause a series before a step.
  var allowsStep: @Sendable (SeriesStep) -> Bool = { _ in true }

  package var interruption: String? { isInterruptible ? base.interruption : nil }
  package var showsWaits: Bool { base.showsWaits }

  package func confirm(_ plan: ChangePreview) -> Bool {
    if passesQuestions { return base.confirm(plan) }
    if showsPlans, let edit = plan.edit { base.report(.planned(edit.preview)) }
    return true
  }

  package func goOn(with step: SeriesStep) -> Bool { allowsStep(step) }
  package func report(_ event: EditEvent) { if !hides(event) { base.report(event) } }

  private func hides(_ event: EditEvent) -> Bool {
    switch event {
    case .planned: !showsPlans
    case .willWrite: hiding.contains(.willWrite)
    // The caller has waited for its turn, and prints the result of its parts itself.
    case .waitingForCommand, .willRestart: true
    case .reached: hiding.contains(.reached)
    case .recovering: hiding.contains(.recovering)
    case .startingOver: hiding.contains(.startingOver)
    case .written: hiding.contains(.written)
    case .step, .stepEnded, .stepRolledBack: hiding.contains(.step)
    case .rollingBack: hiding.contains(.rollingBack)
    default: false
    }
  }
}

extension ConfirmedObserver {
  /// Creates the observer of a job whose plan the caller shows itself; only a new plan is asked about.
  package init(ofJobReportingTo base: any EditObserver) {
    self.init(base: base, passesQuestions: true)
  }
}
