import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct EditCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "edit", abstract: "Edit a copy of the file, and load it if it passes the checks.",
    discussion: """
      Opens $VISUAL, else $EDITOR, else the first installed one of editor, nano, vim and vi. If \
      the copy has errors, they are shown, and you can edit it again or keep it. Your text is \
      never lost: "corosync-edit status" lists the kept copies. config_version is raised \
      automatically. If you change the addresses of a link, the steps are shown, and you are asked.
      """)

  @OptionGroup var options: AllChangeOptions

  /// The way in which a round of editing begins.
  private enum Start {
    /// The editor opens, at this line if there is one.
    case inEditor(line: Int?)

    /// The copy has the user's text already.
    case saved
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.throwsStaleCandidates = true
    frontEnd.throwsObjections = true
    frontEnd.offersMethods = true
    let editor = try Invocation.current.textEditor()
    try refuseDuringSeries(frontEnd)
    try mentionKeptCopies(UnfinishedEditCopy.all(in: target))
    let draft = try fileToComplete(frontEnd)
    var copy = try WorkingCopy(of: target.store.read().bytes, with: draft, in: target)
    frontEnd.signals = StopSignals(target, finalLines: finalLines(copy))
    do {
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
      do {
        try frontEnd.run(.candidate(bytes, base: copy.original), from: copy.path.string)
        if change.dryRun { copy.keep() } else { copy.removeIfChangeIsFinal() }
        return
      } catch SafeEditError.staleCandidate {
        // Somebody changed the file while the user was asked.
        start = .saved
      } catch let error as SafeEditError {
        try show(error, of: bytes, in: &copy, frontEnd)
        start = .inEditor(line: firstLine(with: error, in: copy))
      }
    }
    copy.close()
  }

  /// Returns the line of the copy that has the first objection; nil if none names a line.
  private func firstLine(with error: SafeEditError, in copy: WorkingCopy) -> Int? {
    guard case .refused(let edit) = error else { return nil }
    return RefusalText(edit: edit, path: copy.path.string, isOwnText: true)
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

  /// Lists the copies from other edits, and asks before a new edit begins.
  ///
  /// Without the question the user's editor would cover the list at once.
  private func mentionKeptCopies(_ copies: [UnfinishedEditCopy]) throws {
    console.complain(copies.flatMap(\.lines))
    guard !copies.isEmpty, console.isInteractive else { return }
    try requireYes(to: "Edit a new copy?")
  }

  /// Asks a question whose default is yes; throws for no, and at the end of the input.
  private func requireYes(to question: String) throws {
    guard let answer = console.ask("\(question) [Y/n]"), !answer.hasPrefix("n") else {
      throw CommandError(.refused, "nothing was edited")
    }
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
    if console.isInteractive, !change.yes { try requireYes(to: "Edit it?") }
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
        console.output("nothing was changed")
        return nil
      }
      let live = try frontEnd.target.store.read().bytes
      if live == copy.original || change.overridden.force.contains("base") { return bytes }
      start = try rebase(&copy, onto: live, frontEnd.target)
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
    _ error: SafeEditError, of bytes: [UInt8], in copy: inout WorkingCopy,
    _ frontEnd: ChangeFrontEnd
  ) throws {
    copy.note(error)
    guard console.isInteractive else {
      try frontEnd.show(error, copy.path.string)
      throw error.exitStatus.code
    }
    if case .refused(let edit) = error {
      console.complain(frontEnd.objections(to: edit, copy.path.string))
    } else {
      console.complain(error.details)
    }
    try askWhatToDo(with: copy, bytes)
    // The user edits the copy again, so the refusal no longer applies to it.
    copy.note(nil)
  }

  /// Asks the user what to do; returns if the user wants to edit again, and throws to stop.
  private func askWhatToDo(with copy: WorkingCopy, _ bytes: [UInt8]) throws {
    while true {
      switch console.ask(
        "(e)dit again, show the (d)iff, (q)uit and keep the copy, or (r)emove it? [e/d/q/r]")
      {
      case "", "e": return
      case "d":
        let lines = UnifiedDiff(from: copy.original, to: bytes).lines
        console.complain(colored: lines.map(ColoredLine.init(ofDiff:)))
      case "r":
        copy.remove()
        throw CommandError(.refused, "nothing was written, and the copy is removed")
      case nil, "q", "s": throw CommandError(.refused, "nothing was written")
      default: continue
      }
    }
  }
}

// MARK: Changes by others

extension EditCommand {
  /// Replaces the copy with one that is based on the current content of the file.
  ///
  /// Returns how the next round begins: in the editor, unless the user's changes were merged into
  /// the new copy. Throws to stop and keep the old copy.
  private func rebase(
    _ copy: inout WorkingCopy, onto live: [UInt8], _ target: TargetFile
  ) throws -> Start {
    console.showChanges(from: copy.original, to: live)
    console.complain("error: the file was changed by someone else while you edited it")
    while console.isInteractive {
      switch console.ask(
        "(m)erge both changes, (e)dit the new file, or (q)uit and keep the copy? [m/e/q]")
      {
      case "m":
        guard let bytes = try merged(copy, with: live, target.release) else { continue }
        let former = copy
        copy = try WorkingCopy(of: live, with: bytes, in: target)
        former.remove()
        return .saved
      case "e":
        let former = copy
        copy = try WorkingCopy(of: live, in: target)
        former.keep()
        return .inEditor(line: nil)
      case nil, "q", "s": throw CommandError(.refused, "nothing was written")
      default: continue
      }
    }
    throw CommandError(.refused, "nothing was written")
  }

  /// Merges the user's changes with those in the live file; nil if they can't be merged.
  ///
  /// The user decides about conflicts.
  private func merged(
    _ copy: WorkingCopy, with live: [UInt8], _ release: Release
  ) throws -> [UInt8]? {
    func document(_ bytes: [UInt8]) -> Document { Document(bytes, release: release) }
    var merge = MergeChanges(from: document(copy.original), to: document(try copy.read()))
    // After conflicts, the merge is tried again with the user's choices.
    while true {
      do throws(EditError) {
        return try merge.apply(to: document(live)).bytes
      } catch {
        guard case .conflicts(let conflicts) = error else {
          console.complain("error: \(error)")
          return nil
        }
        for conflict in conflicts { merge.choices[conflict.path] = try choose(conflict) }
      }
    }
  }

  private func choose(_ conflict: MergeConflict) throws -> MergeChanges.Side {
    while true {
      switch console.ask("\(conflict). Keep the (f)ile's value, use (y)ours, or (q)uit? [f/y/q]") {
      case "f": return .theirs
      case "y": return .mine
      case nil, "q": throw CommandError(.refused, "nothing was written")
      default: continue
      }
    }
  }
}
