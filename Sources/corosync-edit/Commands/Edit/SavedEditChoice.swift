import CorosyncStore
import SystemPackage

/// Asks what is to become of the copies of earlier edits, before a new edit begins.
struct SavedEditChoice {
  let target: TargetFile

  /// The answers that act on a copy, besides continuing it.
  let choices: [EditChoice]

  private var console: Console { target.console }

  /// Returns the copy that the user continues, or nil for a new one; throws if the user wants neither.
  ///
  /// Without a terminal, the copies are only listed.
  func copyToContinue() throws -> WorkingCopy? {
    while true {
      let copies = UnfinishedEditCopy.all(in: target)
      guard console.isInteractive, !copies.isEmpty else {
        console.complain(copies.flatMap(\.lines))
        return nil
      }
      // The copies that can be continued come last, so that the question is about the last one.
      let saved = copies.filter { !$0.isOpen }
      console.complain((copies.filter(\.isOpen) + saved).flatMap(\.whereabouts))
      if saved.count > 1 { console.complain("the question is about the last one") }
      switch (try ask(about: saved.last), saved.last) {
      case (.yes, _): return nil
      case (.other(.continue), let last?): return try WorkingCopy.takeOver(last, in: target)
      case (.other(.remove), let last?): try remove(last)
      default: throw CommandError(.refused, "nothing was edited")
      }
    }
  }

  /// Asks even if no copy can be continued, since the user's editor would cover the list at once.
  private func ask(about saved: UnfinishedEditCopy?) throws -> EditAnswer {
    let offered = saved == nil ? [] : [.continue] + choices
    while true {
      let answer = console.answer(to: "Edit a new copy", or: offered, usual: .yes)
      guard answer == .other(.diff), let saved else { return answer }
      let (base, copy) = try saved.contents()
      console.showDiff(from: base, to: copy)
    }
  }

  private func remove(_ copy: UnfinishedEditCopy) throws {
    try WorkingCopy.takeOver(copy, in: target).remove()
    guard target.disk.isMissing(FilePath(copy.path)) else {
      throw CommandError(.files, "cannot remove \"\(copy.path)\"")
    }
    console.complain("the saved edit is removed")
  }
}
