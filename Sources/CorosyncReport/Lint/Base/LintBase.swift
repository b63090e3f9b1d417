import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The former contents with which the linted files are compared.
enum LintBase: Sendable {
  case file([UInt8])
  case directory(BaseDirectory)
  case revision(BaseRevision)

  /// Reads the argument of `--base`; throws if it does not suit the files found at `paths`.
  init(_ text: String, for files: [String], at paths: [String], settings: LintSettingsFinder) throws
  {
    let isDirectory = !PmxcfsProbe.hangs(at: FilePath(name: text)) && access("\(text)/", F_OK) == 0
    if !isDirectory, let bytes = try InputReader.readIfPresent(text) {
      self = .file(try InputReader.withinLimit(bytes, of: text))
      guard files.count > 1 else { return }
      throw InputError(
        "--base with a file takes one file to lint; specify a revision or a directory instead",
        isWrongUsage: true)
    }
    if files.contains("-") {
      throw InputError(
        "--base with a revision or a directory can't be used with -; specify a file instead",
        isWrongUsage: true)
    }
    if isDirectory,
      !Self.isRevision(text, around: settings.absolute(FilePath(name: files.first ?? text)))
    {
      self = .directory(try BaseDirectory(text, for: files, at: paths, settings: settings))
    } else {
      self = .revision(BaseRevision(text))
    }
  }

  /// True if the name of a directory is also that of a branch, which then takes precedence.
  private static func isRevision(_ name: String, around file: FilePath) -> Bool {
    // Without git or without a repository, the directory is all that can be meant.
    guard !name.hasSuffix("/"), !name.hasPrefix("/"), !name.hasPrefix("."),
      let repository = try? GitRepository(around: file)
    else { return false }
    return [name, "origin/\(name)"].contains { (try? repository.commit($0)) != nil }
  }

  /// Returns a source with its former content; it has none if the file is new.
  func completing(_ source: LintSource) throws -> LintSource {
    var former: (base: [UInt8], target: [UInt8]?)?
    switch self {
    case .file(let bytes): former = (bytes, nil)
    case .directory(let directory):
      former = try directory.content(of: source.name, now: source.bytes).map { ($0, nil) }
    case .revision(let revision): former = try revision.contents(of: source.name, now: source.bytes)
    }
    let changed = [former?.base, former?.target].compactMap(\.self).filter { $0 != source.bytes }
    guard changed.allSatisfy(Self.isText) else {
      throw InputError(
        "the base version of \"\(escaped(source.name))\" is not text, so the change can't be "
          + "checked; if it is encrypted, unlock the repository first")
    }
    var completed = LintSource(
      name: source.name, identity: source.identity, bytes: source.bytes, base: former?.base)
    completed.target = former?.target
    completed.isNew = former == nil
    return completed
  }

  /// True for text in any encoding, and for a configuration with stray NUL bytes.
  private static func isText(_ bytes: [UInt8]) -> Bool {
    let hasNUL = bytes.firstIndex(of: 0, in: bytes.indices) != nil
    return !hasNUL || bytes.filter { $0 != 0 }[...].includes("totem")
  }
}
