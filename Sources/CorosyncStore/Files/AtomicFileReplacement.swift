import CorosyncConf
import SystemPackage

/// The safe way to replace a file: the new content is written to a temporary file beside it, which
/// is then renamed.
///
/// All files that the program writes for users are written like this, so nobody ever sees half a
/// file.
struct AtomicFileReplacement {
  /// The file to replace or to make.
  let target: FilePath

  /// The temporary file beside it, to which the content is written first.
  let temporary: FilePath

  let fileSystem: any FileSystem

  /// New content that is on disk beside the target.
  struct PreparedFile {
    /// The temporary file; other programs do not remove it as abandoned while it is open.
    let file: OpenFile

    let lost: [LostAttribute]
  }

  /// Writes the content beside the target and waits until it is on the disk.
  ///
  /// Removes the temporary files that killed programs have left for the same target. The new file
  /// gets the owner, mode, ACL and label of `live`, or without that `permissions`, and the caller
  /// closes it. If this throws, a part of the file can be left.
  ///
  /// If the content brings a secret into the file, other users get no permissions.
  func prepare(
    _ bytes: [UInt8], like live: SnapshotWithAttributes?, permissions: UInt32? = nil
  ) throws(FileSystemError) -> PreparedFile {
    removeAbandoned()
    let getsSecret = Secrets.areAdded(by: bytes, to: live?.snapshot.bytes ?? [])
    let withheld = getsSecret ? FileAccess.ofOthers : 0
    let purpose = permissions.map { OpenPurpose.making(permissions: $0 & ~withheld) }
    let file = try fileSystem.open(temporary, for: purpose ?? .creating)
    // A failure does no harm: if locks don't work, other programs never take the file for
    // abandoned.
    _ = try? fileSystem.tryLock(file, shared: false)
    do {
      try fileSystem.writeAll(bytes, to: file)
      var lost: [LostAttribute] = []
      if let live {
        let model = getsSecret ? live.closedToOthers : live
        lost = try FileAttributeCopier(live: model, file: file, fileSystem: fileSystem).keep()
      }
      try fileSystem.synchronize(file)
      return PreparedFile(file: file, lost: lost)
    } catch {
      fileSystem.close(file)
      throw error
    }
  }

  func swap() throws(FileSystemError) {
    try fileSystem.rename(temporary, to: target)
  }

  /// Waits until the new name is on disk, so that it survives a power failure.
  func settle() throws(FileSystemError) {
    try fileSystem.synchronizeDirectory(target.removingLastComponent())
  }

  /// Removes the temporary file if it exists; returns false if it can't be removed.
  func discard() -> Bool { (try? fileSystem.removeIfPresent(temporary)) != nil }

  /// Removes the temporary files of programs that died; files that can't be checked stay.
  private func removeAbandoned() {
    let folder = target.removingLastComponent()
    guard let name = target.lastComponent, let names = try? fileSystem.names(in: folder) else {
      return
    }
    for other in names where EntryID(temporaryName: other, beside: name) != nil {
      let path = folder.appending(other)
      guard path != temporary, let file = try? fileSystem.open(path, for: .reading) else {
        continue
      }
      // A living program keeps its temporary file locked.
      let isAbandoned = (try? fileSystem.tryLock(file, shared: false)) ?? false
      if isAbandoned { try? fileSystem.removeFile(path) }
      fileSystem.close(file)
    }
  }
}
