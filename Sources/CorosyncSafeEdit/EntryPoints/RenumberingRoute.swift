/// Takes a change to its outcome if the cluster's machines have the new addresses already.
///
/// The machines were read once, and the move is on record from its first step. So nothing starts over.
struct RenumberingRoute: UsesEditContext {
  let machines: ObservedRenumbering
  let methods: ChangeMethods

  var context: EditContext { machines.context }

  func run() throws(SafeEditError) -> ChangeOutcome {
    let request = machines.situation.request
    if methods.contains(.restart) { try ChangeRestarter.requireFinalChange(in: context) }
    try request.refuseImpossibleRestore(in: store)

    var machines = machines
    let reviewer = PlanReviewer(
      context: context, request: request, methods: methods, isOfRenumbering: true)
    let draft = try ChangePlan(for: machines.situation, allowing: methods, context.planOptions)
    let review = try reviewer.review(draft, in: machines.situation)
    var plan = try machines.check(draft.warning(review.warningsOfMembers))
    if let keys = reviewer.pendingKeys(after: plan) { plan.edit.pendingKeys = keys }
    plan = try reviewer.completing(plan, review)

    if options.isDryRun {
      observer.report(.planned(plan.edit.preview))
      return ChangeOutcome(file: try plan.preview(of: request, in: context)).following(plan)
    }
    var confirmation = PlanConfirmation(observer: observer, request: request)
    try confirmation.ask(about: plan)
    if let reason = observer.interruption { throw .interrupted(reason) }
    return ChangeOutcome(file: try machines.run(plan)).following(plan)
  }
}
