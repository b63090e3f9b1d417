extension Configuration {
  /// The path of the key file that the daemon reads if the configuration names none.
  package static let usualKeyPath = "/etc/corosync/authkey"

  /// The daemon's working directory if the configuration names none.
  package static let usualStateDirectory = "/var/lib/corosync"

  /// The working directory of a daemon that starts with this configuration.
  package var stateDirectory: String {
    projection["system.state_dir"]?.value.text ?? Self.usualStateDirectory
  }

  /// The whole path of the key file that a starting daemon reads; nil if it needs none.
  package var keyPath: String? { keyPath { nil } }

  /// Returns the ``keyPath`` if a former configuration needed no key at all; otherwise nil.
  package func keyPath(newAfter former: Configuration) -> String? {
    former.totem.crypto.isOn ? nil : keyPath
  }

  /// Returns the whole path of the key file in use; nil if the configuration needs none.
  ///
  /// `directory` returns the working directory of a running daemon; nil for ``stateDirectory``.
  package func keyPath(from directory: () -> String?) -> String? {
    guard totem.crypto.isOn else { return nil }
    if let path = namedKeyPath(from: directory) { return path }
    let hasInlineKey = totem.crypto.key != nil
    return hasInlineKey ? nil : Self.usualKeyPath
  }

  /// Returns `totem.keyfile` as a whole path, even if it is not in use; nil if it is not set.
  ///
  /// Source: the daemon's `main` changes to its state directory before it reads the key file.
  package func namedKeyPath(from directory: () -> String? = { nil }) -> String? {
    guard let path = totem.crypto.keyFile?.value else { return nil }
    if path.isEmpty || path.utf8.first == UInt8(ascii: "/") { return path }
    return "\(directory() ?? stateDirectory)/\(path)"
  }
}
