/// A `config_version` whose value corosync can't read, such as `3 # raised for the new node`.
extension Configuration {
  /// The line of `config_version` if its value is not a number; otherwise nil.
  private var unreadableVersionLine: Line? {
    totem.configVersion == nil ? index.pair(.configVersion) : nil
  }

  /// The number with which an unreadable `config_version` begins; nil if there is none.
  package var intendedVersion: UInt64? {
    guard let line = unreadableVersionLine else { return nil }
    return UInt64(String(decoding: document[line.value].prefix(while: \.isDigit), as: UTF8.self))
  }

  /// Throws if this file's `config_version` is unreadable, and a change has not corrected it.
  ///
  /// The next version is unknown then, and counting from 0 would lower it. `version` is the readable
  /// `config_version` of the changed file; nil if it has none.
  package func requireReadableVersion(unlessCorrectedTo version: UInt64?) throws(EditError) {
    guard version == nil, let line = unreadableVersionLine else { return }
    throw .refused(
      "config_version in line \(line.number) is not a number, so it can't be incremented",
      instead: "correct that line first, and put any comment on a separate line")
  }
}
