import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Restores the old content of ``OneFile``, and makes the cluster run it.
struct OneFileRollback: UsesEditContext {
  let context: EditContext

  private var copies: ProxmoxFileCopies {
    context.copies(highestOfOthers: perChange.highestCopyVersion)
  }

  /// Restores the old content after a change that failed.
  func run(
    _ held: HeldEntry, _ edit: PreparedEdit, on cluster: any ClusterRuntime,
    after load: ContentLoadResult,
    _ warnings: [String]
  ) -> EditOutcome {
    var load = load
    // If only this node of several has loaded the content, the nodes don't share the file.
    if let state = load.state, state.joined.count > 1,
      nodesThatLoaded(edit.candidate, held.entry, in: state) == .thisNode
    {
      load.reasons.append(Self.adviceForSeparateFiles)
      load.wasInterrupted = false
    }
    observer.report(.rollingBack(load.reasons, isInterruption: load.wasInterrupted))
    var warnings = warnings
    let contents = Contents(old: edit.live, new: edit.candidate, before: edit.state)
    let result = restore(contents, held, on: cluster, above: load.keptVersions, &warnings)
    let ending: EditOutcome.Result =
      if result.reasons.isEmpty {
        .rolledBack(reasons: load.reasons)
      } else {
        .uncertain(reasons: load.reasons + result.reasons)
      }
    let outcome = EditOutcome(
      ending, edit, entry: held.entry.id, version: result.version, state: result.state,
      warnings: warnings)
    return outcome.explained(
      by: FailureAccount(ofRollbackFor: load.reasons, failures: result.reasons, nextStep: .recover))
  }

  private static let adviceForSeparateFiles =
    "each node has its own file: make the change, or each of its steps, on every node with "
    + "--no-reload, then run \"corosync-edit reload\" on one"

  /// The contents of the change that a rollback undoes.
  struct Contents {
    /// The content before the change, which the rollback restores.
    let old: Configuration

    /// The content that the rollback replaces.
    let new: Configuration

    /// The state of the cluster before the change; nil if unknown.
    let before: ClusterState?
  }

  /// The result of a rollback, which was successful if there are no reasons.
  struct Outcome {
    var reasons: [String]

    /// The `config_version` of the file's current content; nil if it has none.
    var version: UInt64?
    var state: ClusterState?

    /// The journal entry of the rollback; nil if nothing was written.
    var undo: HeldEntry?

    var isWritten: Bool { undo != nil }
  }

  /// The time at which the daemons load a restored content.
  enum WhenToLoad {
    /// They already run it, because none was asked to load the new content.
    case never
    case now(any ClusterRuntime)
    /// They load it when corosync starts on this node; until then the rollback is unfinished.
    case atStart
  }

  static let waitsForStart =
    "the old content is restored, but corosync does not respond on this node: start it, then run "
    + "\"corosync-edit recover\""

  /// Writes the old content, and makes the cluster run it.
  ///
  /// If the content needs a new `config_version`, it gets one above the numbers in `kept`. Those
  /// come from the copies that members keep in place of the shared file.
  func restore(
    _ contents: Contents, _ held: HeldEntry, on cluster: any ClusterRuntime, above kept: [UInt64],
    _ warnings: inout [String]
  ) -> Outcome {
    let result = writeAndLoad(contents, held, on: cluster, above: kept, &warnings)
    if result.reasons.isEmpty { held.record(.rolledBack, &warnings) }
    return result
  }

  private func writeAndLoad(
    _ contents: Contents, _ held: HeldEntry, on cluster: any ClusterRuntime, above kept: [UInt64],
    _ warnings: inout [String]
  ) -> Outcome {
    let wasNeverReloaded = nodesThatLoaded(contents.new, held.entry, in: nil) == .nobody
    if wasNeverReloaded {
      guard mayRun(contents.new, on: cluster) else {
        return write(contents.old, contents, undoing: held.entry, .never, &warnings)
      }
      // Another program may have reloaded the new content.
      held.record(.reloaded, &warnings)
    }
    let failedChange = held.entry
    let state = try? cluster.state(within: .seconds(2))
    let daemonAnswers = state != nil
    let loadedBy = nodesThatLoaded(contents.new, failedChange, in: state)
    let restored = content(of: contents, after: loadedBy, in: state, above: kept)
    let loading: WhenToLoad = daemonAnswers ? .now(cluster) : .atStart
    let first = write(restored, contents, undoing: failedChange, loading, &warnings)
    let hasFailed = !first.reasons.isEmpty
    guard hasFailed, let undo = first.undo else { return first }

    // The rollback has failed. If its `config_version` was raised only as a precaution, and no other
    // node has loaded it, the others still have the exact old bytes.
    let wasRaisedAsPrecaution = daemonAnswers && loadedBy == .unseen
    guard wasRaisedAsPrecaution, !hasReachedOthers(undo.entry) else { return first }
    let again = Contents(old: contents.old, new: restored, before: contents.before)
    return replaceWithExact(undo, again, undoing: failedChange, .now(cluster), &warnings)
  }

  /// True if the daemon runs a content although this program has not reloaded it, or is too busy to
  /// tell.
  ///
  /// Another program can reload at any time.
  private func mayRun(_ new: Configuration, on cluster: any ClusterRuntime) -> Bool {
    do {
      return try cluster.state(within: .seconds(2)).loadedVersion == new.configVersion
    } catch {
      if case .deadlinePassed = error { return true }
      return false
    }
  }

