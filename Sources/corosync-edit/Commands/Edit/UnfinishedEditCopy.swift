import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// A copy of the file that belongs to an unfinished edit.
struct UnfinishedEditCopy: Encodable {
  /// The reason why the present content of a copy was not applied.
  ///
  /// The raw value is the name of a file beside the copy, with the checksum of that content.
  enum Verdict: String, CaseIterable {
    case refused = ".refused"

    /// The user has seen the plan, and has not agreed to it.
    case declined = ".declined"
  }

  private enum CodingKeys: CodingKey { case path, isOpen, unsaved, isRefused, apply, remove }

  let path: String

  /// True if the program that opened the editor is still running.
  let isOpen: Bool

  /// The files in which an editor keeps unsaved text; may be empty.
  let unsaved: [String]

  /// True if the copy's present content was refused.
  let isRefused: Bool
  let apply: ShellCommand

  /// The command for scripts that removes the copy; people are told ``edit``.
  let remove: ShellCommand
  private let isDeclined: Bool

  /// The command that offers to continue or discard the copy.
  private let edit: ShellCommand

  /// The time since the copy was last saved; nil if that is not known.
  private let age: Duration?

  /// True if an editor still has the copy open, or has left unsaved text for it.
  var mayGetMoreText: Bool { isOpen || !unsaved.isEmpty }

  /// The place of the copy, its age and summary, and the place of any unsaved text.
  var whereabouts: [String] {
    if isOpen { return ["someone is editing the file: \(escaped(path))"] }
    let details = [ageAndChanges].compactMap(\.self) + linesOfUnsaved
    return ["an earlier edit is saved in: \(escaped(path))"] + details.map { "  \($0)" }
  }

  /// Such as `3 days old: set totem.token`; nil if the copy can't be read.
  private var ageAndChanges: String? {
    guard let age, let (baseBytes, copyBytes) = try? contents() else { return nil }
    let copy = Document(copyBytes)
    let summary = ChangeSummary(from: Configuration(Document(baseBytes)), to: Configuration(copy))
    // After a lost brace, the keys are not the ones that were meant.
    let changes = copy.isWellFormed ? summary.text ?? "no setting changes" : "has syntax errors"
    return "\(age.roughly) old: \(changes)"
  }

  /// Reads the file from which the copy was made, and the copy.
  func contents() throws -> (base: [UInt8], copy: [UInt8]) {
    (try InputReader.read("\(path).base"), try InputReader.read(path))
  }

  /// The ``whereabouts``, and the ways to go on.
  var lines: [String] { isOpen ? whereabouts : whereabouts + ways(after: nil).map { "  \($0)" } }

  /// The copy in one line, with the command that applies it if that is all it takes.
  var summary: String {
    if isOpen { return "someone is editing the file: \(escaped(path))" }
    if isRefused { return "an earlier edit was refused, and is saved in: \(escaped(path))" }
    if !unsaved.isEmpty { return "an earlier edit has unsaved changes beside: \(escaped(path))" }
    if isDeclined { return "an earlier edit was declined; \(wayToContinue)" }
    return "an earlier edit is saved; to put it in place: \(apply)"
  }

  /// Returns the ways to go on; `refusal` is that of the copy's content, nil if none is known.
  func advice(after refusal: SafeEditError?) -> [String] { linesOfUnsaved + ways(after: refusal) }

  var wayToContinue: String { "to continue or discard it: \(edit)" }

  private func ways(after refusal: SafeEditError?) -> [String] {
    if case .refused(let edit) = refusal, let method = edit.missingMethod {
      return ["to put it in place: \(apply.appending([method.option]))", wayToContinue]
    }
    if refusal?.hasObjections ?? isRefused {
      // Below a refusal, a plain "edit" would read as its remedy, and would be refused again.
      let later =
        refusal == nil ? wayToContinue : "the next edit offers to continue or discard them"
      return ["when the errors are corrected: \(apply)", later]
    }
    return isDeclined ? [wayToContinue] : ["to put it in place: \(apply)", wayToContinue]
  }

  private var linesOfUnsaved: [String] {
    unsaved.map { file in
      // vim uses this name for unsaved text.
      let recovery =
        file.hasSuffix(".swp") ? "; to recover them: \(command: "vi -r \(path)")" : ""
      return "unsaved changes are in \(escaped(file))\(recovery)"
    }
  }
}

extension UnfinishedEditCopy {
  /// The name of a file beside each copy; that file contains the path of the live file.
  static let originName = ".live"

  /// The folder of all copies, each of which has its own folder.
  static func folder(in target: TargetFile) -> FilePath {
    target.store.journal.directory.path.appending("candidates")
  }

  /// The copies that are being edited, or have typed text that the file lacks; oldest first.
  static func all(in target: TargetFile) -> [UnfinishedEditCopy] {
    withText(in: target).filter { !$0.isApplied(in: target) }
  }

  /// Removes the copies whose changes are all in the live file.
  static func removeApplied(in target: TargetFile) {
    for copy in withText(in: target) where copy.isApplied(in: target) {
      removeIfChangeIsFinal(FilePath(copy.path).removingLastComponent(), in: target)
    }
  }

