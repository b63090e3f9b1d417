import Glibc
import Synchronization
public import SystemPackage

/// The directory with the lock and the journal.
///
/// Its mode is 0700. It contains the file `lock`, the directory `entries` with one directory for
/// each change, and the directory `series` with one file for each unfinished series of changes.
/// The directory `job` and the file `stops` belong to the runner of jobs.
public struct StateDirectory: Sendable {
  package static let pathForRoot: FilePath = "/var/lib/corosync-edit"

  /// The path of the directory.
  public let path: FilePath

  package let user: UInt32
  package let fileSystem: any FileSystem

  /// Creates a value for a state directory, which does not have to exist yet.
  ///
  /// - Parameters:
  ///   - path: The path of the directory.
  ///   - user: The effective user id of this process; the directory must belong to this user or
  ///     root.
  ///   - fileSystem: The file system of the directory.
  public init(path: FilePath, user: UInt32, fileSystem: any FileSystem = BoundedFileSystem()) {
    self.path = path
    self.user = user
    self.fileSystem = fileSystem
  }

  /// Makes a value for a state directory of the user of this process; nil is the default path.
  package init(ofThisUserAt path: FilePath?) throws(StoreError) {
    let user = geteuid()
    let stateHome = variable("XDG_STATE_HOME")
    let home = variable("HOME")
    if let path {
      self.init(path: path, user: user)
    } else {
      self.init(
        path: try Self.defaultPath(user: user, stateHome: stateHome, home: home), user: user)
    }
  }

  /// The default path of the state directory.
  ///
  /// For root this is `/var/lib/corosync-edit`. For other users it is `corosync-edit` in
  /// `stateHome`, or else in `.local/state` in `home`. Paths that are not absolute are ignored.
  ///
  /// - Parameters:
  ///   - user: The effective user id.
  ///   - stateHome: The value of `XDG_STATE_HOME`.
  ///   - home: The value of `HOME`.
  /// - Returns: An absolute path.
  /// - Throws: ``StoreError/noStateDirectory`` if there is no path for it.
  public static func defaultPath(
    user: UInt32, stateHome: String?, home: String?
  ) throws(StoreError) -> FilePath {
    if user == 0 { return pathForRoot }
    if let base = stateHome.map({ FilePath($0) }), base.isAbsolute {
      return base.appending("corosync-edit")
    }
    if let base = home.map({ FilePath($0) }), base.isAbsolute {
      return base.appending(".local").appending("state").appending("corosync-edit")
    }
    throw .noStateDirectory
  }

  var lock: FilePath { path.appending("lock") }
  var entries: FilePath { path.appending("entries") }
  var series: FilePath { path.appending("series") }

  /// Makes the directory if it is missing, and checks that only its owner can change it.
  ///
  /// Throws ``StoreError/unsafeStateDirectory(_:_:)`` or ``StoreError/call(_:)``.
  public func prepare() throws(StoreError) {
    guard let status = try calling(tolerating(.noSuchFileOrDirectory, statusBehindLink())) else {
      return try calling(makeMissingDirectories())
    }
    let isOwn = status.user == user || status.user == 0
    guard status.kind == .directory, isOwn, status.permissions & 0o022 == 0 else {
      throw .unsafeStateDirectory(path, status)
    }
  }

  private func statusBehindLink() throws(FileSystemError) -> FileStatus {
    let status = try fileSystem.status(at: path)
    if status.kind == .symbolicLink { return try fileSystem.status(at: fileSystem.resolve(path)) }
    return status
  }

  /// Makes the directory and its missing parents, each on disk before the next.
  private func makeMissingDirectories() throws(FileSystemError) {
    var missing = [path]
    while let directory = missing.last, try !makeDirectory(directory) {
      missing.append(directory.removingLastComponent())
    }
    // A parent that is still missing is an error: it is a symbolic link that leads nowhere, or it
    // was removed meanwhile.
    for directory in missing.dropLast().reversed() where try !makeDirectory(directory) {
      throw FileSystemError(call: "mkdir", path: directory, errno: .noSuchFileOrDirectory)
    }
  }

  /// Makes one directory; returns false if its parent is missing.
  private func makeDirectory(_ directory: FilePath) throws(FileSystemError) -> Bool {
    let parent = directory.removingLastComponent()
    do {
      try fileSystem.makeDirectory(directory, permissions: 0o700)
    } catch {
      if error.errno == .noSuchFileOrDirectory, parent != directory, !parent.isEmpty {
        return false
      }
      // Another program may have made it at the same time.
      guard error.errno == .fileExists else { throw error }
    }
    try fileSystem.synchronizeDirectory(parent.isEmpty ? "." : parent)
    return true
  }

