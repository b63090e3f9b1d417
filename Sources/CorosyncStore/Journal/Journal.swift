public import SystemPackage

/// The changes of a file: who made them, their progress, and the content before and after.
///
/// Each change has its own directory with the files `entry`, `old.conf` and `new.conf`.
public struct Journal: Sendable {
  /// The state directory that contains the journal.
  package let directory: StateDirectory

  /// The program that uses the journal.
  package let process: ProcessFacts

  /// The file system in which all nodes see series of changes; nil if they are in the state directory.
  let pmxcfs: Pmxcfs?
  let clock: any StoreClock

  /// Gets a line for each write, confirmation, hold and rollback.
  var log: @Sendable (String) -> Void = { _ in }

  package init(
    directory: StateDirectory, process: ProcessFacts, pmxcfs: Pmxcfs? = nil, clock: any StoreClock
  ) {
    self.directory = directory
    self.process = process
    self.pmxcfs = pmxcfs
    self.clock = clock
  }

  var fileSystem: any FileSystem { directory.fileSystem }

  private var folder: RecordFolder {
    RecordFolder(path: directory.entries, fileSystem: fileSystem, clock: clock)
  }

  /// The path of an entry's directory.
  public func path(of id: EntryID) -> FilePath { folder.path(of: id) }

  /// Reads the entry with this id.
  ///
  /// - Throws: ``StoreError/entryDamaged(_:_:)``, or ``StoreError/call(_:)``.
  public func entry(_ id: EntryID) throws(StoreError) -> JournalEntry {
    let bytes = try folder.content(JournalEntryFileNames.entry, of: id, limit: 1 << 20)
    do throws(EntryDamage) {
      let entry = try JournalEntry(text: bytes)
      guard entry.id == id else { throw .wrongID(entry.id) }
      return entry
    } catch {
      throw .entryDamaged(path(of: id), error)
    }
  }

  /// The recorded content of the file before the change.
  ///
  /// - Throws: ``StoreError/entryDamaged(_:_:)`` if the record has changed, or
  ///   ``StoreError/call(_:)``.
  public func oldBytes(of id: EntryID) throws(StoreError) -> [UInt8] {
    try content(.old, of: try entry(id))
  }

  /// The recorded content of the file after the change; throws like ``oldBytes(of:)``.
  public func newBytes(of id: EntryID) throws(StoreError) -> [UInt8] {
    try content(.new, of: try entry(id))
  }

  /// A recorded content of an entry; throws like ``oldBytes(of:)``.
  package func content(_ content: RecordedContent, of entry: JournalEntry) throws(StoreError)
    -> [UInt8]
  {
    try folder.content(
      content.rawValue, of: entry.id, limit: ConfigurationFile.sizeLimit,
      checksum: entry.checksums[content])
  }

  /// All entries, newest first; empty if the journal does not exist yet.
  ///
  /// An entry that can't be read is listed as damaged. So is an open entry whose old content is
  /// lost, because it can't be rolled back and must not block later changes.
  public func list() throws(StoreError) -> JournalListing {
    var listing = JournalListing()
    for id in try folder.ids().complete.sorted(by: >) {
      do {
        let entry = try entry(id)
        // This read only checks that the old content is intact.
        if entry.isOpen { _ = try content(.old, of: entry) }
        listing.entries.append(entry)
      } catch {
        // Another program may have removed it in the meantime.
        if case .entryDamaged(_, .missing) = error, folder.isGone(id) { continue }
        listing.damaged.append(DamagedEntry(id: id, error: error))
      }
    }
    return listing
  }
}

/// The entries of a journal.
public struct JournalListing: Sendable {
  /// The entries that can be read, newest first.
  public var entries: [JournalEntry] = []

  /// The entries that can't be read, newest first.
  public var damaged: [DamagedEntry] = []

  /// The entries of changes whose outcome is still unknown, newest first.
  public var openEntries: [JournalEntry] { entries.filter(\.isOpen) }
}

/// A journal entry that can't be read.
public struct DamagedEntry: Sendable {
  /// The id of the entry, which is the name of its directory.
  public var id: EntryID

