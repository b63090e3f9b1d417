import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Shows the user a change, and asks for a confirmation.
struct ChangeReporter: WaitObserver {
  let path: String

  /// True if the user confirmed the change beforehand, with `--yes`.
  let isConfirmed: Bool
  let console: Console
  private let progress: StepProgress

  /// True if the user is asked before each step of a change in steps.
  var asksAtEachStep = false

  /// Notes for the user about a change that passes all checks, shown before it is made.
  var beforehand: [String] = []

  /// True if `--confirm-within` is possible for the change, but was not given.
  var mayWait = false

  /// The signals that can interrupt the change; nil if none are handled.
  let signals: StopSignals?

  /// The running cluster; nil if there is none, or during a job.
  var cluster: (any ClusterRuntime)?

  /// Prints the result of a change before the restart that follows it.
  var showFileOutcome: @Sendable (FileOutcome) -> Void = { _ in }

  init(path: String, isConfirmed: Bool, console: Console, signals: StopSignals?) {
    self.path = path
    self.isConfirmed = isConfirmed
    self.console = console
    self.signals = signals
    progress = StepProgress(console)
  }

  var interruption: String? { signals?.reason }

  func willWrite() { signals?.willWrite() }

  /// Completes the list of steps when a job has ended.
  func didEnd(_ job: JobOutcome) {
    if job.result == .done { progress.finish(steps: job.steps.map(\.title)) }
  }

  func willWait(forCommandOn machine: String) {
    console.note("waiting for another corosync-edit command on \(escaped(machine)) to finish")
  }

  func willRestart(after outcome: FileOutcome) {
    progress.end()
    showFileOutcome(outcome)
    signals?.mayEnd(saying: [ChangeOutcomePrinter.stateBeforeRestart])
  }

  func confirmRestart(_ restart: PreparedRestart) -> Bool {
    let question = restart.edit == nil ? "Restart?" : "Stop all nodes for this?"
    let asks = !isConfirmed && !restart.wasAnnounced
    console.note(restart.edit?.linesAboutReplacedEdits ?? [])
    return JobPrinter(path: path, console: console)
      .confirm(restart.edit, notes: restart.notes, asking: asks ? question : nil)
  }

  func confirm(_ migration: PreparedMigration) -> Bool {
    console.note(notes(before: migration.edit) + connectionAdvice(migration.edit))
    let text = PreparedChangeText(edit: migration.edit, path: path)
    let lines =
      text.previewOfMove(withLines: console.isVerbose) + text.warnings + text.warningsOfChecks
    if isConfirmed {
      console.note(lines)
      return true
    }
    console.complain(lines)
    guard console.isInteractive else {
      console.complain(.notConfirmed)
      return false
    }
    return console.agrees(to: "Begin?")
  }

  private func notes(before edit: PreparedEdit) -> [String] {
    var notes = edit.linesAboutReplacedEdits
    if edit.state != nil { notes += Invocation.machine.workloads().note }
    // These are about a cluster that keeps running.
    if !edit.delivery.stopsAllNodes { notes += beforehand }
    notes += edit.restartNotes
    notes += edit.delivery.warnings.map { "warning: \($0)" }
    if edit.usesShortTimers {
      notes.append(
        "note: short timers keep slow nodes in the cluster while the encryption changes; they are "
          + "removed afterwards")
    }
    return notes
  }

  func goOn(with step: SeriesStep) -> Bool {
    if asksAtEachStep {
      // The question can stay open for long, so the cluster is looked at only when a signal comes.
      signals?.mayEnd(before: step) { finalLines(before: step) }
      guard console.agrees(to: "\(SeriesText.heading(step))?") else { return false }
    }
    guard let signals else { return true }
    let lines = finalLines(before: step)
    signals.mayEnd(before: step) { lines }
    return true
  }

  private func finalLines(before step: SeriesStep) -> [String] {
    SeriesText.finalLines(before: step, path, isQuorate: cluster?.isQuorateNow)
  }

  func confirm(_ edit: PreparedEdit) -> Bool { ask(edit, "Write this to \(path)?") }

  private func ask(_ edit: PreparedEdit, _ question: String) -> Bool {
    console.note(notes(before: edit))

    let text = PreparedChangeText(edit: edit, path: path)
    if isConfirmed {
      if console.format == .text, !console.isQuiet {
        console.output(text.preview(withLines: console.isVerbose))
        console.note(text.warningsOnCluster)
      }
      console.note(text.warningsOfChecks)
      return true
    }
    guard console.isInteractive else { return false }
    console.complain(
      text.preview(withLines: console.isVerbose) + text.warnings + text.warningsOfChecks)
    return console.agrees(to: question)
  }

  private func connectionAdvice(_ edit: PreparedEdit) -> [String] {
    mayWait ? UserSSHSession()?.advice(before: edit) ?? [] : []
  }

