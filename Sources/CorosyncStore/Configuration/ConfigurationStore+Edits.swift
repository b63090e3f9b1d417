package import SystemPackage

/// Edits that were made without this program, and that no daemon has loaded.
///
/// Replacing one is no change of the cluster, so it gets no journal entry, and nothing restores it.
extension ConfigurationStore {
  /// Returns the path at which ``saveEdit(_:)`` saves a content.
  package func pathOfSavedEdit(_ bytes: [UInt8]) -> FilePath {
    journal.directory.path.appending("replaced/edit-\(Checksum(bytes).text.prefix(12)).conf")
  }

  /// Saves a content in the state directory, and waits until it is on disk.
  package func saveEdit(_ bytes: [UInt8]) throws(StoreError) {
    let state = journal.directory
    let path = pathOfSavedEdit(bytes)
    try state.prepare()
    try StateDirectory(
      path: path.removingLastComponent(), user: state.user, fileSystem: state.fileSystem
    ).prepare()
    try calling(state.fileSystem.putWhole(bytes, at: path, permissions: 0o600))
  }

  /// Saves an edit, and replaces it in the file; throws if the file has another content by now.
  package func replaceEdit(
    _ edit: [UInt8], with bytes: [UInt8], under lock: WriteLock, allowingHardLinks: Bool
  ) throws(StoreError) {
    guard lock.isHeld else { throw .lockReleased }
    let snapshot = try read()
    guard snapshot.bytes == edit else { throw .changedMeanwhile(now: snapshot) }
    try saveEdit(edit)
    let name = try EntryID.ofReplacedEdit.temporaryName(for: file.realPath)
    try file.inHeldFolder { (file) throws(StoreError) in
      _ = try calling(file.fileSystem.removeIfPresent(file.realPath.sibling(name)))
      let writer = try ExistingFileWriter(
        file, on: backend, ifStill: snapshot, allowingHardLinks: allowingHardLinks)
      _ = try ignoringStage(writer.replace(with: bytes, by: name))
    }
    journal.log(
      "replaced an unloaded edit in \(file.realPath); it is saved as \(pathOfSavedEdit(edit))")
  }
}

extension EntryID {
  /// The id in the temporary name while an edit is replaced.
  ///
  /// It is always the same, so that the next attempt removes what a killed program has left.
  package static let ofReplacedEdit = EntryID(time: UTCTime(secondsSince1970: 0), number: 1)
}

extension Snapshot {
  /// Returns the snapshot as it will be after the file has got another content.
  package func with(bytes: [UInt8]) -> Snapshot {
    Snapshot(path: path, bytes: bytes, status: status)
  }
}
