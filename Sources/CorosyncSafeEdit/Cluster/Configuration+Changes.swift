package import CorosyncConf

extension Configuration {
  /// The keys that decide how the traffic is encrypted.
  static let encryptionKeys = [
    "crypto_model", "crypto_cipher", "crypto_hash", "secauth", "keyfile", "key",
  ].map { "totem.\($0)" }

  /// Returns the differences from this configuration to another, without `config_version`.
  func changes(to new: Configuration) -> [ConfigurationDifference.Change] {
    ConfigurationDifference(from: self, to: new).changes
      .filter { $0.name != ConfigurationPath.configVersion.names }
  }

  /// Returns the differences from this configuration to another for people, one clause each.
  func describedChanges(to new: Configuration) -> [String] {
    PlanText(Plan(from: self, to: new), from: self, to: new, width: .max).differences
  }

  /// Returns the labels of those of the nodes that the file has, in the order of their nodeids.
  package func labels(of ids: Set<NodeID>) -> [String] {
    ids.sorted().compactMap { node($0)?.label }
  }

  /// True if an encryption setting has another value in `other`.
  func encryptsDifferently(than other: Configuration) -> Bool {
    Self.encryptionKeys.contains { projection["\($0)"]?.value != other.projection["\($0)"]?.value }
  }

  /// Returns the configuration with a `config_version`; nil if that can't be set.
  func withVersion(_ version: UInt64) -> Configuration? {
    if version == self.version { return self }
    return (try? SetConfigVersion(version).apply(to: document)).map { Configuration($0) }
  }
}

extension Document {
  /// Returns the document in which changed keys have their old values.
  func undoing(_ changes: some Sequence<ConfigurationDifference.Change>) throws -> Document {
    try changes.sorted { $0.name < $1.name }.reduce(self) { document, change in
      let path = try ConfigurationPath(parsing: change.name)
      guard let old = change.old else { return try UnsetKey(path).apply(to: document) }
      return try SetKey(path, to: old.text).apply(to: document)
    }
  }
}

extension ConfigurationPath {
  /// Creates the path of a node's section.
  init(node id: NodeID) {
    self = ConfigurationPath("nodelist").appending("node", .value(key: "nodeid", value: "\(id)"))
  }
}
