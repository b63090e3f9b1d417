import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

/// The copy of a file that the user edits; the original content is kept in a file beside it.
struct WorkingCopy {
  let path: FilePath
  let original: [UInt8]
  private let folder: FilePath
  private let target: TargetFile

  /// The refusal of the copy's content; nil if there was none.
  private var refusal: PreparedEdit?

  /// Makes the copy in a new folder below the state directory, which only its owner can read.
  ///
  /// `bytes` is the first content of the copy, if that differs from `original`.
  init(of original: [UInt8], with bytes: [UInt8]? = nil, in target: TargetFile) throws {
    self.original = original
    self.target = target
    let parent = UnfinishedEditCopy.folder(in: target)
    let live = target.store.file.realPath
    let mark = "\(time(nil))-\(getpid())"
    let names = [mark] + (2...99).map { "\(mark)-\($0)" }
    folder = parent.appending(
      names.first { access(parent.appending($0).string, F_OK) != 0 } ?? mark)
    // The copy has the name of the live file, so that editors know its type.
    path = folder.appending(live.lastComponent?.string ?? "corosync.conf")
    do {
      try target.store.journal.directory.prepare()
      for folder in [parent, folder] {
        if mkdir(folder.string, 0o700) != 0, errno != EEXIST { throw Errno(rawValue: errno) }
      }
      do {
        try Self.lock(folder)
        try NewFileWriter.make(path.string, of: bytes ?? original, .ownerReadWrite)
        try NewFileWriter.make("\(path).base", of: original, .ownerReadWrite)
        let origin = folder.appending(UnfinishedEditCopy.originName).string
        try NewFileWriter.make(origin, of: Array(live.string.utf8), .ownerReadWrite)
      } catch {
        remove()
        throw error
      }
    } catch let failure as CommandError {
      throw failure
    } catch {
      throw CommandError(.files, "cannot make a copy in \"\(folder)\": \(error)")
    }
  }

  func read() throws -> [UInt8] { try InputReader.read(path.string) }

  /// A value that changes whenever an editor writes the copy; nil if the copy is missing.
  var stamp: FileStatus? { try? LocalFileSystem().status(at: path) }

  /// Records why the content was refused, for the advice of ``keep()``; nil if it is edited again.
  mutating func note(_ refusal: PreparedEdit?) { self.refusal = refusal }

  /// Removes the copy, after its content was written to the live file or is no longer needed.
  func remove() { UnfinishedEditCopy.remove(folder) }

  /// Removes the copy if nothing was typed in it; otherwise says where it is.
  func close() { if UnfinishedEditCopy(path, target.files).hasText { keep() } else { remove() } }

  /// Says where the copy is and how to continue with it.
  func keep() {
    target.console.complain("your edits are saved in: \(path)")
    target.console.complain(UnfinishedEditCopy(path, target.files).advice(after: refusal))
  }

  /// Shows other programs that the copy is being edited, for as long as this program runs.
  private static func lock(_ folder: FilePath) throws {
    let files = LocalFileSystem()
    _ = try files.tryLock(try files.open(folder, for: .directory), shared: false)
  }
}

/// A copy of the file that belongs to an unfinished edit.
struct UnfinishedEditCopy: Encodable {
  let path: String

  /// True if the program that opened the editor is still running.
  let isOpen: Bool

  /// The files in which an editor keeps unsaved text; may be empty.
  let unsaved: [String]
  let apply: ShellCommand
  let remove: ShellCommand

  var lines: [String] {
    if isOpen { return ["someone is editing the file: \(escaped(path))"] }
    return ["an earlier edit is saved in: \(escaped(path))"]
      + advice(after: nil).map { "  \($0)" }
  }

  /// Returns the ways to go on; `refusal` is that of the copy's content, nil if none is known.
  func advice(after refusal: PreparedEdit?) -> [String] {
    let way =
      switch refusal.map(\.missingMethod) {
      case nil: "to put it in place: \(apply)"
      case .some(let method?): "to put it in place: \(apply.appending([method.option]))"
      case .some(nil): "when the errors are corrected: \(apply)"
      }
    return unsaved.map { file in
      // vim uses this name for unsaved text.
      let recovery =
        file.hasSuffix(".swp") ? "; to recover them: \(command: "vi -r \(path)")" : ""
      return "unsaved changes are in \(escaped(file))\(recovery)"
    } + [way, "to remove it: \(remove)"]
  }
}

extension UnfinishedEditCopy {
  /// The name of a file beside each copy; that file contains the path of the live file.
  static let originName = ".live"

  /// The folder of all copies, each of which has its own folder.
  static func folder(in target: TargetFile) -> FilePath {
    target.store.journal.directory.path.appending("candidates")
  }

  /// The copies of the target file that are being edited or have typed text, oldest first.
  static func all(in target: TargetFile) -> [UnfinishedEditCopy] {
    let parent = folder(in: target)
    let names = (try? LocalFileSystem().names(in: parent)) ?? []
    return names.map(\.string).sorted().compactMap { name in
      let folder = parent.appending(name)
      let live = target.store.file.realPath
      guard let origin = try? InputReader.read(folder.appending(originName).string),
        origin.elementsEqual(live.string.utf8), let file = live.lastComponent
      else { return nil }
      let copy = UnfinishedEditCopy(folder.appending(file), target.files)
      return copy.isOpen || copy.hasText ? copy : nil
    }
  }

  /// Describes the copy at a path; the suggested `apply` command gets the options in `files`.
  init(_ copy: FilePath, _ files: TargetFileOptions) {
    let folder = copy.removingLastComponent()
    let name = copy.lastComponent?.string ?? ""
    let own = [name, "\(name).base", Self.originName]
    let names = (try? LocalFileSystem().names(in: folder)) ?? []
    path = copy.string
    isOpen = Self.isLocked(folder)
    // A name with a tilde is a backup of what was there before the last save.
    unsaved = names.map(\.string).filter { !own.contains($0) && !$0.hasSuffix("~") }.sorted().map {
      folder.appending($0).string
    }
    var words = ["apply", "--merge"]
    if let file = files.file { words += ["--file", file] }
    if let directory = files.stateDir { words += ["--state-dir", directory] }
    apply = "corosync-edit \(words) \(copy)"
    remove = "rm -r \(folder)"
  }

  /// True if the copy has typed text.
  var hasText: Bool {
    guard unsaved.isEmpty else { return true }
    return access(path, F_OK) == 0
      && (try? InputReader.read(path)) != (try? InputReader.read("\(path).base"))
  }

  /// Removes the folder of a copy, with everything that an editor left in it.
  static func remove(_ folder: FilePath) {
    for name in (try? LocalFileSystem().names(in: folder)) ?? [] {
      unlink(folder.appending(name).string)
    }
    rmdir(folder.string)
  }

  private static func isLocked(_ folder: FilePath) -> Bool {
    let system = LocalFileSystem()
    guard let directory = try? system.open(folder, for: .directory) else { return false }
    defer { system.close(directory) }
    return (try? system.tryLock(directory, shared: true)) == false
  }
}
