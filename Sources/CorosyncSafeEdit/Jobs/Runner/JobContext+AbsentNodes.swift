import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The nodes that are neither members nor machines of a job that changes the file.
extension JobContext {
  /// Adds which of them get the new file, and what becomes of the others.
  func addAbsentNodes(to plan: inout JobPlan) throws(StepFailure) {
    guard let content = plan.job.steps.flatMap(\.reloadedContents).last else { return }
    let (live, state) = try cluster()
    let editor = try editor()
    let wanted = editor.configuration(Array(content))
    if plan.stoppedNodes == nil {
      let nodes = try supplier().survey(from: live, to: wanted, in: state)
      plan.stoppedNodes = nodes
      plan.shown.notes += nodes.notes()
    }
    let missed = MissedChange(
      from: live, to: wanted, in: state, isOfProxmox: editor.store.isOfProxmox,
      besides: machines.map(\.name) + (plan.stoppedNodes?.recipients ?? []))
    if let missed { plan.shown.afterwards.append(missed.tasks) }
  }

  /// Gives the final file to the stopped nodes of a plan; returns warnings.
  ///
  /// A resumed job has no plan, and tries all nodes that are not members.
  func supplyStoppedNodes(of plan: JobPlan, isDone: Bool) -> [Objection] {
    let job = plan.job
    let changesFile = (job.steps + job.finalSteps).contains { !$0.reloadedContents.isEmpty }
    guard changesFile, mayHaveChangedFile else { return [] }
    let recipients = isResumed ? nil : plan.stoppedNodes?.recipients ?? []
    guard let supplier = try? supplier(for: isDone ? job.keyRenewal : nil) else {
      if recipients == [] { return [] }
      let warning = Objection(
        message: "corosync does not respond, so offline nodes were not given the members' file",
        referral: Referral("check all nodes"))
      return [warning]
    }
    let supplied = supplier.supply(recipients)
    if let summary = supplied.summary { furtherResults.append(summary) }
    return supplied.failures
  }

  func supplier(for renewal: KeyRenewal? = nil) throws(StepFailure) -> StoppedNodeSupplier {
    StoppedNodeSupplier(
      context: try editor().context, renewal: renewal, excluded: outsiders.map(\.name))
  }
}
