import CorosyncConf
import CorosyncStore

/// A change that has replaced ``OneFile``.
struct ChangeOfOneFile: WrittenChange, UsesEditContext {
  let context: EditContext
  let edit: PreparedEdit
  let held: HeldEntry
  var warnings: [String]
  var load = ContentLoadResult(reasons: [])

  var id: EntryID { held.entry.id }
  var writeFailures: [String] { [] }
  var wasInterrupted: Bool { load.wasInterrupted }

  mutating func loadAndVerify() -> [String] {
    guard let cluster else { return [] }
    let loading = context.with(
      observer: ConfirmedObserver(base: observer, isInterruptible: isInterruptible))
    load =
      loading.observer.interruption.map { ContentLoadResult(reasons: [$0], wasInterrupted: true) }
      ?? loading.loader(cluster: cluster).loadAndVerify(
        edit.candidate, over: edit.live, before: edit.state, isJustWritten: true, recordingIn: held,
        &warnings)
    if !isInterruptible, observer.interruption != nil, load.reasons.isEmpty {
      warnings.append(
        "the removal was completed despite the interruption, because a rollback of the shared file "
          + "would have needed the removed node's vote")
    }
    return load.reasons
  }

  /// False if the shared file has lost a running member.
  ///
  /// pmxcfs reloads by itself. No write succeeds from then on until that member has left, and the
  /// others expect its votes no more.
  private var isInterruptible: Bool {
    let removal = MemberRemovalWatch(of: edit.candidate, over: edit.live, before: edit.state)
    return !(store.backend.distributes && removal.removesMember)
  }

  /// Returns a warning unless the file is seen to still have the new content.
  private func replacementWarning() -> String? {
    do {
      let file = try liveConfiguration()
      return file.document.bytes == edit.bytes ? nil : file.noteOfReplacement
    } catch {
      return "the file could not be read again after the change: \(error)"
    }
  }

  mutating func keep() -> EditOutcome {
    defer { held.release() }
    // Without a state of the cluster nothing was verified.
    if cluster != nil, load.state == nil { return rollBack(for: []) }
    if let version = load.later?.configVersion {
      warnings.append(
        "someone else changed the file since, and kept this change: it has config_version \(version)"
      )
    } else if let warning = replacementWarning() {
      warnings.append(warning)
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
    return EditOutcome(
      cluster == nil ? .written : .verified, edit, entry: id,
      version: (load.later ?? edit.candidate).configVersion, state: load.state, warnings: warnings)
  }

  func rollBack(for reasons: [String]) -> EditOutcome {
    guard let cluster else {
      preconditionFailure("only a cluster can fail to load a file")
    }
    defer { held.release() }
    var load = load
    load.reasons = reasons
    let outcome = OneFileRollback(context: context)
      .run(held, edit, on: cluster, after: load, warnings)
    var losses = LossWatch(since: edit.state)
    if let stateAtFailure = load.state { losses.note(stateAtFailure) }
    return outcome.adding(losses.warnings(at: outcome.state, in: edit.live))
  }
}
