import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct EditCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "edit", abstract: "Edit a copy of the file, and load it if it passes the checks.",
    discussion: """
      Opens $VISUAL, else $EDITOR, else the first installed one of editor, nano, vim and vi. You \
      can go back to the editor after an error, and from the plan. Your text is never lost: the \
      next "edit" offers to continue a copy that was not applied. config_version is raised \
      automatically. If you change the addresses of a link, the steps are shown, and you are asked.

        corosync-edit edit
        corosync-edit edit --file other.conf
      """)

  @OptionGroup var options: AllChangeOptions

  /// The way in which a round of editing begins.
  private enum Start {
    /// The editor opens, at this line if there is one.
    case inEditor(line: Int?)

    /// The copy has the user's text already.
    case saved
  }

  /// The answers that show or remove a copy; a dry run removes nothing.
  private var choicesForCopy: [EditChoice] { change.dryRun ? [.diff] : [.diff, .remove] }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.throwsStaleCandidates = true
    frontEnd.throwsObjections = true
    frontEnd.offersMethods = true
    let editor = try Invocation.current.textEditor()
    try refuseDuringSeries(frontEnd)
    let saved = try SavedEditChoice(target: target, choices: choicesForCopy).copyToContinue()
    let draft = saved == nil ? try fileToComplete(frontEnd) : nil
    var copy = try saved ?? WorkingCopy.make(of: target.store.read().bytes, with: draft, in: target)
    frontEnd.signals = StopSignals(target, finalLines: finalLines(copy))
    do {
      if saved != nil { try WorkingCopyRebaser(target: target).catchUp(&copy) }
      try editUntilApplied(&copy, draft: draft, frontEnd, editor)
    } catch {
      copy.close()
      throw error
    }
  }

  /// Opens the editor until the copy is accepted or unchanged; throws if the user gives up.
  ///
  /// `draft` is the incomplete content that the user has to add to, if there is one.
  private func editUntilApplied(
    _ copy: inout WorkingCopy, draft: [UInt8]?, _ frontEnd: ChangeFrontEnd, _ editor: any TextEditor
  ) throws {
    var start = Start.inEditor(line: nil)
    while let bytes = try edited(&copy, from: start, frontEnd, editor) {
      let isDraftUnchanged = bytes == draft
      if isDraftUnchanged {
        copy.remove()
        throw CommandError(.refused, "nothing was added, so nothing was written")
      }
      let source = UserFile(name: copy.name, bytes: bytes)
      var frontEnd = frontEnd
      frontEnd.editAgain = EditAgainOffer(for: copy)
      do {
        try frontEnd.run(.candidate(bytes, base: copy.original), from: source)
        if change.dryRun { copy.keep() } else { copy.removeIfChangeIsFinal() }
        return
      } catch is EditAgainOffer.Taken {
        start = .inEditor(line: nil)
      } catch SafeEditError.staleCandidate {
        // Somebody changed the file while the user was asked.
        start = .saved
      } catch let error as SafeEditError {
        try show(error, of: source, in: &copy, frontEnd)
        start = .inEditor(line: firstLine(with: error, in: copy))
      }
    }
    copy.close()
  }

  /// Returns the line of the copy that has the first objection; nil if none names a line.
  private func firstLine(with error: SafeEditError, in copy: WorkingCopy) -> Int? {
    guard case .refused(let edit) = error else { return nil }
    return RefusalText(edit: edit, path: copy.name, isOwnText: true)
      .lineOfFirstObjection
  }

  /// The message if a signal ends the program before anything was written.
  private func finalLines(_ copy: WorkingCopy) -> [String] {
    ["nothing was written", "your edits are saved in: \(copy.path)"]
  }

  /// Refuses to edit during an unfinished change in steps, before the user types anything.
  private func refuseDuringSeries(_ frontEnd: ChangeFrontEnd) throws {
    do {
      try frontEnd.editor.refuseDuringSeries()
    } catch SafeEditError.unfinishedSeries where !change.dryRun {
      // The error says how far the steps have got, which is certain only after the nodes have ended
      // the interrupted step. So wait for that, and check again.
      try frontEnd.editor.awaitOpenChange()
      try frontEnd.editor.refuseDuringSeries()
    }
  }

  /// Throws if the move of renumbered nodes is unfinished.
  ///
  /// The file may have the new addresses already, so the user finds nothing to change in it.
  private func refuseDuringMove(_ frontEnd: ChangeFrontEnd) throws {
    guard let command = frontEnd.editor.unfinishedMove else { return }
    throw CommandError(
      .refused, "nothing was changed, and \"\(escaped(command))\" is not finished",
      hints: ["to finish it: \(here: "corosync-edit recover")"])
  }

  /// Returns the rebuilt running file if the user has to complete it; nil to edit the file on disk.
  private func fileToComplete(_ frontEnd: ChangeFrontEnd) throws -> [UInt8]? {
    guard change.reachesCluster(of: frontEnd.target),
      let (bytes, reason) = try frontEnd.editor.fileToComplete()
    else { return nil }
    console.complain([
      "warning: \(reason)",
      "note: the editor opens the file as far as it could be rebuilt; add what is missing",
    ])
    // Without the question the user's editor would cover the warning at once.
    if console.isInteractive, !change.yes, console.answer(to: "Edit it?", usual: .yes) != .yes {
      throw CommandError(.refused, "nothing was edited")
    }
    return bytes
  }

  /// The content that the user saved; nil if nothing was changed.
  ///
  /// The user edits again until the content is based on the current file, unless `--force base` is
  /// given.
  private func edited(
    _ copy: inout WorkingCopy, from start: Start, _ frontEnd: ChangeFrontEnd,
    _ editor: any TextEditor
  ) throws -> [UInt8]? {
    var start = start
    while true {
      frontEnd.signals?.mayEnd(saying: finalLines(copy))
      let stampBeforeEditing = copy.stamp
      if case .inEditor(let line) = start { try editor.open(copy.path, at: line) }
      let bytes = try copy.read()
      let isChanged = bytes != copy.original
      let hasWork =
        try isChanged || choosesUnloadedEdit(wasSaved: copy.stamp != stampBeforeEditing, frontEnd)
      guard hasWork else {
        try refuseDuringMove(frontEnd)
        let json: JSONObject = ["result": "unchanged", "file": frontEnd.target.path]
        try frontEnd.target.screen.printIfJSON(json)
        if console.format == .text { console.output("nothing was changed") }
        return nil
      }
      let live = try frontEnd.target.store.read().bytes
      if live == copy.original || change.overridden.force.contains("base") { return bytes }
      switch try WorkingCopyRebaser(target: frontEnd.target).rebase(&copy, onto: live) {
      case .merged: start = .saved
      case .current: start = .inEditor(line: nil)
      }
    }
  }

  /// Returns true if an unchanged copy is to be applied all the same.
  ///
  /// That is so if this node's file has an edit that the cluster has not loaded, and the user has
  /// saved the copy. If the user has left the editor without saving, this only warns of that edit.
  private func choosesUnloadedEdit(wasSaved: Bool, _ frontEnd: ChangeFrontEnd) throws -> Bool {
    guard change.reachesCluster(of: frontEnd.target),
      let edit = try frontEnd.editor.unloadedEdits(asksAll: wasSaved).first(where: \.isOwn)
    else { return false }
    if wasSaved { return true }
    console.complain(["warning: \(edit.summary)"] + edit.adviceLines)
    return false
  }

  /// Shows the objections to the copy; returns if the user wants to edit it again.
  private func show(
    _ error: SafeEditError, of source: UserFile, in copy: inout WorkingCopy,
    _ frontEnd: ChangeFrontEnd
  ) throws {
    copy.note(error)
    guard console.isInteractive else {
      try frontEnd.show(error, in: source)
      throw error.exitStatus.code
    }
    console.complain(frontEnd.reasons(for: error, in: source))
    try askWhatToDo(with: copy, source.bytes)
    // The user edits the copy again, so the refusal no longer applies to it.
    copy.note(nil)
  }

  /// Asks the user what to do; returns if the user wants to edit again, and throws to stop.
  private func askWhatToDo(with copy: WorkingCopy, _ bytes: [UInt8]) throws {
    while true {
      switch console.answer(to: "Edit the copy again", or: choicesForCopy, usual: .yes) {
      case .yes: return
      case .other(.diff): console.showDiff(from: copy.original, to: bytes)
      case .other(.remove):
        copy.remove()
        throw CommandError(.refused, "nothing was written, and the copy is removed")
      case .no, .other: throw CommandError(.refused, "nothing was written")
      }
    }
  }
}
