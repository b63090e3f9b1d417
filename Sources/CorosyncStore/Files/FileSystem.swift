public import SystemPackage

/// The calls to the operating system that the store makes, and no others.
///
/// Each function is one call to the C library, repeated if a signal interrupts it, so that tests
/// can make any of them fail. The real implementation is ``LocalFileSystem``.
public protocol FileSystem: Sendable {
  /// Returns this file system bound to a directory that is held open (openat(2)).
  ///
  /// Calls that open, inspect, rename, remove or list files then use the open directory, even if
  /// another directory is moved to its path.
  ///
  /// - Parameter folder: The directory, opened for ``OpenPurpose/folder``.
  /// - Returns: The file system for this directory, which works as long as the directory is open.
  func staying(in folder: OpenFile) -> Self

  /// Opens `path` (open(2)).
  func open(_ path: FilePath, for purpose: OpenPurpose) throws(FileSystemError) -> OpenFile

  /// Closes a file and drops its lock (close(2)); errors are ignored, because fsync(2) has reported
  /// those that matter.
  func close(_ file: OpenFile)

  /// The status of an open file (fstat(2)).
  func status(of file: OpenFile) throws(FileSystemError) -> FileStatus

  /// The status of the file at `path`; for a symbolic link that of the link itself (lstat(2)).
  func status(at path: FilePath) throws(FileSystemError) -> FileStatus

  /// The protection of the file or directory at `path` against changes (statx(2)).
  ///
  /// Nil if there is none or if it can't be determined.
  func protection(of path: FilePath) -> FileProtection?

  /// Reads at most `count` bytes; the result is empty at the end of the file (read(2)).
  func read(from file: OpenFile, upTo count: Int) throws(FileSystemError) -> [UInt8]

  /// Writes a first part of `bytes`, and returns its length (write(2)).
  func write(_ bytes: ArraySlice<UInt8>, to file: OpenFile) throws(FileSystemError) -> Int

  /// Waits until the content of a file, or the names in a directory, are on disk (fsync(2)).
  func synchronize(_ file: OpenFile) throws(FileSystemError)

  /// Sets the owner and the group of a file (fchown(2)).
  func setOwner(of file: OpenFile, user: UInt32, group: UInt32) throws(FileSystemError)

  /// Sets the permission bits of a file (fchmod(2)).
  func setPermissions(of file: OpenFile, to permissions: UInt32) throws(FileSystemError)

  /// The value of an attribute; nil if the file or its file system does not have it (fgetxattr(2)).
  func value(of attribute: ExtendedAttribute, in file: OpenFile) throws(FileSystemError) -> [UInt8]?

  /// Sets an attribute (fsetxattr(2)).
  func set(
    _ attribute: ExtendedAttribute, to value: [UInt8], in file: OpenFile
  ) throws(FileSystemError)

  /// Removes an attribute; no error if it is missing or not supported (fremovexattr(2)).
  func remove(_ attribute: ExtendedAttribute, from file: OpenFile) throws(FileSystemError)

  /// Moves `path` to `destination`, and replaces a file that is there (rename(2)).
  func rename(_ path: FilePath, to destination: FilePath) throws(FileSystemError)

  /// Moves `path` to `destination`; throws `EEXIST` if something is there (renameat2(2)).
  func place(_ path: FilePath, at destination: FilePath) throws(FileSystemError)

  /// Removes the name of a file (unlink(2)).
  func removeFile(_ path: FilePath) throws(FileSystemError)

  /// Creates a directory (mkdir(2)).
  func makeDirectory(_ path: FilePath, permissions: UInt32) throws(FileSystemError)

  /// Removes an empty directory (rmdir(2)).
  func removeDirectory(_ path: FilePath) throws(FileSystemError)

  /// The names in a directory, without `.` and `..`, in any order (opendir(3), readdir(3)).
  func names(in directory: FilePath) throws(FileSystemError) -> [FilePath.Component]

  /// The absolute path without symbolic links, `.` and `..` (realpath(3)).
  ///
  /// Throws `ENOENT` if nothing is there, and `ELOOP` for a loop of symbolic links.
  func resolve(_ path: FilePath) throws(FileSystemError) -> FilePath

  /// Tries to lock a file without waiting; returns false if another open file has a lock
  /// (flock(2)).
  func tryLock(_ file: OpenFile, shared: Bool) throws(FileSystemError) -> Bool

  /// Sets both times of `path` to 1970 (utime(2)), which asks pmxcfs to check if a lock has
  /// expired.
  func resetTimes(of path: FilePath) throws(FileSystemError)
}

