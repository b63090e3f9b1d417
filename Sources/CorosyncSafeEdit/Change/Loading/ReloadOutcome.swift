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

  /// The stopped nodes that have got the file afterwards.
  package internal(set) var suppliedNodes = SuppliedNodes()
}

extension ReloadOutcome {
  /// Creates the outcome for a checked reload; `warnings` follow those of the checks.
  init(of edit: PreparedEdit, reasons: [String], state: ClusterState?, warnings: [String] = []) {
    self.init(
      configuration: edit.candidate, reasons: reasons, state: state,
      warnings: edit.checks.warnings + warnings,
      pendingKeys: edit.pendingKeys ?? PendingKeys(of: edit))
  }
}
