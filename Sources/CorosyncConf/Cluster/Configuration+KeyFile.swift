extension Configuration {
  /// The path of the key file that the daemon reads if the configuration names none.
  package static let usualKeyPath = "/etc/corosync/authkey"

  /// The path of the key file in use; nil if the configuration needs none.
  package var keyPath: String? {
    let crypto = totem.crypto
    guard crypto.isOn else { return nil }
    return crypto.keyFile?.value ?? (crypto.key == nil ? Self.usualKeyPath : nil)
  }
}
