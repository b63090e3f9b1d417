import SystemPackage

/// A folder with records, each of which is a directory or a file.
///
/// While a record is made or removed, its name starts with a dot. It gets its final name when all
/// of its files are on disk, so a record with a final name is complete. A lock on the record shows
/// that a living program is working on it.
struct RecordFolder: Sendable {
  let path: FilePath

  let fileSystem: any FileSystem
  let clock: any StoreClock

  /// The purpose for which a record is opened to lock it: as a directory or as a file.
  var holding = OpenPurpose.directory

  func path(of id: EntryID) -> FilePath { path.appending(id.description) }

  /// True if the record is missing, for example because another program has removed it.
  func isGone(_ id: EntryID) -> Bool { fileSystem.isMissing(path(of: id)) }

  /// The path of a record while it is made or removed.
  func partialPath(of id: EntryID) -> FilePath { path.appending(".\(id)") }

  /// The ids of complete records, and of those that are only partly made or removed.
  func ids() throws(StoreError) -> (complete: [EntryID], partial: [EntryID]) {
    let names = try calling(tolerating(.noSuchFileOrDirectory, fileSystem.names(in: path))) ?? []
    // Other names, such as `lost+found`, are not those of records.
    return (
      names.compactMap { EntryID($0.string) },
      names.compactMap { $0.string.hasPrefix(".") ? EntryID($0.string.dropFirst()) : nil }
    )
  }
}

// MARK: Making and removing, under the write lock

extension RecordFolder {
  /// The id of the next record; partial records are removed first.
  func nextID() throws(StoreError) -> EntryID {
    let ids = try ids()
    removePartial(ids.partial)
    // The highest valid number is ignored, because no valid number follows it.
    let numbers = (ids.complete + ids.partial).map(\.number).filter { $0 < EntryID.lastNumber }
    return EntryID(time: clock.now(), number: (numbers.max() ?? 0) + 1)
  }

  /// Removes partial records, and returns those that are gone.
  ///
  /// A record that can't be removed must not block later changes.
  @discardableResult
  func removePartial(_ ids: [EntryID]) -> [EntryID] {
    // Only the holder of the write lock makes and removes records, so no other program is working
    // on these.
    ids.filter { (try? removeRecord(at: partialPath(of: $0))) != nil }
  }

  /// Moves a record that can't be read out of the way, and returns its new path.
  ///
  /// Nil if a living program is working on the record.
  func setAside(_ id: EntryID) throws(StoreError) -> FilePath? {
    guard let hold = try hold(id, waiting: .zero) else { return nil }
    defer { fileSystem.close(hold) }
    let place = path.appending("damaged-\(id)")
    try calling(fileSystem.rename(path(of: id), to: place))
    try calling(fileSystem.synchronizeDirectory(path))
    return place
  }

  /// Makes a record from files; returns its directory, open and locked, when everything is on disk.
  func make(
    _ id: EntryID, _ files: [(name: String, bytes: [UInt8])]
  ) throws(FileSystemError) -> OpenFile {
    let partial = partialPath(of: id)
    try creatingFolderIfMissing(fileSystem.makeDirectory(partial, permissions: 0o700))
    return try fillAndName(id, opening: .directory) { (_) throws(FileSystemError) in
      for file in files {
        try fileSystem.writeFile(partial.appending(file.name), file.bytes, for: .creating)
      }
    }
  }

  /// Makes a record that is a single file; returns it, open and locked, when it is on disk.
  func make(_ id: EntryID, _ bytes: [UInt8]) throws(FileSystemError) -> OpenFile {
    try creatingFolderIfMissing(
      fillAndName(id, opening: .creating) { (file) throws(FileSystemError) in
        try fileSystem.writeAll(bytes, to: file)
      })
  }

  /// Fills a partial record, and then gives it its final name.
  private func fillAndName(
    _ id: EntryID, opening purpose: OpenPurpose,
    _ fill: (OpenFile) throws(FileSystemError) -> Void
  ) throws(FileSystemError) -> OpenFile {
    let partial = partialPath(of: id)
    // These two say how much has to be undone after a failure.
    var openedRecord: OpenFile?
    var hasFinalName = false
    do throws(FileSystemError) {
      let record = try fileSystem.open(partial, for: purpose)
      openedRecord = record
      guard try fileSystem.tryLock(record, shared: false) else {
        throw FileSystemError(call: "flock", path: partial, errno: .wouldBlock)
      }
      try fill(record)
      try fileSystem.synchronize(record)
      try fileSystem.rename(partial, to: path(of: id))
      hasFinalName = true
      try fileSystem.synchronizeDirectory(path)
      // From now on errors must show the new name of the record.
      return OpenFile(number: record.number, path: path(of: id))
    } catch {
      if let openedRecord { fileSystem.close(openedRecord) }
      // If the record can't be removed either, the next change finds it by the dot in its name and
      // removes it.
      if hasFinalName { try? fileSystem.rename(path(of: id), to: partial) }
      try? removeRecord(at: partial)
      throw error
    }
  }

