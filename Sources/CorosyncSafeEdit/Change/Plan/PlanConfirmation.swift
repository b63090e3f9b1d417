import CorosyncConf

/// Asks the observer about the plans of one request, and not twice about the same one.
struct PlanConfirmation {
  private let observer: any EditObserver
  private let request: EditRequest

  /// The plan to which the user has agreed in an earlier attempt.
  private var confirmed: PreparedEdit?

  init(observer: any EditObserver, request: EditRequest) {
    self.observer = observer
    self.request = request
  }

  /// Throws unless the user agrees to the plan.
  mutating func ask(about plan: ChangePlan) throws(SafeEditError) {
    guard isConfirmedAlready(plan.edit) || userConfirms(plan) else { throw .declined(plan.edit) }
    confirmed = plan.edit
  }

  /// True if the user has agreed to the same plan in an attempt that another change has overtaken.
  ///
  /// That counts only for operations. Even they can mean something else for the new content of the
  /// file, as when the next free link has another number.
  private func isConfirmedAlready(_ edit: PreparedEdit) -> Bool {
    guard let confirmed, case .operations = request.content else { return false }
    guard edit.handEdits.replaced.isEmpty else { return false }
    return edit.checks.nodes == confirmed.checks.nodes && edit.restarts == confirmed.restarts
      && edit.delivery == confirmed.delivery && edit.hasSameChangesAndFindings(as: confirmed)
  }

  private func userConfirms(_ plan: ChangePlan) -> Bool {
    let preview = plan.edit.preview
    guard plan.phases.contains(.stopAll) else { return observer.confirm(preview) }
    let daemons = plan.edit.restarts.shown?.daemons ?? []
    return observer.confirm(ChangePreview(preview.plan, of: .restart(daemons), edit: plan.edit))
  }
}

extension PreparedEdit {
  /// Findings are compared by their text, because their places move with other changes of the file.
  fileprivate func hasSameChangesAndFindings(as other: PreparedEdit) -> Bool {
    plan.steps == other.plan.steps
      && steps.map(\.title) == other.steps.map(\.title)
      && plan.hazards.map(\.message) == other.plan.hazards.map(\.message)
      && newFindings.map(\.message) == other.newFindings.map(\.message)
      && checks.warnings == other.checks.warnings
      && presentation?.review == other.presentation?.review
  }
}
