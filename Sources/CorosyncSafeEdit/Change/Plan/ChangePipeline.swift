/// Takes a change from the request to its outcome: observe, plan, check, ask, run.
///
/// Commands and the steps of jobs share this loop, and differ only in their ``PlanSupervisor``. The
/// step of a series is planned already, and goes straight to ``SingleChange/run(_:)``.
struct ChangePipeline: UsesEditContext {
  let context: EditContext
  let request: EditRequest
  let methods: ChangeMethods

  /// The machines of a renumbering; nil to observe the members in each attempt.
  var renumbering: (any ObservedNodes)?

  func run<Supervisor: PlanSupervisor>(from first: ChangeAttempt, under supervisor: Supervisor)
    throws(SafeEditError) -> Supervisor.Outcome
  {
    var attempt = first
    var supervisor = supervisor
    for _ in 1...SingleChange.tries {
      // 1. Observe.
      var nodes: any ObservedNodes =
        if let renumbering { renumbering } else {
          try ObservedMembers(for: request, allowing: methods, attempt, context)
        }

      // 2. Plan. Most refusals happen here, before any other node is asked.
      var draft = try ChangePlan(for: nodes.situation, allowing: methods, context.planOptions)

      // 3. Review the meaning of the change, and let every node check its part.
      let review = try supervisor.review(draft)
      draft.warnings += try supervisor.checkMembers(for: draft)
      guard var plan = try nodes.check(draft) else {
        attempt.scope = .allMembers
        continue
      }
      if let refused = supervisor.check(&plan) { return refused }
      supervisor.complete(&plan, with: review)
      plan.completeEdit(confirmWithin: perChange.confirmWithin)
      if options.isDryRun || !plan.changesFile {
        if plan.changesFile { supervisor.showWithoutAsking(plan) }
        return supervisor.finish(plan, after: try plan.preview(of: request, in: context))
      }

      // 4. Ask.
      if let declined = try supervisor.ask(about: plan) { return declined }
      if let reason = observer.interruption { throw .interrupted(reason) }

      // 5. Run, unless another program was faster.
      if let failed = supervisor.begin(plan) { return failed }
      if let file = try nodes.run(plan) { return supervisor.finish(plan, after: file) }
      attempt.startOver(after: nodes.situation)
    }
    throw .outrun(tries: SingleChange.tries)
  }
}

/// The caller of a ``ChangePipeline``, which adds the question and the phases after the file.
protocol PlanSupervisor {
  associatedtype Outcome

  /// Returns the part of the plan that follows from a ``ChangeReview``; throws if that refuses it.
  func review(_ plan: ChangePlan) throws(SafeEditError) -> ShownPlan?

  /// Gives a checked plan the result of ``review(_:)``, and whatever else only the user needs.
  func complete(_ plan: inout ChangePlan, with review: ShownPlan?)

  /// Throws if the members are in no state to begin new work; returns warnings.
  func checkMembers(for plan: ChangePlan) throws(SafeEditError) -> [String]

  /// Checks the phases that ``finish(_:after:)`` runs; returns an outcome if they are refused.
  mutating func check(_ plan: inout ChangePlan) -> Outcome?

  /// Takes the place of ``ask(about:)`` in a dry run.
  func showWithoutAsking(_ plan: ChangePlan)

  /// Returns nil if the plan may run; otherwise returns an outcome, or throws.
  mutating func ask(about plan: ChangePlan) throws(SafeEditError) -> Outcome?

  /// Runs what has to come before the file is changed; returns an outcome if that fails.
  func begin(_ plan: ChangePlan) -> Outcome?

  /// Runs the remaining phases, if there are any, and returns the outcome of the whole plan.
  func finish(_ plan: ChangePlan, after file: FileOutcome) -> Outcome
}
