/// A POSIX access control list in the kernel's format (`linux/posix_acl_xattr.h`).
///
/// It has a version of 4 bytes, and then entries of 8 bytes with the kind of entry, its permissions
/// and an id.
struct AccessControlList {
  /// The kinds of entries that are changed; the raw value is the first byte of an entry.
  enum Tag: UInt8 {
    case owningGroup = 0x04
    case others = 0x20
  }

  private static let versionSize = 4
  private static let entrySize = 8
  private static let permissionsOffset = 2

  let bytes: [UInt8]

  /// The list in which the owning group has no more permissions than all other users.
  var restrictingGroup: AccessControlList {
    limiting(.owningGroup, to: offsetOfPermissions(of: .others).map { bytes[$0] } ?? 0)
  }

  /// Returns the list in which an entry has at most the `allowed` permissions.
  func limiting(_ tag: Tag, to allowed: UInt8) -> AccessControlList {
    guard let offset = offsetOfPermissions(of: tag) else { return self }
    var limited = bytes
    limited[offset] &= allowed
    return AccessControlList(bytes: limited)
  }

  private func offsetOfPermissions(of tag: Tag) -> Int? {
    let entries = stride(
      from: Self.versionSize, through: bytes.count - Self.entrySize, by: Self.entrySize)
    return entries.first { bytes[$0] == tag.rawValue }.map { $0 + Self.permissionsOffset }
  }
}