  func confirm(_ edit: PreparedEdit, on nodes: [String]) -> Bool {
    console.note(connectionAdvice(edit))
    let restarts = edit.delivery.stopsAllNodes || !edit.restartNotes.isEmpty
    let action = restarts ? "restart" : "reload"
    return ask(edit, "Write this to \(list(nodes.map { escaped($0) })), and \(action) corosync?")
  }

  func report(_ event: EditEvent) {
    switch event {
    case .reached(let nodes, let version, let haveOneFile):
      let names = list(nodes.map { escaped($0) })
      if haveOneFile {
        progress.stage("\(names) have the same file, config_version \(versionText(version))")
      } else {
        console.note("corosync.conf differs between the nodes")
      }
    case .waitingForOther(let entry):
      console.note(
        "waiting for process \(entry.process.id) to finish change \(entry.id)")
    case .waitingForLock(let holder):
      let end =
        holder?.node == hostName() ? "" : "; if it has died, its lock expires within 2 minutes"
      console.note(
        "waiting for \(holder?.inWords ?? "another process in the cluster,") which holds the lock "
          + "on the "
          + "file\(end)")
    case .nodeCopyKept(let version, let path):
      let content = version == 0 ? "file" : "file, config_version \(version),"
      console.complain("the replaced \(content) is saved as \(escaped(path))")
    case .recovering(let entry):
      console.note("change \(entry.id) was left unfinished; completing or rolling it back first")
      signals?.mayEnd(
        saying: ["to complete or roll back the change: \(here: "corosync-edit recover")"],
        .uncertain)
    case .settling(let id):
      console.note("waiting for the nodes to finish the previous change, \(id)")
    case .discarded(let id):
      console.note("the record of change \(id) was incomplete and is removed; no file needs it")
    case .setAside(let damaged, let path):
      console.complain(
        "warning: \(damaged.error); the record of this multi-step change was moved to \"\(path)\", and "
          + "its remaining steps are cancelled")
    case .startingOver:
      console.note("the file was changed by someone else; starting over")
      signals?.mayEnd()
    case .written(let id):
      progress.stage("written; old content saved with change \(id)")
    case .step(let step): progress.begin(step)
    case .reloading: progress.stage("reloading")
    case .reloadingForPings:
      progress.stage("reloading again for the new ping timers")
    case .proving(let version): progress.stage("waiting for every member to run version \(version)")
    // The methods of `WaitObserver` are told more about these waits.
    case .waitingFor, .waitingForWord: break
    case .rollingBack(let reasons): willRollBack(for: reasons)
    }
  }

  private func willRollBack(for reasons: [String]) {
    // After a signal, the user has been told already what happens next.
    let wasAnnounced = isInterruption(reasons)
    let isPause = wasAnnounced && signals?.pausesSeries == true
    if !isPause { console.complain(reasons.map { "error: \($0)" }) }
    if !wasAnnounced { console.note("rolling back") }
    progress.beginRollback()
  }

  var showsWaits: Bool { console.showsProgress || (console.isVerbose && !console.isQuiet) }

  func isWaiting(for state: AwaitedState) { progress.stage(state.description) }

  func willAwaitConfirmation(of step: EditOutcome) {
    guard case .unconfirmed(let seconds) = step.result else { return }
    let text = OutcomeText(outcome: step, path: path)
    console.note("all steps are rolled back in \(seconds) s unless \(text.wayToConfirm)")
  }
}

extension ClusterRuntime {
  /// The quorum of this node; nil if corosync has no quorum provider, or does not answer at once.
  var isQuorateNow: Bool? { (try? state(within: .seconds(1)))?.quorum?.isQuorate }
}

extension Workloads {
  /// The line that tells the user of the workloads; none if there are none.
  var note: [String] {
    descriptions.isEmpty ? [] : ["note: running on this cluster: \(list(descriptions))"]
  }
}

/// The ssh connection in which the user works.
struct UserSSHSession {
  private let address: IPAddress

  /// Nil if there is no ssh connection, or if `sudo` removed the variable `SSH_CONNECTION`.
  init?() {
    let words = (variable("SSH_CONNECTION") ?? "").split(separator: " ")
    guard words.count == 4, let address = IPAddress(words[2]) else { return nil }
    self.address = address.unmapped
  }

  /// A note if the change takes away or moves the link that the connection uses.
  func advice(before edit: PreparedEdit) -> [String] {
    func addresses(_ configuration: Configuration) -> [LinkNumber: IPAddress] {
      let own = configuration.node(edit.state?.localNode)
      return own?.addresses.mapValues(\.value).compactMapValues { IPAddress($0)?.unmapped } ?? [:]
    }
    guard let link = addresses(edit.live).first(where: { $0.value == address })?.key,
      addresses(edit.candidate)[link] != address
    else { return [] }
    return [
      "note: this change may cut your ssh connection, which uses link \(link); with --confirm-within 5m "
        + "it is rolled back unless you confirm it"
    ]
  }
}