  func remove(_ id: EntryID) throws(FileSystemError) {
    // The record is renamed first, because a record with a final name counts as complete.
    let partial = partialPath(of: id)
    try fileSystem.rename(path(of: id), to: partial)
    try removeRecord(at: partial)
  }

  /// Makes something in the folder; makes the folder first if it is missing.
  private func creatingFolderIfMissing<Value>(
    _ make: @autoclosure () throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    // The first try fails if the folder is missing.
    if let value = try tolerating(.noSuchFileOrDirectory, make()) { return value }
    try fileSystem.makeDirectory(path, permissions: 0o700)
    try fileSystem.synchronizeDirectory(path.removingLastComponent())
    return try make()
  }

  /// Removes a record: a directory with its files, or else the single file or link at the path.
  private func removeRecord(at path: FilePath) throws(FileSystemError) {
    guard try fileSystem.status(at: path).kind == .directory else {
      return try fileSystem.removeFile(path)
    }
    for name in try fileSystem.names(in: path) {
      try fileSystem.removeFile(path.appending(name))
    }
    try fileSystem.removeDirectory(path)
  }
}

// MARK: Who is at work

extension RecordFolder {
  /// Locks a record; returns nil if a living program keeps its lock for longer than `limit`.
  func hold(_ id: EntryID, waiting limit: Duration) throws(StoreError) -> OpenFile? {
    let record = try open(id)
    var isHeld = false
    defer { if !isHeld { fileSystem.close(record) } }
    // A program that only checks the lock also holds it for a moment, so this always waits a
    // little.
    isHeld = try lock(record, within: max(limit, .milliseconds(200)), shared: false)
    return isHeld ? record : nil
  }

  /// Waits until no living program is working on a record; returns false if the time is up.
  func waitUntilReleased(_ id: EntryID, within limit: Duration) throws(StoreError) -> Bool {
    let record = try open(id)
    defer { fileSystem.close(record) }
    // The lock is shared, so that programs that only check it do not disturb each other.
    return try lock(record, within: limit, shared: true)
  }

  private func open(_ id: EntryID) throws(StoreError) -> OpenFile {
    try calling(fileSystem.open(path(of: id), for: holding))
  }

  /// Tries to lock an open record until the time is up; returns true if it is locked.
  private func lock(
    _ record: OpenFile, within limit: Duration, shared: Bool
  ) throws(StoreError) -> Bool {
    let result = try clock.poll(every: .milliseconds(20), within: limit) {
      () throws(StoreError) -> Bool? in
      let isLocked = try calling(fileSystem.tryLock(record, shared: shared))
      // Nil asks for another try.
      return isLocked ? true : nil
    }
    return result ?? false
  }
}

// MARK: Reading

extension RecordFolder {
  /// The content of the file `name` in a record, or without a name that of a single-file record.
  ///
  /// The content is checked against `checksum` if one is given.
  ///
  /// Throws ``StoreError/entryDamaged(_:_:)`` if the content is not as it was recorded.
  func content(
    _ name: String? = nil, of id: EntryID, limit: Int, checksum: String? = nil
  ) throws(StoreError) -> [UInt8] {
    let record = path(of: id)
    let file = name ?? id.description
    let bytes: [UInt8]?
    do {
      bytes = try fileSystem.content(of: name.map { record.appending($0) } ?? record, limit: limit)
    } catch {
      switch error.errno {
      case .noSuchFileOrDirectory: throw .entryDamaged(record, .missing(file: file))
      case .isDirectory, .notDirectory, .tooManySymbolicLinkLevels, .noSuchAddressOrDevice,
        .ioError:
        throw .entryDamaged(record, .unreadable(file: file, error.errno))
      default: throw .call(error)
      }
    }
    guard let bytes else { throw .entryDamaged(record, .tooLarge(file: file)) }
    guard checksum == nil || Checksum(bytes).text == checksum else {
      throw .entryDamaged(record, .altered(file: file))
    }
    return bytes
  }
}
