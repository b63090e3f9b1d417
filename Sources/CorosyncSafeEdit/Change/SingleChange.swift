import CorosyncConf
import CorosyncStore

/// The steps of every change, in their order.
///
/// A change replaces ``OneFile`` or the ``FilesOfAllNodes``. If its program dies in step 5 or
/// later, ``ChangeRecovery`` or the ``ChangeGuard`` of each node does the rest.
struct SingleChange: UsesEditContext {
  let context: EditContext
  let mode: PerChangeOptions

  /// The number of times that a change is made again because others changed the file meanwhile.
  static let tries = 20

  /// Makes a single change or a step of a series.
  func run(_ request: EditRequest, isConfirmed: Bool = true) throws(SafeEditError) -> EditOutcome {
    guard store.backend.distributes else { return try runSteps(request, isConfirmed: isConfirmed) }
    let (context, caveats) = try ProxmoxFileChoice(context: context, mode: mode).choose()
    let needsCopies = !context.options.changesOwnCopies || options.isDryRun
    let (newer, warnings) =
      needsCopies ? try OtherNodesPreflight(context: context).newerCopies() : ([], [])
    var mode = mode
    mode.highestCopyVersion = newer.map(\.version).max() ?? 0
    let outcome = try SingleChange(context: context, mode: mode)
      .runSteps(request, isConfirmed: isConfirmed, caveats: caveats)
    // The change replaces these copies, too. A copy that equals the shared file is not saved,
    // because it only came from another change.
    let replaced = newer.filter { outcome.entry != nil && $0.copy != outcome.edit.snapshot.bytes }
    return outcome.adding(
      replaced.compactMap(ProxmoxFileCopies(context: context).keep) + warnings
        + outcome.edit.caveats)
  }

  private func runSteps(
    _ request: EditRequest, isConfirmed: Bool, caveats: [String] = []
  ) throws(SafeEditError) -> EditOutcome {
    let votes = VoteChangeSeriesRunner(context: context, mode: mode)
    var confirmedNodes: [String]?
    var warnings: [String] = []
    for attempt in 1...Self.tries {
      // 1. Make the new content, and check it on this node.
      let draft = try ChangePreparation(context: context, mode: mode).prepareAfterOpenChanges(
        request)
      if draft.isUnchanged, !options.unifiesFiles || store.backend.distributes {
        return try UnloadedChangeLoader(context: context, mode: mode)
          .finish(draft, request, isConfirmed: isConfirmed)
      }
      guard draft.objections.isEmpty else { throw .refused(draft) }
      try refuseToCutOff(draft)
      if options.isDryRun {
        return EditOutcome(.dryRun, votes.planning(draft, request), state: draft.state)
      }

      // 2. Reach the files that the change replaces, and compare them.
      let files = try files(for: draft, request, isRepeated: attempt > 1)
      let (compared, isNeeded) = try files.compare(with: draft)
      guard isNeeded else { return EditOutcome(.unchanged, compared, state: compared.state) }
      var edit = votes.planning(compared, request)
      edit.caveats = caveats

      // 3. Check the change on the other nodes.
      warnings += try files.check(edit)

      // 4. Ask the user. Operations mean the same for any content, so one answer is enough for them.
      guard isConfirmed || confirmedNodes == files.nodes || confirm(edit, on: files.nodes) else {
        throw .declined(edit)
      }
      if case .operations = request.content { confirmedNodes = files.nodes }
      if let reason = observer.interruption { throw .interrupted(reason) }
      guard edit.steps.isEmpty else {
        // This also leaves the connections to the nodes for the first step.
        try files.waitForOtherChange()
        return try votes.run(edit, request).adding(warnings)
      }

      // 5. Record the change and replace the files, unless another program was faster.
      guard var change = try files.write(edit) else {
        observer.report(.startingOver)
        try files.waitForOtherChange()
        continue
      }

      // 6. Make the cluster load the files, and wait until every node runs them.
      var reasons = change.writeFailures
      if reasons.isEmpty {
        observer.report(.written(change.id))
        reasons = change.loadAndVerify()
      }

      // 7. Keep the change, or restore the old content.
      let outcome = reasons.isEmpty ? change.keep() : change.rollBack(for: reasons)
      if store.backend.distributes { options.clusterLog.add(outcome, of: request) }
      return outcome.adding(warnings)
    }
    throw .outrun(tries: Self.tries)
  }

  private func files(
    for draft: PreparedEdit, _ request: EditRequest, isRepeated: Bool
  ) throws(SafeEditError) -> any FilesToChange {
    if let files = try FilesOfAllNodes(for: draft, request, context, mode, isRepeated: isRepeated) {
      return files
    }
    guard mode.confirmWithin == nil else { throw .edit(Self.cannotWait) }
    return OneFile(context: context, mode: mode, request: request, isRepeated: isRepeated)
  }

  private func confirm(_ edit: PreparedEdit, on nodes: [String]) -> Bool {
    nodes.isEmpty ? observer.confirm(edit) : observer.confirm(edit, on: nodes)
  }

  static let cannotWait = EditError.refused(
    "a change can wait for confirmation only if it is made on several nodes, with ssh",
    instead:
      "make it without --confirm-within; if it moves the network that you are connected over, log in "
      + "over another one first")

  /// Throws if only this node would make a change that all nodes must make at the same time.
  private func refuseToCutOff(_ edit: PreparedEdit) throws(SafeEditError) {
    guard options.leavesOthers, edit.changesEncryptionOfMembers else { return }
    throw .impossible(
      "encryption can't be changed on one node alone: it would be cut off from the others",
      instead: "change it on all nodes at once, without --here")
  }
}
