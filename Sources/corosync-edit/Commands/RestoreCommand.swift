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
    if choice != .named(.id(id)) || chosen.isInSteps {
      let subject = chosen.isInSteps ? "all steps of change" : "change"
      console.note("undoing \(subject) \(numbers[id]): \(escaped(chosen.command))")
    }
    do {
      if !onlyThis {
        // This comes before the checks, because the later changes are often why they fail.
        console.complain(
          try ChangesLostByRestore(than: chosen, among: changes, numbers, target).lines)
        if let node = try SeparatedNode.first(after: chosen, among: changes, in: target.store) {
          throw CommandError(.refused, node.problem, hints: node.advice)
        }
      }
      try ChangeRunner(target, change).run(
        onlyThis ? .operations([try undoing(chosen, named: numbers[id], target)]) : .restore(id),
        inSteps: chosen.isInSteps)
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

/// The later changes of a file, which are lost if the content from before a change comes back.
struct ChangesLostByRestore {
  /// The highest number of changes that are listed one by one.
  private static let limit = 10

  /// The restored change, as `history` names it.
  private let name: String

  /// The changes, the oldest first.
  ///
  /// The heading is the command, or says that the change was made without this program.
  private var changes: [(heading: String, differences: [String])] = []

  init(
    than change: ChangesOfOneCommand, among all: [ChangesOfOneCommand], _ numbers: ChangeNumbers,
    _ target: TargetFile
  )
    throws
  {
    let id = change.first.id
    name = numbers[id]
    let journal = target.store.journal
    // On Proxmox VE a change without ssh is on record only where it was made.
    let unrecorded =
      if target.store.backend.distributes {
        "made on another node, or without this program"
      } else {
        "made without this program"
      }
    var last = Configuration(try change.documents(in: target).new)
    func differences(to next: Configuration) -> [String] {
      defer { last = next }
      return PlanText(Plan(from: last, to: next), from: last, to: next).differences
    }
    for later in all where later.first.id > id && later.stands(in: journal) {
      // A record that can no longer be read is skipped.
      guard let (old, new) = try? later.documents(in: target) else { continue }
      add(unrecorded, differences(to: Configuration(old)))
      add(
        "\(numbers[later.first.id])  \(escaped(later.command))", differences(to: Configuration(new))
      )
    }
    add(unrecorded, differences(to: try target.configuration()))
  }

  private mutating func add(_ heading: String, _ differences: [String]) {
    if !differences.isEmpty { changes.append((heading, differences)) }
  }

  /// The list for the user, shown before the change; empty if nothing was changed later.
  var lines: [String] {
    if changes.isEmpty { return [] }
    let shown = changes.suffix(Self.limit).flatMap { change in
      ["  \(change.heading)"] + change.differences.map { "    \($0)" }
    }
    let rest = changes.count - Self.limit
    var lines = ["this also undoes \(counted(changes.count, "later change")):"]
    if rest > 0 { lines.append("  and \(counted(rest, "older one"))") }
    lines += shown
    lines.append("to keep later changes: \(here: "corosync-edit restore \(name) --only-this")")
    return lines
  }
}

extension ChangesOfOneCommand {
  /// Returns the contents before and after the change.
  fileprivate func documents(in target: TargetFile) throws -> (old: Document, new: Document) {
    let journal = target.store.journal
    return (
      Document(try journal.oldBytes(of: first.id), release: target.release),
      Document(try journal.newBytes(of: (last ?? first).id), release: target.release)
    )
  }
}

/// A change as the user names it.
enum JournalEntryArgument: Sendable, Equatable {
  /// The change to which the entry with this name belongs.
  case named(ChangeName)
  /// The newest change whose new content got into place and was not rolled back.
  case last

  init(_ text: String) throws {
    self = text == "last" ? .last : .named(try ChangeName(text))
  }

  func change(among changes: [ChangesOfOneCommand], in target: TargetFile) throws
    -> ChangesOfOneCommand
  {
    if case .named(let name) = self {
      let entry = try name.entry(in: target)
      return changes.first { $0.entries.contains { $0.id == entry.id } }
        ?? ChangesOfOneCommand(entry)
    }
    let undo = try target.dryRunEditor().undoCommand()
    let hints = undo.map { [$0.advice] } ?? []
    // The user means the change that waits, not the finished one before it.
    if undo == .rollback {
      throw CommandError(
        .refused, "the last change is still waiting for confirmation", hints: hints)
    }
    guard let last = changes.last(where: { $0.stands(in: target.store.journal) }) else {
      throw CommandError(.refused, "\(target.path) has no finished change to undo", hints: hints)
    }
    return last
  }
}
