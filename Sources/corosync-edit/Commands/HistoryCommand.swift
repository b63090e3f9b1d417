public import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
public import CorosyncStore
import SystemPackage

struct HistoryCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "history", abstract: "List the changes of the file, or show one of them.")

  @Argument(help: "The change to show line by line.", transform: { try EntryID(named: $0) })
  var id: EntryID?

  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let workspace = try TargetFile(files, console)
    try workspace.requireReadableJournal()
    if let id { try show(id, workspace) } else { try list(workspace) }
  }

  private func list(_ workspace: TargetFile) throws {
    let listing = try workspace.store.journal.list()
    let entries = listing.entries.filter { workspace.store.isAbout($0) }
    for damaged in listing.damaged { console.complain("warning: \(damaged.error)") }
    try console.print(
      entries.map { JSONObject($0) },
      console.fitted { limit in
        let list = ShortenedList(ChangesOfOneCommand.byJob(entries), limit: limit) { _ in "older" }
        return list.shown.map(\.line) + list.rest
      })
    if console.format == .json { return }
    if entries.isEmpty { console.note("no changes of \(workspace.path) are on record") }
  }

  private func show(_ id: EntryID, _ workspace: TargetFile) throws {
    let entry = try workspace.entry(id)
    let journal = workspace.store.journal
    try console.print(
      JSONObject(entry),
      [ChangesOfOneCommand(entry).line]
        + LineDifference(from: journal.oldBytes(of: id), to: journal.newBytes(of: id)).lines)
  }
}

extension ChangesOfOneCommand {
  /// The id of the first entry, the stage of the last one, and the versions before and after all.
  fileprivate var line: String {
    let begin = first.change
    let end = entries.last ?? first
    let versions = [begin.oldVersion, end.change.newVersion]
      .map { versionText($0.flatMap { UInt64($0) }) }.joined(separator: " -> ")
    let user = begin.login.map { escaped($0) } ?? "uid \(begin.user)"
    return "\(first.id)  \(end.stage.rawValue)  \(versions)  \(user)  \(escaped(begin.command))"
  }
}

extension EntryID: ExpressibleByArgument {
  public init?(argument: String) { self.init(argument) }

  /// Reads the id of a change that the user typed.
  init(named text: String) throws {
    guard let id = EntryID(text) else {
      throw ValidationError(
        "\"\(escaped(text))\" is not the id of a change; \"corosync-edit history\" lists them")
    }
    self = id
  }
}
