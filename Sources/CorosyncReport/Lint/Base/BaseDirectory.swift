import CorosyncConf
import Glibc
import SystemPackage

/// A directory with the former versions of the linted files, such as an earlier rendering.
struct BaseDirectory: Sendable {
  /// The linted files, without those in this directory.
  let files: [String]

  /// The former version of each linted file that has one at the corresponding path.
  private let counterparts: [String: FilePath]
  private let removed: RemovedFiles

  /// Pairs the files that were found at `paths` with those of the directory.
  init(_ name: String, for found: [String], at paths: [String], settings: LintSettingsFinder) throws
  {
    let directory = settings.absolute(FilePath(name: name))
    let roots = Set(paths.map { settings.absolute(FilePath(name: $0)) })
    if roots.contains(where: { $0.starts(with: directory) }) {
      throw InputError(
        "the files to lint are inside the --base directory; give two separate directories",
        isWrongUsage: true)
    }
    files = found.filter { !settings.absolute(FilePath(name: $0)).starts(with: directory) }
    var counterparts: [String: FilePath] = [:]
    for file in files {
      counterparts[file] = Self.counterpart(
        of: settings.absolute(FilePath(name: file)), below: roots, in: directory)
    }
    self.counterparts = counterparts
    var removed = RemovedFiles()
    if counterparts.count < files.count {
      let paired = Set(counterparts.values.map(\.name))
      let search = ConfigurationFileSearch(
        [directory.name], settings: settings, scope: .everything)
      for path in search.files where !paired.contains(path) {
        removed.add(path, try InputReader.content(of: path))
      }
    }
    self.removed = removed
  }

  /// Returns the former content of a file; nil if the file is new.
  func content(of file: String, now bytes: [UInt8]) throws -> [UInt8]? {
    let path = counterparts[file]?.name ?? removed.formerPath(of: bytes)
    return try path.map(InputReader.content)
  }

  /// Returns the file in `directory` whose relative path is the longest ending of `file`.
  ///
  /// The ending includes all that lies below the command line's path, so that the file of a new
  /// cluster is not paired with another `corosync.conf`.
  private static func counterpart(
    of file: FilePath, below roots: Set<FilePath>, in directory: FilePath
  ) -> FilePath? {
    var skipped = FilePath("/")
    var ending = Array(file.components)[...]
    while let first = ending.first {
      let candidate = directory.appending(ending)
      // A file that is there but inaccessible is reported when it is read.
      if candidate.withPlatformString({ access($0, F_OK) }) == 0 || errno == EACCES {
        return candidate
      }
      if roots.contains(skipped) { break }
      skipped.append(first)
      ending.removeFirst()
    }
    return nil
  }
}
