import CorosyncConf
import CorosyncStore

/// The facts from which the ``Route`` of a change is chosen.
struct ChangeSurvey {
  /// What is missing until the cluster runs the change.
  enum Work { case nothing, reload, write }

  /// The user's request, with what has to be changed along with it.
  let request: EditRequest

  /// The change, with its plan and the state of the cluster.
  var edit: PreparedEdit
  var work = Work.write
}

/// Compares a request with this node's file and daemon.
struct ChangeSurveyor: UsesEditContext {
  let change: SingleChange

  var context: EditContext { change.context }

  func survey(_ request: EditRequest) throws(SafeEditError) -> ChangeSurvey {
    var survey = ChangeSurvey(request: request, edit: try change.prepare(request))
    if let request = removingLeftoverTimers(request, from: survey.edit.live) {
      survey = ChangeSurvey(request: request, edit: try change.prepare(request))
    }
    let othersMayDiffer = options.unifiesFiles && !store.backend.distributes
    guard survey.edit.isUnchanged, !othersMayDiffer else { return survey }
    return try surveyDaemon(for: survey.edit, survey.request)
  }

  /// Returns a request that also removes the short timers which the same change has left; nil if
  /// it has left none.
  private func removingLeftoverTimers(_ request: EditRequest, from live: Configuration)
    -> EditRequest?
  {
    guard cluster != nil, options.managesShortTimers, options.confirmWithin == nil,
      case .operations(let operations) = request.content,
      let interrupted = InterruptedEncryptionChange(leaving: live, in: store),

      let wanted = try? interrupted.before.document.applying(operations)
    else { return nil }
    let timers = ShortTimers(insteadOf: Configuration(wanted))
    guard timers.isOnlyDifference(in: interrupted.after) || interrupted.command == request.command
    else { return nil }
    return request.with(.operations(timers.ending(in: live) + operations))
  }

  /// Finds out if the cluster runs a change that the file already has.
  ///
  /// It does not if the file was written without a reload, or if the reload failed.
  private func surveyDaemon(for edit: PreparedEdit, _ request: EditRequest) throws(SafeEditError)
    -> ChangeSurvey
  {
    let unchanged = ChangeSurvey(request: request, edit: edit, work: .nothing)
    guard let state = edit.state else { return unchanged }
    let running = try running(besides: edit.live)
    let wanted = wanted(by: request, over: running, edit.live)
    let membersAgree = state.joined.allSatisfy { $0.configVersion == state.loadedVersion ?? 0 }
    if membersAgree, let wanted, running.runsLike(wanted, isExact: request.setsVersion) {
      return unchanged
    }
    let hasOnlyThisChange = wanted?.runsLike(edit.live, isExact: request.setsVersion) ?? false
    guard hasOnlyThisChange || change.mode.forced.contains(Preflight.Check.version.rawValue) else {
      return ChangeSurvey(request: request, edit: notLoaded(edit), work: .reload)
    }
    if let request = try raisingVersionIfNeeded(of: edit.live, state, request) {
      return ChangeSurvey(request: request, edit: try change.prepare(request))
    }
    let loading = context.contentCheck(change.mode).check(
      edit.live, over: edit.live, edit.snapshot, state, addedLine: nil, running: running,
      accepting: [.version], isWritten: false)
    return ChangeSurvey(request: request, edit: loading, work: .reload)
  }

  /// Returns the configuration that the cluster would run with only this change; nil if it can't be
  /// made.
  private func wanted(
    by request: EditRequest, over running: Configuration, _ live: Configuration
  ) -> Configuration? {
    guard case .operations(let operations) = request.content else { return live }
    return (try? operations.reduce(running.document) { try $1.apply(to: $0) })
      .map { Configuration($0) }
  }

  /// Returns the change with the objection that its reload would bring other changes into effect
  /// too.
  private func notLoaded(_ edit: PreparedEdit) -> PreparedEdit {
    let finding =
      edit.preflight.first { $0.check == .version }
      ?? Preflight.Finding(
        check: .version,
        message:
          "the file already has this change and others, but the cluster has not loaded them",
        risk: "the reload applies all of them", advice: Preflight.adviceToReload)
    var refused = edit
    refused.objections = Objections(findings: [], hazards: [], preflight: [finding])
    return refused
  }

  /// Returns a change of only `config_version`; nil if a reload is enough to load the file.
  ///
  /// Nodes of Proxmox VE keep their copies until the file has a higher `config_version`. With the
  /// same number, it would also be unclear which content runs.
  private func raisingVersionIfNeeded(
    of live: Configuration, _ state: ClusterState, _ request: EditRequest
  ) throws(SafeEditError) -> EditRequest? {
    let copies = context.copies(highestOfOthers: change.mode.highestCopyVersion)
    let copyDiffers = try copies.ownFault(besides: live) != nil
    guard copyDiffers || state.loadedVersion == live.configVersion else { return nil }
    let inUse = try copies.versionsInUse(by: [live], in: state)
    let next = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit).version
    return request.with(.operations([SetKey(.configVersion, to: "\(next)")]))
  }
}
