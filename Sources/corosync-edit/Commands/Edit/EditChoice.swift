/// An answer besides yes and no at a question of `edit`.
///
/// Its first letter stands for it, and has no other meaning at any of these questions. "No" always
/// ends the command, and keeps the copy.
enum EditChoice: String, CaseIterable {
  case `continue`, diff, edit, file, remove, start

  /// The words that follow the letter in a question.
  fileprivate var purpose: String {
    switch self {
    case .continue: "to continue"
    case .diff: "for the diff"
    case .edit: "to edit again"
    case .file: "to keep the file's"
    case .remove: "to remove it"
    case .start: "to start anew"
    }
  }
}

/// The answer to a question of `edit`.
enum EditAnswer: Equatable {
  case yes
  case no
  case other(EditChoice)
}

extension Console {
  /// Asks a question such as `Edit the copy again (or d for the diff)? [Y/n]`.
  func answer(to question: String, or choices: [EditChoice], usual: Answer) -> EditAnswer {
    let offers = choices.map { "\($0.rawValue.prefix(1)) \($0.purpose)" }.joined(separator: ", ")
    let text = choices.isEmpty ? "\(question)?" : "\(question) (or \(offers))?"
    return switch answer(to: text, usual: usual, others: choices.map(\.rawValue)) {
    case .yes: .yes
    case .no: .no
    case .other(let word): EditChoice(rawValue: word).map(EditAnswer.other) ?? .no
    }
  }
}
