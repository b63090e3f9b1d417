import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// A job that is ready to run, with the one order in which every job is recorded, done and undone.
package struct PreparedJob: PreparedWork {
  /// The number of times that a step is tried if the job can't be undone.
  private static let tries = 3

  private static var forcedRollback: String {
    "\(here: "corosync-edit recover --back --force members")"
  }

  let plan: JobPlan
  let context: JobContext
  let direction: SeriesDirection

  /// The request from which the job was planned; nil for a resumed job.
  let request: ClusterJob?

  /// The plan to which the user has agreed in place of the first one; nil if there is none.
  var newPreview: ChangePreview?
  private(set) var record: JobRecord
  var job: any Job { plan.job }

  package var edit: PreparedEdit? { plan.change?.edit }
  package var hasWork: Bool { plan.whyUnchanged == nil }

  /// The titles of the steps, in the imperative.
  package var titles: [String] { (job.steps + job.finalSteps).map(\.title) }

  init(_ plan: JobPlan, for request: ClusterJob, _ record: JobRecord, _ context: JobContext) {
    self.plan = plan
    self.request = request
    self.record = record
    self.context = context
    direction = .onward
  }

  init(
    resuming record: JobRecord, _ direction: SeriesDirection, _ context: JobContext
  ) throws(StepFailure) {
    let unfinished = UnfinishedJob(record, isRunning: false)
    var job = record.job
    // Only closing the record needs no knowledge of the job.
    if job == nil, direction == .stay { job = JobOfOtherVersion() }
    guard let job else {
      throw StepFailure(
        "\(unfinished), and was recorded by another version of corosync-edit",
        advice:
          "use that version, or only close the record: \(here: "corosync-edit recover --keep")")
    }
    var shown = ShownPlan()
    shown.causes = [direction == .onward ? "\(unfinished); resuming it" : "\(unfinished)"]
    plan = JobPlan(job: job, shown: shown)
    self.record = record
    self.context = context
    self.direction = direction
    request = nil
    context.machines = record.machines
    context.checksInRecord = record.forced
    context.isResumed = true
    context.runner.reach.logins.recall(record.logins)
  }

  package func run() throws(SafeEditError) -> JobOutcome {
    if !hasWork { return outcome(.unchanged) }
    if context.runner.options.isDryRun {
      try requireResumable()
      return outcome(.dryRun, warnings: plan.shown.warnings.map { Objection(message: $0.message) })
    }
    var current = try rechecked()
    guard current.hasWork else { return current.outcome(.unchanged) }
    do {
      if let outcome = try context.folder.asRunner({ try current.runAlone() }) { return outcome }
      // Another program on this machine has the runner's lock.
      let other = try context.folder.record().map { UnfinishedJob($0, isRunning: true) }
      throw other?.objection ?? JobRecordsOfMachines.otherRunner
    } catch {
      throw (error as? StepFailure)?.error ?? .objected([Objection(error)])
    }
  }

  /// Throws if the job is an unfinished one that ``run()`` would refuse to take up.
  package func requireResumable() throws(SafeEditError) {
    if context.isResumed { try rethrowing(checkResumption(), as: \StepFailure.error) }
  }

  private func checkResumption() throws(StepFailure) {
    let survey = JobRecordsOfMachines.ask(record.machines, context)
    try survey.refuseIfRunning()
    guard direction != .stay, !survey.isOver(record) else { return }
    try requireMachines(survey)
    if direction == .back { try JobUndoCheck(context: context, steps: job.steps).run() }
  }

  private mutating func runAlone() throws(StepFailure) -> JobOutcome {
    // 1. See that nobody else works on the machines. Of two runners at least one sees the other,
    // because each has taken the lock of its machine first.
    let survey = JobRecordsOfMachines.ask(record.machines, context)
    try survey.refuseIfRunning(isRunner: true)
    if context.isResumed {
      let isOnlyRecordLeft = direction == .stay || survey.isOver(record)
      if isOnlyRecordLeft { return closing(.closed, warnings: unconfirmedChange) }
    }

    // 2. Record the job on all of them.
    try claim(survey)

    // 3. Make the steps, or undo them.
    if direction == .back {
      // The user's request is refused at once; after a failure, the same check ends the rollback.
      try JobUndoCheck(context: context, steps: job.steps).run()
      return undo(job.steps.count, for: nil)
    }
    if !record.isPastReturn {
      // An earlier program may have begun any step.
      var stepsToUndo = context.isResumed ? job.steps.count : 0
      do {
        if context.isResumed { try job.repeatChecks(context) }
        try make(job.steps, from: 0) { begun in stepsToUndo = max(stepsToUndo, begun) }
        // After the point of no return, no check could stop this step.
        if let step = job.finalSteps.first as? any StoppingStep {
          try context.check(before: step, of: job)
        }
      } catch {
        return undo(stepsToUndo, for: error)
      }
    }

    // 4. Pass the point of no return, and make the other steps.
    return makeFinalSteps()
  }

  /// Records that the job can no longer be undone, and tries several times to finish it.
  private mutating func makeFinalSteps() -> JobOutcome {
    // If an earlier program has passed this point, its steps are checked again, because a machine
    // may have failed since.
    let stepsToRecheck = record.isPastReturn ? job.lastingSteps : []
    record.isPastReturn = true
    context.isInterruptible = false
    var failure: StepFailure?
    for _ in 1...Self.tries {
      do {
        try context.perform(RecordJob(record: record), on: context.machines)
        try make(stepsToRecheck, from: 0, after: failure) { _ in }
        try make(job.finalSteps, from: job.steps.count, after: failure) { _ in }
        return closing(.done, warnings: job.finish(context))
      } catch {
        failure = error
        guard error.allowsRetry else { break }
        context.forgetUnreachable()
        context.runner.machine.clock.sleep(for: .seconds(3))
      }
    }
    return outcome(.uncertain, for: failure)
  }

  /// Writes the record with this program as its runner; throws if the job can't begin or go on.
  private mutating func claim(_ survey: JobRecordsOfMachines) throws(StepFailure) {
    try refuseOtherJob(in: survey)
    // The machines' copies of the record differ if an earlier program died while it wrote them.
    let copies = survey.records.filter { $0.id == record.id }
    if copies.contains(where: \.isPastReturn) { record.isPastReturn = true }
    try requireMachines(survey)
    let (host, process) = context.runner.machine.identity
    record.run = JobRecord.Run(
      job: record.id, number: (copies.map(\.run.number).max() ?? 0) + 1,
      node: context.here?.name ?? host, process: process)
    record.logins = context.runner.reach.loginsToRecord
    context.runner.observer.report(.willWrite)
    try writeRecord(on: survey)
    context.run = record.run
  }

  /// Throws if one of the machines has the record of another job that is not over.
  private func refuseOtherJob(in survey: JobRecordsOfMachines) throws(StepFailure) {
    let other = survey.records.first { $0.id != record.id && !survey.isOver($0) }
    guard let other else { return }
    let holder = survey.reached.first { $0.state.record == other }?.machine
    let job = UnfinishedJob(other, isRunning: false)
    let elsewhere = holder == context.here ? nil : holder?.name
    throw StepFailure([job.objection(on: elsewhere.map(context.place))])
  }

  /// Writes the record on one machine after the other; throws at the first failure.
  private func writeRecord(on survey: JobRecordsOfMachines) throws(StepFailure) {
    // The members come last, because a job counts as begun once all of them have its record.
    let ordered =
      survey.reached.filter { !$0.machine.isMember } + survey.reached.filter(\.machine.isMember)
    for (machine, state) in ordered {
      let task = RecordJob(record: record, replaced: state.record?.id)
      let failures = context.answers(of: [machine], to: task).failures()
      // A rollback ignores failures, so that a full disk does not keep a job from being undone.
      if failures.isEmpty || direction == .back { continue }
      // A new job has done nothing yet, so its record is removed again.
      if !context.isResumed {
        _ = context.answers(of: context.machines, to: CloseJobRecord(id: record.id))
      }
      throw StepFailure(failures)
    }
  }

  /// Throws if the job can't go in its direction with the machines that answer.
  private func requireMachines(_ survey: JobRecordsOfMachines) throws(StepFailure) {
    if direction == .back, record.isPastReturn {
      throw StepFailure(
        "\"\(escaped(record.command))\" can no longer be rolled back",
        advice: "finish it: \(here: "corosync-edit recover")")
    }
    if let member = context.members.first, context.here?.isMember != true {
      let command: ShellCommand =
        direction == .back ? "corosync-edit recover --back" : "corosync-edit recover"
      throw StepFailure(
        "only a member can finish or roll back \"\(escaped(record.command))\"",
        advice: context.place(member.name).advice(toRun: command))
    }
    // `cluster()` throws if corosync is not running here.
    let needsRunningDaemon = !context.members.isEmpty && !job.stopsMembers
    if needsRunningDaemon { _ = try context.cluster() }
    // A machine without the record was reinstalled or replaced, and has not passed the job's checks.
    let repeatsFirstSteps = context.isResumed && direction == .onward && !record.isPastReturn
    let withoutRecord = survey.reached.first { $0.state.record?.id != record.id }
    if repeatsFirstSteps, let machine = withoutRecord?.machine {
      throw StepFailure(
        "it has no record of the job", on: machine.name,
        advice: "roll the job back: \(here: "corosync-edit recover --back")")
    }
    try leaveOutOrRequire(survey.lost)
  }

  /// False if the job changes the file, and one of these machines is still in the cluster.
  ///
  /// Such a change needs ssh to all members, so it is of no use to offer `--force members`.
  private func canChangeFile(without names: [String]) -> Bool {
    let changesFile = (job.steps + job.finalSteps).contains { !$0.reloadedContents.isEmpty }
    guard changesFile, let joined = try? context.cluster().state.joinedIDs else { return true }
    // A new node is a member like the others, unless the guards will remove it by themselves.
    let mustUndoFile = context.mayHaveChangedFile && unconfirmedChange.isEmpty
    return !(mustUndoFile ? context.machines : context.members).contains { member in
      names.contains(member.name) && joined.contains(NodeID(rawValue: member.id))
    }
  }

  /// Goes on without machines that don't answer if the user says so; throws if one is still needed.
  private func leaveOutOrRequire(
    _ lost: [(machine: Participant, reason: Objection)]
  ) throws(StepFailure) {
    // Any member can be left out, but a machine that joins or leaves only in a rollback.
    let dispensable = lost.map(\.machine).filter { $0.isMember || direction == .back }
    if context.isResumed, context.runner.options.checks.forcedByCaller.contains(.members) {
      context.machines.removeAll(where: dispensable.contains)
    }
    let needed = lost.filter { context.machines.contains($0.machine) }
    if needed.isEmpty { return }
    guard context.isResumed else { throw StepFailure(needed.map(\.reason)) }
    // A rollback can do without a machine that joins or leaves, unless the job has a point of no
    // return: that machine may be the only one which knows that the job has passed it.
    let lacksOnlyOutsiders = needed.allSatisfy { !$0.machine.isMember }
    let hasPointOfNoReturn = !job.finalSteps.isEmpty
    guard canChangeFile(without: needed.map(\.machine.name)) else {
      throw StepFailure(needed.map(\.reason))
    }
    if direction == .back, lacksOnlyOutsiders, !hasPointOfNoReturn { return }
    let alternative =
      if record.isPastReturn {
        "close the job: \(here: "corosync-edit recover --keep")"
      } else {
        "roll back: \(Self.forcedRollback)"
      }
    let wayOut =
      if needed.allSatisfy({ dispensable.contains($0.machine) }) {
        Objection(
          forcedBy: Preflight.Check.members, "the job needs all of its members",
          advice:
            "bring them back; one that is left out needs \"corosync-edit sync\" before it starts")
      } else {
        Objection(
          id: Preflight.Check.members.rawValue, message: "the job can't be finished without it",
          advice: "bring it back online, or \(alternative)")
      }
    let causes = record.isPastReturn ? needed.compactMap { job.causeOfSilence(of: $0.machine) } : []
    throw StepFailure(needed.map(\.reason) + causes + [wayOut])
  }

  /// Makes the steps that are not done, and checks that all are done in the end.
  ///
  /// `offset` is the number of the job's steps that come before these. `failure` is that of the
  /// previous attempt. `willRun` gets the number of steps that must be undone from then on.
  private func make(
    _ steps: [any JobStep], from offset: Int, after failure: StepFailure? = nil,
    willRun: (Int) -> Void
  ) throws(StepFailure) {
    // Only the first step that runs names the failure as the reason for the retry.
    var unannounced = failure
    for (index, step) in steps.enumerated() {
      if let reason = context.interruption { throw StepFailure(reason) }
      if try step.isDone(context) { continue }
      if let step = step as? any StoppingStep { try context.check(before: step, of: job) }
      willRun(index + 1)
      context.begunSteps.insert(offset + index)
      try announcing(offset + index, isUndone: false, after: unannounced.take(), step.run)
      context.hasMadeSteps = true
    }
    for step in steps where try !step.isDone(context) {
      throw StepFailure("verification failed for this step: \(step.title)")
    }
  }

  /// Undoes the first steps, the last of them first, as far as possible.
  private func undo(_ count: Int, for failure: StepFailure?) -> JobOutcome {
    context.isInterruptible = false
    context.isRollingBack = true
    context.forgetUnreachable()
    var problems = undoSteps(Array(job.steps.prefix(count)))
    if problems.isEmpty { return closing(.rolledBack, for: failure) }
    let unreachable = context.connect(context.machines)
    if !unreachable.isEmpty, canChangeFile(without: unreachable.map(\.label)) {
      problems.append(
        Objection(
          id: Preflight.Check.members.rawValue, message: "the rollback did not reach all machines",
          advice: "bring them back online, or continue without them: \(Self.forcedRollback)"))
    }
    return outcome(.uncertain, for: StepFailure((failure?.reasons ?? []) + problems))
  }

  /// Returns the problems; if the file can't be restored, no step is undone.
  private func undoSteps(_ steps: [any JobStep]) -> [Objection] {
    do {
      try JobUndoCheck(context: context, steps: steps).run()
    } catch {
      // An override would go to the command that has failed, and not to its rollback.
      return error.reasons.map(\.withoutOverride)
    }
    var problems: [Objection] = []
    // The result of an undo that also belongs to the step that is undone next.
    var shared: Result<Void, StepFailure>?
    for (index, step) in steps.enumerated().reversed() where step.needsUndo(context) {
      let result = undo(step, at: index, unlessKnown: shared)
      if case .failure(let error) = result { problems += error.reasons }
      shared = step.sharesUndoWithPreviousStep ? result : nil
    }
    return problems
  }

  /// Undoes a step, or only reports the result of an undo that it shares with a later step.
  private func undo(
    _ step: any JobStep, at index: Int, unlessKnown known: Result<Void, StepFailure>?
  ) -> Result<Void, StepFailure> {
    Result { () throws(StepFailure) in
      try announcing(index, isUndone: true) { context throws(StepFailure) in
        if let known { try known.get() } else { try step.undo(context) }
      }
    }
  }

  /// Makes or undoes a step, and tells the observer of its beginning and its end.
  private func announcing(
    _ index: Int, isUndone: Bool, after failure: StepFailure? = nil,
    _ work: (JobContext) throws(StepFailure) -> Void
  ) throws(StepFailure) {
    var step = SeriesStep(number: index + 1, of: titles, isUndone: isUndone)
    step.reasonsForRetry = failure?.reasons.uniqued() ?? []
    if isUndone {
      step.machinesLeftOut = record.machines.filter { !context.machines.contains($0) }.namesByNodeID
    }
    let observer = context.runner.observer
    observer.report(.step(step))
    do {
      try work(context)
    } catch {
      if context.interruption == nil { observer.report(.stepEnded(step, succeeded: false)) }
      throw error
    }
    observer.report(.stepEnded(step, succeeded: true))
  }

  // MARK: The end

  /// A warning if the members will undo a change of the job by themselves.
  private var unconfirmedChange: [Objection] {
    guard let entry = try? context.editor().unconfirmedEntry() else { return [] }
    return [
      Objection(
        message:
          "the members will roll back change \(entry.id) within minutes unless it is confirmed",
        advice: WayOut(.confirm).clause)
    ]
  }

  /// Removes the record from all machines, and returns the outcome.
  private func closing(
    _ result: JobOutcome.Result, for failure: StepFailure? = nil, warnings: [Objection] = []
  ) -> JobOutcome {
    var warnings = warnings + job.leftovers(context)
    if result != .closed {
      warnings += context.supplyStoppedNodes(of: plan, isDone: result == .done)
    }
    // The witnesses are the members, or all machines of a new cluster. The job is over once one of
    // them lacks the record; otherwise the next program would take it up again.
    var unclosed = context.answers(of: record.witnesses, to: CloseJobRecord(id: record.id))
      .failures()
    let isClosedOnSomeWitness = unclosed.count < record.witnesses.count
    // With `recover --keep`, the user says that unreachable witnesses are gone for good.
    let areWitnessesUnreachable = record.witnesses.allSatisfy { context[$0] == nil }
    let isGivenUp = direction == .stay && areWitnessesUnreachable
    guard isClosedOnSomeWitness || isGivenUp else {
      return outcome(.uncertain, for: StepFailure((failure?.reasons ?? []) + unclosed))
    }
    let others = record.machines.filter { !record.witnesses.contains($0) }
    unclosed += context.answers(of: others, to: CloseJobRecord(id: record.id)).failures()
    context.run = nil
    let left = unclosed.map {
      Objection(
        node: $0.node, message: "it still has the record of the job: \($0.message)",
        advice: "when that is fixed, "
          + context.place($0.node).advice(toRun: "corosync-edit recover"))
    }
    let ofPmxcfs = result == .closed ? [] : context.awaitPmxcfs()
    return outcome(result, for: failure, warnings: warnings + left + ofPmxcfs)
  }

  /// Looks at the machines, and returns what it sees.
  private func outcome(
    _ result: JobOutcome.Result, for failure: StepFailure? = nil, warnings: [Objection] = []
  ) -> JobOutcome {
    let steps = statesOfSteps(after: result)
    let machines = zip(record.machines, context.look(at: record.machines)).map { machine, answer in
      let state = try? answer.get()
      return JobOutcome.Machine(
        name: machine.name, isReached: state != nil, configVersion: state?.cluster?.version)
    }
    let lastChange = context.changes.last
    // The warnings of a failed change say what its rollback has cost.
    var ofChanges = context.changes.filter(\.hasFailed).flatMap(\.warnings)
    if result == .done, let lastChange { ofChanges += lastChange.warnings }
    let firstReached = machines.first(where: \.isReached).map { context.place($0.name) }
    let isRefused = result == .rolledBack && !context.mayHaveChangedFile
    return JobOutcome(
      result: result, summary: summary(of: result, machines), steps: steps, machines: machines,
      reasons: failure?.reasons.uniqued(on: \.description) ?? [],
      warnings: ofChanges.map { Objection(message: $0) } + warnings, preview: newPreview,
      file: (try? context.runner.live())?.store.file.path.string ?? LocalDaemonProcess.defaultFile,
      isPastReturn: record.isPastReturn,
      place: context.here == nil ? firstReached : nil,
      change: lastChange ?? plan.change,
      refusal: isRefused ? failure?.refusal : nil, hasMadeSteps: context.hasMadeSteps)
  }

  private func summary(of result: JobOutcome.Result, _ machines: [JobOutcome.Machine]) -> String {
    let command = "\"\(escaped(record.command))\""
    switch result {
    case .done:
      let version = machines.lazy.compactMap(\.configVersion).first
      return "done: \(job.summary(on: context.machines.map { escaped($0.name) }))"
        + (version.map { ", config_version \($0)" } ?? "")
        + context.furtherResults.map { "; \($0)" }.joined()
    case .unchanged: return "nothing to do: \(plan.whyUnchanged ?? "")"
    case .dryRun: return "dry run: nothing was changed"
    // The user has left machines out, so only the others are known to be unchanged.
    case .rolledBack where context.machines != record.machines:
      let names = context.machines.map { escaped($0.name) }
      return "rolled back: \(list(names)) \(names.count == 1 ? "is" : "are") unchanged"
    case .rolledBack:
      return "rolled back: \(job.summaryOfUndoing(context) ?? "all machines are unchanged")"
        + context.furtherResults.map { "; \($0)" }.joined()
    case .uncertain: return "uncertain: \(command) is not finished"
    case .closed: return "the record of \(command) is closed, and the machines are left as they are"
    }
  }
}

/// A job of another version of this program, whose record can only be closed.
private struct JobOfOtherVersion: Job {
  static let name = "unknown"
  var steps: [any JobStep] { [] }

  func summary(on names: [String]) -> String { "" }
}
