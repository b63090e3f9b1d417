import CorosyncConf
import CorosyncStore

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

  /// True if the user has agreed to the same plan in an earlier attempt.
  private func isConfirmedAlready(_ edit: PreparedEdit) -> Bool {
    guard let confirmed, startsLike(confirmed, edit) else { return false }
    return edit.checks.nodes == confirmed.checks.nodes && edit.restarts == confirmed.restarts
      && edit.delivery == confirmed.delivery && edit.isCovered(by: confirmed)
  }

  /// True if a change replaces nothing that the user has not seen.
  ///
  /// Only operations can be repeated on a file that another change has replaced meanwhile.
  private func startsLike(_ confirmed: PreparedEdit, _ edit: PreparedEdit) -> Bool {
    let shownEdits = confirmed.handEdits.replaced.map(\.bytes)
    guard edit.handEdits.replaced.allSatisfy({ shownEdits.contains($0.bytes) }) else {
      return false
    }
    if case .operations = request.content { return true }
    return edit.snapshot.bytes == confirmed.snapshot.bytes
  }

  private func userConfirms(_ plan: ChangePlan) -> Bool {
    let preview = plan.edit.preview
    guard plan.phases.contains(.stopAll) else { return observer.confirm(preview) }
    let daemons = plan.edit.restarts.shown?.daemons ?? []
    return observer.confirm(ChangePreview(preview.plan, of: .restart(daemons), edit: plan.edit))
  }
}

extension PreparedEdit {
  /// True if this change has the same effect as one that the user has seen, and no new warning.
  ///
  /// Even the same operations can have another effect, as when the next free link has another number.
  func isCovered(by shown: PreparedEdit) -> Bool {
    plan.steps == shown.plan.steps
      && steps.map(\.title) == shown.steps.map(\.title)
      && warningTexts.isSubset(of: shown.warningTexts)
      && presentation?.review == shown.presentation?.review
      && stoppedNodes.recipients == shown.stoppedNodes.recipients
  }

  /// The warnings and overridden checks, without their places, which other changes of the file move.
  private var warningTexts: Set<String> {
    Set(preview.warnings).union(plan.hazards.map(\.message)).union(preflight.map(\.message))
  }
}
