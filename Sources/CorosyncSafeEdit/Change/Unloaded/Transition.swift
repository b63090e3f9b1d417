package import CorosyncConf
import CorosyncStore

/// A request as a change of the running file, although other contents are on disk.
///
/// It decides what becomes of each ``UnloadedEdit``, without reading or asking anything.
struct Transition {
  let running: RunningFile

  /// The step that supplies the settings which the running file lacks; nil if it lacks none.
  let completion: Completion?

  /// The request, with the running file as the base of its content.
  private(set) var request: EditRequest

  /// The edits that the change replaces, because it includes them or because they are worthless.
  private(set) var replaced: [UnloadedEdit] = []

  /// The edits that are somebody's work, and that the change would load or drop.
  private(set) var obstacles: [UnloadedEdit] = []

  /// The highest `config_version` on disk that the new content must not use again.
  private(set) var usedVersion: UInt64

  /// True if the request changes neither the running file nor the one on disk.
  let asksForNothing: Bool

  /// Creates the transition.
  ///
  /// `forcesVersion` is true if the user lets the change act on this node's file, whatever that has.
  /// With `replacesAll`, no edit is an obstacle.
  init(
    from running: RunningFile, by request: EditRequest, _ journal: Journal, forcesVersion: Bool,
    replacesAll: Bool
  ) throws(SafeEditError) {
    let base = running.configuration
    let own = running.ownEdit?.file
    let isOwnChosen =
      forcesVersion || own.map(request.isDerived(from:)) == true
    let (wanted, overRunning) = try Self.resolve(
      request, over: base, besides: own, isOwnChosen: isOwnChosen, journal)
    var resolved = overRunning
    // Operations on the running file would only carry its stand-ins along.
    completion = try Completion(of: running, by: resolved.hasOperations ? nil : wanted)
    if let completion {
      resolved = try Self.resolve(
        request, over: completion.file, besides: own, isOwnChosen: isOwnChosen, journal
      ).request
    }
    self.running = running
    self.request = resolved
    asksForNothing = running.isRunByAll && request.leavesUnchanged([base, own ?? base])

    // A request for the running file itself is one to discard the edit in this node's file.
    let discardsOwn = !asksForNothing && wanted?.changes(to: base).isEmpty == true
    for var edit in running.edits {
      if let completion { edit.running = completion.file.document.bytes }
      edit.isDiscarded = wanted?.includes(edit.file, over: base) != true
      let isChosen = replacesAll || edit.isOwn && (isOwnChosen || discardsOwn)
      if edit.isDiscarded, !isChosen, !edit.isOutdated, edit.file.isUsable {
        obstacles.append(edit)
      } else {
        replaced.append(edit)
      }
    }

    // Files that get their content node by node must all end with the same `config_version`.
    let keepsOwnVersion =
      running.filesOfMembers == nil && own?.document.bytes == wanted?.document.bytes
    usedVersion = running.edits.filter { !($0.isOwn && keepsOwnVersion) }.map(\.version).max() ?? 0
  }

  /// The file that replaces the edits, and from which the change starts.
  var base: Configuration { completion?.file ?? running.configuration }

  /// True if a reload of the file on disk is all that a prepared change needs.
  ///
  /// If the agents can change all members, they write the content again, so that it has a rollback.
  func needsOnlyReload(for edit: PreparedEdit) -> Bool {
    running.filesOfMembers == nil && completion == nil && running.edits.map(\.bytes) == [edit.bytes]
  }
}

// MARK: The wanted file

extension Transition {
  /// Returns the file that a request asks for, nil if it can't be made, and the request to plan.
  private static func resolve(
    _ request: EditRequest, over base: Configuration, besides own: Configuration?,
    isOwnChosen: Bool, _ journal: Journal
  ) throws(SafeEditError) -> (wanted: Configuration?, request: EditRequest) {
    func asking(for file: Configuration) -> (Configuration, EditRequest) {
      (file, request.with(.candidate(file.document.bytes, base: base.document.bytes)))
    }
    let onBase = try rethrowing(request.bytes(over: base.document, journal)).map {
      Configuration(base.document.withContent($0))
    }
    switch request.content {
    case .copy, .restore: return (onBase, request)
    case .candidate(let bytes, let origin):
      // The content on disk is preferred, because it may already have its `config_version`.
      if let own, own.document.unversionedBytes == onBase?.document.unversionedBytes {
        return asking(for: own)
      }
      let isCurrent = origin.map { origin in
        origin == own?.document.bytes
          || Configuration(base.document.withContent(origin)).runsLike(base, isExact: true)
      }
      guard isCurrent == true else { return (onBase, request) }
      var rebased = request.with(.candidate(bytes, base: base.document.bytes))
      rebased.versionRole = request.versionRole
      return (onBase, rebased)
    case .operations(let operations):
      guard let own else { return (onBase, request) }
      let onOwn = Result { () throws(EditError) in
        Configuration(try own.document.applying(operations))
      }
      if isOwnChosen { return asking(for: try rethrowing(onOwn.get(), as: SafeEditError.edit)) }
      // If the file on disk leads to the same settings, it is used for the sake of its comments.
      let equivalent = [try? onOwn.get(), own].compactMap(\.self).first { file in
        file.isUsable && file.changes(to: onBase ?? base).isEmpty
      }
      return equivalent.map(asking(for:)) ?? (onBase, request)
    }
  }
}

extension EditRequest {
  fileprivate var hasOperations: Bool {
    if case .operations = content { true } else { false }
  }

  /// True if the user has seen a content, and has made the request from it.
  fileprivate func isDerived(from file: Configuration) -> Bool {
    let bytes = file.document.bytes
    return switch content {
    case .candidate(_, let base): base == bytes
    case .operations(let operations):
      operations.contains { ($0 as? MergeChanges)?.base.bytes == bytes }
    case .copy, .restore: false
    }
  }

  /// True if the request has operations, and all of the files already have their result.
  fileprivate func leavesUnchanged(_ files: [Configuration]) -> Bool {
    guard case .operations(let operations) = content else { return false }
    return files.allSatisfy { (try? $0.document.applying(operations))?.bytes == $0.document.bytes }
  }
}

extension Configuration {
  /// True if this configuration has everything that `edit` has changed in `base`.
  ///
  /// Comments count only if they are all that the edit has changed.
  fileprivate func includes(_ edit: Configuration, over base: Configuration) -> Bool {
    let edited = Set(base.changes(to: edit).map(\.name))
    if edited.isEmpty {
      return Set(edit.document.comments).isSubset(of: base.document.comments + document.comments)
    }
    return edited.isDisjoint(with: edit.changes(to: self).map(\.name))
  }
}

extension Document {
  /// The text of each comment, in the order of the file.
  package var comments: [String] {
    lines.filter { $0.kind == .comment }.map { text($0.content) }
  }
}
