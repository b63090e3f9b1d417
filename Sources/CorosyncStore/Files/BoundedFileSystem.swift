public import SystemPackage

/// The file system of this machine, with a time limit for all calls below `/etc/pve`.
///
/// If the daemon of a cluster file system hangs, a call never returns. So a child process probes
/// the path first, and the call then runs on its own thread. If either takes too long, the call
/// throws `Errno.timedOut`.
public struct BoundedFileSystem: FileSystem {
  /// The way to deal with a file system that does not carry out a call at once.
  private enum Policy {
    /// Calls below `root` are given up after a time limit: `looking` for those that only read, and
    /// the longer `changing` for the others, because the cluster has to agree on each change first.
    case giveUp(root: FilePath, looking: Duration, changing: Duration)
    /// Calls that fail with `EBUSY` are repeated, each for at most this time.
    case repeatWhileBusy(limit: Duration, clock: any StoreClock)
  }

  private var base: any FileSystem
  private let policy: Policy

  /// Creates the file system of this machine.
  public init() { self.init(LocalFileSystem()) }

  init(
    _ base: any FileSystem, root: FilePath = PmxcfsProbe.root,
    looking: Duration = PmxcfsProbe.limit,
    changing: Duration = .seconds(60)
  ) {
    self.base = base
    policy = .giveUp(root: root, looking: looking, changing: changing)
  }

  /// Makes a file system that repeats the calls for which `base` is too busy; each try keeps the
  /// time limit of `base`.
  ///
  /// That is safe for a write too: a call that reports "busy" has not moved the file's offset, and a
  /// call that has written a part does not report "busy".
  init(_ base: any FileSystem, repeatingFor limit: Duration, clock: any StoreClock) {
    self.base = base
    policy = .repeatWhileBusy(limit: limit, clock: clock)
  }

  /// Makes a call with a path, unless the probe finds that it would hang.
  ///
  /// `name`, `path` and `destination` describe the call in errors. `changes` is true if it writes.
  private func call<Value: Sendable>(
    _ name: String, _ path: FilePath, to destination: FilePath? = nil, changes: Bool = false,
    _ body: @autoclosure @escaping @Sendable () throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    if case .giveUp(_, let looking, let changing) = policy,
      PmxcfsProbe.hangs(at: path, isWrite: changes, within: changes ? changing : looking)
    {
      throw FileSystemError(call: name, path: path, destination: destination, errno: .timedOut)
    }
    return try perform(name, path, to: destination, changes: changes, body)
  }

  /// Makes a call with an open file, without a probe: the call looks up no path, and an open file
  /// has to be closed even while its file system hangs.
  private func call<Value: Sendable>(
    _ name: String, _ file: OpenFile, changes: Bool = false,
    _ body: @autoclosure @escaping @Sendable () throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    try perform(name, file.path, to: nil, changes: changes, body)
  }

  /// Makes a call as the policy says.
  private func perform<Value: Sendable>(
    _ name: String, _ path: FilePath, to destination: FilePath?, changes: Bool,
    _ body: @escaping @Sendable () throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    switch policy {
    case .giveUp(let root, let looking, let changing):
      guard path.starts(with: root) else { return try body() }
      let result =
        changes
        ? TimeLimitedCall.run(within: changing) { Result(catching: body) }
        : TimeLimitedCall.read(below: root, within: looking) { Result(catching: body) }
      guard let result else {
        throw FileSystemError(call: name, path: path, destination: destination, errno: .timedOut)
      }
      return try result.get()
    case .repeatWhileBusy(let limit, let clock):
      let deadline = clock.uptime() + limit
      var wasBusy = false
      while true {
        do throws(FileSystemError) {
          return try body()
        } catch {
          guard error.errno == .resourceBusy else {
            var failure = error
            failure.followsBusyAttempt = wasBusy
            throw failure
          }
          guard clock.uptime() < deadline else { throw error }
          wasBusy = true
          clock.sleep(for: .milliseconds(500))
        }
      }
    }
  }

