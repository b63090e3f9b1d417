import SystemPackage

extension FileReader {
  /// Reads a file that the user names; gives up after 5 seconds below `/etc/pve`, because pmxcfs
  /// can hang.
  ///
  /// Throws `Errno` as ``read(_:limit:)`` does, and ``FileSystemError`` when the time
  /// is over.
  package static func readInTime(_ path: String) throws -> [UInt8] {
    let file = FilePath(path)
    guard file.absolute(ifBelow: PmxcfsProbe.root) != nil else { return try read(path) }
    guard !PmxcfsProbe.hangs(at: file),
      let result = TimeLimitedCall.read(below: PmxcfsProbe.root, { Result { try read(path) } })
    else { throw FileSystemError(call: "read", path: file, errno: .timedOut) }
    return try result.get()
  }
}
