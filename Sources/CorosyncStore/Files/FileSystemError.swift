public import SystemPackage

/// A failed call to the operating system.
public struct FileSystemError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The name of the call, such as `open`, `fsync` or `rename`.
  public let call: String

  /// The path that was given to the call.
  public let path: FilePath

  /// The second path of a `rename`; nil for other calls.
  public let destination: FilePath?

  /// The error that the call returned.
  public let errno: Errno

  /// True if the call has failed with `EBUSY` first, and in this way when it was repeated.
  var followsBusyAttempt = false

  /// Creates the error of a failed call.
  public init(call: String, path: FilePath, destination: FilePath? = nil, errno: Errno) {
    self.call = call
    self.path = path
    self.destination = destination
    self.errno = errno
  }

  /// The call, the paths and the reason, in one clause.
  public var description: String {
    if isOfDeadFileSystem {
      let reason = errno == .timedOut ? "does not respond" : "is disconnected"
      // A restart of pmxcfs can spread the hang, and only `doctor` knows if it would.
      return
        "\(quoted(path)) is not accessible, because its file system \(reason); on Proxmox VE, "
        + "run: corosync-edit doctor"
    }
    // `realpath` is the first call for every file, so a missing file is reported here.
    if call == "realpath" {
      if errno == .noSuchFileOrDirectory { return "no such file: \(quoted(path))" }
      return "cannot find \(quoted(path)): \(errno.explained)"
    }
    let target = destination.map { " to \(quoted($0))" } ?? ""
    return "cannot \(call) \(quoted(path))\(target): \(errno.explained)\(advice)"
  }

  /// True if the program that provides the file system hangs or has ended, as pmxcfs can.
  ///
  /// The files are still there, and can be used again when that program is back.
  package var isOfDeadFileSystem: Bool { errno == .timedOut || errno == .socketNotConnected }

  /// The command that shows more about a disk or the memory, as the end of a clause.
  ///
  /// Empty for other errors.
  private var advice: String {
    switch errno {
    case .noSpace: "; \"df -h\" and \"df -i\" show what is full"
    case .noMemory: "; \"free -m\" shows how much is left"
    case .readOnlyFileSystem: "; \"findmnt -O ro\" lists what is read-only"
    default: ""
    }
  }
}

/// Makes a call; returns nil instead of throwing if it fails with this error.
@discardableResult
package func tolerating<Value>(
  _ code: Errno, _ call: @autoclosure () throws(FileSystemError) -> Value
) throws(FileSystemError) -> Value? {
  do {
    return try call()
  } catch {
    guard error.errno == code else { throw error }
    return nil
  }
}

extension Errno {
  /// The system's text for the error with its name, such as `no space left on device (ENOSPC)`.
  var explained: String {
    let text = description
    let lowered = text.prefix(1).lowercased() + text.dropFirst()
    return "\(lowered) (\(Self.names[self] ?? "errno \(rawValue)"))"
  }

  /// The names of the errors that file calls return; the C library has them only since glibc 2.32.
  private static let names: [Errno: String] = [
    .notPermitted: "EPERM", .noSuchFileOrDirectory: "ENOENT", .interrupted: "EINTR",
    .ioError: "EIO", .noSuchAddressOrDevice: "ENXIO", .badFileDescriptor: "EBADF",
    .noMemory: "ENOMEM", .permissionDenied: "EACCES", .resourceBusy: "EBUSY",
    .fileExists: "EEXIST", .improperLink: "EXDEV", .notDirectory: "ENOTDIR",
    .isDirectory: "EISDIR", .invalidArgument: "EINVAL", .tooManyOpenFilesInSystem: "ENFILE",
    .tooManyOpenFiles: "EMFILE", .textFileBusy: "ETXTBSY", .fileTooLarge: "EFBIG",
    .noSpace: "ENOSPC", .readOnlyFileSystem: "EROFS", .tooManyLinks: "EMLINK",
    .resourceTemporarilyUnavailable: "EAGAIN", .tooManySymbolicLinkLevels: "ELOOP",
    .fileNameTooLong: "ENAMETOOLONG", .directoryNotEmpty: "ENOTEMPTY",
    .diskQuotaExceeded: "EDQUOT", .staleNFSFileHandle: "ESTALE", .notSupported: "ENOTSUP",
    .noFunction: "ENOSYS", .noLocks: "ENOLCK", .timedOut: "ETIMEDOUT",
  ]
}
