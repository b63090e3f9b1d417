import Synchronization
import SystemPackage

/// A journal entry that this program is working on.
///
/// Other programs can see that the entry is held until ``release()`` is called, the last reference
/// to the entry is gone, or the process ends, even by a crash.
public final class HeldEntry: Sendable {
  private struct EntryAndLockFile {
    var entry: JournalEntry
    var hold: OpenFile?
  }

  private let state: Mutex<EntryAndLockFile>
  private let journal: Journal

  /// Makes a held entry that will close `hold`, the open directory of the entry.
  init(_ entry: JournalEntry, hold: OpenFile, journal: Journal) {
    self.state = Mutex(EntryAndLockFile(entry: entry, hold: hold))
    self.journal = journal
  }

  deinit { release() }

  /// The entry in its current state.
  public var entry: JournalEntry { state.withLock { $0.entry } }

  /// Records a new stage of the change, with a note for users.
  ///
  /// The stage is on disk when this returns. If it throws, the entry has either the old or the new
  /// stage.
  ///
  /// - Throws: ``StoreError/lockReleased`` after ``release()``, else ``StoreError/call(_:)``.
  public func advance(to stage: Stage, note: String? = nil) throws(StoreError) {
    try change { entry in
      entry.stage = stage
      entry.process = journal.process
      if let note { entry.note = note }
      // The change has been decided, so its rollback is no longer held.
      if stage.isFinal || stage == .prepared || stage == .stands { entry.holdReasons = nil }
    }
  }

  /// Records that the change is verified, although the other nodes have not said that they keep it.
  package func closeAlone() throws(StoreError) {
    try change { entry in
      entry.stage = .verified
      entry.process = journal.process
      entry.isClosedAlone = true
      entry.note = JournalEntry.noteOfClosingAlone
    }
  }

  /// Records the deadline for confirming the change.
  public func set(deadline: UTCTime?) throws(StoreError) {
    try change { $0.deadline = deadline }
  }

  /// Records that the rollback is held for some reasons, at least until a deadline.
  package func holdRollback(for reasons: [String], until deadline: UTCTime) throws(StoreError) {
    try change { entry in
      entry.holdReasons = reasons
      entry.deadline = max(deadline, entry.deadline ?? deadline)
    }
  }

  /// Records that the rollback is no longer held; the deadline stays as it is.
  package func endHold() throws(StoreError) { try change { $0.holdReasons = nil } }

  private func change(_ body: (inout JournalEntry) -> Void) throws(StoreError) {
    let (old, new) = try state.withLock { state throws(StoreError) in
      guard let hold = state.hold else { throw .lockReleased }
      let old = state.entry
      var entry = old
      body(&entry)
      try calling(journal.rewrite(entry, hold: hold))
      state.entry = entry
      return (old, entry)
    }
    if new.stage == .confirmed, old.stage != .confirmed { journal.log("confirmed", about: new) }
    if old.holdReasons == nil, let reasons = new.holdReasons {
      journal.log(
        "the rollback is held, because \(reasons.joined(separator: ", and "))", about: new)
    }
  }

  /// Lets other programs take over the entry; does nothing if this was done before.
  public func release() {
    guard let hold = state.withLock({ $0.hold.take() }) else { return }
    journal.fileSystem.close(hold)
  }
}

extension Journal {
  fileprivate func rewrite(_ entry: JournalEntry, hold: OpenFile) throws(FileSystemError) {
    let directory = path(of: entry.id)
    let next = directory.appending(JournalEntryFileNames.next)
    do {
      // A file that a program left there when it died is overwritten.
      try fileSystem.writeFile(next, entry.text, for: .rewriting)
      try fileSystem.rename(next, to: directory.appending(JournalEntryFileNames.entry))
    } catch {
      try? fileSystem.removeFile(next)
      throw error
    }
    try fileSystem.synchronize(hold)
  }
}
