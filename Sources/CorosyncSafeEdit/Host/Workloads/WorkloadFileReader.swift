import CorosyncStore
import SystemPackage

/// Reads the files of other programs; one that can't be read in time counts as missing.
struct WorkloadFileReader {
  /// The folder that stands for `/`.
  var root = ""

  func bytes(of path: String) -> [UInt8]? { try? FileReader.readInTime(root + path) }

  func lines(of path: String) -> [Substring] {
    String(decoding: bytes(of: path) ?? [], as: UTF8.self).split(whereSeparator: \.isNewline)
  }

  func exists(_ path: String) -> Bool {
    (try? BoundedFileSystem().status(at: FilePath(root + path))) != nil
  }

  /// Returns the names in a folder, sorted.
  func names(in path: String) -> [String] {
    ((try? BoundedFileSystem().names(in: FilePath(root + path))) ?? []).map(\.string).sorted()
  }
}
