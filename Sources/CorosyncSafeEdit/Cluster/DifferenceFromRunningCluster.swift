import CorosyncConf

/// The differences between a running cluster and a configuration, without `config_version`.
struct DifferenceFromRunningCluster {
  private let changes: [ConfigurationDifference.Change]

  /// Compares two configurations; `isExact` includes `config_version`.
  init(from old: Configuration, to new: Configuration, isExact: Bool = false) {
    let version = ConfigurationPath.configVersion.names
    changes = ConfigurationDifference(from: old, to: new, in: DocumentFromCmap.sections).changes
      .filter { isExact || $0.name != version }
  }

  var isEmpty: Bool { changes.isEmpty }
}
