import CorosyncConf
import CorosyncStore

/// Compares a request with the file that the cluster runs, and with the files on disk.
///
/// Almost always all members have the file that runs, so it starts with this node, which needs no ssh.
struct SituationReader: UsesEditContext {
  /// A situation, with the writer of the files through which its change reaches the nodes.
  typealias Reading = (situation: Situation, commit: Commit)

  let context: EditContext
  let request: EditRequest
  let methods: ChangeMethods

  private var finder: RunningFileFinder { RunningFileFinder(context: context) }

  /// Returns the scope in which to read, given the one that an attempt asks for.
  func scope(for wanted: ChangeAttempt.Scope) -> ChangeAttempt.Scope {
    let canChangeCluster = cluster != nil && store.objection == nil
    guard wanted != .file, canChangeCluster, !takesFileAsItIs else { return .file }
    return perChange.acceptsDifferentFiles ? .allMembers : wanted
  }

  /// True for copies, previews, steps of jobs, and changes in which the user chooses the version.
  private var takesFileAsItIs: Bool {
    if case .copy = request.content { return true }
    return role.isPreview || role.job != nil || request.setsVersion
  }

  /// Returns nil if this node alone can't tell what the cluster runs.
  ///
  /// Throws if the new content can't be made, or if an edit by hand is in its way.
  func read(_ scope: ChangeAttempt.Scope) throws(SafeEditError) -> Reading? {
    var found = RunningFileFinder.SearchResult()
    if scope != .file { found = try finder.search(asksAll: scope == .allMembers) }
    if let running = found.running { return try read(from: running) }
    // Without evidence of which file runs, none that a node has is new.
    let isNew = !options.unifiesFiles || found.haveOneFile
    let context = isNew ? context : context.waiving(CheckName.waivedForSync)
    let obstacle = try Commit.obstacle(in: context)
    // On Proxmox VE, a local copy that differs may be an edit by hand, which all members are asked
    // about.
    if scope == .thisNode, obstacle?.isDifferentCopy == true { return nil }

    let commit = try Commit.choosingFiles(in: context, despite: obstacle)
    // An error is held back, because even a refusal can be a sign that the members run another
    // file.
    let result = Result { () throws(SafeEditError) in try readFile(for: commit) }
    if scope == .thisNode, suggestsOtherFile(result) { return nil }
    var situation = try result.get()
    situation.isNew = isNew && situation.work != .reload
    if situation.work == .nothing {
      situation.warnings += found.unreachable.map { node in
        "the file of \(escaped(node.label)) was not compared: \(node.failure)"
      }
    }
    return (situation, commit)
  }

  /// True if the other members may run another file than this node, and have to be asked.
  ///
  /// After a hand edit that only this node has loaded, a change can look unnecessary or be refused
  /// for the wrong reason. An accepted change notices the edit when it compares the members' files.
  private func suggestsOtherFile(_ result: Result<Situation, SafeEditError>) -> Bool {
    switch result {
    case .success(let situation) where situation.work == .nothing:
      let hasFileOnEachNode =
        !store.backend.distributes && context.members.changesAllNodes(situation.edit.state)
      // Whoever brings a whole file wants it on all nodes, which may have been edited since.
      return hasFileOnEachNode
        && (request.isOfWholeFile || !finder.isVerifiedOnAllNodes(situation.edit.live))
    case .success(let situation):
      guard situation.edit.objections.concernCluster else { return false }
    case .failure(let error):
      guard error.dependsOnLiveFile else { return false }
    }
    // If the members can't be compared, the refusal is still the best answer.
    return (try? finder.runsOwnEdit()) == true
  }
}

// MARK: From the file on disk

extension SituationReader {
  private func readFile(for commit: Commit) throws(SafeEditError) -> Situation {
    var situation = Situation(request: request, edit: try commit.prepare(request))
    if let extended = removingLeftoverTimers(from: situation.edit.live) {
      situation = Situation(request: extended, edit: try commit.prepare(extended))
    }
    situation.filesMayDiffer = perChange.acceptsDifferentFiles
    let othersMayLackFile = situation.filesMayDiffer && !store.backend.distributes
    if situation.edit.isUnchanged, !othersMayLackFile {
      let version = situation.edit.live.version
      let runningVersions = situation.edit.state?.versionsOfMembers ?? []
      let isLoaded = runningVersions.allSatisfy { $0 == version }
      situation.work = isLoaded ? .nothing : .reload
    }
    return situation
  }

