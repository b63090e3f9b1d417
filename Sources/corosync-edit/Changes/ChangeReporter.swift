import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Shows the user a change, and asks for a confirmation.
struct ChangeReporter: EditObserver {
  static let checkingAgain = "the cluster has changed meanwhile; checking again"

  private let screen: PlanScreen
  private let composer: PlanComposer

  /// The path of the file that is changed.
  private let path: String

  /// The words for the question; nil to derive them from the change.
  var action: String?

  /// The further answer at the question of `edit`; nil for other commands.
  var editAgain: EditAgainOffer?

  /// Returns the name under which `history` lists a change.
  var nameOfChange: @Sendable (EntryID) -> String = { "\($0)" }

  /// True if the command would accept `--confirm-within`, and does not have it.
  var offersConfirmation = false

  /// True if the user confirmed the change beforehand with `--yes`, or if it is a dry run.
  let isConfirmed: Bool

  /// True if the user is asked before each step of a change in steps.
  var asksAtEachStep = false

  /// False if the standard output may be needed for the new content.
  var showsPlans = true

  /// The signals that can interrupt the change; nil if none are handled.
  let signals: StopSignals?

  /// The running cluster; nil if there is none, or during a job.
  var cluster: (any ClusterRuntime)?

  /// Prints the result of a change before the restart that follows it.
  var showFileOutcome: @Sendable (FileOutcome) -> Void = { _ in }

  private var console: Console { screen.console }
  private var progress: StepProgress { screen.progress }

  init(
    _ composer: PlanComposer, of path: String, on screen: PlanScreen, isConfirmed: Bool,
    signals: StopSignals?
  ) {
    self.composer = composer
    self.path = path
    self.screen = screen
    self.isConfirmed = isConfirmed
    self.signals = signals
  }

  var interruption: String? { signals?.reason }

  /// Completes the list of steps when a job has ended.
  func didEnd(_ job: JobOutcome) {
    if job.result == .done { progress.finish(stepCount: job.steps.count) }
  }

  // MARK: Plans and questions

  func confirm(_ plan: ChangePreview) -> Bool { present(plan, asks: !isConfirmed) }

  /// Shows a plan about which nobody is asked.
  private func show(_ preview: ChangePreview) {
    switch (preview.subject, preview.edit) {
    case (.change, let edit?): if showsPlans { screen.show(plan(of: edit)) }
    default: _ = present(preview, asks: false)
    }
  }

  /// Shows a plan; returns false if it `asks`, and the user does not agree.
  private func present(_ preview: ChangePreview, asks: Bool) -> Bool {
    switch (preview.subject, preview.edit) {
    case (.restart(let daemons), _) where !asks && screen.hasAnnounced(daemons): return true
    // If a restart belongs to a change of the file, the plan of that change shows both.
    case (.restart, let edit?) where edit.restarts.shown != nil, (.change, let edit?):
      screen.startOver()
      let question = asks ? edit.question(about: action) : nil
      return screen.confirm(plan(of: edit), asking: question, or: editAgain)
    case (.restart, _):
      return screen.confirm(preview.plan, asking: asks ? preview.plan.questionOfRestart : nil)
    default: return screen.confirm(preview.plan, asking: asks ? "Continue?" : nil)
    }
  }

  private func plan(of edit: PreparedEdit) -> ShownPlan {
    var plan = composer.plan(of: edit)
    if offersConfirmation { plan.notes += UserSSHSession()?.advice(before: edit) ?? [] }
    return plan
  }

  func goOn(with step: SeriesStep) -> Bool {
    // To type `confirm`, `rollback` or `recover` is the answer.
    if step.endsOpenChange { return true }
    if asksAtEachStep {
      // The question can stay open for long, so the cluster is looked at only when a signal comes.
      signals?.mayEnd(before: step) { finalLines(before: step) }
      guard console.agrees(to: "\(StepHeading(step))?") else { return false }
    }
    guard let signals else { return true }
    // The step begins now, so the lines for a signal are fixed with the current state.
    let lines = finalLines(before: step)
    signals.mayEnd(before: step) { lines }
    return true
  }

  private func finalLines(before step: SeriesStep) -> [String] {
    SeriesText.finalLines(before: step, path, isQuorate: cluster?.isQuorateNow)
  }

  // MARK: Progress

