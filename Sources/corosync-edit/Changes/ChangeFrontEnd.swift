import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Turns the options of a command into a call of the editor, and shows the plan and the result.
struct ChangeFrontEnd {
  let target: TargetFile
  let options: ChangeOptions

  /// The connections to the other nodes; a command that asks the nodes first can share these, so
  /// that the change needs no second ssh login.
  let reach: NodeReach?

  /// The parts of the plan that only the command knows.
  var additions = ShownPlan()

  /// What the command does itself around the change.
  var work = WorkOfCaller()

  /// The words for the question, as the user has typed them; nil to derive them from the change.
  var action: String?

  /// False if the command has more to do first, and prints the tasks that are left itself.
  var printsTasks = true

  /// Advice that replaces that of the hazards with these ids.
  var corrections: [Hazard.ID: String] = [:]

  /// The error to show in place of objections, if the command knows their cause.
  var causeOfObjections: CommandError?

  /// Looks for such a cause once the change is refused; returns nil if there is none.
  var findCauseOfRefusal: ((PreparedEdit, SafeEditor) -> CommandError?)?

  /// The errors to show in place of those of an operation, which does not know the cluster.
  var clearerErrors: [EditError: CommandError] = [:]

  /// True to throw the error to the caller, and not show it, if others have changed the file
  /// meanwhile.
  var throwsStaleCandidates = false

  /// True to throw objections to the caller, and not show them.
  var throwsObjections = false

  /// True if a user at a terminal is offered the steps or the restart that the change needs.
  var offersMethods = false

  /// The further answer at the question of `edit`; nil for other commands.
  var editAgain: EditAgainOffer?

  /// The meaning of the `config_version` in a complete file.
  var versionRole = EditRequest.ConfigVersionTreatment.content

  /// True if the operations undo an earlier change.
  var undoesChange = false

  /// True if nodes may have different files before the change.
  var unifiesFiles = false

  /// The signals that can interrupt the change; nil if none are handled yet.
  ///
  /// The handling of signals can be set up only once in a process.
  var signals: StopSignals?

  private var console: Console { target.console }

  init(_ target: TargetFile, _ options: ChangeOptions) {
    self.target = target
    self.options = options
    reach = options.nodes.reach(for: target.console)
  }

  /// The editor of the file; it does not use the daemon if `--no-reload` is given.
  var editor: SafeEditor { previewingForOutput(target.editor(editOptions)) }

  /// With `--output` the new content goes to another file, so no other node has to check it.
  private func previewingForOutput(_ editor: SafeEditor) -> SafeEditor {
    options.output == nil ? editor : editor.previewing
  }

  private var editOptions: EditOptions {
    var editOptions = EditOptions(
      reach: reach, forced: options.overridden.force,
      limit: options.timeouts.limit, isDryRun: options.dryRun || options.output != nil)
    editOptions.isLoaded = !options.noReload
    editOptions.confirmWithin = options.confirmWithin
    editOptions.leavesOthers = options.nodes.here
    editOptions.unifiesFiles = unifiesFiles
    return editOptions
  }

  /// Runs the change and prints the outcome; throws the exit code unless it succeeded.
  ///
  /// Findings name the lines of `source`, or of the live file if `source` is nil. If a
  /// single reload can't make a change of the running cluster, it is made in steps, but only with
  /// `inSteps`, the option `--in-steps` or ``offersMethods``.
  @discardableResult
  func run(
    _ content: EditRequest.Content, from source: UserFile? = nil, inSteps: Bool = false
  ) throws -> ChangeOutcome {
    Invocation.current.outliveTerminal()
    try refuseImpossibleOptions()
    var request = EditRequest(content)
    request.versionRole = versionRole
    request.work = work
    request.undoesChange = undoesChange
    let methods = allowedMethods(inSteps: inSteps)

    let signals = signals ?? stopSignals(forContentIn: source?.name)
    let composer = composer(from: source)
    let printer = ChangeOutcomePrinter(
      target: target, options: options, editor: editor, composer: composer,
      network: request.move?.addresses.network)
    let reporter = reporter(composer, printer, signals)
    let editor = previewingForOutput(target.editor(editOptions, observer: reporter))
    let outcome = try explainingErrors(of: apply(request, methods, with: editor), in: source)
    if case .declined = outcome.restart { try editAgain?.throwIfTaken() }
    if case .ran(let job) = outcome.restart { reporter.didEnd(job) }
    try printer.show(outcome)
    if printsTasks { note(leftToDo: outcome.tasksLeft) }
    if changesFile, outcome.file != nil { UnfinishedEditCopy.removeApplied(in: target) }
    return outcome
  }

