import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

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
  private(set) var diagnosis: Diagnosis

  package var plan: RepairPlan { diagnosis.plan }
  private var survey: Survey { diagnosis.survey }

  /// The plan as the user is shown it; if it has work, with the faults.
  ///
  /// Its causes are the faults that it corrects, and those for which it leaves nodes out, each
  /// with what to do by hand. The others will remain, and are its warnings.
  package var shown: ShownPlan {
    var shown = plan.shown
    guard plan.hasWork else { return shown }
    func isCause(_ fault: Diagnosis.Finding) -> Bool { fault.cause.isRepairable || fault.isFatal }
    let findings = diagnosis.repairFindings
    shown.causes = findings.filter(isCause).flatMap { fault in
      [fault.problem] + (fault.cause.isRepairable ? [] : fault.linesBelowProblem)
    }
    shown.warnings += findings.filter { !isCause($0) && !$0.cause.isNote }.warnings
    return shown
  }

  var objectionToUndoingEdit: Objection? {
    diagnosis.objectionToUndoingEdit(at: surveyor.here)
  }

  /// Throws if another job is running, or if the plan has a risk that the user has not accepted.
  static func prepare(
    _ runner: JobRunner, from node: String? = nil, _ goal: RepairGoal = RepairGoal()
  )
    throws(SafeEditError) -> PreparedRepair
  {
    if let node, SSHTarget(node) == nil {
      throw .objected([Objection(Doctor.Failure.invalidNode(node))])
    }
    PmxcfsWait.allowForSecondLook()
    let scope = Surveyor.Scope(named: node, followsNamed: true, proposal: goal.file)
    let surveyor = Surveyor(reach: runner.reach, state: runner.state.path, scope)
    let survey: Survey
    do throws(Objection) {
      survey = try surveyor.survey()
      if let failure = surveyor.failureHere { throw failure }
      try survey.refuseIfJobIsRunning()
      if let label = surveyor.named { try survey.require(label) }
    } catch {
      throw .objected([error])
    }
    var goal = goal
    goal.forced = runner.options.checks.forcedByCaller
    goal.alreadyChecked = runner.options.checks.alreadyChecked
    // The chosen node is the one after `--from`. If the repair is given a file, as in a move, it is
    // the member whose partition keeps running, or else this node.
    if goal.file == nil {
      goal.choice = surveyor.named
    } else {
      goal.choice = goal.member ?? surveyor.here
    }
    var repair = PreparedRepair(
      runner: runner, surveyor: surveyor, goal: goal,
      diagnosis: Diagnosis(survey, goal, named: surveyor.here))
    let fatalRefusals = repair.testFile()
    // If other machines have refused the file, the plan is made again without them.
    if !repair.refusals.isEmpty {
      repair.diagnosis = Diagnosis(repair.withRefusals(survey), goal, named: surveyor.here)
    }
    let objections = repair.plan.objections + fatalRefusals
    guard objections.isEmpty else { throw .objected(objections) }
    return repair
  }

  /// Returns this repair for a command that has no `--from`; throws if the user has to choose.
  func settled() throws(SafeEditError) -> PreparedRepair {
    guard let question = plan.question else { return self }
    throw .objected([
      Objection(
        message: question.reason,
        referral: Referral("to choose a \(question.subject.rawValue)", to: .repair))
    ])
  }

  private func withRefusals(_ survey: Survey) -> Survey {
    var survey = survey
    for index in survey.machines.indices {
      survey.machines[index].refusal = refusals[survey.machines[index].label]
    }
    return survey
  }

  /// Runs `corosync -t` where corosync will load the file; returns the refusals that rule the repair
  /// out, and adds the others to ``refusals``.
  private mutating func testFile() -> [Objection] {
    guard let target = plan.target, !goal.forced.contains(.daemonRefuses) else {
      return []
    }
    // corosync reads the key file in its test, so a machine that has none can't be tested.
    let tested = plan.machines.filter { $0.daemon != nil && !$0.replacesKey }
    let answers = tested.compactMap { surveyor[$0.label] }
      .ask(CheckFile(file: Data(target.file.document.bytes)))
    var objections: [Objection] = []
    for case (let steps, .failure(let refusal)) in zip(tested, answers) {
      // A file that the user has supplied is for all nodes, and a quorate node can't be left out.
      let isNodeNeeded = goal.file != nil || survey[steps.label]?.isQuorate == true
      if isNodeNeeded {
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
    var outcome = try result()
    outcome.causes = diagnosis.faults().filter { !$0.cause.isNote }
    return outcome
  }

  private func result() throws(SafeEditError) -> RepairOutcome {
    let findings = diagnosis.repairFindings
    let unrepairable = findings.filter { !$0.cause.isRepairable }
    if let question = plan.question {
      let answers = question.answers(in: survey).map(\.step)
      return RepairOutcome(.needsChoice, plan, unrepairable, survey)
        .followed(by: NextStep(action: .choose(answers, usual: nil)))
    }
    if plan.hasWork, runner.options.isDryRun {
      return RepairOutcome(.dryRun, plan, unrepairable, survey)
    }
    guard plan.hasWork else {
      let left = findings + diagnosis.shortfalls(besides: findings)
      var outcome = RepairOutcome(diagnosis.isHealthy ? .healthy : .incomplete, plan, left, survey)
      outcome.isWhole = diagnosis.isWhole(without: goal.move?.absent ?? [])
      return outcome.followed(
        by: NextStepChooser(diagnosis: diagnosis, desk: surveyor.here).choose())
    }
    return outcome(of: try execute { $0.run() })
  }

  /// Only records the repair and stops the daemons that it restarts; returns the failures.
  ///
  /// Throws if the cluster has changed since, and nothing was done.
  func stopDaemons() throws(SafeEditError) -> [Objection] {
    try execute { $0.stopOnly() }.failures
  }

  /// Runs steps as the only runner of jobs.
  private func execute(_ steps: (RepairExecution) -> Void) throws(SafeEditError) -> RepairExecution
  {
    do {
      let ended = try JobFolder(in: runner.state, clock: runner.machine.clock).asRunner {
        let execution = try confirmedExecution()
        steps(execution)
        return execution
      }
      guard let ended else { throw JobRecordsOfMachines.otherRunner }
      return ended
    } catch {
      throw .objected([Objection(error)])
    }
  }

  /// Returns the execution of the plan; throws if the cluster has changed since it was made.
  private func confirmedExecution() throws(Objection) -> RepairExecution {
    // Of two runners at least one sees the other, because each has locked its own machine first.
    let before = try surveyor.settled()
    try before.refuseIfJobIsRunning(besides: surveyor.here)
    let current = RepairPlanner.plan(for: withRefusals(before), goal)
    guard current.isCovered(by: plan), current.objections.isEmpty else {
      throw Objection(
        message: "the cluster has changed since the repair was planned",
        advice: "run the command again")
    }
    if let reason = runner.observer.interruption { throw Objection(message: reason) }
    return RepairExecution(
      current, before, surveyor, runner, networkFaults: diagnosis.network.findings,
      finishing: goal.move)
  }

  /// The repair has worked if a fresh survey shows a whole cluster, which has lost nothing.
  private func outcome(of execution: RepairExecution) -> RepairOutcome {
    var outcome: RepairOutcome
    do {
      let after = try finalDiagnosis()
      let survey = after.survey
      let losses = RepairLosses(from: execution.survey, to: survey).descriptions
      let isRepaired = after.isHealthy && losses.isEmpty && execution.failures.isEmpty
      var findings = execution.causesOfFailedJoins + after.repairFindings
      // The faults that this repair has recorded are among the causes of its failed joins.
      findings.removeAll { $0.cause.isRecalled && execution.recordedFaults[$0.node ?? ""] != nil }
      if after.isWhole { findings.removeAll(where: \.isUsualAfterStart) }
      findings += after.shortfalls(besides: findings)
      let chooser = NextStepChooser(diagnosis: after, desk: surveyor.here, failed: [.repair])
      outcome = RepairOutcome(
        isRepaired ? .repaired : .incomplete, plan, findings.uniqued(on: \.problem), survey
      ).followed(by: chooser.choose())
      outcome.losses = losses
      outcome.isWhole = after.isWhole(without: goal.move?.absent ?? [])
      if let file = plan.target?.file {
        outcome.gains = RepairGains(from: execution.survey, to: survey, towards: file).descriptions
      }
    } catch {
      outcome = RepairOutcome(.incomplete, plan, [], execution.survey)
      outcome.reasons = [error]
      outcome.isChecked = false
    }
    outcome.reasons += execution.failures
    outcome.deferredStarts = execution.deferredStarts
    outcome.savedEdits = execution.savedEdits
    outcome.backups = execution.backups
    return outcome
  }

  /// Diagnoses the cluster anew, after waiting for nodes that the repair has enabled to join.
  private func finalDiagnosis() throws(Objection) -> Diagnosis {
    let goal = RepairGoal(
      choice: plan.target?.source, forced: goal.forced, alreadyChecked: goal.alreadyChecked)
    let clock = runner.machine.clock
    let deadline = clock.uptime() + Surveyor.settleLimit
    while true {
      let diagnosis = Diagnosis(withRefusals(try surveyor.survey()), goal)
      let isForming = diagnosis.network.findings.contains { $0.cause.kind == .membersDiffer }
      if !isForming || clock.uptime() >= deadline { return diagnosis }
    }
  }
}

extension Survey {
  /// Throws unless the machine with this label was read.
  fileprivate func require(_ label: String) throws(Objection) {
    guard self[label] == nil else { return }
    throw unreachable.first { $0.label == label }.map { Objection(unreachable: $0) }
      ?? Objection(message: "no machine of the cluster answers as \"\(escaped(label))\"")
  }

  /// Throws if a program on another machine than `runner` is running a job.
  fileprivate func refuseIfJobIsRunning(besides runner: String? = nil) throws(Objection) {
    for machine in machines where machine.state.hasRunner {
      if machine.label == runner || machine.kinship == .foreign { continue }
      throw machine.state.record.map { UnfinishedJob($0, isRunning: true).objection }
        ?? JobRecordsOfMachines.otherRunner.on(machine.label)
    }
  }
}

extension Diagnosis {
  /// The faults and notes; only the change that the repair has to wait for, if there is one.
  fileprivate var repairFindings: [Finding] {
    guard var change = plan.awaitedChange else { return faults() }
    if let request = survey.awaitedDecision(here: named) { change.cause = request }
    return [change]
  }

  /// True if no fault remains that costs a member or a vote.
  fileprivate var isHealthy: Bool {
    guard isWhole else { return false }
    // If the user's own machine has left the cluster, its exclusion is a note, and findings of that
    // kind cost the cluster no member.
    var excusedKind: Cause.Kind?
    if let named, let exclusion = plan.exclusions[named], exclusion.isNote {
      excusedKind = exclusion.kind
    }
    return !repairFindings.contains { finding in
      let costsMember = finding.isFatal && finding.cause.kind != excusedKind
      return costsMember || finding.cause.has(.costsDeviceVote)
    }
  }
}

extension DoctorReport.Finding {
  /// True for what links and Pacemaker show while they settle.
  fileprivate var isUsualAfterStart: Bool {
    // Mostly these are about the quality of links, which knet has only begun to measure.
    let isMildAndShared = !concerned.isEmpty && !isBlocking
    return isMildAndShared || cause.kind == .pacemakerUnsettled
  }
}
