import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// A recorded change as the user names it.
enum ChangeName: Sendable, Equatable {
  /// The full id, as in messages and in JSON.
  case id(EntryID)
  /// The number at the end of the id, as in the list of `history`.
  case number(Int)

  static var hintToList: String { "to list the changes: \(here: "corosync-edit history")" }

  init(_ text: String) throws {
    if let id = EntryID(text) {
      self = .id(id)
    } else if let number = Int(text), number > 0 {
      self = .number(number)
    } else {
      throw ValidationError("give a number or an id from \"corosync-edit history\"")
    }
  }

  /// Returns the entry; throws unless exactly one has this name.
  func entry(in target: TargetFile) throws -> JournalEntry {
    switch self {
    case .id(let id): return try target.entry(id)
    case .number(let number):
      let matches = try target.store.journal.list().entries
        .filter { $0.id.number == number && target.store.isAbout($0) }
      guard let match = matches.first else {
        throw CommandError(
          .refused, "change \(number) is not in the history of this file", hints: [Self.hintToList])
      }
      guard matches.count == 1 else {
        throw CommandError(
          .refused, "\(matches.count) changes have the number \(number)",
          hints: ["give the full id: \(list(matches.map(\.id.description), "or"))"])
      }
      return match
    }
  }
}
