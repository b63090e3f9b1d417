import CorosyncConf
import CorosyncStore

/// Checks, writes, reloads and verifies one content, or rolls it back.
///
/// A change replaces ``OneFile`` or the ``FilesOfAllNodes``. If its program dies after that,
/// ``ChangeRecovery`` or the ``ChangeGuard`` of each node does the rest.
///
/// A series calls ``run(_:in:)``. A ``ChangePlan`` calls the same parts one by one, because the user
/// is asked between the check and the write.
struct Commit: UsesEditContext {
  let context: EditContext

  /// The reason why the local copies of Proxmox VE can't be changed; nil if there is none.
  private let obstacle: Objection?

  /// The copies that were edited on other nodes, which the change replaces.
  private let editedCopies: OtherNodesPreflight.EditedCopies

  /// Commits a content that a series has planned, over the file as it is; a dry run only checks it.
  static func run(_ request: EditRequest, in context: EditContext) throws(SafeEditError)
    -> EditOutcome
  {
    let context = context.waiving(request.waivedChecks)
    return try ChangeAttempt.repeating(request, from: .file, in: context) {
      attempt throws(SafeEditError) in
      let outcome = try choosingFiles(in: context).checkAndWrite(request, in: attempt)
      return outcome.map { .ended($0) } ?? .overtaken(hadEdits: false)
    }
  }

  /// Returns nil if another program was faster.
  private func checkAndWrite(_ request: EditRequest, in attempt: ChangeAttempt)
    throws(SafeEditError) -> EditOutcome?
  {
    var edit = try prepare(request)
    if edit.isUnchanged { return outcome(.unchanged, of: edit, warningsOfCopies) }
    guard edit.objections.isEmpty else { throw .refused(edit) }

    let files = try reachFiles(for: edit, request, in: attempt)
    switch try files.compare(with: edit) {
    case .asExpected: break
    case .different(let files): throw .differentFiles(files)
    case .unchanged(let edit): return outcome(.unchanged, of: edit, warningsOfCopies)
    case .revised(let revised): edit = revised
    }
    guard edit.objections.isEmpty else { throw .refused(edit) }
    edit.delivery = delivery(of: edit)
    edit.checks = try check(edit, on: files)
    edit.secondsToConfirm = perChange.confirmWithin

    if options.isDryRun { return outcome(.dryRun, of: edit, edit.checks.warnings) }
    if let reason = observer.interruption { throw .interrupted(reason) }
    return try write(edit, to: files, request).map { finish($0.adding(edit.checks.warnings)) }
  }

  /// Returns the outcome of a content that is not written.
  private func outcome(_ result: EditOutcome.Result, of edit: PreparedEdit, _ warnings: [String])
    -> EditOutcome
  {
    let warnings = (warnings + edit.delivery.warnings).uniqued()
    return EditOutcome(result, edit, state: edit.state, warnings: warnings)
  }
}

// MARK: The choice of files

extension Commit {
  /// Returns the reason why the local copies of Proxmox VE can't be changed; nil if there is none.
  static func obstacle(in context: EditContext) throws(SafeEditError) -> ProxmoxFileChoice.Obstacle?
  {
    guard context.store.backend.distributes, !context.perChange.role.isPreview else { return nil }
    return try context.proxmoxFileChoice.obstacle()
  }

  /// Chooses the files through which a content reaches the nodes of Proxmox VE.
  ///
  /// A change writes the local copies first, which the nodes can roll back. If there is an obstacle
  /// to that, it writes only the shared file.
  static func choosingFiles(in context: EditContext) throws(SafeEditError) -> Commit {
    try choosingFiles(in: context, despite: obstacle(in: context))
  }

  /// Makes the same choice for a caller that has looked for the obstacle already.
  static func choosingFiles(in context: EditContext, despite obstacle: ProxmoxFileChoice.Obstacle?)
    throws(SafeEditError) -> Commit
  {
    var context = context
    var editedCopies = OtherNodesPreflight.EditedCopies()
    if let obstacle {
      try refuseIfLocalCopiesAreNeeded(in: context, because: obstacle.reason)
      var options = context.options
      options.nodeSetup.changesOwnCopies = false
      context = context.with(options: options)
    }
    let writesLocalCopies =
      context.localNode.setup.changesOwnCopies && !context.perChange.role.isPreview
    if context.store.backend.distributes, !writesLocalCopies {
      // pmxcfs does not replace a local copy that has a higher `config_version` than the shared file.
      editedCopies = try context.otherNodesPreflight.editedCopies()
      let highest = editedCopies.copies.map(\.version).max() ?? 0
      context = context.adjusting { $0.highestCopyVersion = highest }
    }
    return Commit(context: context, obstacle: obstacle?.reason, editedCopies: editedCopies)
  }

  /// Throws if the change depends on the rollback that only the local copies can promise.
  private static func refuseIfLocalCopiesAreNeeded(
    in context: EditContext, because obstacle: Objection
  ) throws(SafeEditError) {
    let perChange = context.perChange
    let role = perChange.role
    // A job needs the local copies too: it overrides checks because it counts on changing all nodes
    // at the same time.
    let needsRollback =
      perChange.confirmWithin != nil || role.job != nil || perChange.needsOwnCopies
    if needsRollback {
      // During a series, only `doctor` finds out if `recover` would be accepted.
      let check: ShellCommand = role.series == nil ? "corosync-edit verify" : "corosync-edit doctor"
      throw .impossible(
        "the nodes could not roll this change back automatically: \(obstacle)",
        instead: "fix that first; to check all nodes: \(here: check)")
    }
    // The obstacle may be that another series is in the middle of a step, in which the copies
    // differ from the shared file.
    if role.series == nil, !perChange.acceptsDifferentFiles {
      try context.seriesRecords.refuseDuringSeries()
    }
  }
}

