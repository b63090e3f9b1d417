public import CorosyncConf
public import CorosyncStore

/// The result of a change, with its details.
public struct EditOutcome: Sendable {
  /// The result of a change.
  public enum Result: Sendable, Hashable {
    /// The file already had the requested content.
    case unchanged
    /// Everything was checked, and nothing was written.
    case dryRun
    /// The file was written, and no daemon was asked to load it.
    case written
    /// The whole cluster runs the new content.
    case verified
    /// All nodes run the new content, and will roll the change back unless the user confirms it
    /// within this time.
    case unconfirmed(seconds: Int)
    /// The change has failed or was stopped, but its rollback would cost quorum or a member. The
    /// nodes roll it back as soon as that is safe, unless the user confirms it first.
    case held(reasons: [String])
    /// The old content was restored, and the whole cluster runs it; the reasons are those of the
    /// failed change.
    case rolledBack(reasons: [String])
    /// The cluster does not run the new content, and the rollback failed or was not possible; or it
    /// has lost quorum when the change was final already.
    case uncertain(reasons: [String])
  }

  /// The result of the change.
  public let result: Result
  /// The change as it was prepared.
  public let edit: PreparedEdit

  /// The journal entry of the change; nil if nothing was written.
  public let entry: EntryID?

  /// The `config_version` of the file's current content; nil if it has none.
  public let version: UInt64?

  /// The names of the nodes whose files were changed together, this node first; empty if only this
  /// node's file was.
  public var nodes: [String] = []

  /// Those of ``nodes`` that were lost during a rollback, which their guards complete.
  package var lostNodes: [String] = []

  /// True if the change waits for a confirmation, which the same command gives on every node.
  ///
  /// It is false if a node is offline, or has this program only as a copy outside of its `PATH`.
  package var isConfirmableOnAllNodes = false

  /// The new links that this node has seen connected to all other members after the change.
  package var connectedNewLinks: [LinkNumber] {
    guard let state, case let peers = state.joinedIDs.subtracting([state.localNode]), !peers.isEmpty
    else { return [] }
    let connected = state.connectedLinks
    return edit.candidate.links.filter { link in
      !edit.live.links.contains(link) && peers.allSatisfy { connected[$0]?.contains(link) == true }
    }
  }

  /// A loss of quorum during a change.
  package enum QuorumChange: Sendable {
    /// The new content has cost the quorum, and the rollback has restored it.
    case restored
    /// Quorum was lost when the change was final already.
    case lostAfterwards
  }

  /// Nil if quorum was not seen to be lost.
  package var quorumChange: QuorumChange?

  /// The state of the cluster after the change; nil if no daemon uses the file or answers.
  public let state: ClusterState?

  /// The problems that did not change the result, one clause each.
  public internal(set) var warnings: [String]

  /// True if the ``result`` is `held`.
  public var isRollbackHeld: Bool { if case .held = result { true } else { false } }

  /// True if the change was rolled back only because the observer has stopped it.
  var wasInterrupted = false

  /// See ``failureAccount``; nil if the reasons of the result are all causes.
  var detailedAccount: FailureAccount?
}

extension EditOutcome {
  /// Creates an outcome; without `version` the file has that from before the change.
  init(
    _ result: Result, _ edit: PreparedEdit, entry: EntryID? = nil, version: UInt64? = nil,
    nodes: [String] = [], state: ClusterState? = nil, warnings: [String] = []
  ) {
    self.init(
      result: result, edit: edit, entry: entry, version: version ?? edit.live.configVersion,
      nodes: nodes, state: state, warnings: warnings)
  }

  /// True if the change was rolled back or should have been, or has an uncertain outcome.
  var hasFailed: Bool {
    switch result {
    case .rolledBack, .uncertain, .held: true
    case .unchanged, .dryRun, .written, .verified, .unconfirmed: false
    }
  }

  /// The reasons why the change has failed, one clause each; empty if it has not.
  package var reasons: [String] { result.nameAndReasons.reasons }

  /// Returns the outcome of a change that has failed for some reasons, and stays because of `harm`.
  func withRollbackHeld(for harm: [String], after reasons: [String]) -> EditOutcome {
    let state = harm.map { "the rollback is held, because \($0)" }
    return held(as: FailureAccount(reasons, state: state, nextStep: .doctor))
  }

  /// Returns the outcome of a change that stays although it has failed.
  func held(as account: FailureAccount) -> EditOutcome {
    let reasons = account.causes.map(\.description) + account.state
    return with(.held(reasons: reasons), version: version, state: state).explained(by: account)
  }

  /// Returns the same outcome with more warnings, each of them once.
  func adding(_ more: [String]) -> EditOutcome {
    var outcome = self
    outcome.warnings = (warnings + more).uniqued()
    return outcome
  }
}
