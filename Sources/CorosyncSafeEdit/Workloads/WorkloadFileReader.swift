import CorosyncConf
import CorosyncStore
import SystemPackage

/// Reads the files of other programs, and collects the reads that fail.
///
/// A missing file is no failure. An unreadable one looks like a missing one, so whoever bases a
/// decision on the results must also look at ``failures``.
final class WorkloadFileReader {
  /// The folder that stands for `/`.
  private let root: String

  /// The reads that have failed so far, one escaped clause each.
  private(set) var failures: [String] = []

  /// Returns the answer of the machine's running Pacemaker.
  let askPacemaker: (PacemakerQuery) -> Result<[UInt8], PacemakerQuery.Failure>

  init(
    root: String = "",
    askPacemaker: @escaping (PacemakerQuery) -> Result<[UInt8], PacemakerQuery.Failure> = { query in
      Result { () throws(PacemakerQuery.Failure) in try query.ask() }
    }
  ) {
    self.root = root
    self.askPacemaker = askPacemaker
  }

  func bytes(of path: String) -> [UInt8]? { read(path, with: FileReader.readInTime) }

  /// Reads a large file, which must not be on pmxcfs because there is no timeout.
  func bytes(of path: String, limit: Int) -> [UInt8]? {
    read(path) { try FileReader.read($0, limit: limit) }
  }

  func lines(of path: String) -> [Substring] {
    String(decoding: bytes(of: path) ?? [], as: UTF8.self).split(whereSeparator: \.isNewline)
  }

  /// Returns the `NAME=value` lines of files, without quotes; the last assignment wins.
  func variables(in paths: [String]) -> [String: String] {
    var values: [String: String] = [:]
    for line in paths.flatMap(lines(of:)) {
      guard let match = line.wholeMatch(of: /\s*(?:export\s+)?(\w+)\s*=\s*(.*?)\s*/) else {
        continue
      }
      let (_, name, value) = match.output
      values[String(name)] = value.filter { $0 != "\"" && $0 != "'" }
    }
    return values
  }

  func exists(_ path: String) -> Bool {
    read(path) { try BoundedFileSystem().status(at: FilePath($0)) } != nil
  }

  /// Returns false for a symbolic link too.
  func isDirectory(_ path: String) -> Bool {
    read(path) { try BoundedFileSystem().status(at: FilePath($0)) }?.kind == .directory
  }

  /// Returns the time since 1970 of the last change of a file; nil if it is missing.
  func changeTime(of path: String) -> Duration? { statusChangeTime(of: root + path) }

  /// Returns the names in a folder, sorted.
  func names(in path: String) -> [String] {
    let names = read(path) { try BoundedFileSystem().names(in: FilePath($0)) }
    return (names ?? []).map(\.string).sorted()
  }

  /// Records that a file or a setting could not be read or parsed.
  func recordFailure(of subject: String, _ reason: String) {
    let failure = Self.failure(of: escaped(subject), escaped(reason))
    if !failures.contains(failure) { failures.append(failure) }
  }

  /// Returns the clause for a failed read, from escaped parts.
  static func failure(of subject: String, _ reason: String) -> String {
    "cannot read \(subject) (\(reason))"
  }

  private func read<Value>(_ path: String, with call: (String) throws -> Value) -> Value? {
    do {
      return try call(root + path)
    } catch {
      let code = (error as? FileSystemError)?.errno ?? error as? Errno
      if code != .noSuchFileOrDirectory, code != .notDirectory {
        recordFailure(of: path, code?.description ?? "\(error)")
      }
      return nil
    }
  }
}