  /// Returns which daemons have loaded the new content, as the change's record and each member's
  /// `config_version` show.
  private func nodesThatLoaded(
    _ new: Configuration, _ entry: JournalEntry, in state: ClusterState?
  ) -> WhoLoadedNewContent {
    if hasReachedOthers(entry) || state?.isFollowed(new) == true { return .others }
    guard entry.mayBeLoaded else { return .nobody }
    guard let state, state.loadedVersion == new.configVersion else { return .unseen }
    return .thisNode
  }

  /// True if other nodes are known to have the content of a change, in the file or in a copy of it.
  func hasReachedOthers(_ entry: JournalEntry) -> Bool {
    entry.stage == .followed || store.backend.distributes
  }

  /// Replaces a rollback content that no other member has loaded with the exact old bytes.
  ///
  /// That rollback content is the old content with a higher `config_version`.
  func replaceWithExact(
    _ undo: HeldEntry, _ contents: Contents, undoing failedChange: JournalEntry,
    _ loading: WhenToLoad,
    _ warnings: inout [String]
  ) -> Outcome {
    let second = write(contents.old, contents, undoing: failedChange, loading, &warnings)
    if second.isWritten {
      undo.record(.abandoned, note: "it was replaced by the exact old content", &warnings)
    }
    return second
  }

  /// Returns the content that a rollback writes; `state` is nil if this node's daemon does not
  /// answer.
  ///
  /// Nodes that have loaded the new content would stop at their next start if the file had a lower
  /// `config_version`. If no other node has loaded it, the others still have the old bytes, and so
  /// these are restored exactly.
  func content(
    of contents: Contents, after loadedBy: WhoLoadedNewContent, in state: ClusterState?,
    above kept: [UInt64] = []
  ) -> Configuration {
    switch loadedBy {
    case .nobody, .thisNode: contents.old
    case .unseen: state == nil ? contents.old : raisedOld(contents, state, above: kept)
    case .others: raisedOld(contents, state, above: kept)
    }
  }

  /// Returns the old content with a `config_version` above all in use; unchanged if that can't be
  /// set.
  private func raisedOld(
    _ contents: Contents, _ state: ClusterState?, above kept: [UInt64]
  ) -> Configuration {
    let seenByProxmox = ((try? copies.versions(in: [contents.old, contents.new])) ?? []) + kept
    let inUse =
      [contents.old.configVersion, contents.new.configVersion].compactMap(\.self)
      + (state?.joined.compactMap(\.configVersion) ?? []) + seenByProxmox
    // If the change has replaced host names with addresses, the daemons would refuse the names now.
    let pinned = namesPinned(from: contents.old, to: contents.new, state)
    let loadable = contents.old.replacingHostNames(with: pinned)
    let raised = try? SetConfigVersion.after(inUse).apply(to: loadable.document)
    return raised.map { copies.readableByProxmox(Configuration($0), above: seenByProxmox) }
      ?? contents.old
  }

  /// Writes `content` over `contents.new`, with its own journal entry, and makes the cluster load
  /// it.
  func write(
    _ content: Configuration, _ contents: Contents, undoing failedChange: JournalEntry,
    _ loading: WhenToLoad,
    _ warnings: inout [String]
  ) -> Outcome {
    let version = content.configVersion
    let undo: HeldEntry
    do throws(StoreError) {
      let written = try replace(contents.new, by: content, undoing: failedChange)
      warnings += written.warnings.map(\.description)
      undo = written.entry
    } catch {
      return Outcome(
        reasons: ["the old content could not be restored: \(error)"],
        version: contents.new.configVersion)
    }
    switch loading {
    case .never:
      undo.record(.completed, &warnings)
      return Outcome(reasons: [], version: version, state: contents.before, undo: undo)
    case .atStart:
      return Outcome(reasons: [Self.waitsForStart], version: version, undo: undo)
    case .now(let cluster):
      let load = context.loader(cluster: cluster).acceptingDeadLinks.loadAndVerify(
        content, over: contents.new, before: contents.before?.withoutJoinCounts,
        isJustWritten: true,
        recordingIn: undo, &warnings)
      if load.reasons.isEmpty { undo.record(.verified, &warnings) }
      return Outcome(reasons: load.reasons, version: version, state: load.state, undo: undo)
    }
  }

  /// Replaces the file if it still has the content of this change.
  private func replace(
    _ new: Configuration, by content: Configuration, undoing entry: JournalEntry
  ) throws(StoreError) -> Written {
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    let snapshot = try store.read()
    guard snapshot.bytes == new.document.bytes else { throw .changedMeanwhile(now: snapshot) }
    try copies.keepOwn(telling: observer)
    let change = Change(
      command: "undo \(entry.change.command)", oldVersion: new.versionText,
      newVersion: content.versionText, user: entry.change.user, login: entry.change.login,
      undoes: entry.id, members: entry.change.members
    ).inJob(entry.change.job)
    return try store.write(
      content.document.bytes, over: snapshot, as: change, under: lock,
      allowingHardLinks: perChange.forced.contains(.hardLinks), keepingBackup: true)
  }
}

/// The daemons that have loaded the new content, which decides what a rollback writes.
///
/// This type is used for files that only this node changes, and for shared files. If all nodes
/// change their own files together, ``GuardRule`` decides instead. In both cases
/// ``CorosyncStore/Stage`` records the progress of the change.
enum WhoLoadedNewContent: Hashable {
  /// No daemon was asked to load the content.
  case nobody
  /// All daemons were asked, but none was seen to run the content.
  case unseen
  /// This node runs the content, and no other was seen to.
  case thisNode
  /// Other nodes run the content, or have it in the shared file.
  case others
}
