import CorosyncConf

extension ClusterState {
  /// The `config_version` that each joined member runs, with 0 for a file that has none.
  var versionsOfMembers: [UInt64] { joined.map { $0.configVersion ?? 0 } }
}
