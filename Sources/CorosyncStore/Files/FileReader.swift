package import SystemPackage

/// Reading of whole files.
package enum FileReader {
  /// Returns the bytes of a file; throws `Errno`, which is `EFBIG` if it is longer than `limit`.
  package static func read(
    _ path: String, limit: Int = ConfigurationFile.sizeLimit
  ) throws -> [UInt8] {
    try read(at: FilePath(path), limit: limit)
  }

  static func read(at path: FilePath, limit: Int = ConfigurationFile.sizeLimit) throws -> [UInt8] {
    let file = try FileDescriptor.open(path, .readOnly, options: .closeOnExec)
    return try file.closeAfter { try read(file, limit: limit) }
  }

  /// Returns the remaining bytes of an open file; throws `Errno` as for a path.
  package static func read(
    _ file: FileDescriptor, limit: Int = ConfigurationFile.sizeLimit
  ) throws -> [UInt8] {
    // The size is only a hint: pipes and the files in /proc report none, and a file can grow.
    let size = Int(clamping: try file.stat().size)
    var bytes = try file.read(upTo: min(size, limit))
    while true {
      let next = try file.read(upTo: 1 << 14)
      if next.isEmpty { return bytes }
      bytes += next
      guard bytes.count <= limit else { throw Errno.fileTooLarge }
    }
  }
}

extension FileDescriptor {
  /// Returns the bytes of one read(2); empty at the end of the file.
  fileprivate func read(upTo limit: Int) throws -> [UInt8] {
    guard limit > 0 else { return [] }
    return try [UInt8](unsafeUninitializedCapacity: limit) { buffer, count in
      count = try read(into: UnsafeMutableRawBufferPointer(start: buffer.baseAddress, count: limit))
    }
  }
}
