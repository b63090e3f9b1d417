import CorosyncConf
public import SystemPackage

/// An existing configuration file.
public struct ConfigurationFile: Sendable {
  /// The maximum size of a file: 16 MiB.
  public static let sizeLimit: Int = Document.fileSizeLimit

  /// The path as the caller has given it.
  public let path: FilePath

  /// The path without symbolic links, which is the one that is read and replaced.
  public let realPath: FilePath

  var fileSystem: any FileSystem
  private let clock: any StoreClock

  /// Finds the file at `path`; symbolic links are followed now, and not again later.
  ///
  /// - Throws: ``StoreError/call(_:)``, with `ENOENT` if nothing is there, and `ELOOP` for a loop
  ///   of symbolic links.
  public init(
    path: FilePath, fileSystem: any FileSystem = BoundedFileSystem(),
    clock: any StoreClock = SystemClock()
  ) throws(StoreError) {
    self.path = path
    self.fileSystem = fileSystem
    self.clock = clock
    self.realPath = try calling(fileSystem.resolve(path))
  }

  /// Runs `body` while the folder of the file is held open.
  ///
  /// All calls of `body` use this folder, even if another folder is moved to its path.
  func inHeldFolder<Value>(
    _ body: (ConfigurationFile) throws(StoreError) -> Value
  ) throws(StoreError) -> Value {
    let folder = try calling(fileSystem.open(realPath.removingLastComponent(), for: .folder))
    defer { fileSystem.close(folder) }
    var file = self
    file.fileSystem = fileSystem.staying(in: folder)
    return try body(file)
  }

  /// Reads the file as it is at one moment.
  ///
  /// If the file changes while it is read, it is read again, up to five times in all. If another
  /// program empties the file and fills it later, the result can be incomplete; this package never
  /// writes like that.
  ///
  /// - Throws: ``StoreError/notRegularFile(_:_:)``, ``StoreError/tooLarge(_:limit:)``,
  ///   ``StoreError/unsettled(_:tries:)``, or ``StoreError/call(_:)``.
  public func read() throws(StoreError) -> Snapshot {
    try readLive(with: []).snapshot
  }

  /// Reads the file and those of its extended attributes that are listed in `attributes`.
  func readLive(with attributes: [ExtendedAttribute]) throws(StoreError) -> SnapshotWithAttributes {
    let tries = 5
    for attempt in 1...tries {
      if let live = try readOnce(attributes) { return live }
      if attempt < tries { clock.sleep(for: .milliseconds(50)) }
    }
    throw .unsettled(realPath, tries: tries)
  }

  /// Reads the file once; returns nil if it changed meanwhile.
  private func readOnce(_ attributes: [ExtendedAttribute]) throws(StoreError)
    -> SnapshotWithAttributes?
  {
    let file = try calling(fileSystem.open(realPath, for: .reading))
    defer { fileSystem.close(file) }
    let before = try calling(fileSystem.status(of: file))
    guard before.kind == .regular else { throw .notRegularFile(realPath, before.kind) }
    guard
      let bytes = try calling(
        fileSystem.rest(of: file, limit: Self.sizeLimit, expecting: before.size))
    else { throw .tooLarge(realPath, limit: Self.sizeLimit) }
    let after = try calling(fileSystem.status(of: file))
    let wasWritten = !after.hasSameContent(as: before) || after.size != bytes.count
    let wasRemovedOrReplaced = after.linkCount == 0
    if wasWritten || wasRemovedOrReplaced { return nil }
    var live = SnapshotWithAttributes(
      snapshot: Snapshot(path: realPath, bytes: bytes, status: after))
    for attribute in attributes {
      live.attributes[attribute] = try calling(fileSystem.value(of: attribute, in: file))
    }
    return live
  }
}

/// The complete content of a configuration file at one moment.
public struct Snapshot: Hashable, Sendable {
  /// The path of the file, without symbolic links.
  public let path: FilePath

  /// The whole content.
  public let bytes: [UInt8]

  /// The status of the file from which the content was read.
  public let status: FileStatus
}

/// A live file with everything that its replacement has to keep.
struct SnapshotWithAttributes {
  var snapshot: Snapshot
  var attributes: [ExtendedAttribute: [UInt8]] = [:]