  /// Returns a request that also removes the short timers which the same change has left; nil if
  /// it has left none.
  private func removingLeftoverTimers(from live: Configuration) -> EditRequest? {
    let mayChangeTimers =
      cluster != nil && role.managesShortTimers && perChange.confirmWithin == nil
    guard mayChangeTimers, case .operations(let operations) = request.content,
      let interrupted = InterruptedEncryptionChange(leaving: live, in: store),
      let wanted = try? interrupted.before.document.applying(operations)
    else { return nil }
    let timers = ShortTimers(insteadOf: Configuration(wanted))
    let isSameChange =
      timers.isOnlyDifference(in: interrupted.after) || interrupted.command == request.command
    guard isSameChange else { return nil }
    return request.with(.operations(timers.ending(in: live) + operations))
  }
}

// MARK: From the running file

extension SituationReader {
  /// Prepares the change as if all members had the running file on disk.
  private func read(from running: RunningFile) throws(SafeEditError) -> Reading {
    let transition = try Transition(
      from: running, by: request, store.journal,
      forcesVersion: perChange.checks.forcedByCaller.contains(.version),
      replacesAll: perChange.acceptsDifferentFiles)
    let planning = preparation(for: transition)
    let situation: Situation
    // A request that changes nothing only warns about the edits that would otherwise refuse it.
    if transition.asksForNothing, !transition.obstacles.isEmpty {
      situation = Situation(
        request: request, edit: try planning.prepare(request.with(.operations([]))), work: .nothing,
        warnings: transition.obstacles.map(\.summary))
    } else {
      situation = try self.situation(of: transition)
    }
    return (situation, try Commit.choosingFiles(in: planning.context))
  }

  /// Returns a preparation that starts from the running file, and not from the file on disk.
  private func preparation(for transition: Transition) -> ChangePreparation {
    let planning = context.planning(from: transition.base)
    var perChange = PerChangeOptions(planning.options, role: role)
    perChange.checks.waive(transition.request.waivedChecks)
    if !isNew(besides: transition.running) { perChange.checks.waive(CheckName.waivedForSync) }
    perChange.usedVersion = transition.usedVersion
    // A change that only supplies missing settings keeps the `config_version`, so an offline node
    // can still rejoin with its file.
    if transition.completion?.isWholeChange == true {
      perChange.checks.waive([.members])
    }
    return ChangePreparation(context: planning.with(perChange))
  }

  /// False if the request gives all nodes a file that a member runs.
  private func isNew(besides running: RunningFile) -> Bool {
    guard options.unifiesFiles, case .candidate(let bytes, _) = request.content else { return true }
    return running.isNew(configuration(bytes))
  }

  /// Returns the situation of a change from the running file; throws if an edit is in its way.
  private func situation(of transition: Transition) throws(SafeEditError) -> Situation {
    let preparation = preparation(for: transition)
    let warningOfCompletion = try transition.completion?.check(
      in: context.with(preparation.perChange))
    var edit: PreparedEdit
    do {
      edit = try preparation.prepareAfterOpenChanges(transition.request)
    } catch {
      // The request may fail only because it refers to an unloaded edit, such as to a link that the
      // edit adds. Then the edit is reported below, with an empty change in place of the request.
      guard !transition.obstacles.isEmpty, case .edit = error else { throw error }
      edit = try preparation.prepare(request.with(.operations([])))
    }
    let running = transition.running
    guard transition.obstacles.isEmpty else {
      throw UnloadedEditAdvisor(context: context, running: running)
        .refusal(of: edit, for: transition.obstacles, ifForced: effectOfForce(besides: running))
    }
    var rebuildWarnings = running.reconstruction?.warnings ?? []
    if let warningOfCompletion { rebuildWarnings.append(warningOfCompletion) }
    edit.handEdits = HandEdits(replaced: transition.replaced, rebuildWarnings: rebuildWarnings)
    return Situation(
      request: transition.request, edit: edit, transition: transition,
      isNew: isNew(besides: running))
  }

  /// Returns what `--force version` would do to the edits; nil if the change would be refused.
  private func effectOfForce(besides running: RunningFile) -> UnloadedEdit.EffectOfForce? {
    guard
      let forced = try? Transition(
        from: running, by: request, store.journal, forcesVersion: true, replacesAll: false),
      forced.obstacles.isEmpty
    else { return nil }
    do {
      // Planning throws if the change would be refused.
      _ = try ChangePlan(for: situation(of: forced), allowing: methods, context.planOptions)
    } catch {
      return nil
    }
    let ownEdit = forced.replaced.first(where: \.isOwn)
    return ownEdit?.isDiscarded == true ? .discards : .applies
  }
}

extension SafeEditError {
  /// True for refusals that may not apply if the change is planned from another file.
  fileprivate var dependsOnLiveFile: Bool {
    switch self {
    case .edit(.refused), .edit(.noSuchKey), .edit(.noSuchSection), .edit(.notMade): true
    default: false
    }
  }
}
