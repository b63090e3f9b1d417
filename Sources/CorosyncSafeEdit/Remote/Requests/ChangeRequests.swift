import CorosyncStore
import FoundationEssentials

// The requests of a change of all nodes, which need a running corosync.

// MARK: Before the change

/// Takes care of the changes that dead programs have left; returns the node's files afterwards.
struct Settle: NodeRequest {
  typealias Reply = NodeFileAndOpenChanges

  var awaited: AwaitedReply { .state }
}

/// Checks a content on the node.
struct CheckChange: NodeRequest {
  struct Reply: Codable, Sendable {
    let objections: [Objection]

    /// The checksum of the key file that the content would use; nil if it uses none.
    let keyFile: String?
  }

  let bytes: Data
  let forced: [String]

  /// The contents that lead to ``bytes`` in a series; empty for a single change.
  let intermediateContents: [Data]

  /// The addresses of new host names on the node that runs the command.
  let hostNames: [String: String]

  /// The running file, which will replace the node's file first; nil if that is what runs.
  let runningFile: Data?

  var awaited: AwaitedReply { .checkOfFile }
}

/// Returns true if the ``Recheck`` of the node's last ``CheckChange`` holds.
struct RepeatChecks: NodeRequest {
  typealias Reply = Bool

  var awaited: AwaitedReply { .checkOfFile }
}

/// Saves the node's file and replaces it, if it still has the edit; this is not recorded.
struct ReplaceEdit: NodeRequest {
  let edit: Data
  let replacement: Data
  let allowsHardLinks: Bool

  var awaited: AwaitedReply { .writeOfFile }
}

/// Writes the ``SettingsInUse``, because a file will be reloaded that no change has written.
struct RecordSettingsInUse: NodeRequest {}

// MARK: The steps after StageChange

/// Writes the new content, which every node has recorded.
struct PlaceChange: NodeRequest {
  var awaited: AwaitedReply { .writeOfFile }
}

/// Makes all nodes of the cluster load their files.
///
/// In a rollback the node first waits until all members have the rollback content.
struct ReloadMembers: NodeRequest {
  /// The nodes that have told the sender that they have the rollback content.
  let written: [UInt32]

  var awaited: AwaitedReply { .work("corosync to reload") }
}

/// Checks that the cluster, as the node sees it, runs the current content of the file.
struct VerifyLoad: NodeRequest {
  struct Reply: Codable, Sendable {
    /// The reasons why the cluster does not run the content; empty if it does.
    let failures: [LoadProblem]
    let warnings: [LoadProblem]

    /// True if one more reload is needed, which may also end the ``failures``.
    ///
    /// The pings still follow the old token timeout, or the votes of a removed member are expected.
    let needsReload: Bool

    /// True if the node was seen without quorum at any time during the change.
    let hasLackedQuorum: Bool
  }

  /// True if links that don't connect are only a warning.
  let acceptsDeadLinks: Bool

  var awaited: AwaitedReply { .untold }
}

/// Writes the old content back with a higher `config_version`, since a node may have loaded the new.
struct WriteRollback: NodeRequest {
  var awaited: AwaitedReply { .writeOfFile }
}

/// Writes the exact old content back; a node that has loaded the new one refuses.
struct RestoreExactContent: NodeRequest {
  var awaited: AwaitedReply { .writeOfFile }
}

/// Records that the change is final.
struct CommitChange: NodeRequest {}

/// Lets the node's guard wait for the user's confirmation.
struct AwaitConfirmation: NodeRequest {
  let seconds: Int

  /// Nil unless the change has failed, and waits only because its rollback is held.
  var holdReasons: [String]?
}

/// Closes the change, whose result every node knows.
struct CloseChange: NodeRequest {}

// MARK: Changes that other programs have made

/// Passes the user's decision to the guard of a change.
struct PassDecision: NodeRequest {
  let decision: UserDecision
  let entry: String
}

/// Records that a change will be closed although some of its nodes are offline.
struct ExcuseOfflineNodes: NodeRequest {
  let entry: String

  /// True if it has been closed as confirmed, so that their rollback no longer reopens it.
  var isFinal = false
}

/// Closes the record of a series of changes that has ended.
struct EndSeries: NodeRequest {
  let id: String
}

// MARK: The rehearsal of new links

/// Opens the sockets, and returns their bindings; none if a change or another rehearsal goes on.
struct BindSockets: NodeRequest {
  typealias Reply = [UDPPath.End: RehearsalSockets.Binding]

  let request: RehearsalSockets.Request

  var awaited: AwaitedReply { .probes }
}

/// Sends on paths, and returns the result of each.
struct MeasurePaths: NodeRequest {
  typealias Reply = [UDPPath: RehearsedPath.Result]

  let paths: [UDPPath]

  var awaited: AwaitedReply { .probes }
}

/// Closes the sockets; returns false if they have not been open until now.
struct CloseSockets: NodeRequest {
  typealias Reply = Bool

  var awaited: AwaitedReply { .probes }
}
