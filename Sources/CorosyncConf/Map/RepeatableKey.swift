/// A key that can have several values, one in each line, such as `uidgid.uid`.
package struct RepeatableKey {
  private let name: String

  /// Finds a key by its path without selectors; nil if the key has only one value.
  package init?(names: String) {
    switch names {
    case "uidgid.uid": name = "uid"
    case "uidgid.gid": name = "gid"
    case "totem.interface.member.memberaddr": name = "memberaddr"
    default: return nil
    }
  }

  /// The value in the selector of a path: `33` in `uidgid[uid=33].uid`.
  func value(chosenBy path: ConfigurationPath) -> String? {
    guard case .value(name, let value) = path.parent?.last.selector else { return nil }
    return value
  }

  /// The path of the line with this value, such as `uidgid[uid=33].uid`.
  package func path(of value: String, _ path: ConfigurationPath) -> ConfigurationPath {
    path.parent?.selecting(.value(key: name, value: value)).appending(name) ?? path
  }
}
