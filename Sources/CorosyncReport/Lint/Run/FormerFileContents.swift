import CorosyncConf
import CorosyncStore
import SystemPackage

/// The former contents with which the linted files are compared.
enum FormerFileContents {
  case content([UInt8])
  /// A revision in the repository of each file.
  case revision(String)

  /// Reads the text as the path of a file if there is one, or else as a revision.
  init(_ text: String) throws {
    if let bytes = try InputReader.readIfPresent(text) {
      self = .content(try InputReader.withinLimit(bytes, of: text))
    } else {
      self = .revision(text)
    }
  }

  /// Throws if some of the files can't be compared with this base.
  func requireFitting(_ files: [String]) throws(InputError) {
    switch self {
    case .content where files.count > 1:
      throw InputError(
        "--base with a file takes one file to lint; give a revision instead", isWrongUsage: true)
    case .revision where files.contains("-"):
      throw InputError(
        "--base with a revision does not go with -; give a file instead", isWrongUsage: true)
    default: break
    }
  }

  /// The former content of the file at `path`; nil if the revision does not have this file.
  func content(for path: String) throws -> [UInt8]? {
    switch self {
    case .content(let bytes): bytes
    case .revision(let revision): try Self.show(revision, FilePath(path))
    }
  }

  private static func show(_ revision: String, _ path: FilePath) throws -> [UInt8]? {
    // For a symbolic link git has only the path to which it leads, and not the content there.
    let path = (try? BoundedFileSystem().resolve(path)) ?? path
    guard let name = path.lastComponent?.string else { return nil }
    let folder = path.removingLastComponent()
    if let bytes = try git(["show", "\(revision):./\(name)"], in: folder).bytes {
      return try InputReader.withinLimit(bytes, of: "\(revision):\(path)")
    }
    let check = try git(["rev-parse", "--verify", "--quiet", "\(revision)^{commit}"], in: folder)
    guard check.bytes == nil else { return nil }
    // Before the first commit HEAD names a branch that does not exist yet, and every file is new.
    if revision == "HEAD", try git(["symbolic-ref", "--quiet", "HEAD"], in: folder).bytes != nil {
      return nil
    }
    let detail = check.reason.isEmpty ? "" : " (git: \(check.reason))"
    let reason = "there is no such revision and no such file\(detail)"
    throw InputError(
      "cannot read \"\(escaped(revision))\" for \"\(escaped(path.string))\": \(reason)")
  }

  /// The output of git; nil if it failed, with the reason.
  private static func git(
    _ arguments: [String], in folder: FilePath
  ) throws -> (bytes: [UInt8]?, reason: String) {
    var git = Program("git", ["-C", folder.isEmpty ? "." : folder.string] + arguments, limit: 60)
    git.outputLimit = ConfigurationFile.sizeLimit
    do {
      let result = try git.run()
      let reason = result.errors.split(separator: "\n").first ?? ""
      return (result.isSuccess ? result.output : nil, escaped(String(reason)))
    } catch {
      throw InputError("cannot run git: \(error)")
    }
  }
}
