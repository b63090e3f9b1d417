import CorosyncConf
import CorosyncStore

/// The corrections of an outcome by what the machine shows when the change has ended.
extension EditOutcome {
  /// Returns an uncertain outcome with the `config_version` that the file has now; others as they are.
  ///
  /// Nobody has verified such a file, and it may be somebody else's.
  func withVersionOfFile(_ node: some ReadsLocalNode) -> EditOutcome {
    guard case .uncertain = result, let file = try? node.liveConfiguration() else { return self }
    return with(result, version: file.configVersion, state: state)
  }

  /// The outcome with a warning if its rollback has left compression on.
  var warningOfCompression: EditOutcome {
    guard case .rolledBack = result, edit.live.compressionModel == nil,
      edit.candidate.compressionModel != nil
    else { return self }
    return adding([
      "nodes that loaded the change keep compressing until corosync is restarted: "
        + "\(here: "corosync-edit restart --if-needed")"
    ])
  }

  /// Returns the outcome of a final change after which the cluster has lost quorum; nil if it has not.
  ///
  /// A network can die after the verification, when it is too late for a rollback.
  func afterLossOfQuorum(in now: ClusterState?) -> EditOutcome? {
    let wasQuorate = edit.state?.quorum?.isQuorate == true
    let lacksQuorumNow = now?.quorum?.isQuorate == false
    guard wasQuorate, lacksQuorumNow else { return nil }
    let reason =
      "the nodes have loaded config_version \(versionText(version)), but this node has lost quorum "
      + "since; the change is final, and is not rolled back"
    var outcome = with(.uncertain(reasons: [reason]), version: version, state: now)
    outcome.quorumChange = .lostAfterwards
    return outcome
  }

  /// Returns the outcome of a verified change after which members have left; nil if none has.
  func afterLossOfMembers(in now: ClusterState?) -> EditOutcome? {
    guard result == .verified, let state, let now else { return nil }
    let lost = edit.candidate.nodes(in: state.joinedIDs.subtracting(now.joinedIDs))
    if lost.isEmpty { return nil }
    let reason =
      "the nodes have loaded config_version \(versionText(version)), but this node has lost "
      + "\(list(lost.map { escaped($0.label) })) since; the change is final, and is not rolled back"
    return afterLossOfQuorum(in: now)
      ?? with(.uncertain(reasons: [reason]), version: version, state: now)
  }

  func with(_ result: Result, version: UInt64?, state: ClusterState?) -> EditOutcome {
    EditOutcome(
      result: result, edit: edit, entry: entry, version: version, nodes: nodes,
      lostNodes: lostNodes, quorumChange: quorumChange, state: state, warnings: warnings,
      detailedAccount: detailedAccount)
  }
}

extension Configuration {
  /// The message that this content has taken the place of a change's own.
  var noteOfReplacement: String {
    "someone else has replaced the file meanwhile; it has config_version "
      + CorosyncSafeEdit.versionText(configVersion)
  }
}
