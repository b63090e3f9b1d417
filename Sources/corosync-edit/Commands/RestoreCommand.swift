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
        corosync-edit restore 7 --only-this
      """)

  @Argument(
    help: ArgumentHelp(
      "The change to undo: its number or id from history, or \"last\" for the newest one in effect.",
      valueName: "id"),
    transform: Self.change(named:))
  var choice: JournalEntryArgument

  @Flag(help: "Undo only this change, and keep later ones.")
  var onlyThis = false

  @OptionGroup var options: AllChangeOptions

  /// Reads the argument; the path of a file gets the command that restores a backup.
  private static func change(named text: String) throws -> JournalEntryArgument {
    do {
      return try JournalEntryArgument(text)
    } catch  where text.contains(where: "./".contains) {
      let hint = ApplyCommand.hintToRestore(with: "corosync-edit apply \(text)")
      throw ValidationError("give a change from the history; \(hint)")
    }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    try target.requireReadableJournal()
    let changes = try ChangesOfOneCommand.all(in: target.store)
    let chosen = try choice.change(among: changes, in: target)
    let id = chosen.first.id
    let history = try ChangeHistory(of: target.store)
    let name = history.name(of: chosen)
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action = "Undo change \(name)"
    frontEnd.undoesChange = true
    if choice == .last, let warning = history.warningOfRedo(byUndoing: chosen) {
      frontEnd.additions.warnings = [warning]
    }
    // The editor would refuse it too, but only after the notes below.
    let toRestore = ChangeToRestore(chosen, named: name, in: target.store)
    try frontEnd.explainingErrors(
      of: toRestore.refuseIfImpossible(keepingLaterChanges: onlyThis))
    // The change is named, unless the user has typed the full id of a single change.
    let isExactlyAsTyped = choice == .named(.id(id)) && !chosen.isInSteps
    if !isExactlyAsTyped {
      let subject = chosen.isInSteps ? "all steps of change" : "change"
      console.note("undoing \(subject) \(name): \(escaped(chosen.command))")
    }
    do {
      let content: EditRequest.Content
      if onlyThis {
        content = .operations([try undoing(chosen, named: name, target)])
      } else {
        // The later changes that get undone too are listed before the checks, because they are
        // often the reason why those fail.
        let later = try ChangesLostByRestore(than: chosen, among: changes, history, target)
        console.complain(later.lines)
        if let count = later.countInWords { frontEnd.action = "Undo change \(name) and \(count)" }
        content = .restore(id)
      }
      try frontEnd.run(content, inSteps: chosen.isInSteps)
    } catch {
      let old = target.store.journal.directory.path.appending("entries/\(id)/old.conf")
      console.note("note: the configuration from before change \(name) is in \(old)")
      throw error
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