  /// The reason why it can't be read.
  public var error: StoreError
}

/// The names of the files in an entry's directory, except those of ``RecordedContent``.
enum JournalEntryFileNames {
  static let entry = "entry"

  /// The file with the user's decision about a change that waits for confirmation.
  static let decision = "word"

  /// An empty file that marks a change of all nodes as closed while some of them were offline.
  static let offlineNodes = "offline-nodes"

  /// An empty file that says that the user has confirmed a change without its offline nodes.
  static let confirmedByForce = "confirmed-by-force"

  /// An empty file that says that corosync-qdevice was running when the change was recorded.
  static let deviceRan = "device-ran"

  /// An empty file that says that a guard has started corosync for the change.
  static let daemonStarted = "daemon-started"

  /// The temporary file with the next text of the entry, which then replaces the file ``entry``.
  static let next = "entry.new"
}

// MARK: Making and removing entries

extension Journal {
  /// Records a change, with everything that is needed to roll it back, before the live file is
  /// touched.
  ///
  /// Everything is on disk when this returns.
  ///
  /// - Parameters:
  ///   - change: The description of the change.
  ///   - file: The live file, without symbolic links.
  ///   - old: Its current content.
  ///   - new: Its new content.
  ///   - rollback: The rollback file of a change of all nodes; nil for other changes.
  ///   - id: The id of a change of all nodes, which is the same on every node; nil for the next
  ///     free id.
  ///   - lock: The write lock, which protects the numbers of entries.
  /// - Returns: The entry at stage ``Stage/prepared``, or at ``Stage/staged`` if `rollback` is
  ///   given.
  /// - Throws: ``StoreError/call(_:)``, with nothing recorded, or ``StoreError/lockReleased``.
  package func begin(
    _ change: Change, of file: FilePath, from old: [UInt8], to new: [UInt8],
    rollback: [UInt8]? = nil, as id: EntryID? = nil, under lock: WriteLock
  ) throws(StoreError) -> HeldEntry {
    guard lock.isHeld else { throw .lockReleased }
    // This is called even if the id is given, because it also removes partial entries.
    let nextID = try folder.nextID()
    let id = id ?? nextID
    var entry = JournalEntry(
      id: id, file: file, stage: rollback == nil ? .prepared : .staged, change: change,
      process: process, temporaryName: try id.temporaryName(for: file))
    var files: [(name: String, bytes: [UInt8])] = []
    let contents: [(RecordedContent, [UInt8]?)] = [(.old, old), (.new, new), (.rollback, rollback)]
    for (content, bytes) in contents {
      guard let bytes else { continue }
      entry.checksums[content] = Checksum(bytes).text
      files.append((content.rawValue, bytes))
    }
    files.append((JournalEntryFileNames.entry, entry.text))
    return HeldEntry(entry, hold: try calling(folder.make(id, files)), journal: self)
  }

  /// True if there are entries that are only partly made or removed.
  ///
  /// Either a running process is working on them, or a program has died and left them for
  /// ``removePartialEntries(under:)``.
  package func hasPartialEntries() throws(StoreError) -> Bool {
    try !folder.ids().partial.isEmpty
  }

  /// Removes the entries that a program had not finished making or removing when it died.
  ///
  /// An entry is always finished before the live file is touched. Making a new entry removes
  /// unfinished ones too.
  ///
  /// - Returns: The ids of these entries, in no order.
  package func removePartialEntries(under lock: WriteLock) throws(StoreError) -> [EntryID] {
    guard lock.isHeld else { throw .lockReleased }
    return folder.removePartial(try folder.ids().partial)
  }

  /// Removes all but the newest `count` entries; open and damaged ones stay.
  ///
  /// - Returns: The entries that were removed, newest first.
  @discardableResult
  package func prune(keeping count: Int, under lock: WriteLock) throws(StoreError) -> [EntryID] {
    guard lock.isHeld else { throw .lockReleased }
    var removed: [EntryID] = []
    for entry in try list().entries.dropFirst(max(0, count)) where !entry.isOpen {
      guard try !isHeldByLivingProcess(entry.id) else { continue }
      try calling(folder.remove(entry.id))
      removed.append(entry.id)
    }
    return removed
  }
}

