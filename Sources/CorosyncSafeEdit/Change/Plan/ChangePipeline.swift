/// Takes a change from the request to its outcome: observe, plan, check, ask, run.
///
/// Commands, the steps of jobs and the steps of series all take this way.
struct ChangePipeline: UsesEditContext {
  let context: EditContext
  let request: EditRequest
  let origin: ChangeOrigin
  var methods: ChangeMethods = []

  /// The machines of a renumbering; nil to observe the members in each attempt.
  var renumbering: (any ObservedNodes)?

  /// Nil unless the ``methods`` allow a restart.
  var restarts: (any RestartPhases)?

  /// The notes with which the plan of a copy explains why it takes the place of the user's request.
  var notesOfCopy: [String] = []

  /// Returns the plan with the outcome for the file; a restart at its end is left to the caller.
  func run(lookingAt scope: ChangeAttempt.Scope = .thisNode) throws(SafeEditError)
    -> (plan: ChangePlan, file: FileOutcome)
  {
    var attempt = ChangeAttempt(origin: origin, scope: scope)
    var confirmation = PlanConfirmation(observer: observer, request: request)
    for _ in 1...ChangeAttempt.limit {
      // 1. Observe.
      var nodes = try observe(attempt)

      // 2. Plan. Most refusals happen here, before any other node is asked.
      let draft = try ChangePlan(for: nodes.situation, allowing: methods, context.planOptions)

      // 3. Check the meaning of the change, each node's part in it, and its restarts.
      let review = try reviewer?.review(draft, in: nodes.situation)
      guard var plan = try nodes.check(draft.warning(review?.warningsOfMembers ?? [])) else {
        attempt.scope = .allMembers
        continue
      }
      if let keys = reviewer?.pendingKeys(after: plan) { plan.edit.pendingKeys = keys }
      if let restarts { plan = try restarts.check(plan) }
      if let reviewer { plan = plan.warning(try reviewer.checkRisks(of: plan)) }
      plan.completeEdit(
        with: reviewer?.presentation(of: plan, review), confirmWithin: perChange.confirmWithin)

      // 4. Ask. A dry run ends in place of the question.
      if options.isDryRun || !plan.changesFile {
        if origin == .user, plan.changesFile { observer.ofPlans?.show(plan.edit) }
        return (plan, try plan.preview(of: request, in: context))
      }
      if origin == .user { try confirmation.ask(about: plan) }
      if let reason = observer.interruption { throw .interrupted(reason) }

      // 5. Run, unless another program was faster. A job may have begun during the question, or
      // during an earlier attempt.
      if origin == .user, renumbering == nil, !perChange.acceptsDifferentFiles {
        try refuseDuringJob()
      }
      try restarts?.run(before: plan)
      if let file = try nodes.run(plan) { return (plan, file) }
      attempt.startOver(after: nodes.situation)
    }
    throw .outrun(tries: ChangeAttempt.limit)
  }

  private func observe(_ attempt: ChangeAttempt) throws(SafeEditError) -> any ObservedNodes {
    if let renumbering { return renumbering }
    return try ObservedMembers.observe(for: request, allowing: methods, attempt, context)
  }

  /// Nil for a part of other work, which was reviewed as a whole.
  private var reviewer: PlanReviewer? {
    guard origin == .user else { return nil }
    return PlanReviewer(
      context: context, request: request, methods: methods, isOfRenumbering: renumbering != nil,
      notesOfCopy: notesOfCopy)
  }
}

/// The phases of a plan that restart daemons; they are jobs, which this layer does not know.
protocol RestartPhases {
  /// Returns a plan with the effects of its restarts; throws if one of them would be refused.
  func check(_ plan: ChangePlan) throws(SafeEditError) -> ChangePlan

  /// Makes the restart that has to come before the file is changed, if the plan has one.
  func run(before plan: ChangePlan) throws(SafeEditError)
}
