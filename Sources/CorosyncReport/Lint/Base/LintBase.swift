import CorosyncConf
import CorosyncStore
import Glibc
import Synchronization
import SystemPackage

/// The former contents with which the linted files are compared: a file, or a revision of git.
final class LintBase: Sendable {
  private let name: String

  /// The content of the file with that name; nil if the name is a revision.
  private let fileContent: [UInt8]?

  /// The revision in each repository that has linted files, by the repository's top folder.
  private let revisions = Mutex<[FilePath: Result<GitRevision, InputError>]>([:])

  /// Reads the text as the path of a file if there is one, or else as a revision.
  init(_ text: String) throws {
    name = text
    // A branch may have the name of a folder.
    let bytes = access("\(text)/", F_OK) == 0 ? nil : try InputReader.readIfPresent(text)
    fileContent = try bytes.map { try InputReader.withinLimit($0, of: text) }
  }

  /// Throws if some of the files can't be compared with this base.
  func requireFitting(_ files: [String]) throws(InputError) {
    if fileContent != nil, files.count > 1 {
      throw InputError(
        "--base with a file takes one file to lint; give a revision instead", isWrongUsage: true)
    }
    if fileContent == nil, files.contains("-") {
      throw InputError(
        "--base with a revision does not go with -; give a file instead", isWrongUsage: true)
    }
  }

  /// Returns the source of a file with its former content; it has none if the file is new.
  func source(_ file: String, identity: String, bytes: [UInt8]) throws(InputError) -> LintSource {
    if let fileContent {
      return LintSource(name: file, identity: identity, bytes: bytes, base: fileContent)
    }
    // For a symbolic link git has only the path to which it leads, and not the content there.
    let path = (try? BoundedFileSystem().resolve(FilePath(file))) ?? FilePath(file)
    let folder = try? BoundedFileSystem().resolve(
      FilePath(".").pushing(FilePath(file)).removingLastComponent())
    let named = folder?.appending(FilePath(file).lastComponent?.string ?? "") ?? path
    do throws(InputError) {
      let repository = try GitRepository(around: path)
      let revision = try revisions.withLock { known in
        let found =
          known[repository.top]
          ?? Result { () throws(InputError) in try GitRevision(name, in: repository) }
        known[repository.top] = found
        return found
      }.get()
      let former = try revision.contents(of: path, named: named, now: bytes)
      var source = LintSource(name: file, identity: identity, bytes: bytes, base: former?.base)
      source.target = former?.target
      return source
    } catch {
      throw InputError("cannot read \"\(escaped(name))\" for \"\(escaped(file))\": \(error)")
    }
  }
}