  /// Takes the lock of this machine, and waits for it at most `limit`.
  ///
  /// If this takes more than a second, `whenLocked` is called once with the holder, or with nil if it
  /// is unknown.
  ///
  /// The lock file says who holds the lock. The file is never removed, because waiting programs
  /// have it open.
  func takeLock(
    for process: ProcessFacts, waiting limit: Duration, clock: any StoreClock,
    whenLocked: (ProcessFacts?) -> Void = { _ in }
  ) throws(StoreError) -> OpenFile {
    try prepare()
    let start = clock.uptime()
    var isTold = false
    let file = try calling(fileSystem.open(lock, for: .locking))
    var isTaken: Bool?
    defer { if isTaken == nil { fileSystem.close(file) } }
    isTaken = try clock.poll(every: .milliseconds(20), within: limit) {
      () throws(StoreError) -> Bool? in
      if try calling(fileSystem.tryLock(file, shared: false)) { return true }
      if !isTold, clock.uptime() - start >= .seconds(1) {
        isTold = true
        whenLocked(holder())
      }
      return nil
    }
    guard isTaken != nil else { throw .locked(lock, waited: limit, by: holder()) }
    var text = KeyValueText()
    process.append(to: &text)
    // This is one write that ends with an empty line, so readers ignore what is left of a longer,
    // older text after it. A failure is ignored: the name of the holder only helps users, and a
    // full disk must not prevent repairs.
    try? fileSystem.writeAll(text.bytes + [UInt8(ascii: "\n")], to: file)
    return file
  }

  private func holder() -> ProcessFacts? {
    guard let bytes = try? fileSystem.content(of: lock, limit: 1 << 20) else { return nil }
    let ends = zip(bytes, bytes.dropFirst()).enumerated()
    guard let end = ends.first(where: { $0.element == (0x0A, 0x0A) })?.offset,
      let text = KeyValueText(Array(bytes[...end]))
    else { return nil }
    return try? ProcessFacts(text)
  }
}

/// An exclusive lock on a configuration file, for one write.
///
/// The lock ends with ``release()``, or when the last reference to it is gone. The kernel drops the
/// lock of this machine when the process ends, even by a crash.
public final class WriteLock: Sendable {
  private struct FileAndClusterLock {
    var file: OpenFile
    var clusterLock: FilePath?
  }

  private let held: Mutex<FileAndClusterLock?>
  private let fileSystem: any FileSystem

  init(file: OpenFile, clusterLock: FilePath?, fileSystem: any FileSystem) {
    self.held = Mutex(FileAndClusterLock(file: file, clusterLock: clusterLock))
    self.fileSystem = fileSystem
  }

  deinit { release() }

  /// True until the lock is released.
  public var isHeld: Bool { held.withLock { $0 != nil } }

  /// Releases the lock; does nothing if this was done before.
  ///
  /// - Returns: The reason why the lock of the whole cluster could not be removed; nil if it was
  ///   removed. A lock that is left blocks other programs until it is 120 s old.
  @discardableResult
  public func release() -> StoreError? {
    guard let held = held.withLock({ $0.take() }) else { return nil }
    defer { fileSystem.close(held.file) }
    guard let directory = held.clusterLock else { return nil }
    do {
      try fileSystem.removeDirectory(directory)
      return nil
    } catch {
      return error.errno == .noSuchFileOrDirectory ? nil : .call(error)
    }
  }
}

/// The process that holds a lock or makes a change: its id, command and machine.
public struct ProcessFacts: Hashable, Sendable {
  /// The id of the process.
  public var id: Int32

  /// The command line, for messages.
  public var command: String

  /// The host name of its machine; nil if only one machine is concerned.
  public var node: String?

  /// Creates a value for a program.
  public init(id: Int32, command: String, node: String? = nil) {
    self.id = id
    self.command = command
    self.node = node
  }

  /// The program in words, for messages.
  public var inWords: String {
    "process \(id)\(node.map { " on \(quoted($0))" } ?? ""), \(quoted(command)),"
  }

  /// Adds the lines that describe the program to a record.
  func append(to text: inout KeyValueText) {
    text.append("pid", String(id).utf8)
    text.append("program", command.utf8)
    text.append("node", node?.utf8)
  }

  init(_ text: KeyValueText) throws(EntryDamage) {
    self.init(
      id: try text.required("pid") { Int32($0) },
      command: try text.required("program") { $0 }, node: text.text("node"))
  }
}