  func report(_ event: EditEvent) {
    switch event {
    case .planned(let plan): show(plan)
    case .waitingForCommand(let machine):
      console.note("waiting for another corosync-edit command on \(escaped(machine)) to finish")
    case .reached(let nodes, let version, let haveOneFile):
      let names = list(nodes.map { escaped($0) })
      if haveOneFile {
        progress.stage("\(names) have the same file, config_version \(versionText(version))")
      } else {
        console.note("corosync.conf differs between the nodes")
      }
    case .waitingForOther(let entry):
      console.note(
        "waiting for process \(entry.process.id) to finish change \(nameOfChange(entry.id))")
    case .waitingForLock(let holder):
      let owner = holder?.inWords ?? "another process in the cluster,"
      let isOnThisNode = holder?.node == hostName()
      let expiry = isOnThisNode ? "" : "; if it has died, its lock expires within 2 minutes"
      console.note("waiting for \(owner) which holds the lock on the file\(expiry)")
    case .nodeCopyKept(let version, let path):
      let hasNoVersion = version == 0
      let content = hasNoVersion ? "file" : "file, config_version \(version),"
      console.complain("the replaced \(content) is saved as \(escaped(path))")
    case .recovering(let entry):
      console.note(
        "change \(nameOfChange(entry.id)) was left unfinished; completing or rolling it back first")
      signals?.mayEnd(saying: UnfinishedWorkAdvisor(stopped: .change).lines, .uncertain)
    case .settled(let change):
      console.note(change.description)
      Invocation.settled?.add(change)
    case .settling(let id):
      let name = EntryID(id).map(nameOfChange) ?? id
      console.note("waiting for the nodes to finish the previous change, \(name)")
    case .discarded(let id):
      console.note("the record of change \(id) was incomplete and is removed; no file needs it")
    case .setAside(let damaged, let path):
      console.complain(
        "warning: \(damaged.error); the record of this multi-step change was moved to \"\(path)\", and "
          + "its remaining steps are cancelled")
    case .checkingAgain: console.note(Self.checkingAgain)
    case .leftover(let warning): console.complain("warning: \(warning)")
    case .startingOver:
      console.note("the file was changed by someone else; starting over")
      signals?.mayEnd()
    case .willWrite: signals?.willWrite()
    case .written: progress.stage("written; the old content is saved")
    case .step(let step): progress.begin(step)
    case .stepEnded(let step, let succeeded): progress.end(step, succeeded: succeeded)
    case .stepRolledBack(let step): progress.endRollback(of: step)
    case .reloading: progress.stage("reloading")
    case .reloadingAgain: progress.stage("reloading again for the new ping timers or votes")
    case .verifying(let version):
      progress.stage("waiting for every member to run version \(version)")
    case .stillWaiting(let clause): progress.stage(clause)
    // `stillWaiting` says more about this wait.
    case .waitingFor: break
    case .waitingForConfirmation(let step, let seconds): announceWait(of: seconds, for: step)
    case .holdChanged([]): console.note("the rollback is no longer held")
    case .holdChanged(let reasons):
      console.complain(reasons.map { "warning: the rollback is held, because \($0)" })
    case .willRestart(let outcome):
      showFileOutcome(outcome)
      signals?.mayEnd(saying: [ChangeOutcomePrinter.stateBeforeRestart(after: outcome)])
    case .rollingBack(let reasons, let isInterruption):
      willRollBack(for: reasons, isAfterSignal: isInterruption)
    }
  }

  /// After a signal, the user has been told already what happens next.
  private func willRollBack(for reasons: [String], isAfterSignal: Bool) {
    // A signal that only pauses a series is no error.
    let isPause = isAfterSignal && signals?.pausesSeries == true
    if !isAfterSignal { progress.fail() }
    if !isPause { console.complain(reasons.map { "error: \($0)" }) }
    if !isAfterSignal { console.note("rolling back") }
    progress.beginRollback()
  }

  var showsWaits: Bool {
    let wantsDetails = console.isVerbose && !console.isQuiet
    return console.showsProgress || wantsDetails
  }

  private func announceWait(of seconds: Int, for step: EditOutcome) {
    let text = OutcomeText(outcome: step, path: path)
    signals?.willAwaitConfirmation()
    console.note([
      "all steps are rolled back in \(seconds) s unless \(text.wayToConfirm)",
      "use another terminal for that; Ctrl-C here rolls all steps back now",
    ])
  }
}

extension ClusterRuntime {
  /// The quorum of this node; nil if corosync has no quorum provider, or does not answer at once.
  var isQuorateNow: Bool? { (try? state(within: .seconds(1)))?.quorum?.isQuorate }
}