  /// Removes the folder of a copy that was applied, unless a change is waiting for confirmation.
  ///
  /// After a rollback, the copy is listed again.
  static func removeIfChangeIsFinal(_ folder: FilePath, in target: TargetFile) {
    let waiting = Result { try target.editor().unconfirmedEntry() }
    if case .success(nil) = waiting { remove(folder, in: target) }
  }

  /// Returns the copies of the target file that are being edited or have typed text, oldest first.
  private static func withText(in target: TargetFile) -> [UnfinishedEditCopy] {
    let parent = folder(in: target)
    let names = (try? target.disk.names(in: parent)) ?? []
    return names.map(\.string).sorted().compactMap { name in
      let folder = parent.appending(name)
      let live = target.store.file.realPath
      guard let origin = try? InputReader.read(folder.appending(originName).string),
        origin.elementsEqual(live.string.utf8), let file = live.lastComponent
      else { return nil }
      let copy = UnfinishedEditCopy(folder.appending(file), in: target)
      return copy.isOpen || copy.hasText(in: target) ? copy : nil
    }
  }

  /// Describes the copy at a path; the suggested commands get the options of the target.
  init(_ copy: FilePath, in target: TargetFile) {
    let files = target.files
    let folder = copy.removingLastComponent()
    let names = (try? target.disk.names(in: folder)) ?? []
    path = copy.string
    isOpen = Self.isLocked(folder, on: target.disk)
    unsaved = Self.filesOfEditor(among: names.map(\.string), beside: copy)
    let saved = try? target.disk.status(at: copy).modified
    age = saved.map { .seconds(target.store.clock.now().secondsSince1970) - $0 }
    isRefused = Self.has(.refused, on: copy)
    isDeclined = Self.has(.declined, on: copy)
    var options: [String] = []
    if let file = files.file { options += ["--file", file] }
    if let directory = files.stateDir { options += ["--state-dir", directory] }
    apply = "corosync-edit apply \(["--merge"] + options) \(copy)"
    edit = "corosync-edit \(["edit"] + options)"
    remove = "rm -r \(folder)"
  }

  /// Returns the paths of the files in a copy's folder in which an editor may keep unsaved text.
  private static func filesOfEditor(among names: [String], beside copy: FilePath) -> [String] {
    let name = copy.lastComponent?.string ?? ""
    let own = [name, "\(name).base", originName] + Verdict.allCases.map(\.rawValue)
    // A name with a tilde is a backup of what was there before the last save.
    let others = names.filter { !own.contains($0) && !$0.hasSuffix("~") }
    return others.sorted().map { copy.removingLastComponent().appending($0).string }
  }

  /// True if the present content of a copy has got a verdict.
  private static func has(_ verdict: Verdict, on copy: FilePath) -> Bool {
    let file = copy.removingLastComponent().appending(verdict.rawValue)
    guard let recorded = try? InputReader.read(file.string),
      let content = try? InputReader.read(copy.string)
    else { return false }
    return mark(of: content) == recorded
  }

  /// Returns the text by which a content with a verdict is recognized.
  static func mark(of content: [UInt8]) -> [UInt8] { Array(Checksum(content).text.utf8) }

  /// True if the live file has all that was typed in the copy, comments and layout included.
  private func isApplied(in target: TargetFile) -> Bool {
    if mayGetMoreText { return false }
    guard let (baseBytes, copyBytes) = try? contents(),
      let liveBytes = try? target.store.read().bytes
    else { return false }
    let live = Document(liveBytes, release: target.release)
    let copy = live.withContent(copyBytes)
    if copy.unversionedBytes == live.unversionedBytes { return true }

    // The live file has other changes too. The copy is applied if merging it would change nothing,
    // and would lose nothing.
    let base = live.withContent(baseBytes)
    let merged = try? MergeChanges(from: base, to: copy).apply(to: live)
    return merged?.bytes == liveBytes
      && LinesLostInMerge(of: copy, in: live, base: base, other: live).isEmpty
  }

  /// True if the copy differs from its base, the file from which it was made, or has unsaved text.
  func hasText(in target: TargetFile) -> Bool {
    guard unsaved.isEmpty else { return true }
    if target.disk.isMissing(FilePath(path)) { return false }
    let content = try? InputReader.read(path)
    let base = try? InputReader.read("\(path).base")
    return content != base
  }

  /// Removes the folder of a copy, with everything that an editor left in it.
  ///
  /// Whatever can't be removed stays, and is listed by `status` if it has typed text.
  static func remove(_ folder: FilePath, in target: TargetFile) {
    let disk = target.disk
    for name in (try? disk.names(in: folder)) ?? [] { try? disk.removeFile(folder.appending(name)) }
    try? disk.removeDirectory(folder)
  }

  /// True if a running `edit` holds the lock on the folder of its copy.
  private static func isLocked(_ folder: FilePath, on disk: any FileSystem) -> Bool {
    guard let directory = try? disk.open(folder, for: .directory) else { return false }
    defer { disk.close(directory) }
    return (try? disk.tryLock(directory, shared: true)) == false
  }
}

extension Duration {
  /// The duration in its largest unit, such as `3 days`.
  fileprivate var roughly: String {
    let seconds = Int(max(components.seconds, 0))
    let units = [("day", 86400), ("hour", 3600), ("minute", 60)]
    for (unit, length) in units where seconds >= length { return counted(seconds / length, unit) }
    return counted(seconds, "second")
  }
}
