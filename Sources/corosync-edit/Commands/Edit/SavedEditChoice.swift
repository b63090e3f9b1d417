import CorosyncStore
import SystemPackage

/// Asks what is to become of the copies of earlier edits, before a new edit begins.
struct SavedEditChoice {
  let target: TargetFile

  private static let continuing = "continue"
  private static let discarding = "discard"

  /// Returns the copy that the user continues, or nil for a new one; throws if the user wants neither.
  ///
  /// Without a terminal, the copies are only listed.
  func copyToContinue() throws -> WorkingCopy? {
    let console = target.console
    while true {
      let copies = UnfinishedEditCopy.all(in: target)
      guard console.isInteractive, !copies.isEmpty else {
        console.complain(copies.flatMap(\.lines))
        return nil
      }
      // The copies that can be continued come last, so that the question is about the last line.
      let saved = copies.filter { !$0.isOpen }
      console.complain((copies.filter(\.isOpen) + saved).flatMap(\.whereabouts))
      switch (ask(aboutSavedCopies: saved.count), saved.last) {
      case (.yes, _): return nil
      case (.other(Self.continuing), let last?):
        return try WorkingCopy(continuing: last, in: target)
      case (.other(Self.discarding), let last?):
        try WorkingCopy(continuing: last, in: target).remove()
        guard target.disk.isMissing(FilePath(last.path)) else {
          throw CommandError(.files, "cannot remove \"\(last.path)\"")
        }
        console.complain("the saved edit is discarded")
      default: throw CommandError(.refused, "nothing was edited")
      }
    }
  }

  /// Asks even if no copy can be continued, since the user's editor would cover the list at once.
  private func ask(aboutSavedCopies count: Int) -> Console.Answer {
    if count == 0 { return target.console.answer(to: "Edit a new copy?", usual: .yes) }
    let copy = count == 1 ? "the saved one" : "the last one"
    return target.console.answer(
      to: "Edit a new copy (or c to continue, d to discard \(copy))?", usual: .yes,
      others: [Self.continuing, Self.discarding])
  }
}
