import CorosyncConf

/// The result of making the cluster load a content.
struct ContentLoadResult {
  /// The reasons why the cluster does not run the content; empty if it does.
  var reasons: [String]

  /// True if the only one of the ``reasons`` is that the observer has stopped the wait.
  var wasInterrupted = false

  /// True if the content is loaded, but the votes of members that it removes are still expected.
  ///
  /// Another reload corrects that, and with it a loss of quorum among the ``reasons``.
  var expectsRemovedVotes = false

  /// The `config_version` of each of the copies that members keep in place of the shared file.
  var keptVersions: [UInt64] = []

  /// The differences from the file that are no reason for a rollback.
  var warnings: [String] = []

  var state: ClusterState?

  /// The facts of those ``reasons`` and ``warnings`` that the verification has found.
  var facts: (failures: [LoadProblem], warnings: [LoadProblem]) = ([], [])

  /// A later content of the shared file, which the cluster runs instead; nil if there is none.
  ///
  /// Someone else wrote it after this change, and it includes the change.
  var later: Configuration?
}
