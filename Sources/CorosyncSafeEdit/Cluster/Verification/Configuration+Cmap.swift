package import CorosyncConf

/// The configuration that a daemon has loaded, and its comparison with a file.
extension Configuration {
  /// The sections that can be compared with a file; `resources` has keys of the daemon itself.
  package static let comparableSections: Set<String> = [
    "logging", "nodelist", "nozzle", "quorum", "system", "totem",
  ]

  /// True if the ``comparableSections`` are equal; `isExact` includes `config_version`.
  func runsLike(_ other: Configuration, isExact: Bool = false) -> Bool {
    ConfigurationDifference(from: self, to: other, in: Self.comparableSections).changes
      .allSatisfy { !isExact && $0.name == ConfigurationPath.configVersion.names }
  }

  /// Writes a daemon's map as a file, only to compare it: comments, order and layout are lost.
  ///
  /// ``CmapSections`` says which keys are left out.
  package convenience init(
    cmap map: [CmapKey: CmapValue], release: Release, besides file: Configuration? = nil,
    withUsers: Bool = false
  ) {
    let sections = CmapSections(map, besides: file, withUsers: withUsers)
    self.init(Document(ofClusterNode: sections.flatBytes, release: release))
  }
}
