import CorosyncConf

extension Configuration {
  /// Returns the differences from this configuration to another, without `config_version`.
  func changes(to new: Configuration) -> [ConfigurationDifference.Change] {
    ConfigurationDifference(from: self, to: new).changes
      .filter { $0.name != ConfigurationPath.configVersion.names }
  }

  /// True if an encryption setting has another value in `other`.
  func encryptsDifferently(than other: Configuration) -> Bool {
    ["crypto_model", "crypto_cipher", "crypto_hash", "secauth", "keyfile", "key"].contains {
      projection["totem.\($0)"]?.value != other.projection["totem.\($0)"]?.value
    }
  }
}
