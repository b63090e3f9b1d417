import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

extension JobRunner {
  /// Repairs the cluster of this machine, as `corosync-edit doctor --fix` does.
  ///
  /// The repair gives all nodes that ssh reaches the cluster's file and key, and starts or restarts
  /// corosync where that is needed. It works on any node, even if corosync does not run there. It
  /// keeps a copy of everything that it replaces, and never forces quorum.
  ///
  /// - Parameter node: The name, nodeid or address of the node whose configuration wins. It is needed
  ///   only if the result is ``RepairOutcome/Result/needsChoice``, or if this machine knows no other node.
  /// - Returns: The result, with the faults that remain.
  /// - Throws: ``SafeEditError`` if the repair is refused, and nothing was changed.
  public func repair(from node: String? = nil) throws(SafeEditError) -> RepairOutcome {
    try prepareRepair(from: node).run()
  }

  /// Surveys the cluster and plans its repair, without changing anything.
  package func prepareRepair(from node: String?) throws(SafeEditError) -> PreparedRepair {
    try PreparedRepair(self, from: node)
  }
}

/// A repair that is planned, and ready to run.
///
/// Unlike a ``PreparedJob`` it needs no member and has no rollback: there is no good state to go back
/// to. If it is interrupted, the next repair plans anew from what it finds.
package struct PreparedRepair {
  private let runner: JobRunner
  private let surveyor: Surveyor
  private var goal: RepairGoal

  /// The reasons why machines' `corosync -t` refuses the file, by their labels.
  private var refusals: [String: String] = [:]
  private var survey: Survey
  package private(set) var plan = RepairPlan()

  /// Throws if another job is running, or if the plan has a risk that the user has not accepted.
  init(_ runner: JobRunner, from node: String? = nil, _ goal: RepairGoal = RepairGoal())
    throws(SafeEditError)
  {
    if let node, SSHTarget(node) == nil {
      throw .objected([Objection(Doctor.Failure.invalidNode(node))])
    }
    self.runner = runner
    self.goal = goal
    surveyor = Surveyor(
      reach: runner.reach, state: runner.state.path, choice: node, proposal: goal.file)
    do throws(Objection) {
      survey = try surveyor.survey()
      try survey.refuseIfJobIsRunning()
      if let node { self.goal.choice = try chosenMachine(node) }
    } catch {
      throw .objected([error])
    }
    self.goal.forced = runner.options.forced
    if goal.file != nil { self.goal.choice = surveyor.here }
    plan = makePlan(survey, self.goal)
    let refused = testFile()
    if !refusals.isEmpty { plan = makePlan(survey, self.goal) }
    let objections = plan.objections + refused
    guard objections.isEmpty else { throw .objected(objections) }
  }

  /// Returns this repair for a command that has no `--from`; throws if the user has to choose.
  func settled() throws(SafeEditError) -> PreparedRepair {
    guard let question = plan.question else { return self }
    throw .objected([
      Objection(
        message: question.reason,
        advice: "to choose a configuration: \(here: "corosync-edit doctor --fix")")
    ])
  }

  private func chosenMachine(_ name: String) throws(Objection) -> String {
    if let label = surveyor.chosen { return label }
    throw survey.unreachable.first { $0.label == name }.map { Objection(unreachable: $0) }
      ?? Objection(message: "no machine of the cluster answers as \"\(escaped(name))\"")
  }

  private func makePlan(_ survey: Survey, _ goal: RepairGoal) -> RepairPlan {
    var survey = survey
    for index in survey.machines.indices {
      survey.machines[index].refusal = refusals[survey.machines[index].label]
    }
    return RepairPlanner.plan(for: survey, goal)
  }

  /// Runs `corosync -t` where corosync will load the file; returns the refusals that rule the repair
  /// out, and notes the others.
  private mutating func testFile() -> [Objection] {
    guard let target = plan.target, !goal.forced.contains(CorosyncTestModeRun.name) else {
      return []
    }
    // corosync reads the key file in its test, so a machine that has none can't be tested.
    let tested = plan.machines.filter { $0.daemon != nil && !$0.replacesKey }
    let answers = tested.compactMap { surveyor[$0.label] }
      .answers(to: .machine(.checkFile(Data(target.file.document.bytes))))
    var objections: [Objection] = []
    for case (let steps, .failure(let refusal)) in zip(tested, answers) {
      if goal.file != nil || survey[steps.label]?.isQuorate == true {
        objections.append(
          Objection(
            node: steps.label, id: CorosyncTestModeRun.name, message: refusal.message,
            isForcible: true))
      } else {
        refusals[steps.label] = refusal.message
      }
    }
    return objections
  }

  /// Carries the plan out; throws if the cluster has changed since, and nothing was done.
  package func run() throws(SafeEditError) -> RepairOutcome {
    if plan.question != nil { return outcome(.needsChoice, plan.causes, survey) }
    if !plan.hasWork { return verdict(plan, survey, ifWhole: .healthy) }
    if runner.options.isDryRun { return outcome(.dryRun, plan.causes, survey) }
    let execution: RepairExecution
    do {
      let folder = JobFolder(in: runner.state, clock: runner.machine.clock)
      guard let ended = try folder.asRunner(runAlone) else {
        throw JobRecordsOfMachines.otherRunner
      }
      execution = ended
    } catch {
      throw .objected([Objection(error)])
    }
    return outcome(of: execution)
  }

  private func runAlone() throws(Objection) -> RepairExecution {
    // Of two runners at least one sees the other, because each has locked its own machine first.
    let before = try surveyor.survey()
    try before.refuseIfJobIsRunning(besides: surveyor.here)
    let current = makePlan(before, goal)
    guard current.isCovered(by: plan), current.objections.isEmpty else {
      throw Objection(
        message: "the cluster has changed since the repair was planned",
        advice: "run the command again")
    }
    if let reason = runner.observer.interruption { throw Objection(message: reason) }
    let execution = RepairExecution(current, before, surveyor, runner)
    execution.run()
    return execution
  }

  /// Only a fresh survey, in which nothing is left to do, shows that the repair has worked.
  private func outcome(of execution: RepairExecution) -> RepairOutcome {
    var outcome: RepairOutcome
    do {
      let after = try surveyor.survey()
      let rest = makePlan(after, RepairGoal(choice: plan.target?.source, forced: goal.forced))
      outcome = verdict(rest, after, ifWhole: .repaired, hasFailed: !execution.failures.isEmpty)
    } catch {
      outcome = self.outcome(.incomplete, [], execution.survey)
      outcome.reasons = [error]
    }
    if outcome.result != .repaired { outcome.reasons += execution.failures }
    outcome.savedEdits = execution.savedEdits
    outcome.backups = execution.backups
    return outcome
  }

  /// Judges a cluster by the plan that is left for it.
  private func verdict(
    _ rest: RepairPlan, _ survey: Survey, ifWhole result: RepairOutcome.Result,
    hasFailed: Bool = false
  ) -> RepairOutcome {
    var findings = rest.causes + rest.findings
    // A member whose files nobody has seen may fail at its next start.
    let isWhole =
      !findings.contains { $0.isFatal || $0.cause.kind == .notAsked } && !rest.hasWork
      && rest.question == nil
    if rest.target == nil { return outcome(.incomplete, findings, survey) }
    // The diagnosis takes seconds, but it sees cables, firewalls and host names.
    var diagnosis = runner.machine.diagnose(by: runner.reach).filter { !$0.cause.isRepairable }
    if isWhole, result == .repaired, !hasFailed {
      // Links and Pacemaker are still coming up, which is no fault.
      diagnosis.removeAll { ![.restartNeeded, .changeUnfinished].contains($0.cause.kind) }
    }
    findings = findings.refined(by: diagnosis.map { $0.placed(on: surveyor.here) })
    let isIncomplete = !isWhole || hasFailed || findings.contains(where: \.isFatal)
    return outcome(isIncomplete ? .incomplete : result, findings, survey)
  }

  private func outcome(
    _ result: RepairOutcome.Result, _ findings: [DoctorReport.Finding], _ survey: Survey
  ) -> RepairOutcome {
    func rank(_ finding: DoctorReport.Finding) -> Int {
      // An absent node often follows from other faults, and so do a lack of quorum and files that
      // were left as they are.
      let kind = finding.cause.kind
      if [.machineAway, .notAsked].contains(kind) { return 1 }
      if !finding.isFatal { return 3 }
      return finding.cause.isRepairable || !finding.isBlocking || kind == .fileDiffers ? 2 : 0
    }
    let sorted = findings.sorted { $0.cause.kind < $1.cause.kind }.sorted { rank($0) < rank($1) }
    var outcome = RepairOutcome(result: result, remaining: sorted, plan: plan)
    outcome.machines =
      survey.machines.map {
        .init(name: $0.label, isReached: true, configVersion: $0.state.cluster?.version)
      } + survey.unreachable.map { .init(name: $0.label, isReached: false, configVersion: nil) }
    return outcome
  }
}

