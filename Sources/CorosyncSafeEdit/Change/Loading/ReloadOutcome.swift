public import CorosyncConf

/// The result of making a cluster load its files.
public struct ReloadOutcome: Sendable {
  /// The configuration in the file.
  public let configuration: Configuration

  /// The reasons why the cluster does not run the file; empty if it does.
  public let reasons: [String]

  /// The state of the cluster after the reload; nil if the daemon did not answer.
  public let state: ClusterState?

  /// What could not be checked before the reload, one clause each.
  package let warnings: [String]

  /// The keys that the daemons will use only after a restart.
  package let pendingKeys: PendingKeys
}
