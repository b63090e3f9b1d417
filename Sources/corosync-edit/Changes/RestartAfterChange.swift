import CorosyncConf
import CorosyncSafeEdit

/// The part of a change that `--restart` adds.
struct RestartAfterChange {
  private var reporter: JobReporter
  private let output: OutputOptions
  private let signals: StopSignals

  init(
    _ workspace: TargetFile, _ options: ChangeOptions, _ output: OutputOptions,
    _ signals: StopSignals
  ) throws {
    reporter = try JobReporter(options, workspace, workspace.files, output, signals: signals)
    (self.output, self.signals) = (output, signals)
  }

  /// Makes a change that needs all nodes stopped, in place of a reload.
  func run(with content: EditRequest.Content) throws {
    let job = try reporter.prepare(.restart(with: content), asking: "Stop all nodes for this?")
    try reporter.show(try reporter.run(job))
  }

  /// Ends the command if the restart after a change would be refused; returns notes on the restart.
  func check(after edit: PreparedEdit) throws -> [String] {
    edit.isUnchanged ? [] : try reporter.check(.restart(after: edit)).notes.map { "then: \($0)" }
  }

  /// Restarts the nodes that need it, and prints that together with the `json` of the change.
  ///
  /// `isAgreed` is true if the user has agreed to the restart with the change.
  func run(after json: any Encodable, isAgreed: Bool) throws {
    let state =
      "the file is in place, but no node was restarted; to do that: "
      + "\(here: "corosync-edit restart --if-needed")"
    signals.mayEnd(saying: [state])
    var reporter = reporter
    reporter.stateIfRefused = state
    if isAgreed { reporter.asks = false }
    let job = try reporter.prepare(.restart(onlyIfNeeded: true), asking: "Restart?")
    let outcome = try reporter.run(job)
    if output.format == .json {
      try output.console.output(json: MergedJSON(parts: [json, ["job": outcome] as JSONObject]))
    }
    if job.hasWork { reporter.showText(outcome) }
  }
}