extension Survey {
  /// Throws if a program on another machine than `runner` is running a job.
  fileprivate func refuseIfJobIsRunning(besides runner: String? = nil) throws(Objection) {
    for machine in machines
    where machine.state.hasRunner && machine.label != runner && machine.kinship != .foreign {
      throw machine.state.record.map { UnfinishedJob($0, isRunning: true).objection }
        ?? JobRecordsOfMachines.otherRunner.on(machine.label)
    }
  }
}

extension [DoctorReport.Finding] {
  /// Returns the findings of a plan with those of the ``Doctor``, so that each fault is named once.
  fileprivate func refined(by diagnosis: Self) -> Self {
    // Only a survey knows who else has an address, which file counts, and why Pacemaker is stopped.
    let decided = filter { [.addressTaken, .nodeSeparated, .nodeRemoved].contains($0.cause.kind) }
    var diagnosis = diagnosis.filter { finding in !decided.contains { $0.node == finding.node } }
    diagnosis.removeAll { $0.cause.kind == .nodeRemoved }
    diagnosis.removeAll { finding in
      finding.cause.kind == .pacemakerStopped
        && contains { $0.node == finding.node && $0.id == finding.id }
    }
    let explained = diagnosis.filter(\.isBlocking)
    let kept = filter { finding in
      let kind = finding.cause.kind
      if kind == .networkCut, !explained.isEmpty { return false }
      if kind.isLackOfQuorum { return !diagnosis.contains(where: \.cause.kind.isLackOfQuorum) }
      if kind == .changeUnfinished { return !diagnosis.contains { $0.id == finding.id } }
      return !diagnosis.contains { other in
        other.node == finding.node && (other.id == finding.id || other.isBlocking)
      }
    }
    if (kept + explained).contains(where: \.isBlocking) {
      diagnosis.removeAll(where: \.cause.kind.isLackOfQuorum)
    }
    return kept + diagnosis
  }
}
