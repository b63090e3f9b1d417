import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct RestoreCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "restore", abstract: "Bring back the content from before a change.",
    discussion: """
      The old content gets a new, higher config_version, and is checked, written, loaded and \
      verified like every change. Later changes are listed and undone too; --only-this keeps them. \
      "corosync-edit history" lists the changes.
      """)

  @Argument(
    help: ArgumentHelp(
      "The change whose old content is restored; \"last\" is the newest one that was not undone.",
      valueName: "id"),
    transform: { try EntryChoice($0) })
  var choice: EntryChoice

  @Flag(help: "Undo only this change, and keep later ones.")
  var onlyThis = false

  @OptionGroup var options: ChangingOptions

  func run() throws {
    let workspace = try Workspace(files)
    let id = try choice.id(in: workspace)
    let entry = try workspace.entry(id)
    guard entry.file == workspace.store.file.realPath else {
      throw Failure(.refused, "change \(id) belongs to \"\(entry.file)\", not to this file")
    }
    if let old = try? workspace.store.journal.oldBytes(of: id),
      Configuration(Document(old)).namesNewKeyFile
    {
      throw Failure(
        .refused,
        "change \(id) renewed the key, and the old key is gone; to take back another change, find "
          + "its id with: corosync-edit history")
    }
    if case .last = choice {
      output.console.note("taking back change \(id): \(escaped(entry.change.command))")
    }
    var runner = ChangeRunner(workspace, change, output)
    do {
      if onlyThis {
        return try runner.run(.operations([try undoing(entry, workspace)]))
      }
      runner.beforehand = try LaterChanges(than: entry, workspace).lines
      try runner.run(.restore(id))
    } catch {
      let old = workspace.store.journal.directory.path.appending("entries/\(id)/old.conf")
      output.console.note("the content from before that change is in \(old)")
      throw error
    }
  }

  /// The operation that undoes one change in the current file.
  private func undoing(_ entry: JournalEntry, _ workspace: Workspace) throws -> MergeChanges {
    let journal = workspace.store.journal
    let undo = MergeChanges(
      from: Document(try journal.newBytes(of: entry.id), release: workspace.release),
      to: Document(try journal.oldBytes(of: entry.id), release: workspace.release))
    do {
      _ = try undo.apply(to: workspace.configuration().document)
    } catch EditError.conflicts(let conflicts) {
      let keys = list(conflicts.map { "\"\($0.path)\"" })
      throw Failure(
        .refused,
        "\(keys) \(conflicts.count == 1 ? "was" : "were") changed again since; take that back first, "
          + "or with this: corosync-edit restore \(entry.id)")
    }
    return undo
  }
}

/// The later changes of a file, which are lost if the content from before a change comes back.
struct LaterChanges {
  /// The highest number of changes that are listed one by one.
  private static let limit = 10

  private let id: EntryID

  /// The changes, the oldest first.
  ///
  /// The heading is the command, or says that the change was made without this program.
  private var changes: [(heading: String, differences: [String])] = []

  init(than entry: JournalEntry, _ workspace: Workspace) throws {
    id = entry.id
    let journal = workspace.store.journal
    // Each node of Proxmox VE has only its own records.
    let unrecorded =
      workspace.store.backend.distributes
      ? "made on another node, or without this program" : "made without this program"
    func configuration(_ bytes: [UInt8]) -> Configuration {
      Configuration(Document(bytes, release: workspace.release))
    }
    var last = configuration(try journal.newBytes(of: id))
    func differences(to next: Configuration) -> [String] {
      PlanText(Plan(from: last, to: next), from: last, to: next).differences
    }
    var later = try journal.list().entries.reversed().filter {
      $0.file == entry.file && $0.id > id && $0.change.undoes == nil && $0.stands
    }
    if let next = later.first, journal.ends(next, entry) {
      last = configuration(try journal.newBytes(of: next.id))
      later.removeFirst()
    }
    for change in later {
      // A record that can no longer be read is skipped.
      guard let old = try? journal.oldBytes(of: change.id),
        let new = try? journal.newBytes(of: change.id)
      else { continue }
      add(unrecorded, differences(to: configuration(old)))
      last = configuration(old)
      add("\(change.id)  \(escaped(change.change.command))", differences(to: configuration(new)))
      last = configuration(new)
    }
    add(unrecorded, differences(to: try workspace.configuration()))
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
    return [
      "this also takes back \(counted(changes.count, "later change")):"
    ] + (rest > 0 ? ["  and \(counted(rest, "older one"))"] : []) + shown
      + ["to keep \(changes.count == 1 ? "it" : "them"): corosync-edit restore \(id) --only-this"]
  }
}

extension JournalEntry {
  /// True if the new content got into place and was not rolled back.
  fileprivate var stands: Bool { stage == .verified || stage == .completed }
}

/// A change as the user names it.
enum EntryChoice: Sendable {
  case id(EntryID)
  /// The newest change whose new content got into place and was not rolled back.
  case last

  init(_ text: String) throws {
    self = text == "last" ? .last : .id(try EntryID(named: text))
  }

  func id(in workspace: Workspace) throws -> EntryID {
    let journal = workspace.store.journal
    let changes = try journal.list().entries.filter { entry in
      entry.file == workspace.store.file.realPath && entry.change.undoes == nil
    }
    /// Returns the change whose short timers the one at `index` only removes; nil for other changes.
    func ended(by index: Int) -> JournalEntry? {
      changes.dropFirst(index + 1).first.flatMap { journal.ends(changes[index], $0) ? $0 : nil }
    }
    if case .id(let id) = self {
      return changes.firstIndex { $0.id == id }.flatMap(ended)?.id ?? id
    }
    guard let last = changes.indices.first(where: { changes[$0].stands && ended(by: $0) == nil })
    else {
      throw Failure(.refused, "there is no change of \(workspace.path) to take back")
    }
    return changes[last].id
  }
}
