import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// Reads the files of the network configuration, each only once.
struct NetworkFileReader {
  struct File {
    let path: FilePath

    /// The lines without comments.
    let lines: [Substring]

    /// The indices of the ``lines`` that have lost a comment.
    let commentedLines: Set<Int>

    /// True if only the owner has access to the file.
    let isPrivate: Bool

    var name: String { path.lastComponent?.string ?? "" }
  }

  /// A file or directory that can't be read.
  struct Failure: Error, Hashable, CustomStringConvertible {
    let path: FilePath
    let reason: String

    var description: String {
      WorkloadFileReader.failure(of: escaped(path.string), escaped(reason))
    }
  }

  private static let sizeLimit = 4 << 20
  private static let countLimit = 10_000

  /// The directory that stands for `/`.
  private let root: String
  private var seen: Set<FilePath> = []

  init(root: String) { self.root = root }

  /// Returns the regular files that match a shell pattern, and that were not returned before.
  ///
  /// `isWanted` chooses among them by name.
  mutating func files(matching pattern: FilePath, where isWanted: (String) -> Bool = { _ in true })
    throws -> [File]
  {
    try paths(matching: pattern).compactMap { path in
      guard isWanted(path.lastComponent?.string ?? ""), seen.insert(path).inserted,
        let mode = try mode(of: path), mode & S_IFMT == S_IFREG
      else { return nil }
      guard seen.count <= Self.countLimit else {
        throw Failure(path: path, reason: "more than \(Self.countLimit) files")
      }
      let bytes = try reading(path) { try FileReader.read($0, limit: Self.sizeLimit) }
      let written = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
        .filter { !$0.hasPrefix(";") }
      return File(
        path: path, lines: written.map { line in line.prefix { $0 != "#" } },
        commentedLines: Set(written.indices.filter { written[$0].contains("#") }),
        isPrivate: mode & (S_IRWXG | S_IRWXO) == 0)
    }
  }

  func exists(_ path: FilePath) throws(Failure) -> Bool { try mode(of: path) != nil }

  private func paths(matching pattern: FilePath) throws -> [FilePath] {
    var paths: [FilePath] = ["/"]
    for part in pattern.components {
      guard part.string.contains(where: "*?[".contains) else {
        paths = paths.map { $0.appending(part) }
        continue
      }
      paths = try paths.filter(isDirectory).flatMap { directory in
        try reading(directory) { try LocalFileSystem().names(in: FilePath($0)) }
          .map(\.string).sorted()
          .filter { fnmatch(part.string, $0, FNM_PERIOD) == 0 }.map { directory.appending($0) }
      }
    }
    return paths
  }

  private func isDirectory(_ path: FilePath) throws(Failure) -> Bool {
    try mode(of: path).map { $0 & S_IFMT } == S_IFDIR
  }

  /// Returns the type and permissions of the file behind any symbolic links; nil if there is none.
  private func mode(of path: FilePath) throws(Failure) -> mode_t? {
    var status = stat()
    if stat(root + path.string, &status) == 0 { return status.st_mode }
    let code = Errno(rawValue: errno)
    if code == .noSuchFileOrDirectory || code == .notDirectory { return nil }
    throw Failure(path: path, reason: code.description)
  }

  private func reading<Value>(_ path: FilePath, with call: (String) throws -> Value) throws(Failure)
    -> Value
  {
    do {
      return try call(root + path.string)
    } catch {
      throw Failure(
        path: path, reason: (error as? FileSystemError)?.errno.description ?? "\(error)")
    }
  }
}
