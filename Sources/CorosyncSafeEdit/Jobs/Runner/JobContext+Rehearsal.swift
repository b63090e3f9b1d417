import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension JobPlan {
  /// The change that all members check before the plan is shown.
  enum Rehearsal {
    /// The job's first change of the file.
    case firstChange

    /// A change of no setting, because the real one needs a file that an earlier step writes.
    case emptyChange

    /// None, because an earlier step corrects a fault of the members for which any would be refused.
    case none
  }
}

extension JobContext {
  /// Throws if any member would refuse the change of a job, so that no step is made in vain.
  func rehearse(_ plan: JobPlan) throws(StepFailure) {
    let steps = plan.job.steps.compactMap { $0 as? ChangeFile }
    guard let step = steps.first, let content = step.reloadedContents.first else { return }
    let (live, state) = try cluster()
    let wanted: [UInt8]
    switch plan.rehearsal {
    case .firstChange: wanted = Array(content)
    case .emptyChange: wanted = live.document.bytes + "\n\n".utf8
    case .none: return
    }
    let editor = try editor(managesShortTimers: false) { options in
      options.isDryRun = true
      options.checks.forcedByCaller.formUnion(step.forced)
      // The plan has checked these for a cluster in which the leaving nodes are stopped.
      if outsiders.contains(where: { state.joinedIDs.contains($0.nodeID) }) {
        options.checks.forcedByCaller.formUnion([
          CheckName(RuleID.memberRemoved), CheckName(RuleID.votesJump),
        ])
      }
    }
    // With an id, the change gets the checks of a job's step.
    let role = ChangeRole.jobStep(id: "", managesShortTimers: false)
    let context = editor.acting(as: role).context.with(observer: SilentObserver())
    let change = MergeChanges(from: live.document, to: live.document.withContent(wanted))
    let request =
      plan.rehearsal == .emptyChange
      ? runner.request(.candidate(wanted, base: live.document.bytes))
      : runner.request(.operations([change]))
    _ = try refusing(UnattendedChange(context: context).write(request))
  }
}
