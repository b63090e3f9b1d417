import CorosyncConf
import CorosyncSafeEdit
import SystemPackage

/// Asks the user about a job, and shows its progress and its result.
struct JobReporter {
  let runner: JobRunner
  private let reporter: ChangeReporter

  /// True if the user is asked before the first step.
  let asks: Bool
  let printer: JobPrinter

  init(
    _ options: EditOptions, _ files: TargetFileOptions?, _ console: Console, isConfirmed: Bool
  ) throws {
    Invocation.current.outliveTerminal()
    var options = options
    if let release = files?.target.corosync { options.release = release }
    let path = files?.file ?? LocalDaemonProcess.file()
    let screen = PlanScreen(console, isDryRun: options.isDryRun)
    printer = JobPrinter(path: path, screen: screen)
    asks = !isConfirmed && !options.isDryRun
    let signals = StopSignals(ofJob: console)
    reporter = ChangeReporter(
      PlanComposer(), of: path, on: screen, isConfirmed: !asks, signals: signals)
    // The steps of the job make their own changes, so the request has no operations.
    runner = try JobRunner(
      for: EditRequest(.operations([])), path: files?.file,
      state: files?.stateDir.map { FilePath($0) }, options: options,
      observer: ConfirmedObserver(ofJobReportingTo: reporter))
  }

  /// Sets up the runner of a job that changes the running cluster of the target file.
  init(_ job: some JobOptionsProtocol, _ target: TargetFile) throws {
    try target.requireAllNodes()
    try self.init(
      EditOptions(job, target.console), target.files, target.console, isConfirmed: job.yes)
  }

  /// Prepares a job, runs it, and prints its result and what is left to do.
  ///
  /// The default `question` is that of a restart. `repeatsTasks` is false for a job whose result has
  /// its tasks as warnings.
  func perform(_ job: ClusterJob, asking question: String? = nil, repeatsTasks: Bool = true) throws
  {
    let work = try refusing(runner.prepareWork(for: job))
    let plan = try confirm(work, asking: question)
    let outcome = try run(work)
    try printer.show(outcome)
    guard outcome.result == .done, repeatsTasks else { return }
    printer.console.note(leftToDo: (outcome.preview?.plan ?? plan).afterwards)
  }

  /// Checks a job, shows what it will do and asks; ends the command if it must not run.
  func prepare(_ job: ClusterJob, asking question: String) throws -> PreparedJob {
    let prepared = try refusing(runner.prepare(job))
    try confirm(prepared, asking: question)
    return prepared
  }

  /// Shows the plan of a job; if ``asks`` is true, ends the command unless the user agrees.
  @discardableResult
  func confirm(_ work: some PreparedWork, asking question: String? = nil) throws -> ShownPlan {
    guard work.hasWork else { return ShownPlan() }
    let plan = runner.plan(of: work, by: PlanComposer(for: printer.console))
    try confirm(plan, asking: question ?? plan.questionOfRestart)
    return plan
  }

  func confirm(_ plan: ShownPlan, asking question: String) throws {
    guard printer.screen.confirm(plan, asking: asks ? question : nil) else { try printer.decline() }
  }

  /// Runs a job; if it does not succeed, shows that and ends the command.
  ///
  /// With `refusesLate`, a job whose first change is refused counts as refused, not as rolled back.
  func run(_ job: some PreparedWork, refusesLate: Bool = true) throws -> JobOutcome {
    let outcome = try refusing(job.run())
    reporter.didEnd(outcome)
    if refusesLate, let refusal = outcome.refusal { try printer.refuse(refusal, after: outcome) }
    guard outcome.exitStatus == .done else {
      try printer.show(outcome)
      throw outcome.exitStatus.code
    }
    return outcome
  }

  /// Ends the progress of a job that was resumed with the ``runner``.
  func didEnd(_ outcome: JobOutcome) { reporter.didEnd(outcome) }

  /// Calls a function; if that is refused, prints why and ends the command.
  func refusing<Value>(_ body: @autoclosure () throws(SafeEditError) -> Value) throws
    -> Value
  {
    do throws(SafeEditError) {
      return try body()
    } catch {
      try printer.refuse(error)
    }
  }
}

extension EditOptions {
  init(_ job: some JobOptionsProtocol, _ console: Console) {
    self.init(
      reach: job.ssh.reach(for: console), forced: job.overridden.force, limit: job.timeouts.limit,
      isDryRun: job.dryRun)
  }
}

extension JobOutcome {
  var exitStatus: ExitStatus {
    switch result {
    case .done, .unchanged, .dryRun, .closed: .done
    case .rolledBack: .rolledBack
    case .uncertain: .uncertain
    }
  }
}
