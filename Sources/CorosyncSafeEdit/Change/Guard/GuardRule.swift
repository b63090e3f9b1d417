import CorosyncConf
package import CorosyncStore

/// The rule by which a node completes a change of all nodes when the program that made it is gone.
///
/// Each node decides alone, from its own record, from the `config_version` that each member
/// reports, and from the ``RollbackSignal``. The rule brings all nodes to the same file, at whatever
/// moment a program died. A model in `Tests/Protocol` checks this.
package struct GuardRule: Sendable, Hashable {
  /// The last step of the change that the node has recorded.
  package enum RecordedStage: Sendable, Hashable, CaseIterable {
    /// The contents are recorded, and the file is unchanged.
    case staged
    /// The node was told to write the new content, so every node has recorded all contents.
    case placed
    /// The user confirmed the change.
    case confirmed
    /// The change is final.
    case committed
  }

  package enum Action: Sendable, Hashable {
    /// Write the rollback content.
    case rollBack
    /// Make all nodes load their files, once the ``RollbackBarrier`` is open.
    case reload
    /// Record the new content as final, because all nodes run it.
    ///
    /// The guard first waits until it has had nothing to do for ``ChangeGuard/margin``.
    case commit
    /// End the guard, because all nodes run the file and nothing is left to record.
    ///
    /// The guard first waits for another ``ChangeGuard/margin``, or longer if the file has the new
    /// content.
    case end
    /// Wait for nodes that are offline, or that run another content.
    case wait
  }

  /// How far the change has got in this node's journal.
  package let record: RecordedStage

  /// The content that this node's file has: the old one, the new one, or that of the rollback
  /// (`rollback`).
  package let file: RecordedContent

  /// The content that this node's daemon runs; nil if it is none of the change's contents.
  package let own: RecordedContent?

  /// The contents that the members run, including this node; nil for any other content.
  ///
  /// A rollback leaves out members for which ``JournalEntry/isLatecomer(_:running:)`` holds.
  package let members: [RecordedContent?]

  /// True if all nodes of the change are members.
  package let isWhole: Bool

  /// True if the user has to confirm the change.
  package let needsConfirmation: Bool

  /// True if a member signals that it has written the rollback content.
  package let isRollbackSignaled: Bool

  /// The next thing for this node to do.
  package var action: Action {
    let hasWrittenRollback = file == .rollback
    let runsRollback = own == .rollback
    if hasWrittenRollback, !runsRollback { return .reload }
    if !hasWrittenRollback, mustRollBack { return .rollBack }
    guard allRun(file) else { return .wait }
    let isCommitDue = file == .new && record != .committed
    return isCommitDue ? .commit : .end
  }

  /// True if a member has written or runs the rollback content, so that all nodes roll back.
  package var hasRollbackBegun: Bool {
    file == .rollback || isRollbackSignaled || doesMemberRunRollback
  }

  /// True if a rollback would be a guard's own decision, and all members run the new content.
  ///
  /// Only such a rollback can be put off: one that has begun must reach all members. A node that
  /// knows of a confirmation takes part in the hold, because the others may not know of it.
  package var mayHoldRollback: Bool {
    let runAllNewContent = file == .new && members.allSatisfy { $0 == .new }
    let mayBeDue = action == .rollBack || record == .confirmed
    return mayBeDue && runAllNewContent && !hasRollbackBegun
  }

  /// True if a member runs the rollback content.
  var doesMemberRunRollback: Bool { runs(.rollback) }

  /// True if this node runs the rollback content, and a member still runs the old or the new one.
  var isAheadOfMembers: Bool { own == .rollback && (runs(.old) || runs(.new)) }

  /// True if the members agree on the file, and only nodes that are offline keep the change open.
  var waitsOnlyForOfflineNodes: Bool { action == .wait && members.allSatisfy { $0 == file } }

  /// True if the node can record the new content as final when it is told to.
  package var canCommit: Bool { file == .new && own == .new && !lacksConfirmation }

  /// True if a node whose file does not have the rollback content has to write that content.
  private var mustRollBack: Bool {
    if hasRollbackBegun { return true }
    if runs(.new) { return !keepsNewContent }
    // No member has loaded the new content, but any node may have it on disk.
    return record == .placed
  }

  /// True if the change is final, or has met all conditions to become final.
  private var keepsNewContent: Bool {
    if record == .committed { return true }
    return file == .new && allRun(.new) && !lacksConfirmation
  }

  private var lacksConfirmation: Bool {
    needsConfirmation && record != .confirmed && record != .committed
  }

  /// True if at least one member runs a content.
  private func runs(_ content: RecordedContent) -> Bool { members.contains(content) }

  /// True if every node of the change is a member, and all members run a content.
  private func allRun(_ content: RecordedContent) -> Bool {
    isWhole && members.allSatisfy { $0 == content }
  }
}

extension GuardRule {
  /// Creates the rule's input from the node's record of a change, its file and the state of the
  /// cluster.
  init(
    _ entry: JournalEntry, file: RecordedContent, _ state: ClusterState,
    isRollbackSignaled: Bool = false
  ) {
    let joined = state.joined.filter { member in
      !(file == .rollback && entry.isLatecomer(member.id, running: member.configVersion))
    }
    self.init(
      record: RecordedStage(entry.stage), file: file,
      own: state.loadedVersion.flatMap(entry.content(withVersion:)),
      members: joined.map { $0.configVersion.flatMap(entry.content(withVersion:)) },
      isWhole: entry.nodes.isSubset(of: joined.map(\.id)),
      needsConfirmation: entry.deadline != nil, isRollbackSignaled: isRollbackSignaled)
  }
}

extension GuardRule.RecordedStage {
  fileprivate init(_ stage: Stage) {
    switch stage {
    case .staged: self = .staged
    case .confirmed: self = .confirmed
    case .stands, .verified: self = .committed
    case .prepared, .written, .reloaded, .followed, .completed, .rolledBack, .abandoned, .failed:
      self = .placed
    }
  }
}

extension JournalEntry {
  /// The nodes that were members when the change was made.
  var nodes: Set<NodeID> { Set((change.members ?? []).map { NodeID(rawValue: $0) }) }

  /// True for a node that has joined with the old content after the change was recorded.
  ///
  /// It has the old settings, and no guard that would write the rollback content. So a rollback
  /// does not wait for it.
  func isLatecomer(_ node: NodeID, running version: UInt64?) -> Bool {
    !nodes.contains(node) && version.flatMap(content(withVersion:)) == .old
  }

  /// True if the user was asked to confirm the change, or could have while its rollback was held.
  var hasWaitedForConfirmation: Bool {
    // A change that needs a confirmation has the deadline 0 until it is verified.
    (deadline?.secondsSince1970 ?? 0) > 0
  }

  /// Returns the content of a change of all nodes that has a `config_version`; nil if none has it.
  func content(withVersion version: UInt64) -> RecordedContent? {
    let text = String(version)
    if text == change.rollbackVersion { return .rollback }
    if text == change.newVersion { return .new }
    // corosync reports version 0 for a file without a `config_version`.
    let oldVersion = change.oldVersion ?? "0"
    return text == oldVersion ? .old : nil
  }

  /// True if a member runs a later change, which was made while this node was offline.
  func isSuperseded(in state: ClusterState) -> Bool {
    guard let highest = change.rollbackVersion.flatMap({ UInt64($0) }) else { return false }
    return state.joined.compactMap(\.configVersion).contains { $0 > highest }
  }
}
