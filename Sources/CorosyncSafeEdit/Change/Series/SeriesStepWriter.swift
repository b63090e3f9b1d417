import CorosyncConf
import CorosyncStore

/// Takes the file from one content of a series to the next, forward or back.
///
/// If the encryption differs, the content is written with ``ShortTimers``, and then without them.
struct SeriesStepWriter: UsesEditContext {
  let context: EditContext

  /// Replaces `base`, which the file must still have; `origin` has the command and the user.
  func write(_ content: [UInt8], over base: [UInt8], by origin: EditRequest) throws(SafeEditError)
    -> EditOutcome
  {
    let new = configuration(content)
    guard role.managesShortTimers,
      let timers = ShortTimers(
        from: configuration(base), to: new, confirmWithin: perChange.confirmWithin),
      let state = try clusterState(), state.joined.count > 1
    else {
      return try Commit.run(origin.with(.candidate(content, base: base)), in: context)
    }
    let protected = try rethrowing(new.document.applying(timers.beginning), as: SafeEditError.edit)
    let first = try Commit.run(origin.with(.candidate(protected.bytes, base: base)), in: context)
    if case .uncertain = first.result { return first }
    if first.isRollbackHeld { return first }
    if options.isDryRun { return first }
    // A rollback changes the encryption too, and so leaves the timers as well.
    return remove(timers, after: first, origin)
  }

  /// The new encryption can cut a node off just after its verification, and so make the next change
  /// fail.
  private func checkingMembers(of outcome: EditOutcome) -> EditOutcome {
    outcome.afterLossOfMembers(in: try? clusterState())?.withVersionOfFile(self) ?? outcome
  }

  /// Returns the outcome of both changes together; a failure of the second one is a warning,
  /// unless the cluster has lost members.
  private func remove(_ timers: ShortTimers, after first: EditOutcome, _ origin: EditRequest)
    -> EditOutcome
  {
    var live = first.edit.candidate
    do throws(SafeEditError) {
      live = try liveConfiguration()
      let operations = timers.ending(in: live)
      if operations.isEmpty { return first }
      // The user sees this as a part of the first change, without an id of its own.
      let observer = ConfirmedObserver(base: observer, isInterruptible: false, hiding: [.written])
      let context = context.with(observer: observer).waiving(ShortTimers.checksWaivedAtEnd)
      let last = try Commit.run(origin.with(.operations(operations)), in: context)
      if last.result == .unchanged { return first }
      if last.quorumChange == .lostAfterwards { return last }
      guard last.result == .verified else {
        return checkingMembers(of: first).adding([timers.warning(about: live)])
      }
      var edit = first.edit
      if first.result == .verified {
        edit = context.contentCheck.check(
          edit, endingWith: last.edit.candidate)
      }
      return EditOutcome(
        result: first.result, edit: edit, entry: first.entry, version: last.version,
        nodes: last.nodes, state: last.state, warnings: first.warnings + last.warnings,
        wasInterrupted: first.wasInterrupted)
    } catch {
      return checkingMembers(of: first).adding([
        "the short timers could not be removed: \(error.problem)", timers.warning(about: live),
      ])
    }
  }
}
