import CorosyncConf
import CorosyncSafeEdit
import SystemPackage

/// Asks the user about a job, and shows its progress and its result.
struct JobReporter {
  private let runner: JobRunner
  private let path: String
  private let console: Console
  var asks: Bool

  /// The last words if the job does not begin; nil to say that nothing was changed.
  var stateIfRefused: String?

  /// Sets up the runner; `signals` are those of an earlier change, if this program has made one.
  init(
    _ options: EditOptions, _ files: TargetFileOptions?, _ console: Console, isConfirmed: Bool,
    signals: StopSignals? = nil
  ) throws {
    CommonSignalSetup.outliveTerminal()
    var options = options
    if let release = files?.target.corosync { options.release = release }
    (path, self.console) = (files?.file ?? LocalDaemonProcess.file(), console)
    asks = !isConfirmed && !options.isDryRun
    let signals = signals ?? StopSignals(ofJob: console)
    runner = try JobRunner(
      for: EditRequest(.operations([])), path: files?.file,
      state: files?.stateDir.map { FilePath($0) }, options: options,
      observer: JobProgress(
        base: ChangeReporter(path: path, isConfirmed: true, console: console, signals: signals)))
  }

  /// Sets up the runner of a job that changes the running cluster of a workspace.
  init(
    _ job: some JobOptionsProtocol, _ workspace: TargetFile, isHere: Bool = false,
    signals: StopSignals? = nil
  ) throws {
    if let reason = workspace.reasonForNoCluster {
      throw CommandError(.daemon, "\(reason); run this on a member of the cluster")
    }
    if isHere || NodeReach.isSwitchedOff, try workspace.configuration().nodes.count > 1 {
      throw CommandError(
        .refused, "this command needs all nodes; leave out --here and COROSYNC_EDIT_HERE")
    }
    try self.init(
      EditOptions(job, workspace.console), workspace.files, workspace.console, isConfirmed: job.yes,
      signals: signals)
  }

  /// Prepares a job, runs it and prints its result.
  func perform(_ job: ClusterJob, asking question: String, notes: [String] = []) throws {
    try show(run(prepare(job, asking: question, notes: notes)))
  }

  /// Checks a job, shows what it will do and asks; ends the command if it must not run.
  func prepare(_ job: ClusterJob, asking question: String, notes: [String] = []) throws
    -> PreparedJob
  {
    let prepared = try check(job)
    guard prepared.hasWork else { return prepared }
    let text = prepared.edit.map { PreparedChangeText(edit: $0, path: path) }
    let lines =
      (text.map { $0.difference + $0.plan + $0.warnings } ?? []) + Workloads.here().note + notes
      + prepared.notes
    guard asks else {
      console.note(lines)
      return prepared
    }
    console.complain(lines)
    guard console.isInteractive else {
      let reason = "not confirmed; give --yes to begin without being asked"
      try console.printIfJSON(JSONObject(failed: path, [reason]))
      throw CommandError(.refused, reason)
    }
    guard console.agrees(to: question) else {
      throw CommandError(.refused, stateIfRefused ?? "nothing was changed")
    }
    return prepared
  }

  /// Checks a job without a word; ends the command if the job is refused.
  func check(_ job: ClusterJob) throws -> PreparedJob { try refusing(runner.prepare(job)) }

  /// Runs a job; if it does not succeed, shows that and ends the command.
  ///
  /// With `refusesLate`, a job whose first change is refused counts as refused, not as rolled back.
  func run(_ job: PreparedJob, refusesLate: Bool = true) throws -> JobOutcome {
    let outcome = try refusing(job.run())
    if refusesLate, let refusal = outcome.refusal { try refuse(refusal) }
    guard outcome.exitStatus == .done else {
      try show(outcome)
      throw outcome.exitStatus.code
    }
    return outcome
  }

  /// Ends the unfinished job of this machine; returns nil if there is none.
  func resume(_ direction: SeriesDirection) throws -> JobOutcome? {
    try refusing(runner.resume(direction))
  }

  /// Prints a result; in JSON, `more` adds fields to it or replaces them.
  func show(_ outcome: JobOutcome, adding more: [any Encodable] = []) throws {
    try console.printIfJSON(CombinedJSONObject(parts: [outcome] + more))
    showText(outcome)
  }

  /// Prints a result for people; if the output is JSON, only its errors and advice.
  func showText(_ outcome: JobOutcome) {
    if console.format == .text { console.output(Self.steps(of: outcome) + [outcome.summary]) }
    console.note(
      outcome.warnings.flatMap {
        ["warning: \($0)"] + ($0.advice.isEmpty ? [] : ["  \($0.advice)"])
      })
    console.complain(outcome.reasons.flatMap(\.lines))
    guard outcome.result == .uncertain else { return }
    let ways = [("finish it", []), ("undo it", ["--back"]), ("leave all as it is", ["--keep"])]
    for (way, options) in ways where options != ["--back"] || !outcome.isPastReturn {
      let command = ShellCommand(words: ["corosync-edit", "recover"] + options)
      console.complain(
        outcome.place.map { "to \(way), on \(escaped($0.name)): \($0.line(command))" }
          ?? "to \(way): \(here: command)")
    }
  }

  private static func steps(of outcome: JobOutcome) -> [String] {
    if outcome.result == .done || outcome.result == .rolledBack { return [] }
    return outcome.steps.enumerated().map { index, step in
      let state = step.isDone.map { $0 ? " (done)" : " (not done)" } ?? " (unknown)"
      return "step \(index + 1) of \(outcome.steps.count): \(step.title)"
        + (outcome.result == .dryRun ? "" : state)
    }
  }

  private func refusing<Value>(_ body: @autoclosure () throws(SafeEditError) -> Value) throws
    -> Value
  {
    do throws(SafeEditError) {
      return try body()
    } catch {
      try refuse(error)
    }
  }

  private func refuse(_ error: SafeEditError) throws -> Never {
    if case .refused(let edit) = error {
      try console.printIfJSON(JSONObject("refused", edit))
    } else {
      try console.printIfJSON(JSONObject(failed: path, error.reasons.map(\.description)))
    }
    console.complain(error.lines(for: path, state: stateIfRefused))
    // A job is more than its file, so copying that by hand does not help.
    if case .unreachable = error {} else { console.complain(error.advice) }
    throw error.exitStatus.code
  }
}

extension EditOptions {
  init(_ job: some JobOptionsProtocol, _ console: Console) {
    self.init(
      reach: job.ssh.reach(for: console), forced: job.overridden.force, limit: job.proof.limit,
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

/// Shows the progress of a job; from its first step on, a signal never ends the program at once.
private struct JobProgress: EditObserver {
  let base: ChangeReporter

  var interruption: String? { base.interruption }

  func willWrite() { base.willWrite() }
  func report(_ event: EditEvent) { base.report(event) }
  func confirm(_ edit: PreparedEdit) -> Bool { true }
  func confirm(_ migration: PreparedMigration) -> Bool { true }
  func goOn(with step: SeriesStep) -> Bool { true }
}

/// One JSON object with the fields of several; of equal fields the last one counts.
struct CombinedJSONObject: Encodable {
  let parts: [any Encodable]

  func encode(to encoder: any Encoder) throws { for part in parts { try part.encode(to: encoder) } }
}