  /// The same file without permissions for other users, in its mode and in its ACL.
  var closedToOthers: SnapshotWithAttributes {
    var status = snapshot.status
    status.permissions &= ~FileAccess.ofOthers
    var closed = self
    closed.snapshot = Snapshot(path: snapshot.path, bytes: snapshot.bytes, status: status)
    closed.attributes[.accessControlList] = attributes[.accessControlList].map { list in
      AccessControlList(bytes: list).limiting(.others, to: 0).bytes
    }
    return closed
  }
}

// MARK: Files that no running daemon uses

extension ConfigurationFile {
  /// Replaces the content of the file, without a lock, a backup or a journal entry.
  ///
  /// Use this only for files that no running daemon uses, and ``ConfigurationStore`` for all
  /// others. The new content is written to disk first, and then replaces the old one atomically.
  /// The file keeps its owner, mode, ACL and label, except that other users lose their permissions
  /// if it gets a secret.
  ///
  /// - Parameters:
  ///   - bytes: The new content.
  ///   - snapshot: The file as it was when the new content was made from it.
  /// - Returns: The problems that remain although the new content is in place, as in
  ///   ``Written/warnings``.
  /// - Throws: ``StoreError/changedMeanwhile(now:)``, ``StoreError/otherHardLinks(_:count:)``,
  ///   errors of reading, or ``StoreError/write(_:)``, which says what the file contains now.
  public func replace(
    with bytes: [UInt8], over snapshot: Snapshot
  ) throws(StoreError) -> [StoreError] {
    var file = self
    file.fileSystem = Self.retrying(fileSystem)
    return try file.inHeldFolder { (file) throws(StoreError) in
      let writer = try ExistingFileWriter(file, on: .directory, ifStill: snapshot)
      let name = try Self.unrecordedName(for: realPath)
      return try ignoringStage(writer.replace(with: bytes, by: name))
    }
  }

  /// Creates a new file, which exists with all of its content or not at all.
  ///
  /// - Parameters:
  ///   - path: The path of the new file; nothing may exist there yet.
  ///   - bytes: The content.
  ///   - permissions: The permission bits of the file; the umask of the process is applied. If the
  ///     content has a secret, other users get no permissions.
  ///   - fileSystem: The file system of the file.
  /// - Throws: ``StoreError/call(_:)``, with `EEXIST` if something is there already.
  public static func make(
    _ path: FilePath, with bytes: [UInt8], permissions: UInt32,
    fileSystem: any FileSystem = BoundedFileSystem()
  ) throws(StoreError) {
    let fileSystem = retrying(fileSystem)
    let temporaryName = try unrecordedName(for: path)
    let parent = path.removingLastComponent()
    let folder = try calling(
      fileSystem.open(fileSystem.resolve(parent.isEmpty ? "." : parent), for: .folder))
    defer { fileSystem.close(folder) }
    let target = folder.path.appending(path.lastComponent ?? temporaryName)
    let replacement = AtomicFileReplacement(
      target: target, temporary: folder.path.appending(temporaryName),
      fileSystem: fileSystem.staying(in: folder))
    do throws(FileSystemError) {
      let prepared = try replacement.prepare(bytes, like: nil, permissions: permissions)
      defer { fileSystem.close(prepared.file) }
      try replacement.fileSystem.place(replacement.temporary, at: target)
    } catch {
      _ = replacement.discard()
      throw .call(error)
    }
    // A failure to flush the directory is ignored: the file exists now, and only a power failure at
    // this moment could remove it again.
    try? replacement.settle()
  }

  /// The name of the temporary file for a change without a journal entry.
  private static func unrecordedName(for file: FilePath) throws(StoreError) -> FilePath.Component {
    let id = EntryID(time: SystemClock().now(), number: .random(in: 1...EntryID.lastNumber))
    return try id.temporaryName(for: file)
  }

  /// Returns a file system that repeats busy calls, for files that are not on pmxcfs.
  private static func retrying(_ fileSystem: any FileSystem) -> any FileSystem {
    BoundedFileSystem(fileSystem, repeatingFor: .seconds(5), clock: SystemClock())
  }
}
