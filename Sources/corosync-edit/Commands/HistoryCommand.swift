import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct HistoryCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "history", abstract: "List past changes, or show one of them.",
    discussion: """
      Each command has one line. The numbers have gaps, because each step of a multi-step change \
      takes one.
      """)

  @Argument(
    help: "The change to show as a diff: its number in the list, or its full id.",
    transform: { try ChangeName($0) })
  var id: ChangeName?

  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let target = try TargetFile(files, console)
    try target.requireReadableJournal()
    let journal = target.store.journal
    let listing = try journal.list()
    let entries = listing.entries.filter { target.store.isAbout($0) }
    guard let id else {
      for damaged in listing.damaged { console.complain("warning: \(damaged.error)") }
      return try list(entries, target)
    }
    let entry = try id.entry(in: target)
    var change = ChangesOfOneCommand(entry)
    // A number stands for a line of the list, and so for all steps of its command.
    if case .number = id {
      let all = ChangesOfOneCommand.history(of: entries, in: journal)
      change = all.first { $0.entries.contains(entry) } ?? change
    }
    try console.print(JSONObject(entry), HistoryText.details(of: change, in: journal))
  }

  private func list(_ entries: [JournalEntry], _ target: TargetFile) throws {
    if console.format == .json { return try console.output(json: entries.map { JSONObject($0) }) }
    if entries.isEmpty { return console.note("no changes of \(target.path) are recorded") }
    let text = HistoryText(entries, in: target.store.journal, width: console.columns)
    console.output(console.fitted(text.lines))
  }
}
