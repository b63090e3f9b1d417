import SystemPackage

/// A user's decision about a change that waits for confirmation.
public enum UserDecision: Codable, Hashable, Sendable {
  /// Step 1 of a confirmation: the user wants to keep the change, but it can still be rolled back.
  case confirmed
  /// Step 2: the change is final, but not every node knows that yet.
  case stands
  /// Step 3: every node knows that the change is final.
  case told
  /// The user wants the change rolled back immediately.
  case back
  /// The user has this many more seconds to decide, from now on.
  case wait(seconds: Int)
}

extension Journal {
  /// Writes a decision beside an entry that another program holds; it replaces an earlier decision.
  package func leave(_ word: UserDecision, for id: EntryID) throws(StoreError) {
    let text =
      switch word {
      case .confirmed: "confirmed"
      case .stands: "stands"
      case .told: "told"
      case .back: "back"
      case .wait(let seconds): clock.now().adding(seconds: seconds).description
      }
    let target = path(of: id).appending(JournalEntryFileNames.decision)
    let temporary = path(of: id).appending("\(JournalEntryFileNames.decision).new")
    try calling(fileSystem.writeFile(temporary, Array("\(text)\n".utf8), for: .rewriting))
    try calling(fileSystem.rename(temporary, to: target))
  }

  /// The last decision about an entry; nil if there is none.
  package func decision(for id: EntryID) -> UserDecision? {
    let path = path(of: id).appending(JournalEntryFileNames.decision)
    guard let bytes = try? fileSystem.content(of: path, limit: 100) else { return nil }
    let text = String(decoding: bytes.dropLast(), as: UTF8.self)
    switch text {
    case "confirmed": return .confirmed
    case "stands": return .stands
    case "told": return .told
    case "back": return .back
    default: return UTCTime(text).map { .wait(seconds: clock.now().seconds(until: $0)) }
    }
  }

  /// Removes the decision about an entry, after it was carried out.
  package func forgetDecision(for id: EntryID) {
    try? fileSystem.removeFile(path(of: id).appending(JournalEntryFileNames.decision))
  }
}
