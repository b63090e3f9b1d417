public import SystemPackage

/// The file system of this machine, with a time limit for all calls below `/etc/pve`.
///
/// If the program behind a cluster file system hangs, a call never returns. So each call there runs
/// on its own thread. When the time is up, the call throws `Errno.timedOut` and its thread is left
/// behind.
public struct BoundedFileSystem: FileSystem {
  /// The limit for calls that read, and for closing and locking.
  private let lookLimit: Duration

  /// The longer limit for all other calls, because the cluster has to agree on each change first.
  private let changeLimit: Duration

  private let root: FilePath
  private var base: any FileSystem

  /// Makes the file system of this machine.
  public init() { self.init(LocalFileSystem()) }

  init(
    _ base: any FileSystem, root: FilePath = Pmxcfs().root,
    looking lookLimit: Duration = .seconds(5),
    changing changeLimit: Duration = .seconds(60)
  ) {
    (self.base, self.root) = (base, root)
    (self.lookLimit, self.changeLimit) = (lookLimit, changeLimit)
  }

  /// Makes a call, on its own thread if its path is below ``root``.
  private func call<Value: Sendable>(
    _ name: String, _ path: FilePath, to destination: FilePath? = nil, changes: Bool = false,
    _ body: @autoclosure @escaping @Sendable () throws(FileSystemError) -> Value
  ) throws(FileSystemError) -> Value {
    guard path.starts(with: root) else { return try body() }
    let result = TimeLimitedCall.run(within: changes ? changeLimit : lookLimit) {
      Result(catching: body)
    }
    guard let result else {
      throw FileSystemError(call: name, path: path, destination: destination, errno: .timedOut)
    }
    return try result.get()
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
    _ = try? call("close", file.path, base.close(file))
  }

  public func status(of file: OpenFile) throws(FileSystemError) -> FileStatus {
    try call("fstat", file.path, base.status(of: file))
  }

  public func status(at path: FilePath) throws(FileSystemError) -> FileStatus {
    try call("lstat", path, base.status(at: path))
  }

  public func protection(of path: FilePath) -> FileProtection? {
    try? call("statx", path, base.protection(of: path))
  }

  public func read(from file: OpenFile, upTo count: Int) throws(FileSystemError) -> [UInt8] {
    try call("read", file.path, base.read(from: file, upTo: count))
  }

  public func write(_ bytes: ArraySlice<UInt8>, to file: OpenFile) throws(FileSystemError) -> Int {
    try call("write", file.path, changes: true, base.write(bytes, to: file))
  }

  public func synchronize(_ file: OpenFile) throws(FileSystemError) {
    try call("fsync", file.path, changes: true, base.synchronize(file))
  }

  public func setOwner(of file: OpenFile, user: UInt32, group: UInt32) throws(FileSystemError) {
    try call("fchown", file.path, changes: true, base.setOwner(of: file, user: user, group: group))
  }

  public func setPermissions(of file: OpenFile, to permissions: UInt32) throws(FileSystemError) {
    try call("fchmod", file.path, changes: true, base.setPermissions(of: file, to: permissions))
  }

  public func value(
    of attribute: ExtendedAttribute, in file: OpenFile
  ) throws(FileSystemError) -> [UInt8]? {
    try call("fgetxattr", file.path, base.value(of: attribute, in: file))
  }

  public func set(
    _ attribute: ExtendedAttribute, to value: [UInt8], in file: OpenFile
  ) throws(FileSystemError) {
    try call("fsetxattr", file.path, changes: true, base.set(attribute, to: value, in: file))
  }

  public func remove(_ attribute: ExtendedAttribute, from file: OpenFile) throws(FileSystemError) {
    try call("fremovexattr", file.path, changes: true, base.remove(attribute, from: file))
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
    try call("flock", file.path, base.tryLock(file, shared: shared))
  }

  public func resetTimes(of path: FilePath) throws(FileSystemError) {
    try call("utime", path, changes: true, base.resetTimes(of: path))
  }
}
