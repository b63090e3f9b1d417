import CorosyncConf
import CorosyncStore

extension EditContext {
  /// Throws if the user's request is refused whatever becomes of the changes that are still open.
  ///
  /// Ending these replaces files and reloads the cluster, which a mere typo must not set off.
  func refuseBeforeSettling() throws(SafeEditError) {
    // The same request may continue a series, whatever it would do to the file in between.
    guard let request = options.requestOfUser,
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
