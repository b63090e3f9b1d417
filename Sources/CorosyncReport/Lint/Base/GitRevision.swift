import CorosyncConf
import CorosyncStore
import Synchronization
import SystemPackage

/// The files of a repository at the commit from which a change starts.
///
/// As for `git diff`, `A...B` means the merge base of A and B, and `A..B` means A itself. A single
/// revision is `A...HEAD`. The new contents are always the files that are checked out.
final class GitRevision: Sendable {
  private let repository: GitRepository
  private let blobs: GitBlobReader

  /// The ids of the files at the start of the change, by their paths.
  private let files: [String: String]

  /// The ids of the files in the branch into which the change goes; empty if that has not moved on.
  private let targetFiles: [String: String]

  /// The ids of the symbolic links at the start of the change, by their paths.
  private let links: [String: String]

  /// True if the change starts at the commit at which it ends.
  let isCheckedOut: Bool

  /// The files of the commit that the working tree lacks; nil until they are first needed.
  private let removed = Mutex<Result<RemovedFiles, InputError>?>(nil)

  /// Finds the commit; throws an error that says what to fetch if the repository lacks it.
  init(_ text: String, in repository: GitRepository) throws(InputError) {
    self.repository = repository
    blobs = GitBlobReader(repository)
    let range = Self.sides(of: text)
    // Before the first commit HEAD names a branch that does not exist yet, and every file is new.
    if range.from == "HEAD", range.to == "HEAD", try repository.commit("HEAD") == nil {
      files = [:]
      targetFiles = [:]
      links = [:]
      isCheckedOut = false
      return
    }
    // In `A...B`, A is the branch into which the change goes, and B the end of the change.
    let target = try Self.commit(range.from, in: repository)
    let end = try Self.commit(range.to, in: repository)
    if range.to != "HEAD" {
      let isInWorkingTree = try repository.run("merge-base", "--is-ancestor", end, "HEAD").isSuccess
      guard isInWorkingTree else {
        throw InputError(
          "lint reads the working tree, which is not at \"\(escaped(range.to))\"; run: "
            + "\(command: "git checkout \(range.to)")")
      }
    }
    let start = range.hasTwoDots ? target : try Self.mergeBase(target, end, in: repository)
    isCheckedOut = start == end
    (files, links) = try repository.tree(of: start)
    targetFiles = start == target ? [:] : try repository.tree(of: target).files
  }

  /// Reads in advance what ``contents(of:named:now:)`` needs for the files at some absolute paths.
  func load(_ paths: [FilePath]) {
    let wanted = paths.flatMap { path -> [GitBlob] in
      var path = path
      guard path.removePrefix(repository.top) else { return [] }
      let name = path.name
      let versions = [files, targetFiles].compactMap { $0[name] }.map {
        GitBlob(id: $0, path: name)
      }
      return versions + (links[name].map { [GitBlob(id: $0, path: nil)] } ?? [])
    }
    blobs.load(wanted)
  }

  /// Returns the former content of the file at an absolute path; nil if the file is new.
  ///
  /// `target` is the file's content in the branch into which the change goes, if it was changed both
  /// there and here. `name` is the symbolic link that leads to the file, or else its path.
  func contents(
    of path: FilePath, named name: FilePath, now bytes: [UInt8]
  ) throws(InputError) -> (base: [UInt8], target: [UInt8]?)? {
    guard let former = try formerVersion(of: path, named: name, now: bytes) else { return nil }
    let isChangedHere = former.content != bytes
    guard isChangedHere, let idInTarget = targetFiles[former.path], idInTarget != former.id else {
      return (former.content, nil)
    }
    return (former.content, try content(idInTarget, of: former.path))
  }

  /// Finds a file in the commit by its name, by its path, or else as a file that has been moved.
  private func formerVersion(
    of path: FilePath, named name: FilePath, now bytes: [UInt8]
  ) throws(InputError) -> (path: String, id: String, content: [UInt8])? {
    for place in [name, path] {
      if let former = try formerFile(at: place), let id = files[former] {
        return (former, id, try content(id, of: former))
      }
    }
    let removed = try removedFiles()
    guard let former = removed.formerPath(of: bytes), let id = files[former] else { return nil }
    if let known = removed.contents[former] { return (former, id, known) }
    return (former, id, try content(id, of: former))
  }