  public func staying(in folder: OpenFile) -> BoundedFileSystem {
    var copy = self
    copy.base = base.staying(in: folder)
    return copy
  }
}

extension BoundedFileSystem {
  public func open(_ path: FilePath, for purpose: OpenPurpose) throws(FileSystemError) -> OpenFile {
    let changes = ![.reading, .directory, .folder].contains(purpose)
    return try call("open", path, changes: changes, base.open(path, for: purpose))
  }

  public func close(_ file: OpenFile) {
    _ = try? call("close", file, base.close(file))
  }

  public func status(of file: OpenFile) throws(FileSystemError) -> FileStatus {
    try call("fstat", file, base.status(of: file))
  }

  public func status(at path: FilePath) throws(FileSystemError) -> FileStatus {
    try call("lstat", path, base.status(at: path))
  }

  public func protection(of path: FilePath) -> FileProtection? {
    try? call("statx", path, base.protection(of: path))
  }

  public func read(from file: OpenFile, upTo count: Int) throws(FileSystemError) -> [UInt8] {
    try call("read", file, base.read(from: file, upTo: count))
  }

  public func write(_ bytes: ArraySlice<UInt8>, to file: OpenFile) throws(FileSystemError) -> Int {
    try call("write", file, changes: true, base.write(bytes, to: file))
  }

  public func synchronize(_ file: OpenFile) throws(FileSystemError) {
    try call("fsync", file, changes: true, base.synchronize(file))
  }

  public func setOwner(of file: OpenFile, user: UInt32, group: UInt32) throws(FileSystemError) {
    try call("fchown", file, changes: true, base.setOwner(of: file, user: user, group: group))
  }

  public func setPermissions(of file: OpenFile, to permissions: UInt32) throws(FileSystemError) {
    try call("fchmod", file, changes: true, base.setPermissions(of: file, to: permissions))
  }

  public func value(
    of attribute: ExtendedAttribute, in file: OpenFile
  ) throws(FileSystemError) -> [UInt8]? {
    try call("fgetxattr", file, base.value(of: attribute, in: file))
  }

  public func set(
    _ attribute: ExtendedAttribute, to value: [UInt8], in file: OpenFile
  ) throws(FileSystemError) {
    try call("fsetxattr", file, changes: true, base.set(attribute, to: value, in: file))
  }

  public func remove(_ attribute: ExtendedAttribute, from file: OpenFile) throws(FileSystemError) {
    try call("fremovexattr", file, changes: true, base.remove(attribute, from: file))
  }

  public func rename(_ path: FilePath, to destination: FilePath) throws(FileSystemError) {
    try call("rename", path, to: destination, changes: true, base.rename(path, to: destination))
  }

  public func place(_ path: FilePath, at destination: FilePath) throws(FileSystemError) {
    try call("rename", path, to: destination, changes: true, base.place(path, at: destination))
  }

  public func removeFile(_ path: FilePath) throws(FileSystemError) {
    try call("unlink", path, changes: true, base.removeFile(path))
  }

  public func makeDirectory(_ path: FilePath, permissions: UInt32) throws(FileSystemError) {
    try call("mkdir", path, changes: true, base.makeDirectory(path, permissions: permissions))
  }

  public func removeDirectory(_ path: FilePath) throws(FileSystemError) {
    try call("rmdir", path, changes: true, base.removeDirectory(path))
  }

  public func names(in directory: FilePath) throws(FileSystemError) -> [FilePath.Component] {
    try call("opendir", directory, base.names(in: directory))
  }

  public func resolve(_ path: FilePath) throws(FileSystemError) -> FilePath {
    try call("realpath", path, base.resolve(path))
  }

  public func tryLock(_ file: OpenFile, shared: Bool) throws(FileSystemError) -> Bool {
    try call("flock", file, base.tryLock(file, shared: shared))
  }

  public func resetTimes(of path: FilePath) throws(FileSystemError) {
    try call("utime", path, changes: true, base.resetTimes(of: path))
  }
}
