import CorosyncStore
import FoundationEssentials

/// A request to a node.
///
/// The names of the cases and of their values are part of the protocol.
indirect enum NodeTask: Codable, Hashable, Sendable {
  /// Send the node's file, with its record of changes; this changes nothing.
  case read
  /// Take care of the changes that dead programs have left, and then answer as to ``read``.
  case settle
  /// Send the ``RollbackHarm`` of the node's unfinished change.
  case judgeRollback
  /// Send the key file that the node's configuration uses.
  case sendKey
  /// Send the keys that the node's daemon has loaded.
  case sendRunningKeys
  /// Send the ``PendingRestarts`` as JSON.
  case sendPendingRestarts
  /// Write the ``SettingsInUse``, because a file will be reloaded that no change has written.
  case recordSettingsInUse
  /// Save the node's file and replace it, if it still has the first content; this is not recorded.
  case replaceEdit(Data, with: Data, allowsHardLinks: Bool)
  /// Compare the running cluster, as the node sees it, with the node's file.
  case verify
  /// Write the files of a cluster, which the machine will join.
  case join(FilesForNewcomer)
  /// Rename the configuration and key file of a node that was removed.
  case leave
  /// Check a content on the node.
  case check(CandidateForNode)
  /// Test paths from the node to others.
  case probe([PathProbe.Ends])
  /// Test whether paths from the node to others carry packets of this size.
  case probeMTU([PathProbe.Ends], size: Int)
  case rehearsal(RehearsalTask)
  /// Record a change with all its contents, without changing the file.
  case stage(ChangeSentToNodes)
  /// Write the new content, which every node has recorded.
  case place
  /// Make all nodes of the cluster load their files.
  ///
  /// In a rollback the node first waits until all members have the rollback content; `written` are
  /// those that have reported it to the sender.
  case reload(written: [UInt32]? = nil)
  /// Check that the cluster, as the node sees it, runs the current content of the file.
  ///
  /// With `acceptsDeadLinks`, links that don't connect are only a warning.
  case prove(acceptsDeadLinks: Bool? = nil)
  /// Write the old content back.
  ///
  /// If `isPlaced` is true, it gets a higher `config_version`, because a node may have loaded the
  /// new content.
  case goBack(isPlaced: Bool)
  /// Record that the change is final.
  case stand
  /// Let the node's guard wait this long for the user's confirmation.
  ///
  /// `holdReasons` are there if the change has failed, and waits only because its rollback is held.
  case awaitWord(seconds: Int, holdReasons: [String]? = nil)
  /// Close the change, whose result every node knows.
  case close
  /// Record that the change with this entry will be closed although some of its nodes are offline.
  ///
  /// With `isFinal`, it has been closed as confirmed, and their rollback no longer reopens it.
  case excuseOfflineNodes(entry: String, isFinal: Bool? = nil)

  /// Close the record of a series of changes that has ended.
  case endSeries(String)
  /// Pass the user's decision to the guard of a change.
  case word(UserDecision, entry: String)
  /// Carry out a request as a machine; as part of a job, only if no later program has taken it over.
  case machine(MachineTask, of: JobRecord.Run? = nil)
}

/// The files that a machine needs to join a cluster.
struct FilesForNewcomer: Codable, Hashable, Sendable {
  let configuration: Data

  /// The content of the key file; nil if it is copied in another way or not used.
  let key: Data?

  /// The command that adds the node, for the journal of the machine.
  let command: String

  /// The owners and modes that the two files have on a member; nil for the defaults.
  var configurationAccess: PortableFileAccess?
  var keyAccess: PortableFileAccess?
}

struct CandidateForNode: Codable, Hashable, Sendable {
  let bytes: Data
  let forced: [String]

  /// The contents that lead to ``bytes`` in a series; nil or empty for a single change.
  var intermediateContents: [Data]?

  /// The addresses of new host names on the node that runs the command.
  var hostNames: [String: String]?

  /// The running file, which will replace the node's file first; nil if that is what runs.
  var runningFile: Data?
}
