import Glibc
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
    let isWritableByOthers = status.permissions & 0o022 != 0
    guard status.kind == .directory, isOwn, !isWritableByOthers else {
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
    // Go up until a directory can be made.
    var directory = path
    var stillMissing: [FilePath] = []
    while try !makeDirectory(directory) {
      stillMissing.append(directory)
      directory = directory.removingLastComponent()
    }
    // Make the others on the way down. A parent that is missing even now is a symbolic link that
    // leads nowhere, or was removed meanwhile.
    for directory in stillMissing.reversed() {
      guard try makeDirectory(directory) else {
        throw FileSystemError(call: "mkdir", path: directory, errno: .noSuchFileOrDirectory)
      }
    }
  }

  /// Makes one directory; returns false if its parent is missing.
  private func makeDirectory(_ directory: FilePath) throws(FileSystemError) -> Bool {
    let parent = directory.removingLastComponent()
    do {
      try fileSystem.makeDirectory(directory, permissions: 0o700)
    } catch {
      let canGoUp = parent != directory && !parent.isEmpty
      if error.errno == .noSuchFileOrDirectory, canGoUp { return false }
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
    let file = try calling(fileSystem.open(lock, for: .locking))
    do {
      try acquire(file, since: start, waiting: limit, clock: clock, whenLocked: whenLocked)
    } catch {
      fileSystem.close(file)
      throw error
    }
    var text = KeyValueText()
    process.append(to: &text)
    // This is one write that ends with an empty line, so readers ignore what is left of a longer,
    // older text after it. A failure is ignored: the name of the holder only helps users, and a
    // full disk must not prevent repairs.
    try? fileSystem.writeAll(text.bytes + [UInt8(ascii: "\n")], to: file)
    return file
  }

  /// Polls until the open lock file is locked; throws if the time is up.
  private func acquire(
    _ file: OpenFile, since start: Duration, waiting limit: Duration, clock: any StoreClock,
    whenLocked: (ProcessFacts?) -> Void
  ) throws(StoreError) {
    var hasReportedWait = false
    let isTaken = try clock.poll(every: .milliseconds(20), within: limit) {
      () throws(StoreError) -> Bool? in
      if try calling(fileSystem.tryLock(file, shared: false)) { return true }
      if !hasReportedWait, clock.uptime() - start >= .seconds(1) {
        hasReportedWait = true
        whenLocked(holder())
      }
      // Nil asks for another try.
      return nil
    }
    guard isTaken != nil else { throw .locked(lock, waited: limit, by: holder()) }
  }

  /// Reads who holds the lock: the lines of the lock file up to the first empty one.
  private func holder() -> ProcessFacts? {
    guard let bytes = try? fileSystem.content(of: lock, limit: 1 << 20),
      let emptyLine = bytes.firstRange(of: "\n\n".utf8),
      let text = KeyValueText(Array(bytes[...emptyLine.lowerBound]))
    else { return nil }
    return try? ProcessFacts(text)
  }
}
