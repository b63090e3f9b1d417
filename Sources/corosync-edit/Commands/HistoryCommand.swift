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
      takes one. For edit, apply and restore, the line begins with what was changed.

        corosync-edit history
        corosync-edit history last
      """)

  @Argument(
    help: "The change to show as a diff: its number in the list, its full id, or \"last\".",
    transform: { try JournalEntryArgument($0) })
  var id: JournalEntryArgument?

  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let target = try TargetFile(files, console)
    try target.requireReadableJournal()
    let journal = target.store.journal
    let listing = try journal.list()
    let entries = listing.entries.filter { target.store.isAbout($0) }
    let history = try ChangeHistory(of: target.store)
    switch id {
    case nil:
      for damaged in listing.damaged { console.complain("warning: \(damaged.error)") }
      try list(entries, history, target)
    case .last:
      guard let newest = history.changes.first else {
        throw CommandError(.refused, Self.noChanges(of: target))
      }
      try console.print(JSONObject(newest.first), HistoryText.details(of: newest, in: journal))
    case .named(let name):
      let entry = try name.entry(in: target)
      var change = ChangesOfOneCommand(entry)
      // A number stands for a line of the list, and so for all steps of its command.
      if case .number = name { change = history.change(with: entry.id) ?? change }
      try console.print(JSONObject(entry), HistoryText.details(of: change, in: journal))
    }
  }

  private func list(_ entries: [JournalEntry], _ history: ChangeHistory, _ target: TargetFile)
    throws
  {
    if console.format == .json { return try console.output(json: entries.map { JSONObject($0) }) }
    if entries.isEmpty { return console.note(Self.noChanges(of: target)) }
    // The history must be readable when the file is not.
    let file = try? target.store.read().bytes
    console.output(console.fitted(HistoryText(history, file: file, width: console.columns).lines))
  }

  private static func noChanges(of target: TargetFile) -> String {
    "no changes of \(target.path) are recorded"
  }
}
