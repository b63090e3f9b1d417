public import SystemPackage

/// A configuration file with its lock, its journal and its kind of file system.
///
/// A change has these steps: ``lock(waiting:isOfJournal:)``, ``read()``,
/// ``write(_:over:as:under:allowingHardLinks:keepingBackup:)``, ``WriteLock/release()``, and then
/// advancing the ``HeldEntry`` until it reaches a final stage.
public struct ConfigurationStore: Sendable {
  /// The configuration file.
  public let file: ConfigurationFile

  /// The journal of its changes.
  public private(set) var journal: Journal

  /// The kind of file system that contains the file.
  public let backend: ConfigurationBackend

  /// The reason why the file must not be changed; nil if it can be.
  ///
  /// This is ``StoreError/nodeCopy(_:of:)`` or ``StoreError/pveClusterStopped(_:)``.
  package private(set) var objection: StoreError?

  /// The path of the shared file on Proxmox VE, if this store changes a node's local copy of it.
  ///
  /// The daemon reads that copy at its next start. Nil for other files.
  package private(set) var sharedFile: FilePath?

  /// Called if waiting for a lock takes more than a second.
  ///
  /// The argument is the holder of the lock, or nil if the holder is unknown.
  package var whenLocked: @Sendable (ProcessFacts?) -> Void = { _ in }

  /// The clock of the store, which the code that uses the store should use too.
  package let clock: any StoreClock
  private var fileSystem: any FileSystem { file.fileSystem }

  var sizeLimit: Int { backend.distributes ? Pmxcfs.sizeLimit : ConfigurationFile.sizeLimit }

  /// Opens the store for the file at `path`; the file must exist, but the state directory can be
  /// missing.
  ///
  /// - Parameters:
  ///   - path: The path of the file; symbolic links are followed.
  ///   - state: The directory with the lock and the journal; its file system is used for the file
  ///     too.
  ///   - process: The description of this program for the lock and the journal entries.
  ///   - backend: The kind of file system; nil to find it out from the mount table.
  ///   - clock: The clock for waiting and for the names of journal entries.
  /// - Throws: ``StoreError/call(_:)``, with `ENOENT` if the file does not exist, or
  ///   ``StoreError/pveClusterStopped(_:)``.
  public init(
    path: FilePath, state: StateDirectory, process: ProcessFacts,
    backend: ConfigurationBackend? = nil, clock: any StoreClock = SystemClock()
  ) throws(StoreError) {
    let fileSystem = state.fileSystem
    self.clock = clock
    var file: ConfigurationFile
    do {
      file = try ConfigurationFile(path: path, fileSystem: fileSystem, clock: clock)
    } catch {
      // While pve-cluster is stopped, the shared file is missing; that cause is the better error.
      throw try Pmxcfs.objection(to: path, in: fileSystem) ?? error
    }
    if let backend {
      self.backend = backend
    } else {
      self.backend = try ConfigurationBackend(holding: file.realPath, in: fileSystem)
      objection = try Pmxcfs.objection(to: file.realPath, in: fileSystem)
    }
    file.fileSystem = self.backend.pmxcfs?.retrying(fileSystem, clock: clock) ?? fileSystem
    self.file = file
    journal = Journal(directory: state, process: process, pmxcfs: self.backend.pmxcfs, clock: clock)
  }

  /// Reads the file as it is at one moment (``ConfigurationFile/read()``).
  public func read() throws(StoreError) -> Snapshot { try file.read() }

  /// A copy of this store that may change the node's copy of the file on Proxmox VE.
  ///
  /// Use it only if the node's daemon does not run. The shared file can't be written on such a
  /// node, and pmxcfs does not overwrite a node's copy that has a higher `config_version`.
  package var forNextStart: ConfigurationStore {
    var store = self
    switch objection {
    case .nodeCopy(_, let shared): store.sharedFile = shared
    // This matches only if the store's file is the node's copy, not the shared file.
    case .pveClusterStopped(Pmxcfs().nodeCopy):
      store.sharedFile = Pmxcfs().sharedFile
    default: return self
    }
    store.objection = nil
    return store
  }

  /// Returns the store of the file that this node's daemon reads; on Proxmox VE that is its local copy.
  ///
  /// This store needs no quorum, and does not touch pmxcfs.
  package func ownCopy() throws(StoreError) -> ConfigurationStore {
    // Outside of pmxcfs, this store has that file already.
    guard let path = backend.pmxcfs?.nodeCopy else { return forNextStart }
    var store = try ConfigurationStore(
      path: path, state: journal.directory, process: journal.process, backend: .directory,
      clock: clock)
    store.sharedFile = file.realPath
    return store.logging(to: journal.log)
  }

