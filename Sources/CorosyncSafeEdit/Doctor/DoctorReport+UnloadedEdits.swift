import CorosyncConf

extension DoctorReport {
  /// The kinds of cause that an edit which was never loaded leads to.
  private static let kindsOfEdits: Set<Cause.Kind> = [
    .fileNotLoaded, .versionNotLoaded, .fileRefused, .copyOutdated,
  ]

  /// True if some causes may only be the result of an edit that was never loaded.
  var mayHaveUnloadedEdits: Bool { causes.contains { Self.kindsOfEdits.contains($0.cause.kind) } }

  /// Adds the command that finishes each of these edits.
  ///
  /// An edit that all members have was meant to be loaded, so it takes the place of its results. An
  /// edit on some of them may be a mistake, and only gets a note.
  mutating func explain(_ edits: [UnloadedEdit]) {
    for edit in edits {
      guard var cause = Self.cause(for: edit) else { continue }
      let results = causes.filter { Self.kindsOfEdits.contains($0.cause.kind) }
      guard edit.isEverywhere, edits.count == 1, let first = results.first else {
        cause.isNote = true
        notes.append(Finding(node: nil, cause: cause))
        continue
      }
      cause = Cause(
        kind: cause.kind == .fileRefused ? .fileRefused : first.cause.kind, message: cause.message,
        commands: cause.commands)
      causes.removeAll { Self.kindsOfEdits.contains($0.cause.kind) }
      causes = ([Finding(node: nil, cause: cause)] + causes).sorted {
        $0.cause.kind < $1.cause.kind
      }
      plansToDiscardEdit = plan?.hasWork == true
    }
  }

  /// Returns nil if no command on this node finishes the edit.
  private static func cause(for edit: UnloadedEdit) -> Cause? {
    switch edit.verdict {
    case .applicable(let command, _):
      let message = edit.isEverywhere ? edit.summary : "to apply the edit of \(edit.place) instead"
      return Cause(kind: .fileNotLoaded, message: message, commands: [command])
    case .wrong(let reason, let correction?):
      return Cause(
        kind: .fileRefused, message: "\(edit.place) has an edit that can't be loaded: \(reason)",
        commands: [correction])
    case .wrong, .blocked, nil: return nil
    }
  }
}
