import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

struct ApplyCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply", abstract: "Replace the live file with a prepared one.",
    discussion: """
      The prepared file (the candidate) gets the next config_version, and is validated and \
      reloaded like any other change. It is refused if the live file has changed since you copied \
      it. --merge keeps the other changes, and --owned overwrites them.

        corosync-edit apply new.conf --dry-run
        corosync-edit apply new.conf --base old.conf --merge
        corosync-edit restore last    # undo the last change
      """)

  @Argument(help: "The prepared file; - reads the standard input.", completion: .file())
  var candidate: String

  @Option(
    help: ArgumentHelp(
      "The file that the candidate is based on, or the id of the change that replaced it.",
      valueName: "path"),
    completion: .file())
  var base: String?

  @Flag(help: "Merge the candidate's changes into the live file, keeping other changes.")
  var merge = false

  @Flag(
    help: """
      Treat the candidate as the source of truth: overwrite other changes, and ignore its \
      config_version.
      """)
  var owned = false

  @Option(
    help: ArgumentHelp(
      "With --merge, take this key or section from the candidate; can be repeated.",
      valueName: "key"),
    transform: { try ConfigurationPath(parsing: $0) })
  var mine: [ConfigurationPath] = []

  @Option(
    help: ArgumentHelp(
      "With --merge, take this key or section from the live file; can be repeated.",
      valueName: "key"),
    transform: { try ConfigurationPath(parsing: $0) })
  var theirs: [ConfigurationPath] = []

  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if owned, merge || base != nil {
      throw ValidationError("--owned can't be combined with --merge or --base")
    }
    if !merge, !(mine + theirs).isEmpty {
      throw ValidationError("--mine and --theirs need --merge")
    }
    if let path = mine.first(where: theirs.contains) {
      throw ValidationError("--mine and --theirs both have \"\(path)\"")
    }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.throwsStaleCandidates = true
    frontEnd.offersMethods = true
    // Without --owned, the candidate's config_version shows if it is older than the live file.
    frontEnd.versionRole = owned ? .ignored : .age
    let bytes = try InputReader.read(candidate)
    let baseContent = owned ? nil : try baseBytes(target)
    let former = try? target.store.read().bytes
    let source = UserFile(name: candidate == "-" ? "standard input" : candidate, bytes: bytes)
    do {
      if merge {
        // The merged content has the line numbers of the candidate only if nobody else has changed
        // the live file.
        let isFresh = baseContent == former
        try frontEnd.run(
          .operations([try merging(bytes, baseContent, target)]), from: isFresh ? source : nil)
      } else {
        try frontEnd.run(.candidate(bytes, base: baseContent), from: source)
      }
    } catch let error as SafeEditError {
      try frontEnd.show(error, in: source)
      if !owned, case .staleCandidate(let madeFrom, _, _) = error {
        console.complain(advice(bytes, hasBase: baseContent != nil, madeFrom: madeFrom, target))
      }
      throw error.exitStatus.code
    }
    if !change.dryRun, change.output == nil {
      removeKeptCopy(target, mergedWith: merge ? former : nil)
    }
  }

  /// Removes the candidate if it is a copy that `edit` kept, unless it has more than was applied.
  ///
  /// `former` is the content of the live file before a merge; nil without one.
  private func removeKeptCopy(_ target: TargetFile, mergedWith former: [UInt8]?) {
    let copies = UnfinishedEditCopy.all(in: target)
    guard let copy = copies.first(where: { $0.path == candidate }), !copy.mayGetMoreText else {
      return
    }
    if let former {
      guard let (base, text) = try? copy.contents(), let merged = try? target.store.read().bytes
      else { return }
      let lost = LinesLostInMerge(
        of: Document(text), in: Document(merged), base: Document(base), other: Document(former))
      guard lost.isEmpty else {
        return console.complain(lost.notice(aboutCopyAt: candidate) + [copy.wayToContinue])
      }
    }
    let folder = FilePath(candidate).removingLastComponent()
    UnfinishedEditCopy.removeIfChangeIsFinal(folder, in: target)
  }

  private func merging(
    _ bytes: [UInt8], _ base: [UInt8]?, _ target: TargetFile
  ) throws -> MergeChanges {
    guard let base else {
      throw CommandError(
        .refused, "--merge needs the file that the candidate is based on",
        hints: ["add --base FILE"])
    }
    var choices: [ConfigurationPath: MergeChanges.Side] = [:]
    for path in mine { choices[path] = .mine }
    for path in theirs { choices[path] = .theirs }
    return MergeChanges(
      from: Document(base, release: target.release),
      to: Document(bytes, release: target.release), choices: choices)
  }

  /// Returns the content that the candidate is based on; nil if it is not known.
  private func baseBytes(_ target: TargetFile) throws -> [UInt8]? {
    guard let base else { return try baseBesideCandidate(target) }
    // `--base` counts as the id of a change only if no file has that name.
    if let id = EntryID(base), access(base, F_OK) != 0 {
      return try target.store.journal.oldBytes(of: id)
    }
    return try InputReader.read(base)
  }

  /// Reads the file `CANDIDATE.base`, which `edit` leaves beside a copy; nil if there is none.
  private func baseBesideCandidate(_ target: TargetFile) throws -> [UInt8]? {
    if candidate == "-" { return nil }
    let path = "\(candidate).base"
    let file = try tolerating(.noSuchFileOrDirectory, try target.disk.resolve(FilePath(path)))
    return file == nil ? nil : try InputReader.read(path)
  }

  /// Advice for a candidate that was made from other content than the file has now.
  ///
  /// `hasBase` is true if the user gave the content from which the candidate was made. If not, the
  /// advice names the change that replaced it; `base` is that content, or nil if it is not known.
  private func advice(
    _ candidate: [UInt8], hasBase: Bool, madeFrom base: [UInt8]?, _ target: TargetFile
  ) -> [String] {
    let typed: ShellCommand = "corosync-edit \(Array(Invocation.current.arguments))"
    if hasBase {
      return [
        "to keep both changes: \(typed.appending(["--merge"]))",
        "to overwrite the other changes this time: --force base",
      ]
    }
    let merging =
      changeAfter(base, candidate, target).map { change in
        "\(typed.appending(["--merge", "--base", change.description]))"
      } ?? "add --merge, and --base with the file that the candidate is based on"
    return [
      "to keep both changes: \(merging)",
      Self.hintToRestore(with: typed),
      "if a repository is the source of truth: add --owned",
    ]
  }

  /// Returns the way to put a backup in place, given the `apply` command that names it.
  static func hintToRestore(with apply: ShellCommand) -> String {
    "to restore this file, and undo all changes since: \(apply.forcing(["base"]))"
  }

  /// The change that replaced the content from which the candidate was made.
  ///
  /// If `base` is nil, the change is found by the `config_version` of the candidate, and exactly
  /// one change must fit. Nil if no change is found.
  private func changeAfter(
    _ base: [UInt8]?, _ candidate: [UInt8], _ target: TargetFile
  ) -> EntryID? {
    let journal = target.store.journal
    let changes = (try? journal.list().entries) ?? []
    let changesOfFile = changes.filter { target.store.isAbout($0) }
    if let base { return changesOfFile.first { (try? journal.oldBytes(of: $0.id)) == base }?.id }
    let document = Document(candidate, release: target.release)
    guard let version = Configuration(document).totem.configVersion?.value else { return nil }
    let matches = changesOfFile.filter { $0.change.oldVersion == String(version) }
    return matches.count == 1 ? matches[0].id : nil
  }
}