  private func allowedMethods(inSteps: Bool) -> ChangeMethods {
    var methods: ChangeMethods = []
    if inSteps || options.inSteps { methods.insert(.steps) }
    if options.restart { methods.insert(.restart) }
    return methods
  }

  /// Starts to handle signals; an early one tells the user where the new content still is.
  private func stopSignals(forContentIn source: String?) -> StopSignals {
    var finalLines = ["nothing was written"]
    if let source { finalLines.append("the new content is in \(source)") }
    return StopSignals(target, finalLines: finalLines)
  }

  private func reporter(
    _ composer: PlanComposer, _ printer: ChangeOutcomePrinter, _ signals: StopSignals
  ) -> ChangeReporter {
    var reporter = ChangeReporter(
      composer, of: target.path, on: target.screen, isConfirmed: options.yes || options.dryRun,
      signals: signals)
    reporter.action = action
    reporter.editAgain = editAgain
    reporter.offersConfirmation = mayAddOptions
    reporter.asksAtEachStep = options.oneStepAtATime
    reporter.showsPlans = options.output == nil
    reporter.showFileOutcome = printer.showBeforeRestart
    return reporter
  }

  /// False for a dry run, and if the new content goes to another file.
  private var changesFile: Bool { !options.dryRun && options.output == nil }

  /// Prints the work that is left to the operator, unless the file was not changed.
  func note(leftToDo tasks: @autoclosure () -> [ShownPlan.Tasks]) {
    if changesFile { console.note(leftToDo: tasks()) }
  }

  /// True if the plan may suggest `--restart` or `--confirm-within`.
  ///
  /// Both need ssh, and neither fits a command that has `--confirm-within` already.
  private var mayAddOptions: Bool { reach != nil && options.confirmWithin == nil }

  private func composer(from source: UserFile?) -> PlanComposer {
    var composer = PlanComposer(for: console)
    composer.source = source?.name
    // Even operations with a source are a file that the user has written, after a merge.
    if source != nil { composer.showsLines = true }
    composer.offersRestart = mayAddOptions && !options.restart
    composer.additions = additions
    return composer
  }

  private func apply(_ request: EditRequest, _ methods: ChangeMethods, with editor: SafeEditor)
    throws(SafeEditError) -> ChangeOutcome
  {
    do {
      return try editor.apply(request, allowing: methods)
    } catch {
      guard mayOfferMethods, case .refused(let edit) = error, let method = edit.missingMethod
      else { throw error }
      // The user is shown the steps or the restart, and is asked, before anything is written.
      console.note(
        "note: a single reload can't make this change; continuing as with \(method.option)")
      return try editor.apply(request, allowing: methods.union(method))
    }
  }

  /// True if the user will see the plan and be asked, so that more than a reload can be offered.
  private var mayOfferMethods: Bool { offersMethods && console.isInteractive && !options.yes }

  private func refuseImpossibleOptions() throws {
    if options.output == "-", console.format == .json {
      throw ValidationError(
        "--output - can't be combined with --format json")
    }
    if options.noReload, target.cluster != nil, target.store.backend.distributes {
      throw CommandError(
        .refused,
        "--no-reload is not possible here: Proxmox VE reloads corosync on all nodes automatically",
        hints: ["to write a copy instead: --output FILE"])
    }
    // A missing daemon is not refused here: another command may be restarting corosync, and the
    // change waits for that.
    if options.restart, target.cluster != nil { try target.requireAllNodes() }
  }

