import CorosyncConf

extension Configuration {
  /// True if the configuration has nodes that other machines can reach.
  var describesCluster: Bool { !nodes.isEmpty && !isExample }

  /// True if corosync starts with the file on a machine that is one of its nodes.
  var isUsable: Bool { describesCluster && startFault == nil }

  /// The first error for which corosync does not start with the file; nil if it has none.
  var startFault: Diagnostic? { RuleSet.daemonOnly.check(self).first { $0.severity == .error } }

  /// The `config_version`, which corosync takes as 0 if the file has none.
  var version: UInt64 { configVersion ?? 0 }
}
