package import SystemPackage

/// Reading of whole files.
package enum FileReader {
  /// Returns the bytes of a file; throws `Errno`, which is `EFBIG` if it is longer than `limit`.
  package static func read(
    _ path: String, limit: Int = ConfigurationFile.sizeLimit
  ) throws -> [UInt8] {
    let file = try FileDescriptor.open(FilePath(path), .readOnly, options: .closeOnExec)
    return try file.closeAfter { try read(file, limit: limit) }
  }

  /// Returns the remaining bytes of an open file; throws `Errno` as for a path.
  package static func read(
    _ file: FileDescriptor, limit: Int = ConfigurationFile.sizeLimit
  ) throws -> [UInt8] {
    let part = 1 << 14
    var bytes: [UInt8] = []
    while true {
      let next = try [UInt8](unsafeUninitializedCapacity: part) { buffer, count in
        count = try file.read(into: UnsafeMutableRawBufferPointer(buffer))
      }
      if next.isEmpty { return bytes }
      bytes += next
      guard bytes.count <= limit else { throw Errno.fileTooLarge }
    }
  }
}
