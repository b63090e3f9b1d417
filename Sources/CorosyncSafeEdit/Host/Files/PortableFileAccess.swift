import CorosyncStore
import Glibc
import Synchronization

/// The owner, group and mode of a file, by names, because the ids differ between machines.
struct PortableFileAccess: Codable, Hashable, Sendable {
  /// The names; nil for an id that has none.
  let user: String?
  let group: String?
  let permissions: UInt32

  /// Guards the static buffers in which the C library returns accounts.
  private static let lookup = Mutex(())

  /// The access on this machine.
  ///
  /// root stands in for an unknown user or group, but does not get the rights of that group.
  var here: FileAccess {
    let userID = Self.lookup.withLock { _ in user.flatMap { getpwnam($0)?.pointee.pw_uid } }
    let groupID = Self.lookup.withLock { _ in group.flatMap { getgrnam($0)?.pointee.gr_gid } }
    let withoutGroup = permissions & 0o707 | (permissions & 0o007) << 3
    return FileAccess(
      user: userID ?? 0, group: groupID ?? 0,
      permissions: groupID == nil ? withoutGroup : permissions & 0o777)
  }
}

extension PortableFileAccess {
  init(_ access: FileAccess) {
    self = Self.lookup.withLock { _ in
      Self(
        user: getpwuid(access.user).map { String(cString: $0.pointee.pw_name) },
        group: getgrgid(access.group).map { String(cString: $0.pointee.gr_name) },
        permissions: access.permissions)
    }
  }
}
