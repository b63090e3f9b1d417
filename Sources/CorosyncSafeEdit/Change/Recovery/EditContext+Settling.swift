import CorosyncConf
import CorosyncStore

extension EditContext {
  /// Waits for the changes of running programs, and completes or undoes those of dead ones.
  ///
  /// Does nothing in a dry run, or if the file can't be written.
  func settle() throws(SafeEditError) {
    guard !options.isDryRun, store.objection == nil else { return }
    try ChangeRecovery(context: self).finishOpenChanges()
  }

  /// Returns a context that settles nothing for a request whose content is refused anyway.
  ///
  /// Settling replaces files and reloads the cluster, which a mere typo must not set off.
  func refusingTypos(of request: EditRequest) -> EditContext {
    adjusting { $0.unplannedRequest = request }
  }

  /// Throws if the unplanned request is refused whatever becomes of the changes that are still open.
  func refuseBeforeSettling() throws(SafeEditError) {
    // The same request may continue a series, whatever it would do to the file in between.
    guard let request = perChange.unplannedRequest,
      try rethrowing(store.journal.openSeries(of: store.file.realPath)).isEmpty,
      let refusal = refusal(of: request)
    else { return }
    for entry in try rethrowing(store.openEntries()) {
      for content in [RecordedContent.old, .new] {
        let file = configuration(try rethrowing(store.journal.content(content, of: entry)))
        if planning(from: file).refusal(of: request) == nil { return }
      }
    }
    throw refusal
  }

  /// Returns the refusal that follows from the content alone; nil if there is none.
  private func refusal(of request: EditRequest) -> SafeEditError? {
    do {
      var edit = try ChangePreparation(context: self).prepare(request)
      let mistakes = edit.objections.hazards.filter { $0.id.isAddedMistake || $0.id == .keyNotRead }
      edit.objections = Objections(
        findings: edit.objections.findings, hazards: mistakes, preflight: [])
      return edit.objections.isEmpty ? nil : .refused(edit)
    } catch {
      guard case .edit = error else { return nil }
      return error
    }
  }
}
