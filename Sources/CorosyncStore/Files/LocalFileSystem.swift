import CXattr
import Glibc
public import SystemPackage

/// The file system of this machine.
public struct LocalFileSystem: FileSystem {
  /// The folder that is held open; nil if all paths are used as they are.
  private var folder: OpenFile?

  /// Creates the file system of this machine.
  public init() {}

  public func staying(in folder: OpenFile) -> LocalFileSystem {
    var copy = self
    copy.folder = folder
    return copy
  }

  public func open(_ path: FilePath, for purpose: OpenPurpose) throws(FileSystemError) -> OpenFile {
    if purpose == .folder { return try openFolder(path) }
    let flags = purpose.flags | O_CLOEXEC
    let permissions = purpose.permissions
    let number = try check("open", path) {
      locate(path) { directory, name in openat(directory, name, flags, permissions) }
    }
    return OpenFile(number: number, path: path)
  }

  /// Opens a folder name by name, so that a symbolic link in the path is an error.
  private func openFolder(_ path: FilePath) throws(FileSystemError) -> OpenFile {
    let flags = __O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC
    var number = try check("open", path) { Glibc.open("/", flags) }
    for name in path.components {
      let outer = number
      defer { _ = Glibc.close(outer) }
      number = try check("open", path) {
        name.withPlatformString { openat(outer, $0, flags) }
      }
    }
    return OpenFile(number: number, path: path)
  }

  /// Calls `body` with the descriptor of a directory and the path relative to it, as openat(2)
  /// needs them.
  func locate<Value>(_ path: FilePath, _ body: (CInt, UnsafePointer<CChar>) -> Value) -> Value {
    if let folder {
      if path == folder.path { return body(folder.number, ".") }
      if let name = path.lastComponent, path.removingLastComponent() == folder.path {
        return name.withPlatformString { body(folder.number, $0) }
      }
    }
    return path.withPlatformString { body(AT_FDCWD, $0) }
  }

  public func close(_ file: OpenFile) {
    // A child process that is just being started has a copy of the open file for a moment. The lock
    // would last as long as this copy, so the lock is released before the file is closed.
    _ = flock(file.number, LOCK_UN)
    _ = Glibc.close(file.number)
  }

  public func status(of file: OpenFile) throws(FileSystemError) -> FileStatus {
    var facts = stat()
    try check("fstat", file.path) { fstat(file.number, &facts) }
    return FileStatus(facts)
  }

  public func status(at path: FilePath) throws(FileSystemError) -> FileStatus {
    var facts = stat()
    try check("lstat", path) { locate(path) { fstatat($0, $1, &facts, AT_SYMLINK_NOFOLLOW) } }
    return FileStatus(facts)
  }

  public func read(from file: OpenFile, upTo count: Int) throws(FileSystemError) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    let filled = try check("read", file.path) { Glibc.read(file.number, &bytes, count) }
    bytes.removeLast(count - filled)
    return bytes
  }

  public func write(_ bytes: ArraySlice<UInt8>, to file: OpenFile) throws(FileSystemError) -> Int {
    try check("write", file.path) {
      bytes.withUnsafeBytes { Glibc.write(file.number, $0.baseAddress, $0.count) }
    }
  }

  public func synchronize(_ file: OpenFile) throws(FileSystemError) {
    try check("fsync", file.path) { fsync(file.number) }
  }

  public func tryLock(_ file: OpenFile, shared: Bool) throws(FileSystemError) -> Bool {
    let operation = (shared ? LOCK_SH : LOCK_EX) | LOCK_NB
    let resultUnlessBusy = try tolerating(
      .wouldBlock, check("flock", file.path) { flock(file.number, operation) })
    return resultUnlessBusy != nil
  }

  /// Repeats a call while signals interrupt it; -1 becomes an error with the name of the call.
  @discardableResult
  func check<Value: FixedWidthInteger>(
    _ call: String, _ path: FilePath, to destination: FilePath? = nil, _ body: () -> Value
  ) throws(FileSystemError) -> Value {
    while true {
      let value = body()
      if value != -1 { return value }
      let code = Errno(rawValue: errno)
      guard code == .interrupted else {
        throw FileSystemError(call: call, path: path, destination: destination, errno: code)
      }
    }
  }
}

extension OpenPurpose {
  fileprivate var flags: CInt {
    switch self {
    case .reading: O_RDONLY | O_NOFOLLOW | O_NONBLOCK
    case .directory, .folder: O_RDONLY | O_DIRECTORY
    case .creating, .making: O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW
    case .rewriting: O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW
    case .locking: O_RDWR | O_CREAT | O_NOFOLLOW
    }
  }

  fileprivate var permissions: mode_t {
    if case .making(let permissions) = self { permissions } else { 0o600 }
  }
}

extension LocalFileSystem {
  public func rename(_ path: FilePath, to destination: FilePath) throws(FileSystemError) {
    try check("rename", path, to: destination) {
      locate(path) { oldDirectory, oldName in
        locate(destination) { newDirectory, newName in
          renameat(oldDirectory, oldName, newDirectory, newName)
        }
      }
    }
  }

