import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct RestoreCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "restore",
    abstract: "Undo a finished change: \"restore last\", or an id from history.",
    discussion: """
      The configuration from before the change is checked and reloaded like any other change. \
      Later changes are listed and undone too; --only-this keeps them.

        corosync-edit restore last
      """)

  @Argument(
    help: ArgumentHelp(
      "The change to undo: its number or id from history, or \"last\" for the newest one in effect.",
      valueName: "id"),
    transform: { try JournalEntryArgument($0) })
  var choice: JournalEntryArgument

  @Flag(help: "Undo only this change, and keep later ones.")
  var onlyThis = false

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    try target.requireReadableJournal()
    let changes = try ChangesOfOneCommand.all(in: target.store)
    let chosen = try choice.change(among: changes, in: target)
    let id = chosen.first.id
    let entries = try target.store.journal.list().entries.filter { target.store.isAbout($0) }
    let numbers = ChangeNumbers(entries)
    try refuseImpossible(chosen, named: numbers[id], target)
    // The change is named, unless the user has typed the full id of a single change.
    let isExactlyAsTyped = choice == .named(.id(id)) && !chosen.isInSteps
    if !isExactlyAsTyped {
      let subject = chosen.isInSteps ? "all steps of change" : "change"
      console.note("undoing \(subject) \(numbers[id]): \(escaped(chosen.command))")
    }
    do {
      let content: EditRequest.Content
      if onlyThis {
        content = .operations([try undoing(chosen, named: numbers[id], target)])
      } else {
        // The later changes that get undone too are listed before the checks, because they are
        // often the reason why those fail.
        console.complain(
          try ChangesLostByRestore(than: chosen, among: changes, numbers, target).lines)
        if let node = try SeparatedNode.first(after: chosen, among: changes, in: target.store) {
          throw CommandError(.refused, node.problem, hints: node.advice)
        }
        content = .restore(id)
      }
      try ChangeRunner(target, change).run(content, inSteps: chosen.isInSteps)
    } catch {
      let old = target.store.journal.directory.path.appending("entries/\(id)/old.conf")
      console.note("note: the configuration from before change \(numbers[id]) is in \(old)")
      throw error
    }
  }

  private func refuseImpossible(
    _ change: ChangesOfOneCommand, named name: String, _ target: TargetFile
  ) throws {
    let id = change.first.id
    let file = change.first.file
    guard target.store.isAbout(change.first) else {
      throw CommandError(.refused, "change \(id) belongs to \"\(file)\", not to this file")
    }
    if change.lacksFirstStep {
      throw CommandError(
        .refused,
        "the first step of \"\(escaped(change.command))\" is not in the history of this node",
        hints: ["restore it on the node where it was started"])
    }
    if let node = try SeparatedNode(by: change, in: target.store) {
      throw CommandError(.refused, node.problem, hints: node.advice)
    }
    if change.renewsKey(in: target.store.journal) {
      throw CommandError(
        .refused,
        "change \(name) renewed the key, and the old key is gone", hints: [ChangeName.hintToList])
    }
  }

  /// The operation that undoes one change in the current file.
  private func undoing(_ change: ChangesOfOneCommand, named name: String, _ target: TargetFile)
    throws
    -> MergeChanges
  {
    let (old, new) = try change.documents(in: target)
    let undo = MergeChanges(from: new, to: old)
    // This trial only finds conflicts with later changes, which get a clearer error.
    do {
      _ = try undo.apply(to: target.configuration().document)
    } catch EditError.conflicts(let conflicts) {
      let keys = list(conflicts.map { "\"\($0.path)\"" })
      let verb = conflicts.count == 1 ? "was" : "were"
      throw CommandError(
        .refused,
        "\(keys) \(verb) changed again since",
        hints: ["to undo the later changes too: \(here: "corosync-edit restore \(name)")"])
    }
    return undo
  }
}
