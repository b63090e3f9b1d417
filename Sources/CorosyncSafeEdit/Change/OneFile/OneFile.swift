import CorosyncConf
import CorosyncStore

/// A file that this program replaces by itself.
///
/// It is the file of a single node or of one that is changed alone (`--here`), the file that all
/// nodes share on Proxmox VE, or a file that no daemon uses.
struct OneFile: ChangedFiles {
  /// The warning for a change that the cluster runs, but whose record could not be closed.
  static let staysOpen =
    "the next change checks this one again, and undoes it if that fails; "
    + "run \"corosync-edit recover\" when the disk works"

  let editor: SafeEditor
  let request: EditRequest

  /// True if an earlier attempt has checked the change on the other nodes.
  let isRepeated: Bool

  private var store: ConfigurationStore { editor.store }

  var nodes: [String] { [] }

  func compare(with draft: PreparedEdit) -> (edit: PreparedEdit, isNeeded: Bool) { (draft, true) }

  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    // The check takes seconds, in which other programs would be faster again.
    isRepeated ? [] : try editor.checkOtherMachines(edit)
  }

  func write(_ edit: PreparedEdit) throws(SafeEditError) -> (any WrittenChange)? {
    let isGood = try isKnownToWork(edit)
    let change = Change(
      command: request.command, oldVersion: edit.live.versionText,
      newVersion: edit.candidate.versionText, user: request.user, login: request.login,
      members: edit.state?.joined.map(\.id.rawValue).sorted())
    do throws(StoreError) {
      let lock = try store.lock(waiting: editor.options.lockLimit)
      defer { lock.release() }
      guard try editor.openEntries().isEmpty else { return nil }
      try editor.keepNodeCopy()
      editor.observer.willWrite()
      let written = try store.write(
        edit.bytes, over: edit.snapshot, as: change, under: lock,
        allowingHardLinks: editor.options.forced.contains("hard-links"), keepingBackup: !isGood)
      return ChangeOfOneFile(written, edit, request, in: editor)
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
    return try editor.openSeries().first.map { (series) throws(SafeEditError) in
      try editor.position(in: series) == 0
    } ?? true
  }
}

/// A change that has replaced ``OneFile``.
private struct ChangeOfOneFile: WrittenChange {
  private let editor: SafeEditor
  private let request: EditRequest
  private let edit: PreparedEdit
  private let held: HeldEntry
  private var warnings: [String]
  private var proof = SafeEditor.LoadResult(reasons: [])

  init(_ written: Written, _ edit: PreparedEdit, _ request: EditRequest, in editor: SafeEditor) {
    (self.editor, self.request, self.edit, held) = (editor, request, edit, written.entry)
    warnings = written.doubts.map(\.description)
  }

  var id: EntryID { held.entry.id }
  var writeFailures: [String] { [] }

  mutating func loadAndProve() -> [String] {
    guard let cluster = editor.cluster else { return [] }
    proof =
      editor.observer.interruption.map { SafeEditor.LoadResult(reasons: [$0]) }
      ?? editor.bringIntoEffect(
        edit.candidate, over: edit.live, before: edit.state, isJustWritten: true, on: cluster,
        held, &warnings)
    return proof.reasons
  }

  mutating func keep() -> EditOutcome {
    // Without a state of the cluster nothing was proved.
    if editor.cluster != nil, proof.state == nil { return rollBack(for: []) }
    if let version = proof.later?.configVersion {
      warnings.append(
        "someone else changed the file since, and kept this change: it has config_version \(version)"
      )
    }
    editor.advance(held, to: editor.cluster == nil ? .completed : .verified, &warnings)
    if editor.cluster != nil, held.entry.isOpen { warnings.append(OneFile.staysOpen) }
    do {
      let lock = try editor.store.lock(waiting: editor.options.lockLimit, isOfJournal: true)
      defer { lock.release() }
      try editor.store.journal.prune(keeping: editor.options.historyLength, under: lock)
    } catch {
      warnings.append("old changes could not be removed from the journal: \(error)")
    }
    return end(
      editor.outcome(
        editor.cluster == nil ? .written : .verified, edit, entry: id,
        version: (proof.later ?? edit.candidate).configVersion, state: proof.state,
        warnings: warnings))
  }

  func rollBack(for reasons: [String]) -> EditOutcome {
    guard let cluster = editor.cluster else {
      preconditionFailure("only a cluster can fail to load a file")
    }
    var proof = proof
    proof.reasons = reasons
    return end(editor.rollBack(held, edit, on: cluster, after: proof, warnings))
  }

  private func end(_ outcome: EditOutcome) -> EditOutcome {
    held.release()
    editor.log(outcome, of: request)
    return outcome
  }
}
