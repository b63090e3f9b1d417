import Glibc
import SystemPackage

extension FileReader {
  /// Reads a file that the user names; gives up after 5 seconds below `/etc/pve`, because pmxcfs
  /// can hang.
  ///
  /// Throws `Errno` as ``read(_:limit:)`` does, and ``FileSystemError`` when the time
  /// is over.
  package static func readInTime(_ path: String) throws -> [UInt8] {
    guard isOnPmxcfs(path) else { return try read(path) }
    guard let result = TimeLimitedCall.read(below: Pmxcfs().root, { Result { try read(path) } })
    else {
      throw FileSystemError(call: "read", path: FilePath(path), errno: .timedOut)
    }
    return try result.get()
  }

  private static func isOnPmxcfs(_ path: String) -> Bool {
    let whole = path.hasPrefix("/") ? path : "\(workingDirectory)/\(path)"
    // The quick test comes first, because normalizing a path costs more than reading a small file.
    return strstr(whole, "/pve") != nil
      && FilePath(whole).lexicallyNormalized().starts(with: Pmxcfs().root)
  }

  /// The current directory from the kernel, which does not ask the file system; empty if there is
  /// none.
  private static var workingDirectory: String {
    guard let path = getcwd(nil, 0) else { return "" }
    defer { free(path) }
    return String(cString: path)
  }
}