// MARK: Marks on an entry

extension Journal {
  /// Records that a change of all nodes is closed although some of them are offline.
  package func markClosedWithoutOfflineNodes(_ id: EntryID) throws(StoreError) {
    try leaveMark(JournalEntryFileNames.offlineNodes, on: id)
  }

  /// True if a change was closed without some of its nodes, which may have rolled it back.
  package func wasClosedWithoutOfflineNodes(_ id: EntryID) -> Bool {
    !fileSystem.isMissing(path(of: id).appending(JournalEntryFileNames.offlineNodes))
  }

  /// Records that a change is kept for good, whatever file its offline nodes return with.
  package func markConfirmedByForce(_ id: EntryID) throws(StoreError) {
    try leaveMark(JournalEntryFileNames.confirmedByForce, on: id)
  }

  /// True if the user has confirmed a change without its offline nodes.
  package func wasConfirmedByForce(_ id: EntryID) -> Bool {
    hasMark(JournalEntryFileNames.confirmedByForce, on: id)
  }

  /// Records that corosync-qdevice runs before a change, so that a rollback starts it again.
  package func markDeviceRunning(before id: EntryID) throws(StoreError) {
    try leaveMark(JournalEntryFileNames.deviceRan, on: id)
  }

  /// True if corosync-qdevice ran on this node before a change.
  package func wasDeviceRunning(before id: EntryID) -> Bool {
    hasMark(JournalEntryFileNames.deviceRan, on: id)
  }

  /// Records that a guard starts corosync for a change, which it may do only once.
  package func markDaemonStarted(for id: EntryID) throws(StoreError) {
    try leaveMark(JournalEntryFileNames.daemonStarted, on: id)
  }

  /// True if a guard has started corosync for a change, or has tried to.
  package func hasStartedDaemon(for id: EntryID) -> Bool {
    !fileSystem.isMissing(path(of: id).appending(JournalEntryFileNames.daemonStarted))
  }

  /// True only if the mark was seen, for marks whose absence is the safe answer.
  private func hasMark(_ name: String, on id: EntryID) -> Bool {
    (try? fileSystem.content(of: path(of: id).appending(name), limit: 1)) != nil
  }

  private func leaveMark(_ name: String, on id: EntryID) throws(StoreError) {
    try calling(fileSystem.writeFile(path(of: id).appending(name), [], for: .rewriting))
    try calling(fileSystem.synchronizeDirectory(path(of: id)))
  }
}

// MARK: Who is at work

extension Journal {
  /// Takes the lock of this machine, under which no other program begins a change.
  package func lock(waiting limit: Duration) throws(StoreError) -> WriteLock {
    let file = try directory.takeLock(for: process, waiting: limit, clock: clock)
    return WriteLock(file: file, clusterLock: nil, fileSystem: fileSystem)
  }

  /// Takes over an entry, to complete or roll back the change of another process.
  ///
  /// - Parameters:
  ///   - id: The id of the entry.
  ///   - limit: The time to wait for a program that is working on the entry.
  /// - Returns: The entry as that program left it; nil if the program is still working on the
  ///   entry.
  /// - Throws: ``StoreError/entryDamaged(_:_:)``, or ``StoreError/call(_:)``.
  package func hold(
    _ id: EntryID, waiting limit: Duration = .zero
  ) throws(StoreError) -> HeldEntry? {
    guard let hold = try folder.hold(id, waiting: limit) else { return nil }
    do {
      return HeldEntry(try entry(id), hold: hold, journal: self)
    } catch {
      fileSystem.close(hold)
      throw error
    }
  }

  /// True if a running process, including this one, is working on the entry.
  package func isHeldByLivingProcess(_ id: EntryID) throws(StoreError) -> Bool {
    try !waitUntilReleased(id, within: .zero)
  }

  /// Waits until no running process is working on the entry; returns false if the time is up.
  package func waitUntilReleased(_ id: EntryID, within limit: Duration) throws(StoreError) -> Bool {
    try folder.waitUntilReleased(id, within: limit)
  }
}