/// Operations on whole files and directories, which need several calls.
extension FileSystem {
  /// Reads everything from the current position to the end; nil if that is more than `limit` bytes.
  func rest(
    of file: OpenFile, limit: Int, expecting size: Int64
  ) throws(FileSystemError) -> [UInt8]? {
    var bytes: [UInt8] = []
    // The first read asks for one byte more than is expected or allowed, to notice a longer file.
    let pageSize = 4096
    let expected = max(size, Int64(pageSize - 1))
    var wanted = Int(clamping: min(expected, Int64(limit))) + 1
    while true {
      let part = try read(from: file, upTo: wanted)
      if part.isEmpty { return bytes }
      // The first part is usually the only one, and is taken without a copy.
      if bytes.isEmpty { bytes = part } else { bytes += part }
      if bytes.count > limit { return nil }
      wanted = max(wanted - part.count, pageSize)
    }
  }

  /// The content of a regular file; nil if it is larger than `limit` bytes.
  func content(of path: FilePath, limit: Int) throws(FileSystemError) -> [UInt8]? {
    let file = try open(path, for: .reading)
    defer { close(file) }
    let status = try status(of: file)
    // A pipe at this path would look like an empty file.
    guard status.kind == .regular else {
      throw FileSystemError(call: "read", path: path, errno: .noSuchAddressOrDevice)
    }
    return try rest(of: file, limit: limit, expecting: status.size)
  }

  func writeAll(_ bytes: [UInt8], to file: OpenFile) throws(FileSystemError) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = try write(rest, to: file)
      // A regular file takes at least one byte or gives an error. If a file does neither, this
      // check prevents an endless loop.
      guard count > 0 else {
        throw FileSystemError(call: "write", path: file.path, errno: .ioError)
      }
      rest = rest.dropFirst(count)
    }
  }

  /// Writes a file, and waits until its content is on disk.
  func writeFile(
    _ path: FilePath, _ bytes: [UInt8], for purpose: OpenPurpose
  ) throws(FileSystemError) {
    let file = try open(path, for: purpose)
    defer { close(file) }
    try writeAll(bytes, to: file)
    try synchronize(file)
  }

  /// Waits until the names in a directory are on disk.
  package func synchronizeDirectory(_ path: FilePath) throws(FileSystemError) {
    let directory = try open(path, for: .directory)
    defer { close(directory) }
    try synchronize(directory)
  }

  /// Removes a file; returns false if there is none.
  @discardableResult
  package func removeIfPresent(_ path: FilePath) throws(FileSystemError) -> Bool {
    try tolerating(.noSuchFileOrDirectory, removeFile(path)) != nil
  }

  /// True if it is certain that nothing is at a path.
  package func isMissing(_ path: FilePath) -> Bool {
    do {
      _ = try status(at: path)
      return false
    } catch {
      return error.errno == .noSuchFileOrDirectory
    }
  }
}

/// A file or directory that a ``FileSystem`` has open.
///
/// The meaning of the number depends on the file system: it is a file descriptor for
/// ``LocalFileSystem``. The value does not own the file; the code that has opened it closes it.
public struct OpenFile: Hashable, Sendable {
  /// The file system's number for the open file.
  public let number: CInt

  /// The path by which it was opened, for messages.
  public let path: FilePath

  /// Creates a value with the file system's number for an open file.
  public init(number: CInt, path: FilePath) {
    self.number = number
    self.path = path
  }
}

/// The purpose for which a file is opened, which decides the flags of open(2).
///
/// Only ``directory`` follows a symbolic link in the last component. No open file survives `exec`.
public enum OpenPurpose: Hashable, Sendable {
  /// Reading an existing file, without waiting for a writer if it is a FIFO.
  case reading
  /// Listing, locking or synchronizing an existing directory.
  case directory
  /// Working inside an existing directory; no part of its path may be a symbolic link.
  case folder
  /// Writing a new file (mode 0600); `EEXIST` if the name is taken.
  case creating
  /// Writing a new file with these permission bits; the umask of the process is applied.
  case making(permissions: UInt32)
  /// Writing a file (mode 0600) from the start; an existing file is emptied first.
  case rewriting
  /// Locking, reading and writing a file (mode 0600), which is made if it is missing.
  case locking
}

/// An extended attribute that must survive the replacement of a file (xattr(7)).
///
/// It is the file's ACL or its SELinux label.
public enum ExtendedAttribute: String, Hashable, Sendable, CaseIterable {
  /// The POSIX access control list.
  case accessControlList = "system.posix_acl_access"
  /// The SELinux label.
  case securityLabel = "security.selinux"
}
