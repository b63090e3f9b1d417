/// An observer that is shown the plans about which nobody is asked, and the end of each step.
package protocol PlanObserver: EditObserver {
  /// Called in place of a question: in a dry run, and before a change that needs no answer.
  func show(_ edit: PreparedEdit)

  /// Called before unfinished work is taken up, or would be.
  func show(_ plan: ShownPlan)

  /// Called when the step of the latest ``EditEvent/step(_:)`` with these titles has ended.
  func didEnd(_ step: SeriesStep, succeeded: Bool)

  /// Called in place of ``didEnd(_:succeeded:)`` if the step has failed, and is rolled back.
  func didRollBack(_ step: SeriesStep)

  /// Called when the change of a dead program has been ended, which no later refusal undoes.
  func didSettle(_ change: SettledChange)
}

extension EditObserver {
  /// This observer if it shows plans; otherwise nil.
  var ofPlans: (any PlanObserver)? { self as? any PlanObserver }
}
