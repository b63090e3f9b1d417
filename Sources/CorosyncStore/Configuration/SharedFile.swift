import SystemPackage

/// The file that all nodes of Proxmox VE share, as a change of their local copies uses it.
///
/// Such a change is on record for the copies, so nothing here is recorded in the journal.
package struct SharedFile: Sendable {
  private let store: ConfigurationStore
  private let pmxcfs: Pmxcfs

  private var fileSystem: any FileSystem { store.file.fileSystem }
  private var process: ProcessFacts { store.journal.process }

  /// Opens the shared file, from its store or from that of a node's local copy; nil for other stores.
  ///
  /// Throws if pmxcfs does not run.
  package init?(of store: ConfigurationStore) throws(StoreError) {
    if let pmxcfs = store.backend.pmxcfs {
      self.store = store
      self.pmxcfs = pmxcfs
      return
    }
    guard let path = store.forNextStart.sharedFile else { return nil }
    self.store = try ConfigurationStore(
      path: path, state: store.journal.directory, process: store.journal.process, clock: store.clock
    )
    guard let pmxcfs = self.store.backend.pmxcfs else { throw .pveClusterStopped(path) }
    self.pmxcfs = pmxcfs
  }

  package func read() throws(StoreError) -> Snapshot { try store.read() }

  /// Takes the lock that keeps Proxmox's own tools and other nodes from changing the file, unless
  /// this program has it.
  ///
  /// If `isPatient` is true, the wait for another holder is as long as a dead one can keep the lock.
  package func lock(waiting limit: Duration, isPatient: Bool) throws(StoreError) {
    if pmxcfs.hasLock(process, in: fileSystem) { return }
    try pmxcfs.takeLock(
      for: process, in: store.journal.fileSystem, clock: store.clock, waiting: limit,
      isPatient: isPatient, whenLocked: store.whenLocked)
  }

  /// Gives the lock back if this program still has it; without quorum it stays until it expires.
  package func unlock() {
    guard pmxcfs.hasLock(process, in: fileSystem) else { return }
    try? fileSystem.removeDirectory(pmxcfs.lockDirectory)
  }

  /// Replaces the file if it still has the content of `snapshot`; the caller has the lock.
  ///
  /// `id` names the temporary files. Unless `keepingBackup` is true, the former content is saved
  /// beside the file.
  package func replace(
    _ snapshot: Snapshot, with bytes: [UInt8], as id: EntryID, keepingBackup: Bool
  ) throws(StoreError) {
    let path = store.file.realPath
    let backup = pmxcfs.backup(of: path) ?? path
    let name = try id.temporaryName(for: path)
    let backupName = try id.temporaryName(for: backup)
    try store.file.inHeldFolder { (file) throws(StoreError) in
      // A program on any node may have died here.
      for name in [name, backupName] {
        _ = try calling(file.fileSystem.removeIfPresent(path.sibling(name)))
      }
      let writer = try ExistingFileWriter(file, on: store.backend, ifStill: snapshot)
      if !keepingBackup { try ignoringStage(writer.copy(to: backup, by: backupName)) }
      _ = try ignoringStage(writer.replace(with: bytes, by: name))
    }
  }
}