  /// Returns a store that reports each write, confirmation, hold and rollback in one line.
  package func logging(to log: @escaping @Sendable (String) -> Void) -> ConfigurationStore {
    var store = self
    store.journal.log = log
    return store
  }

  /// True if an entry records a change of this file, or of this node's local copy of it.
  package func isAbout(_ entry: JournalEntry) -> Bool {
    entry.file == file.realPath || entry.file == backend.pmxcfs?.nodeCopy
  }

  /// The content of the other copy on Proxmox VE; nil if there is none.
  ///
  /// For the shared file this is the node's copy, and for the node's copy the shared file.
  package func counterpart() throws(StoreError) -> [UInt8]? {
    guard let sharedFile else { return try nodeCopy() }
    return try content(of: sharedFile)
  }

  /// This node's copy of a shared file, as its daemon reads it; nil if there is none.
  package func nodeCopy() throws(StoreError) -> [UInt8]? {
    guard let path = backend.pmxcfs?.nodeCopy else { return nil }
    return try content(of: path)
  }

  /// Reads a file; nil if it is missing or too large.
  private func content(of path: FilePath) throws(StoreError) -> [UInt8]? {
    let limit = ConfigurationFile.sizeLimit
    let contentIfPresent = try calling(
      tolerating(.noSuchFileOrDirectory, fileSystem.content(of: path, limit: limit)))
    return contentIfPresent ?? nil
  }

  /// Takes the lock for changing the file, on this machine and, for pmxcfs, in the whole cluster.
  ///
  /// - Parameters:
  ///   - limit: The time to wait for each of the two locks. On pmxcfs the wait is at least as long
  ///     as a dead program can keep its lock.
  ///   - isOfJournal: True if only the journal is changed; then no quorum is needed.
  /// - Returns: The lock, which is held until it is released.
  /// - Throws: ``StoreError/locked(_:waited:by:)``, ``StoreError/clusterLocked(_:waited:by:)``,
  ///   ``StoreError/unsafeStateDirectory(_:_:)``, ``StoreError/write(_:)`` without quorum, or
  ///   ``StoreError/call(_:)``.
  public func lock(
    waiting limit: Duration = .seconds(10), isOfJournal: Bool = false
  ) throws(StoreError) -> WriteLock {
    let process = journal.process
    let local = try journal.directory.takeLock(
      for: process, waiting: limit, clock: clock, whenLocked: whenLocked)
    let pmxcfs = isOfJournal ? nil : backend.pmxcfs
    do {
      try pmxcfs?.takeLock(
        for: process, in: journal.fileSystem, clock: clock, waiting: limit, whenLocked: whenLocked)
    } catch {
      fileSystem.close(local)
      throw error
    }
    return WriteLock(file: local, clusterLock: pmxcfs?.lockDirectory, fileSystem: fileSystem)
  }

  /// Reads the file of an entry, and finds out which of the recorded contents it has now.
  ///
  /// `content` is nil if another program has changed the file.
  ///
  /// The stage of the entry does not show the content: a program may have died after it replaced
  /// the file and before it recorded that. The entry can be about a different file than the one of
  /// this store.
  package func liveContent(
    of entry: JournalEntry
  ) throws(StoreError) -> (content: RecordedContent?, file: Snapshot) {
    let file = try ConfigurationFile(path: entry.file, fileSystem: fileSystem, clock: clock)
    let snapshot = try file.read()
    // If a symbolic link has taken the place of the file, this is another program's change,
    // wherever the link leads.
    guard file.realPath == entry.file else { return (nil, snapshot) }
    return (entry.content(equalTo: snapshot.bytes), snapshot)
  }

  /// Removes the temporary files that a program left when it died while working on `entry`.
  ///
  /// - Parameters:
  ///   - entry: The entry, which the caller holds so that no other program is working on it.
  ///   - lock: The lock for changing the file.
  /// - Returns: The files that were removed.
  /// - Throws: ``StoreError/call(_:)``, or ``StoreError/lockReleased``.
  @discardableResult
  package func removeLeftovers(
    of entry: HeldEntry, under lock: WriteLock
  ) throws(StoreError) -> [FilePath] {
    guard lock.isHeld else { throw .lockReleased }
    let entry = entry.entry
    var candidates = [
      entry.file.sibling(entry.temporaryName),
      journal.path(of: entry.id).appending(JournalEntryFileNames.next),
    ]
    if let backup = backend.pmxcfs?.backup(of: entry.file) {
      candidates.append(backup.sibling(try entry.id.temporaryName(for: backup)))
    }
    var removed: [FilePath] = []
    for candidate in candidates where try calling(fileSystem.removeIfPresent(candidate)) {
      removed.append(candidate)
    }
    return removed
  }
}
