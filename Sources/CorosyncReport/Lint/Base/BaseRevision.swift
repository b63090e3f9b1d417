import CorosyncConf
import CorosyncStore
import Synchronization
import SystemPackage

/// A git revision with the former versions of the linted files, which may be in several repositories.
final class BaseRevision: Sendable {
  private let name: String

  /// The revision in each repository that has linted files, by the repository's top directory.
  private let revisions = Mutex<[FilePath: Result<GitRevision, InputError>]>([:])

  init(_ name: String) { self.name = name }

  /// True if the revision is the checked-out commit in every repository that was read.
  var isCheckedOut: Bool {
    revisions.withLock { known in
      !known.isEmpty && known.values.allSatisfy { (try? $0.get())?.isCheckedOut == true }
    }
  }

  /// Reads the former contents of the files that are linted next, with one run of git.
  func load(_ files: ArraySlice<String>) {
    var paths: [GitRepository: [FilePath]] = [:]
    // `contents` reports the failures, for each file.
    for (path, named) in files.map(Self.paths) {
      guard let repository = try? GitRepository(around: path) else { continue }
      paths[repository, default: []] += [path, named]
    }
    for (repository, paths) in paths { try? revision(in: repository).load(paths) }
  }

  /// See ``GitRevision/contents(of:named:now:)``.
  func contents(
    of file: String, now bytes: [UInt8]
  ) throws(InputError) -> (base: [UInt8], target: [UInt8]?)? {
    let (path, named) = Self.paths(of: file)
    let found: GitRevision
    do throws(InputError) {
      found = try revision(in: GitRepository(around: path))
    } catch {
      // All files of the repository get the same text, which is then printed once.
      throw InputError("cannot read \"\(escaped(name))\": \(error)")
    }
    do throws(InputError) {
      return try found.contents(of: path, named: named, now: bytes)
    } catch {
      throw InputError("cannot read \"\(escaped(name))\" for \"\(escaped(file))\": \(error)")
    }
  }

  private func revision(in repository: GitRepository) throws(InputError) -> GitRevision {
    try revisions.withLock { known in
      let found =
        known[repository.top]
        ?? Result { () throws(InputError) in try GitRevision(name, in: repository) }
      known[repository.top] = found
      return found
    }.get()
  }

  /// The absolute paths of a file, and of the symbolic link by which it is named.
  private static func paths(of file: String) -> (path: FilePath, named: FilePath) {
    // For a symbolic link git has only the path to which it leads, and not the content there.
    let path = (try? BoundedFileSystem().resolve(FilePath(name: file))) ?? FilePath(name: file)
    let folder = try? BoundedFileSystem().resolve(
      FilePath(".").pushing(FilePath(name: file)).removingLastComponent())
    return (path, folder?.appending(FilePath(name: file).components.suffix(1)) ?? path)
  }
}
