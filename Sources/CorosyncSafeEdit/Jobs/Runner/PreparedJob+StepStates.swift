extension PreparedJob {
  /// Returns all steps of the job, each with whether it is done.
  func statesOfSteps(after result: JobOutcome.Result) -> [JobOutcome.Step] {
    var states: [JobOutcome.Step] = []
    for step in job.steps + job.finalSteps {
      let isDone = isDone(step, following: states, after: result)
      states.append(JobOutcome.Step(title: step.title, isDone: isDone))
    }
    return states
  }

  /// Returns whether the step that follows the `earlier` ones is done; nil if that is not known.
  private func isDone(
    _ step: any JobStep, following earlier: [JobOutcome.Step], after result: JobOutcome.Result
  ) -> Bool? {
    switch result {
    case .done: return true
    case .rolledBack, .unchanged: return false
    case .dryRun where !context.isResumed: return false
    case .uncertain, .closed, .dryRun:
      return isDoneByRecord(at: earlier.count) ?? isDoneOnMachines(step, following: earlier)
    }
  }

  /// Returns what the course of the job proves about a step; nil if the machines have to be asked.
  private func isDoneByRecord(at index: Int) -> Bool? {
    let isFinal = index >= job.steps.count
    if record.isPastReturn { return isFinal ? nil : true }
    // An earlier program may have begun any step but the final ones.
    let mayHaveRun = !isFinal && (context.isResumed || context.begunSteps.contains(index))
    return mayHaveRun ? nil : false
  }

  private func isDoneOnMachines(_ step: any JobStep, following earlier: [JobOutcome.Step]) -> Bool?
  {
    // A step that leaves something to undo can outlast the rollback of an earlier one.
    if step.needsUndo(context) { return try? step.isDone(context) }
    // The earlier steps that never ran had nothing to do, so they don't count.
    let predecessors = earlier.indices.filter { isDoneByRecord(at: $0) != false }.map {
      earlier[$0]
    }
    if predecessors.contains(where: { $0.isDone == false }) { return false }
    let looksDone = try? step.isDone(context)
    let hasUnknownPredecessor = predecessors.contains { $0.isDone == nil }
    return looksDone == true && hasUnknownPredecessor ? nil : looksDone
  }
}
