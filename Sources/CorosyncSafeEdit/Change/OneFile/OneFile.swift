import CorosyncConf
import CorosyncStore

/// A file that this program replaces by itself.
///
/// It is the file of a single node or of one that is changed alone (`--here`), the file that all
/// nodes share on Proxmox VE, or a file that no daemon uses.
struct OneFile: ChangedFiles, EditPart {
  /// The warning for a change that the cluster runs, but whose record could not be closed.
  static let staysOpen =
    "the next change checks this one again, and undoes it if that fails; "
    + "run \"corosync-edit recover\" when the disk works"

  let context: EditContext
  let mode: ChangeMode
  let request: EditRequest

  /// True if an earlier attempt has checked the change on the other nodes.
  let isRepeated: Bool

  var nodes: [String] { [] }

  func compare(with draft: PreparedEdit) -> (edit: PreparedEdit, isNeeded: Bool) { (draft, true) }

  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    // The check takes seconds, in which other programs would be faster again.
    isRepeated ? [] : try OtherMachineCheck(context: context).check(edit)
  }

  func write(_ edit: PreparedEdit) throws(SafeEditError) -> (any WrittenChange)? {
    let isGood = try isKnownToWork(edit)
    let change = Change(
      command: request.command, oldVersion: edit.live.versionText,
      newVersion: edit.candidate.versionText, user: request.user, login: request.login,
      members: edit.state?.joined.map(\.id.rawValue).sorted())
    do throws(StoreError) {
      let lock = try store.lock(waiting: options.lockLimit)
      defer { lock.release() }
      guard try store.openEntries().isEmpty else { return nil }
      try ProxmoxCopies(context: context).keepOwn()
      observer.willWrite()
      let written = try store.write(
        edit.bytes, over: edit.snapshot, as: change, under: lock,
        allowingHardLinks: mode.forced.contains("hard-links"), keepingBackup: !isGood)
      return ChangeOfOneFile(
        context: context, mode: mode, request: request, edit: edit, held: written.entry,
        warnings: written.doubts.map(\.description))
    } catch {
      guard case .changedMeanwhile(let now) = error else { throw .store(error) }
      if case .candidate(_, let base) = request.content {
        throw .staleCandidate(
          base: base ?? edit.snapshot.bytes, live: now,
          reason: "the file was changed by someone else while this change was made")
      }
      return nil
    }
  }

  /// Does nothing, because preparing the next attempt waits for the changes in this journal.
  func waitForOtherChange() {}

  /// True if the current file should become the backup beside it, for the user to restore after a
  /// bad change.
  ///
  /// The backup should hold the content that the cluster ran before the command, not the result of
  /// a step.
  private func isKnownToWork(_ edit: PreparedEdit) throws(SafeEditError) -> Bool {
    guard store.backend.distributes else { return true }
    let version = edit.live.configVersion
    guard edit.state?.joined.allSatisfy({ $0.configVersion == version }) ?? true else {
      return false
    }
    let records = SeriesRecords(context: context)
    return try records.open().first.map { (series) throws(SafeEditError) in
      try records.position(in: series) == 0
    } ?? true
  }
}

/// A change that has replaced ``OneFile``.
private struct ChangeOfOneFile: WrittenChange, EditPart {
  let context: EditContext
  let mode: ChangeMode
  let request: EditRequest
  let edit: PreparedEdit
  let held: HeldEntry
  var warnings: [String]
  var load = LoadResult(reasons: [])

  var id: EntryID { held.entry.id }
  var writeFailures: [String] { [] }

  mutating func loadAndVerify() -> [String] {
    guard let cluster else { return [] }
    load =
      observer.interruption.map { LoadResult(reasons: [$0]) }
      ?? ContentLoader(context: context, mode: mode, cluster: cluster).loadAndVerify(
        edit.candidate, over: edit.live, before: edit.state, isJustWritten: true, recordingIn: held,
        &warnings)
    return load.reasons
  }

  mutating func keep() -> EditOutcome {
    // Without a state of the cluster nothing was verified.
    if cluster != nil, load.state == nil { return rollBack(for: []) }
    if let version = load.later?.configVersion {
      warnings.append(
        "someone else changed the file since, and kept this change: it has config_version \(version)"
      )
    }
    held.record(cluster == nil ? .completed : .verified, &warnings)
    if cluster != nil, held.entry.isOpen { warnings.append(OneFile.staysOpen) }
    do {
      let lock = try store.lock(waiting: options.lockLimit, isOfJournal: true)
      defer { lock.release() }
      try store.journal.prune(keeping: options.historyLength, under: lock)
    } catch {
      warnings.append("old changes could not be removed from the journal: \(error)")
    }
    return end(
      EditOutcome(
        cluster == nil ? .written : .verified, edit, entry: id,
        version: (load.later ?? edit.candidate).configVersion, state: load.state,
        warnings: warnings))
  }

  func rollBack(for reasons: [String]) -> EditOutcome {
    guard let cluster else {
      preconditionFailure("only a cluster can fail to load a file")
    }
    var load = load
    load.reasons = reasons
    return end(
      Rollback(context: context, mode: mode).run(held, edit, on: cluster, after: load, warnings))
  }

  private func end(_ outcome: EditOutcome) -> EditOutcome {
    held.release()
    if store.backend.distributes { options.clusterLog.add(outcome, of: request) }
    return outcome
  }
}
