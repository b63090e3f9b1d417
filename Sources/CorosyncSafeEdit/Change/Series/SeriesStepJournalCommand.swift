import CorosyncStore

/// The command that the journal records for a step of a series.
///
/// Its form must stay, because the entries of earlier releases have their step only there.
enum SeriesStepJournalCommand {
  private static let mark = " (step "
  private static let undo = "undo \""

  static func text(for step: SeriesStep, of purpose: String) -> String {
    let title = step.isUndone ? "\(undo)\(step.title)\"" : step.title
    return "\(purpose)\(mark)\(step.number) of \(step.count): \(title))"
  }

  /// Returns nil if the command is not that of a step.
  fileprivate static func step(in text: String) -> Change.Step? {
    guard text.hasSuffix(")"), let mark = text.ranges(of: mark).last else { return nil }
    let words = text[mark.upperBound...].split(separator: " ", maxSplits: 3)
    guard words.count == 4, let number = Int(words[0]), words[1] == "of" else { return nil }
    return Change.Step(
      purpose: String(text[..<mark.lowerBound]), number: number, count: Int(words[2].dropLast()),
      isUndone: words[3].hasPrefix(undo))
  }
}

extension Change {
  /// The place of the change in a series, which earlier versions recorded only in the command.
  var seriesStep: Step? {
    if step?.count != nil { return step }
    return SeriesStepJournalCommand.step(in: command) ?? step
  }
}
