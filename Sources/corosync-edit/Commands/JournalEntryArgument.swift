import CorosyncSafeEdit
import CorosyncStore

/// A change as the user names it.
enum JournalEntryArgument: Sendable, Equatable {
  /// The change to which the entry with this name belongs.
  case named(ChangeName)
  /// The newest change; one to undo must have got into place, and not have been rolled back.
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
