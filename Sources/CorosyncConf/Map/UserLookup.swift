import Glibc

/// A lookup for the names of users and groups.
///
/// The daemon looks up the names in `uidgid` sections on its host while it reads the file.
package struct UserLookup: Sendable {
  /// The result of looking up a name.
  package enum Answer: Sendable, Hashable {
    /// The id of the user or group.
    case id(UInt32)
    /// The host does not have the name, so the daemon refuses the file.
    case missing
    /// The name was not looked up: it is accepted, but its key is missing in the map.
    ///
    /// Empty names and names of more than 440 bytes are still refused.
    case unchecked
  }

  let user: @Sendable (_ name: [UInt8]) -> Answer
  let group: @Sendable (_ name: [UInt8]) -> Answer

  /// Creates a lookup from two functions that take the bytes of a name.
  package init(
    user: @escaping @Sendable (_ name: [UInt8]) -> Answer,
    group: @escaping @Sendable (_ name: [UInt8]) -> Answer
  ) {
    self.user = user
    self.group = group
  }

  /// A lookup that accepts every name, but finds no id.
  package static let unchecked = UserLookup(user: { _ in .unchecked }, group: { _ in .unchecked })
}

#if Runtime
extension UserLookup {
  /// A lookup on this host with getpwnam_r(3) and getgrnam_r(3), as the daemon does it.
  ///
  /// Gives ``Answer/unchecked`` if the lookup fails. Without the package trait `Runtime` it accepts
  /// every name, because a fully static program can't rely on the C library's lookups.
  package static let system = UserLookup(
    user: { name in
      var record = passwd()
      return answer(name) { name, buffer, size in
        var found: UnsafeMutablePointer<passwd>?
        let code = getpwnam_r(name, &record, buffer, size, &found)
        return (code, found?.pointee.pw_uid)
      }
    },
    group: { name in
      var record = Glibc.group()
      return answer(name) { name, buffer, size in
        var found: UnsafeMutablePointer<Glibc.group>?
        let code = getgrnam_r(name, &record, buffer, size, &found)
        return (code, found?.pointee.gr_gid)
      }
    })

  /// Returns the name of a user on this host; nil if it is not known.
  package static func name(ofUser id: UInt32) -> String? {
    getpwuid(id)?.pointee.pw_name.map { String(cString: $0) }
  }

  /// Calls `find` with a buffer that is doubled while it is too small, up to 1 MiB.
  private static func answer(
    _ name: [UInt8],
    find: (UnsafePointer<CChar>, UnsafeMutablePointer<CChar>, Int) -> (Int32, UInt32?)
  ) -> Answer {
    let name = name.map { CChar(truncatingIfNeeded: $0) } + [0]
    var size = 1024
    while size <= 1 << 20 {
      var buffer = [CChar](repeating: 0, count: size)
      let (code, id) = find(name, &buffer, size)
      switch code {
      case 0: return id.map { .id($0) } ?? .missing
      case ERANGE: size *= 2
      default: return .unchecked
      }
    }
    return .unchecked
  }
}
#else
extension UserLookup {
  /// A lookup that accepts every name, because a fully static program can't rely on the C library's
  /// lookups.
  package static let system = unchecked

  package static func name(ofUser _: UInt32) -> String? { nil }
}
#endif
