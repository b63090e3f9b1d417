import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// The copy of a file that the user edits; the original content is kept in a file beside it.
struct WorkingCopy {
  let path: FilePath
  let original: [UInt8]
  private let folder: FilePath
  private let target: TargetFile

  /// The refusal of the copy's content; nil if there was none.
  private var refusal: SafeEditError?

  /// The files with text that the editor of an earlier run had not saved.
  private var inheritedFiles: [String] = []

  /// The name of the copy in findings.
  var name: String { path.lastComponent?.string ?? path.string }

  /// True if unsaved text of an earlier run is still beside the copy.
  var hasInheritedText: Bool { inheritedFiles.contains { !target.disk.isMissing(FilePath($0)) } }

  /// Makes the copy in a new folder below the state directory, which only its owner can read.
  ///
  /// `bytes` is the first content of the copy, if that differs from `original`.
  static func make(of original: [UInt8], with bytes: [UInt8]? = nil, in target: TargetFile) throws
    -> WorkingCopy
  {
    let parent = UnfinishedEditCopy.folder(in: target)
    let live = target.store.file.realPath
    let disk = target.disk
    let mark = "\(target.store.clock.now().secondsSince1970)-\(target.store.journal.process.id)"
    let names = [mark] + (2...99).map { "\(mark)-\($0)" }
    let folder = parent.appending(names.first { disk.isMissing(parent.appending($0)) } ?? mark)
    // The copy has the name of the live file, so that editors know its type.
    let path = folder.appending(live.lastComponent?.string ?? "corosync.conf")
    let copy = WorkingCopy(path: path, original: original, folder: folder, target: target)
    do {
      try target.store.journal.directory.prepare()
      for folder in [parent, folder] { try copy.makeIfMissing(folder) }
      do {
        _ = try copy.lock()
        try NewFileWriter.make(path.string, of: bytes ?? original, .ownerReadWrite, on: disk)
        try NewFileWriter.make("\(path).base", of: original, .ownerReadWrite, on: disk)
        let origin = folder.appending(UnfinishedEditCopy.originName).string
        try NewFileWriter.make(origin, of: Array(live.string.utf8), .ownerReadWrite, on: disk)
      } catch {
        copy.remove()
        throw error
      }
    } catch let failure as CommandError {
      throw failure
    } catch {
      throw CommandError(.files, "cannot make a copy in \"\(folder)\": \(error)")
    }
    return copy
  }

  /// Takes over a copy that an earlier run has kept; throws if another run was faster.
  static func takeOver(_ kept: UnfinishedEditCopy, in target: TargetFile) throws -> WorkingCopy {
    let path = FilePath(kept.path)
    let copy = WorkingCopy(
      path: path, original: try InputReader.read("\(path).base"),
      folder: path.removingLastComponent(), target: target, inheritedFiles: kept.unsaved)
    guard (try? copy.lock()) == true else {
      throw CommandError(.refused, "someone else is editing \(escaped(kept.path)) now")
    }
    return copy
  }

  func read() throws -> [UInt8] { try InputReader.read(path.string) }

  /// A value that changes whenever an editor writes the copy; nil if the copy is missing.
  var stamp: FileStatus? { try? target.disk.status(at: path) }

  /// Records why the content was refused, for the advice of ``keep()``; nil if it is edited again.
  mutating func note(_ refusal: SafeEditError?) {
    self.refusal = refusal
    record(.refused, applies: refusal?.needsCorrections ?? false)
  }

  /// Records whether a verdict applies to the present content, which later commands then don't advise.
  func record(_ verdict: UnfinishedEditCopy.Verdict, applies: Bool) {
    let file = folder.appending(verdict.rawValue)
    // A failure only makes the advice about the copy less exact.
    try? target.disk.removeFile(file)
    guard applies, let bytes = try? read() else { return }
    try? NewFileWriter.make(
      file.string, of: UnfinishedEditCopy.mark(of: bytes), .ownerReadWrite, on: target.disk)
  }

  /// Removes the copy, because the user no longer wants it.
  func remove() { UnfinishedEditCopy.remove(folder, in: target) }

  /// Removes the copy because another one has its text, unless it has unsaved text too.
  func removeAsReplaced() { if hasInheritedText { keep() } else { remove() } }

  /// Removes the copy after its content was written to the live file, unless a rollback can follow.
  func removeIfChangeIsFinal() {
    if hasInheritedText { return keep() }
    UnfinishedEditCopy.removeIfChangeIsFinal(folder, in: target)
  }

  /// Removes the copy if nothing was typed in it; otherwise says where it is.
  func close() {
    if UnfinishedEditCopy(path, in: target).hasText(in: target) { keep() } else { remove() }
  }

  /// Says where the copy is and how to continue with it.
  func keep() {
    target.console.complain("your edits are saved in: \(path)")
    target.console.complain(UnfinishedEditCopy(path, in: target).advice(after: refusal))
  }

  /// Shows other programs that the copy is being edited, for as long as this program runs.
  ///
  /// Returns false if another program has the lock.
  private func lock() throws -> Bool {
    let disk = target.disk
    return try disk.tryLock(try disk.open(folder, for: .directory), shared: false)
  }

  private func makeIfMissing(_ folder: FilePath) throws(Errno) {
    do {
      try target.disk.makeDirectory(folder, permissions: 0o700)
    } catch {
      guard error.errno == .fileExists else { throw error.errno }
    }
  }
}

extension SafeEditError {
  /// True if no option of a later command would make the refused content acceptable.
  fileprivate var needsCorrections: Bool {
    if case .refused(let edit) = self, edit.missingMethod != nil { return false }
    return hasObjections
  }
}
