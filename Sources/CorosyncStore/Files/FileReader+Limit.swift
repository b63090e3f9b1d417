package import SystemPackage

extension FileReader {
  /// Reads a file that the user names; gives up after 5 seconds below `/etc/pve`, because pmxcfs
  /// can hang.
  ///
  /// Throws `Errno` as ``read(_:limit:)`` does, and ``FileSystemError`` when the time
  /// is over.
  package static func readInTime(_ path: String) throws -> [UInt8] {
    try readInTime(at: FilePath(path))
  }

  /// The same for a path that need not be UTF-8.
  package static func readInTime(at file: FilePath) throws -> [UInt8] {
    guard file.absolute(ifBelow: PmxcfsProbe.root) != nil else { return try read(at: file) }
    guard !PmxcfsProbe.hangs(at: file),
      let result = TimeLimitedCall.read(below: PmxcfsProbe.root, { Result { try read(at: file) } })
    else { throw FileSystemError(call: "read", path: file, errno: .timedOut) }
    return try result.get()
  }
}
