import Synchronization

/// Lets the question before a change also take the answer that reopens the editor.
final class EditAgainOffer: Sendable {
  /// Thrown in place of the outcome of a change if the user wants to edit again.
  struct Taken: Error {}

  private let copy: WorkingCopy
  private let isTaken = Mutex(false)

  init(for copy: WorkingCopy) { self.copy = copy }

  /// Asks a question that ends with a question mark; returns true if the user agrees.
  func agrees(to question: String, on console: Console) -> Bool {
    // This comes first, because Ctrl-C and a lost terminal are no consent either.
    copy.record(.declined, applies: true)
    let answer = console.answer(to: String(question.dropLast()), or: [.edit], usual: .no)
    copy.record(.declined, applies: answer != .yes)
    if case .other = answer { isTaken.withLock { $0 = true } }
    return answer == .yes
  }

  func throwIfTaken() throws(Taken) { if isTaken.withLock({ $0 }) { throw Taken() } }
}
