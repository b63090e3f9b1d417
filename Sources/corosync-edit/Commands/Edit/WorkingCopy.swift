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

  /// Makes the copy in a new folder below the state directory, which only its owner can read.
  ///
  /// `bytes` is the first content of the copy, if that differs from `original`.
  init(of original: [UInt8], with bytes: [UInt8]? = nil, in target: TargetFile) throws {
    self.original = original
    self.target = target
    let parent = UnfinishedEditCopy.folder(in: target)
    let live = target.store.file.realPath
    let disk = target.disk
    let mark = "\(target.store.clock.now().secondsSince1970)-\(target.store.journal.process.id)"
    let names = [mark] + (2...99).map { "\(mark)-\($0)" }
    folder = parent.appending(names.first { disk.isMissing(parent.appending($0)) } ?? mark)
    // The copy has the name of the live file, so that editors know its type.
    path = folder.appending(live.lastComponent?.string ?? "corosync.conf")
    do {
      try target.store.journal.directory.prepare()
      for folder in [parent, folder] { try makeIfMissing(folder) }
      do {
        try lock()
        try NewFileWriter.make(path.string, of: bytes ?? original, .ownerReadWrite, on: disk)
        try NewFileWriter.make("\(path).base", of: original, .ownerReadWrite, on: disk)
        let origin = folder.appending(UnfinishedEditCopy.originName).string
        try NewFileWriter.make(origin, of: Array(live.string.utf8), .ownerReadWrite, on: disk)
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
  var stamp: FileStatus? { try? target.disk.status(at: path) }

  /// Records why the content was refused, for the advice of ``keep()``; nil if it is edited again.
  mutating func note(_ refusal: SafeEditError?) { self.refusal = refusal }

  /// Removes the copy, because its content is no longer needed.
  func remove() { UnfinishedEditCopy.remove(folder, in: target) }

  /// Removes the copy after its content was written to the live file, unless a rollback can follow.
  func removeIfChangeIsFinal() { UnfinishedEditCopy.removeIfChangeIsFinal(folder, in: target) }

  /// Removes the copy if nothing was typed in it; otherwise says where it is.
  func close() {
    if UnfinishedEditCopy(path, in: target).hasText(in: target) { keep() } else { remove() }
  }

  /// Says where the copy is and how to continue with it.
  func keep() {
    markIfRefused()
    target.console.complain("your edits are saved in: \(path)")
    target.console.complain(UnfinishedEditCopy(path, in: target).advice(after: refusal))
  }

  /// Keeps later commands from advising a content that no option of theirs would make acceptable.
  private func markIfRefused() {
    guard let refusal, refusal.hasObjections, let bytes = try? read() else { return }
    if case .refused(let edit) = refusal, edit.missingMethod != nil { return }
    let mark = folder.appending(UnfinishedEditCopy.refusalName).string
    // Without the mark, the copy is only advised in vain.
    try? NewFileWriter.make(
      mark, of: UnfinishedEditCopy.mark(of: bytes), .ownerReadWrite, on: target.disk)
  }

  /// Shows other programs that the copy is being edited, for as long as this program runs.
  private func lock() throws {
    let disk = target.disk
    _ = try disk.tryLock(try disk.open(folder, for: .directory), shared: false)
  }

  private func makeIfMissing(_ folder: FilePath) throws(Errno) {
    do {
      try target.disk.makeDirectory(folder, permissions: 0o700)
    } catch {
      guard error.errno == .fileExists else { throw error.errno }
    }
  }
}
