import CorosyncConf
import CorosyncStore

/// The steps of every change, in their order.
///
/// A change replaces ``OneFile`` or the ``FilesOfAllNodes``. If its program dies in step 5 or
/// later, ``recover(isKeeping:)`` or the ``ChangeGuard`` of each node does the rest.
extension SafeEditor {
  private func runSteps(
    _ request: EditRequest, isConfirmed: Bool
  ) throws(SafeEditError) -> EditOutcome {
    var confirmedNodes: [String]?
    var remarks: [String] = []
    for attempt in 1...Self.tries {
      // 1. Make the new content, and check it on this node.
      let draft = try prepareAfterOpenChanges(request)
      if draft.isUnchanged, !options.unifiesFiles || store.backend.distributes {
        return try finishUnchanged(draft, request, isConfirmed: isConfirmed)
      }
      guard draft.objections.isEmpty else { throw .refused(draft) }
      try refuseToCutOff(draft)
      if options.isDryRun {
        return outcome(.dryRun, planningSteps(of: draft, request), state: draft.state)
      }

      // 2. Reach the files that the change replaces, and compare them.
      let files = try files(for: draft, request, isRepeated: attempt > 1)
      let (compared, isNeeded) = try files.compare(with: draft)
      guard isNeeded else { return outcome(.unchanged, compared, state: compared.state) }
      let edit = planningSteps(of: compared, request)

      // 3. Check the change on the other nodes.
      remarks += try files.check(edit)

      // 4. Ask the user. Operations mean the same for any content, so one answer is enough for them.
      guard isConfirmed || confirmedNodes == files.nodes || confirm(edit, on: files.nodes) else {
        throw .declined(edit)
      }
      if case .operations = request.content { confirmedNodes = files.nodes }
      if let reason = observer.interruption { throw .interrupted(reason) }
      guard edit.steps.isEmpty else {
        // This also leaves the connections to the nodes for the first step.
        try files.waitForOtherChange()
        return try makeSteps(of: edit, request).adding(remarks)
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
        reasons = change.loadAndProve()
      }

      // 7. Keep the change, or restore the old content.
      return (reasons.isEmpty ? change.keep() : change.rollBack(for: reasons)).adding(remarks)
    }
    throw .outrun(tries: Self.tries)
  }

  /// Makes a single change or a step of a series.
  func runOnce(
    _ request: EditRequest, isConfirmed: Bool = true
  ) throws(SafeEditError) -> EditOutcome {
    let (copies, remarks) = try newerCopies()
    let outcome = try replacing(copies).runSteps(request, isConfirmed: isConfirmed)
    // The change replaces these copies, too. A copy that equals the shared file is not saved,
    // because it only came from another change.
    let replaced = copies.filter { $0.copy != outcome.edit.snapshot.bytes }
    return outcome.adding((outcome.entry == nil ? [] : replaced.compactMap(keep)) + remarks)
  }

  private func files(
    for draft: PreparedEdit, _ request: EditRequest, isRepeated: Bool
  ) throws(SafeEditError) -> any ChangedFiles {
    if let files = try FilesOfAllNodes(for: draft, request, in: self, isRepeated: isRepeated) {
      return files
    }
    guard options.confirmWithin == nil else { throw .edit(Self.cannotWait) }
    return OneFile(editor: self, request: request, isRepeated: isRepeated)
  }

  private func confirm(_ edit: PreparedEdit, on nodes: [String]) -> Bool {
    nodes.isEmpty ? observer.confirm(edit) : observer.confirm(edit, on: nodes)
  }

  static let cannotWait = EditError.refused(
    "a change can wait for confirmation only if several nodes each have their own file",
    instead:
      "make it without --confirm-within; if it moves the network that you are connected over, log in "
      + "over another one first")

  /// Throws if only this node would make a change that all nodes must make at the same time.
  private func refuseToCutOff(_ edit: PreparedEdit) throws(SafeEditError) {
    let ids: Set<Hazard.ID> = Hazard.ID.harmlessTogether.union(["encryption-switched-off"])
    guard options.leavesOthers, (edit.state?.joined.count ?? 0) > 1,
      edit.plan.hazards.contains(where: { ids.contains($0.id) })
    else { return }
    throw .edit(
      .refused(
        "encryption can't be changed on one node alone: it would be cut off from the others",
        instead: "change it on all nodes at once, without --here"))
  }
}