  public func place(_ path: FilePath, at destination: FilePath) throws(FileSystemError) {
    do throws(FileSystemError) {
      try check("rename", path, to: destination) {
        locate(path) { oldDirectory, oldName in
          locate(destination) { newDirectory, newName in
            renameat2(oldDirectory, oldName, newDirectory, newName, RENAME_WITHOUT_REPLACING)
          }
        }
      }
    } catch {
      // Some file systems can't rename without replacing. There the destination is checked first,
      // which is less safe.
      guard error.errno == .invalidArgument else { throw error }
      guard (try? status(at: destination)) == nil else {
        throw FileSystemError(
          call: "rename", path: path, destination: destination, errno: .fileExists)
      }
      try rename(path, to: destination)
    }
  }

  public func removeFile(_ path: FilePath) throws(FileSystemError) {
    try check("unlink", path) { locate(path) { unlinkat($0, $1, 0) } }
  }

  public func makeDirectory(_ path: FilePath, permissions: UInt32) throws(FileSystemError) {
    try check("mkdir", path) { path.withPlatformString { mkdir($0, permissions) } }
  }

  public func removeDirectory(_ path: FilePath) throws(FileSystemError) {
    try check("rmdir", path) { path.withPlatformString { rmdir($0) } }
  }

  public func resetTimes(of path: FilePath) throws(FileSystemError) {
    var times = utimbuf(actime: 0, modtime: 0)
    try check("utime", path) { path.withPlatformString { utime($0, &times) } }
  }

  public func resolve(_ path: FilePath) throws(FileSystemError) -> FilePath {
    guard let text = path.withPlatformString({ realpath($0, nil) }) else {
      throw FileSystemError(call: "realpath", path: path, errno: Errno(rawValue: errno))
    }
    defer { free(text) }
    return FilePath(platformString: text)
  }

  public func names(in directory: FilePath) throws(FileSystemError) -> [FilePath.Component] {
    let number = try check("opendir", directory) {
      locate(directory) { openat($0, $1, O_RDONLY | O_DIRECTORY | O_CLOEXEC) }
    }
    guard let stream = fdopendir(number) else {
      defer { _ = Glibc.close(number) }
      throw FileSystemError(call: "opendir", path: directory, errno: Errno(rawValue: errno))
    }
    defer { closedir(stream) }
    var names: [FilePath.Component] = []
    while true {
      errno = 0
      guard let entry = readdir(stream) else { break }
      if let name = name(of: entry) { names.append(name) }
    }
    // readdir(3) returns a null pointer both at the end and for an error.
    guard errno == 0 else {
      throw FileSystemError(call: "readdir", path: directory, errno: Errno(rawValue: errno))
    }
    return names
  }

  /// Returns the name in a directory entry; nil for `.` and `..`.
  private func name(of entry: UnsafeMutablePointer<dirent>) -> FilePath.Component? {
    let offset = MemoryLayout<dirent>.offset(of: \.d_name) ?? 0
    let start = UnsafeRawPointer(entry).advanced(by: offset).assumingMemoryBound(to: CChar.self)
    let component = FilePath.Component(platformString: start)
    return component?.kind == .regular ? component : nil
  }

  public func setOwner(of file: OpenFile, user: UInt32, group: UInt32) throws(FileSystemError) {
    try check("fchown", file.path) { fchown(file.number, user, group) }
  }

  public func setPermissions(of file: OpenFile, to permissions: UInt32) throws(FileSystemError) {
    try check("fchmod", file.path) { fchmod(file.number, permissions) }
  }

  public func value(
    of attribute: ExtendedAttribute, in file: OpenFile
  ) throws(FileSystemError) -> [UInt8]? {
    // The kernel allows no larger value, so one call is enough.
    var value = [UInt8](repeating: 0, count: 65536)
    let capacity = value.count
    do {
      let count = try check("fgetxattr", file.path) {
        fgetxattr(file.number, attribute.rawValue, &value, capacity)
      }
      return Array(value.prefix(count))
    } catch {
      guard error.isAbsentAttribute else { throw error }
      return nil
    }
  }

  public func set(
    _ attribute: ExtendedAttribute, to value: [UInt8], in file: OpenFile
  ) throws(FileSystemError) {
    try check("fsetxattr", file.path) {
      fsetxattr(file.number, attribute.rawValue, value, value.count, 0)
    }
  }

  public func remove(_ attribute: ExtendedAttribute, from file: OpenFile) throws(FileSystemError) {
    do {
      try check("fremovexattr", file.path) { fremovexattr(file.number, attribute.rawValue) }
    } catch {
      guard error.isAbsentAttribute else { throw error }
    }
  }
}

extension FileSystemError {
  fileprivate var isAbsentAttribute: Bool {
    errno == .notSupported || errno.rawValue == ENODATA
  }
}