// MARK: The parts

extension Commit {
  /// The warnings about nodes of Proxmox VE whose local copies could not be read.
  var warningsOfCopies: [String] { editedCopies.warnings }

  /// Makes the new content, and checks it on this node.
  func prepare(_ request: EditRequest) throws(SafeEditError) -> PreparedEdit {
    try ChangePreparation(context: context).prepareAfterOpenChanges(request)
  }

  /// Lets the nodes check a change that has its ``delivery(of:)``; throws their objections.
  func check(_ edit: PreparedEdit, on files: any FilesToChange) throws(SafeEditError) -> NodeChecks
  {
    if let objection = try RunningIPVersionCheck(localNode: localNode).objection(to: edit) {
      throw .objected([objection])
    }
    return try files.check(edit)
  }

  func delivery(of edit: PreparedEdit) -> Delivery {
    if let obstacle { return .sharedFileOnly(because: obstacle) }
    return context.members.nodes(changedBy: edit).isEmpty ? .oneFile : .allNodes
  }

  /// Connects to the nodes whose files a change replaces.
  func reachFiles(for edit: PreparedEdit, _ request: EditRequest, in attempt: ChangeAttempt)
    throws(SafeEditError) -> any FilesToChange
  {
    try attempt.preflight.check(edit)
    let budget = TimeBudget(from: edit.live, to: edit.candidate)
    let context = context.with(options: options.allowing(budget))
    if let files = try FilesOfAllNodes.connect(for: edit, request, context) { return files }
    guard perChange.confirmWithin == nil else {
      throw .impossible(
        "--confirm-within requires a change on several nodes over ssh",
        instead:
          "leave the option out; if the change affects the network of your session, log in over "
          + "another network first"
      )
    }
    return OneFile(context: context, request: request, isRepeated: attempt.isRepeated)
  }

  /// Throws ``SafeEditError/clusterChanged`` unless the checks of a change still hold on all nodes.
  func recheck(_ edit: PreparedEdit, on files: (any FilesToChange)?, _ request: EditRequest)
    throws(SafeEditError)
  {
    // If another program has changed the file, the write notices that, and waits for its end.
    guard edit.state != nil, try readFile().bytes == edit.snapshot.bytes else { return }
    let own = Recheck(checked: edit) { () throws(SafeEditError) in
      try ChangePreparation(context: context).prepare(request)
    }
    // This node comes first: if it has lost a member, the wait for that one would be in vain.
    guard own.holds(), files?.checksOfNodesHold() ?? true else { throw .clusterChanged }
    // After the first step, a node that starts has a lower `config_version`, and exits.
    if case .command = role,
      !StoppedNodeSupplier(context: context).areStillStopped(recipientsOf: edit)
    {
      throw .clusterChanged
    }
    if let reason = observer.interruption { throw .interrupted(reason) }
  }

  /// Brings a checked content into effect, or rolls it back.
  ///
  /// If another program was faster, waits for its change and returns nil.
  func write(
    _ edit: PreparedEdit, to files: any FilesToChange, _ request: EditRequest
  ) throws(SafeEditError) -> EditOutcome? {
    // pmxcfs replaces these copies at once, and this program may not live to see that.
    _ = saveCopies(replacedBy: edit)
    let written = try files.write(edit) { () throws(SafeEditError) in
      try recheck(edit, on: files, request)
    }
    guard var change = written else {
      observer.report(.startingOver)
      try files.waitForOtherChange()
      return nil
    }
    if store.backend.distributes, let cluster, let state = edit.state {
      PmxcfsWait.allowForStall(of: cluster, whileAs: state)
    }
    var reasons = change.writeFailures
    if reasons.isEmpty {
      observer.report(.written(change.id))
      reasons = change.loadAndVerify()
    }
    let wasInterrupted = change.wasInterrupted
    var outcome = reasons.isEmpty ? change.keep() : change.rollBack(for: reasons)
    outcome = outcome.withVersionOfFile(self)
    outcome.wasInterrupted = wasInterrupted
    // Nodes can have begun to compress only if the content was written and loaded.
    if change.writeFailures.isEmpty { outcome = outcome.warningOfCompression }
    // For the steps of a series, the quorum is checked only after the last one.
    let checksQuorum = role.step == nil && !perChange.acceptsLossOfQuorum
    if outcome.result == .verified, checksQuorum {
      outcome = outcome.afterLossOfQuorum(in: outcome.state) ?? outcome
    }
    if store.backend.distributes { localNode.setup.clusterLog.add(outcome, of: request) }
    return outcome
  }

  /// Adds where the replaced copies are saved, and the warnings about the delivery of a change.
  func finish(_ outcome: EditOutcome) -> EditOutcome {
    let wasWritten = outcome.entry != nil
    let saved = wasWritten ? saveCopies(replacedBy: outcome.edit) : []
    return outcome.adding(saved + warningsOfCopies + outcome.edit.delivery.warnings)
  }

  /// Saves the edited copies of other nodes, unless that is done; returns a message for each.
  private func saveCopies(replacedBy edit: PreparedEdit) -> [String] {
    // A copy that equals the former shared file came from another change, and needs no saving.
    editedCopies.copies.filter { $0.copy != edit.snapshot.bytes }.compactMap(context.copies().keep)
  }
}
