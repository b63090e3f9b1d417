import Glibc

extension Document {
  /// The reason why a file could not be read.
  public struct ReadError: Error, Hashable, CustomStringConvertible {
    /// The path of the file.
    public let path: String

    /// The value of `errno`.
    public let code: Int32

    /// The error as one clause, without a full stop.
    public var description: String {
      "cannot read \"\(escaped(path))\": \(String(cString: strerror(code)))"
    }
  }

  /// The size of the largest file that is read, in bytes.
  package static let fileSizeLimit = 16 << 20

  /// Reads and parses the file at a path.
  ///
  /// Throws if the file can't be read; the code is `EFBIG` if it is larger than 16 MiB.
  public init(contentsOfFile path: String, release: Release = .newest) throws(ReadError) {
    // The system would read the path only up to a NUL, and so open another file.
    guard !path.utf8.contains(0) else { throw ReadError(path: path, code: EINVAL) }
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { throw ReadError(path: path, code: errno) }
    defer { close(file) }

    var bytes: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = Glibc.read(file, &chunk, chunk.count)
      if count == 0 { break }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { throw ReadError(path: path, code: errno) }
      bytes += chunk[..<count]
      guard bytes.count <= Self.fileSizeLimit else { throw ReadError(path: path, code: EFBIG) }
    }
    self.init(bytes, release: release)
  }
}
