import CorosyncStore
import Glibc
import SystemPackage

/// Reads the files of the network configuration, each only once.
struct NetworkFileReader {
  struct File {
    let path: FilePath

    /// The lines without comments.
    let lines: [Substring]

    var name: String { path.lastComponent?.string ?? "" }
  }

  private static let sizeLimit = 4 << 20
  private static let countLimit = 10_000

  /// The directory that stands for `/`.
  private let root: String
  private var seen: Set<FilePath> = []

  init(root: String) { self.root = root }

  /// Returns the regular files that match a shell pattern, and that were not returned before.
  mutating func files(matching pattern: FilePath) throws -> [File] {
    try paths(matching: pattern).compactMap { path in
      guard seen.insert(path).inserted, try type(of: path) == S_IFREG else { return nil }
      guard seen.count <= Self.countLimit else { throw Errno.tooManyOpenFiles }
      let bytes = try FileReader.read(root + path.string, limit: Self.sizeLimit)
      let lines = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
        .filter { !$0.hasPrefix(";") }.map { line in line.prefix { $0 != "#" } }
      return File(path: path, lines: lines)
    }
  }

  private func paths(matching pattern: FilePath) throws -> [FilePath] {
    var paths: [FilePath] = ["/"]
    for part in pattern.components {
      guard part.string.contains(where: "*?[".contains) else {
        paths = paths.map { $0.appending(part) }
        continue
      }
      paths = try paths.filter { try type(of: $0) == S_IFDIR }.flatMap { directory in
        try LocalFileSystem().names(in: FilePath(root + directory.string)).map(\.string).sorted()
          .filter { fnmatch(part.string, $0, FNM_PERIOD) == 0 }.map { directory.appending($0) }
      }
    }
    return paths
  }

  /// Returns the type of the file behind any symbolic links; nil if there is none.
  private func type(of path: FilePath) throws(Errno) -> mode_t? {
    var status = stat()
    if stat(root + path.string, &status) == 0 { return status.st_mode & S_IFMT }
    guard errno == ENOENT || errno == ENOTDIR else { throw Errno(rawValue: errno) }
    return nil
  }
}
