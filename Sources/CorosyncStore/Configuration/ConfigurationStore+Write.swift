import SystemPackage

extension ConfigurationStore {
  /// Replaces the content of the file, if it still has the content of `snapshot`.
  ///
  /// The old content is saved in the journal before the file is touched. The new content then
  /// replaces it atomically. If this throws, the error tells which content the file has. The
  /// journal entry is then closed as failed or abandoned; it stays open if the file's content is
  /// unknown or a temporary file is left.
  ///
  /// - Parameters:
  ///   - bytes: The new content.
  ///   - snapshot: The file as it was when the new content was made from it.
  ///   - change: The description of the change for the journal.
  ///   - lock: The write lock.
  ///   - allowingHardLinks: True to continue if the file has other hard links.
  ///   - keepingBackup: True not to overwrite the backup beside the file, because the backup has
  ///     better content than the file.
  /// - Returns: The entry at stage ``Stage/written``, and the problems that remain.
  /// - Throws: ``StoreError/changedMeanwhile(now:)``, ``StoreError/otherHardLinks(_:count:)``,
  ///   ``StoreError/tooLarge(_:limit:)``, ``StoreError/write(_:)``, errors of reading, and
  ///   ``StoreError/call(_:)`` if the journal could not be written.
  public func write(
    _ bytes: [UInt8], over snapshot: Snapshot, as change: Change, under lock: WriteLock,
    allowingHardLinks: Bool = false, keepingBackup: Bool = false
  ) throws(StoreError) -> Written {
    guard lock.isHeld else { throw .lockReleased }
    guard bytes.count <= sizeLimit else { throw .tooLarge(file.realPath, limit: sizeLimit) }
    return try file.inHeldFolder { (file) throws(StoreError) in
      let writer = try ExistingFileWriter(
        file, on: backend, ifStill: snapshot, allowingHardLinks: allowingHardLinks)
      let held = try journal.begin(
        change, of: file.realPath, from: snapshot.bytes, to: bytes, under: lock)
      var warnings: [StoreError]
      do throws(WriteErrorWithStage) {
        // On pmxcfs, the old content is first saved beside the file, as `corosync.conf.bak`.
        if !keepingBackup, let backup = backend.pmxcfs?.backup(of: file.realPath),
          let name = try? held.entry.id.temporaryName(for: backup)
        {
          try writer.copy(to: backup, by: name)
        }
        warnings = try writer.replace(with: bytes, by: held.entry.temporaryName)
      } catch {
        // The entry is closed only if the file is unchanged and no temporary file is left.
        if error.isClean {
          // If this fails too, the entry stays open, and a later check finds that nothing was
          // changed.
          try? held.advance(to: error.stage, note: error.error.description)
        }
        throw error.error
      }
      journal.logWrite(of: .new, about: held.entry)
      do throws(StoreError) {
        try held.advance(to: .written)
      } catch {
        warnings.append(error)
      }
      return Written(entry: held, warnings: warnings)
    }
  }
}

/// A change that is in place: the live file has the new content.
public struct Written: Sendable {
  /// The journal entry of the change, which this program holds.
  public let entry: HeldEntry

  /// The problems that remain although the new content is in place; usually empty.
  ///
  /// ``StoreError/notDurable(_:_:)`` means that a power failure can bring the old content back,
  /// ``StoreError/notKept(_:_:)`` that the new file lacks attributes of the old one. Any other
  /// error comes from recording the stage ``Stage/written``; the entry stays at ``Stage/prepared``
  /// then.
  public let warnings: [StoreError]
}

/// Changes that all nodes make together.
///
/// First every node stores all contents on its disk. Then each node writes one of these contents to
/// its file when it is told to.
extension ConfigurationStore {
  /// Records a change, if the file still has the content of `snapshot`; the file is not changed.
  ///
  /// - Parameters:
  ///   - bytes: The new content.
  ///   - rollback: The old content with a `config_version` above that of the new content.
  ///   - snapshot: The file as it was when the new content was made from it.
  ///   - change: The description of the change, with ``Change/rollbackVersion``.
  ///   - id: The id of the change, which is the same on every node.
  ///   - lock: The write lock.
  ///   - allowingHardLinks: True to continue if the file has other hard links.
  /// - Returns: The entry at stage ``Stage/staged``.
  /// - Throws: The errors of ``write(_:over:as:under:allowingHardLinks:keepingBackup:)``.
  package func stage(
    _ bytes: [UInt8], rollback: [UInt8], over snapshot: Snapshot, as change: Change, id: EntryID,
    under lock: WriteLock, allowingHardLinks: Bool = false
  ) throws(StoreError) -> HeldEntry {
    guard lock.isHeld else { throw .lockReleased }
    guard max(bytes.count, rollback.count) <= sizeLimit else {
      throw .tooLarge(file.realPath, limit: sizeLimit)
    }
    return try file.inHeldFolder { (file) throws(StoreError) in
      let writer = try ExistingFileWriter(
        file, on: backend, ifStill: snapshot, allowingHardLinks: allowingHardLinks)
      try writer.rehearse(with: bytes, by: id.temporaryName(for: file.realPath))
      return try journal.begin(
        change, of: file.realPath, from: snapshot.bytes, to: bytes, rollback: rollback, as: id,
        under: lock)
    }
  }

  /// Writes one of an entry's contents to the file, if the file now has another content of that
  /// entry.
  ///
  /// - Returns: The problems that remain although the content is in place, as in
  ///   ``Written/warnings``.
  /// - Throws: ``StoreError/changedMeanwhile(now:)`` if another program has changed the file, or
  ///   the errors of ``write(_:over:as:under:allowingHardLinks:keepingBackup:)``.
  public func place(
    _ content: RecordedContent, of held: HeldEntry, under lock: WriteLock
  ) throws(StoreError) -> [StoreError] {
    guard lock.isHeld else { throw .lockReleased }
    let entry = held.entry
    let bytes = try journal.content(content, of: entry)
    return try file.inHeldFolder { (file) throws(StoreError) in
      let snapshot = try file.read()
      guard snapshot.bytes != bytes else { return [] }
      let hasRecordedContent = entry.content(equalTo: snapshot.bytes) != nil
      guard hasRecordedContent else {
        throw .changedMeanwhile(now: snapshot)
      }
      let writer = try ExistingFileWriter(
        file, on: backend, ifStill: snapshot, allowingHardLinks: true)
      // A program that was killed here may have left its temporary file.
      let leftover = entry.file.sibling(entry.temporaryName)
      _ = try calling(file.fileSystem.removeIfPresent(leftover))
      let warnings = try ignoringStage(writer.replace(with: bytes, by: entry.temporaryName))
      journal.logWrite(of: content, about: entry)
      return warnings
    }
  }
}
