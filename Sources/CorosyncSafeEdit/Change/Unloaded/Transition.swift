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
  /// `forcesVersion` is true if the user has given `--force version`: the request then applies to
  /// the edit in this node's file, and not to the running file.
  /// With `replacesAll`, no edit is an obstacle.
  init(
    from running: RunningFile, by request: EditRequest, _ journal: Journal, forcesVersion: Bool,
    replacesAll: Bool
  ) throws(SafeEditError) {
    let base = running.configuration
    let own = running.ownEdit?.file
    let isMadeFromOwn = own.map(request.isDerived(from:)) ?? false
    let isOwnChosen = forcesVersion || isMadeFromOwn
    let rebaser = RequestRebaser(
      request: request, own: own, isOwnChosen: isOwnChosen, journal: journal)
    let rebased = try rebaser.rebase(onto: base)
    // The file that the user wants in the end; nil if the request can't be applied.
    let wanted = rebased.wanted

    self.running = running
    // Only a complete content can supply missing settings. Operations keep the stand-ins that the
    // running file has for them.
    completion = try Completion(of: running, by: rebased.request.hasOperations ? nil : wanted)
    if let completion {
      // The change starts from the completed file.
      self.request = try rebaser.rebase(onto: completion.file).request
    } else {
      self.request = rebased.request
    }
    asksForNothing = running.isRunByAll && request.leavesUnchanged([base, own ?? base])
    usedVersion = Self.usedVersion(besides: running, for: wanted)

    // A request for the running file itself is one to discard the edit in this node's file.
    let wantsRunningFile = wanted?.changes(to: base).isEmpty ?? false
    let discardsOwn = wantsRunningFile && !asksForNothing
    sortEdits(for: wanted, replacingOwn: isOwnChosen || discardsOwn, replacingAll: replacesAll)
  }

  /// Divides the edits on disk into the ``replaced`` ones and the ``obstacles``.
  ///
  /// An edit is replaced if `wanted` includes it or if it is worthless. `replacingOwn` adds the
  /// edit in this node's file, and `replacingAll` all others too.
  private mutating func sortEdits(
    for wanted: Configuration?, replacingOwn: Bool, replacingAll: Bool
  ) {
    for var edit in running.edits {
      if let completion { edit.running = completion.file.document.bytes }
      let isIncluded = wanted?.includes(edit.file, over: running.configuration) ?? false
      edit.isDiscarded = !isIncluded
      let isChosen = edit.isOwn && replacingOwn
      if isIncluded || isChosen || replacingAll || edit.isWorthless {
        replaced.append(edit)
      } else {
        obstacles.append(edit)
      }
    }
  }

  /// Returns the highest `config_version` of the edits, without one that the wanted file may keep.
  private static func usedVersion(besides running: RunningFile, for wanted: Configuration?)
    -> UInt64
  {
    // Files that get their content node by node must all end with the same `config_version`.
    let changesOnlyOwnFile = running.filesOfMembers == nil
    let isOwnWanted = running.ownEdit?.bytes == wanted?.document.bytes
    let keepsOwnVersion = changesOnlyOwnFile && isOwnWanted
    let edits = keepsOwnVersion ? running.edits.filter { !$0.isOwn } : running.edits
    return edits.map(\.version).max() ?? 0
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

extension UnloadedEdit {
  /// True if the content is only an earlier state of the file, or if corosync can't use it.
  fileprivate var isWorthless: Bool { isOutdated || !file.isUsable }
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
    // None of the edited keys may differ between the edit and this configuration.
    return edited.isDisjoint(with: edit.changes(to: self).map(\.name))
  }
}

extension Document {
  /// The text of each comment, in the order of the file.
  package var comments: [String] {
    lines.filter { $0.kind == .comment }.map { text($0.content) }
  }
}