  /// Runs `body`, which can fail before anything is written, and shows its error.
  ///
  /// `source` is the file with the new content; nil unless the user has written one.
  func explainingErrors<Outcome>(
    of body: @autoclosure () throws(SafeEditError) -> Outcome, in source: UserFile? = nil
  ) throws -> Outcome {
    do throws(SafeEditError) {
      return try body()
    } catch {
      if case .declined = error { try editAgain?.throwIfTaken() }
      if throwsStaleCandidates, case .staleCandidate = error { throw error }
      if throwsObjections, error.hasObjections { throw error }
      if case .edit(let failure) = error, let cause = clearerErrors[failure] {
        try console.printIfJSON(JSONObject(failed: target.path, [cause.description]))
        throw cause
      }
      if let cause = cause(of: error) {
        try console.printIfJSON(json(of: error))
        throw cause
      }
      try show(error, in: source)
      throw error.exitStatus.code
    }
  }

  /// Returns the error to show in place of objections; nil to show these.
  private func cause(of error: SafeEditError) -> CommandError? {
    guard error.hasObjections else { return nil }
    if let causeOfObjections { return causeOfObjections }
    guard case .refused(let edit) = error else { return nil }
    return findCauseOfRefusal?(edit, editor)
  }

  func show(_ error: SafeEditError, in source: UserFile?) throws {
    if console.format == .json { try target.screen.printIfJSON(json(of: error)) }
    var advice = error.advice
    switch error {
    case .staleCandidate(let base?, let live, _): console.showChanges(from: base, to: live.bytes)
    case .unfinished(let entry, let recovery):
      console.complain(recovery.result.reasons.map { "error: \($0)" })
      console.complain("change \(target.store.name(ofChange: entry.id)): \(recovery.explanation)")
    case .declined where !console.isInteractive:
      console.complain(console.inabilityToAsk)
      return
    case .declined:
      // The user answered "no", which is not shown as an error.
      console.complain("\(error)")
      return
    case .unreachable:
      console.complain(error.lines(for: source?.name ?? target.path))
      console.complain(error.adviceWithoutSSH(inFull: console.isVerbose))
      console.complain(error.adviceWithPcs)
      return
    case .edit(.notWellFormed):
      let document = try target.configuration().document
      console.complain(FindingText(path: target.path, document: document).syntaxErrors)
      advice = ["to see what can be repaired: \(command: "corosync-edit lint \(target.path)")"]
    default: console.complain(reasons(for: error, in: source))
    }
    console.complain("error: \(error.summary)")
    console.complain(advice)
  }

  /// Returns the lines above an error, such as its objections.
  func reasons(for error: SafeEditError, in source: UserFile?) -> [String] {
    if case .refused(let edit) = error { return objections(to: edit, in: source) }
    guard case .objected(let objections) = error, let source,
      let live = try? target.configuration()
    else { return error.details }
    return source.lines(of: objections, hiding: live.secrets)
  }

  /// Returns the lines for a refused change, with the option that would make it possible.
  private func objections(to edit: PreparedEdit, in source: UserFile?) -> [String] {
    let text = RefusalText(
      edit: edit, path: source?.name ?? target.path, isOwnText: source != nil,
      corrections: corrections)
    switch edit.missingMethod {
    case .steps?:
      let steps = PlanText(edit.plan, from: edit.live, to: edit.candidate).steps
      return text.objectionsWithoutAdvice + SeriesText.offer(steps, option: "--in-steps")
    case .restart?:
      return text.objectionsWithoutAdvice + [
        "hint: to make the change with a restart of \(edit.plan.subjectOfRestart), add --restart"
      ]
    default: return text.objections + text.adviceOnLostNodes
    }
  }

  private func json(of error: SafeEditError) -> JSONObject {
    switch error {
    case .refused(let edit): return JSONObject(refused: edit)
    case .declined(let edit):
      let reason = console.isInteractive ? error.description : console.inabilityToAsk.description
      return JSONObject("declined", edit, reasons: [reason])
    case .objected: return JSONObject(failed: target.path, error.objections)
    default: return JSONObject(failed: target.path, [error.summary])
    }
  }
}

extension SafeEditError {
  /// True if the change is refused for objections, of this node or of others.
  var hasObjections: Bool {
    switch self {
    case .refused, .objected: true
    default: false
    }
  }
}

extension Console {
  func showDiff(from old: [UInt8], to new: [UInt8]) {
    complain(colored: UnifiedDiff(from: old, to: new).lines.map(ColoredLine.init(ofDiff:)))
  }

  func showChanges(from base: [UInt8], to live: [UInt8]) {
    complain("changes made in the meantime:")
    complain(LineDifference(from: base, to: live).lines)
  }
}