  /// Returns the path in the commit of the file at an absolute path; nil if the commit has none.
  ///
  /// If the commit has a symbolic link there, the result is the file to which that leads.
  private func formerFile(at path: FilePath) throws(InputError) -> String? {
    var path = path
    guard path.removePrefix(repository.top) else { return nil }
    if let id = links[path.name] {
      let target = FilePath(bytes: try blobs.content(GitBlob(id: id, path: nil)))
      path = path.removingLastComponent().pushing(target).lexicallyNormalized()
    }
    return files[path.name] == nil ? nil : path.name
  }

  private func content(_ id: String, of path: String) throws(InputError) -> [UInt8] {
    let bytes = try blobs.content(GitBlob(id: id, path: path))
    guard FileSizeLimit.isExceeded(by: bytes) else { return bytes }
    throw InputError("\"\(escaped(path))\" has \(FileSizeLimit.excess) there")
  }

  /// Reads the removed files only once; a failure is remembered too.
  private func removedFiles() throws(InputError) -> RemovedFiles {
    let result = removed.withLock { cached -> Result<RemovedFiles, InputError> in
      if let cached { return cached }
      let found = Result { () throws(InputError) in try readRemovedFiles() }
      cached = found
      return found
    }
    return try result.get()
  }

  private func readRemovedFiles() throws(InputError) -> RemovedFiles {
    let missing = files.filter { path, _ in
      Self.mayBeConfiguration(path)
        && !Self.isRegularFile(repository.top.pushing(FilePath(name: path)))
    }
    let candidates = missing.sorted { $0.key < $1.key }
    let reader = GitBlobReader(repository)
    var removed = RemovedFiles()
    for start in stride(from: 0, to: candidates.count, by: LintRun.batch) {
      let batch = candidates[start...].prefix(LintRun.batch)
      reader.load(batch.map { path, id in GitBlob(id: id, path: path) })
      for (path, id) in batch { removed.add(path, try reader.content(GitBlob(id: id, path: path))) }
    }
    return removed
  }

  private static func mayBeConfiguration(_ path: String) -> Bool {
    if path.contains("corosync") { return true }
    guard let name = FilePath(name: path).lastComponent else { return false }
    return name.string.contains(".conf")
  }

  private static func isRegularFile(_ path: FilePath) -> Bool {
    (try? LocalFileSystem().status(at: path))?.kind == .regular
  }

  /// Splits `A...B`, `A..B` or `A`; a side that is missing is `HEAD`.
  private static func sides(of text: String) -> (from: String, to: String, hasTwoDots: Bool) {
    guard let dots = text.firstRange(of: "...") ?? text.firstRange(of: "..") else {
      return (text, "HEAD", false)
    }
    let name = { (side: Substring) in side.isEmpty ? "HEAD" : String(side) }
    return (name(text[..<dots.lowerBound]), name(text[dots.upperBound...]), text[dots] == "..")
  }

  private static func commit(
    _ name: String, in repository: GitRepository
  ) throws(InputError) -> String {
    if let id = try repository.commit(name) { return id }
    if let remote = try repository.remote(), try repository.commit("\(remote)/\(name)") != nil {
      throw InputError("there is no such local branch; use \"\(escaped("\(remote)/\(name)"))\"")
    }
    let reason =
      if try repository.isShallow() {
        "this shallow clone has no revision \"\(escaped(name))\""
      } else {
        "there is no such revision and no such file"
      }
    throw InputError(reason + (try repository.adviceToFetch(name)))
  }

  private static func mergeBase(
    _ first: String, _ second: String, in repository: GitRepository
  ) throws(InputError) -> String {
    if first == second { return first }
    let answer = try repository.run("merge-base", first, second)
    if answer.isSuccess, let id = answer.text.lastLine { return id }
    guard try repository.isShallow() else {
      throw InputError(
        "the histories have no common commit; to compare with the revision itself, use REVISION.."
      )
    }
    throw InputError("this shallow clone lacks the merge base" + (try repository.adviceToFetch()))
  }
}
