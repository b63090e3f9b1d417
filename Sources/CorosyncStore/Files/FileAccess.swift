package import SystemPackage

/// The owner, group and permission bits of a file on this machine.
package struct FileAccess: Hashable, Sendable {
  package var user: UInt32
  package var group: UInt32
  package var permissions: UInt32

  package init(user: UInt32, group: UInt32, permissions: UInt32) {
    self.user = user
    self.group = group
    self.permissions = permissions
  }

  /// The permission bits of the users who are neither the owner nor in the group.
  package static let ofOthers: UInt32 = 0o007

  /// The same access if it suits a file with a secret; nil if it lets everybody in.
  package var forSecret: FileAccess? { permissions & Self.ofOthers == 0 ? self : nil }
}

extension FileSystem {
  /// Returns the access of a file, behind symbolic links; nil if there is no such file.
  package func fileAccess(at path: FilePath) throws(FileSystemError) -> FileAccess? {
    guard let status = try tolerating(.noSuchFileOrDirectory, try status(at: resolve(path))) else {
      return nil
    }
    return FileAccess(
      user: status.user, group: status.group, permissions: status.permissions & 0o777)
  }

  /// Gives an existing file this access.
  package func setAccess(_ access: FileAccess, at path: FilePath) throws(FileSystemError) {
    let file = try open(path, for: .reading)
    defer { close(file) }
    try setAccess(access, of: file)
  }

  /// Changes only what differs, because some file systems, such as pmxcfs, refuse these calls.
  func setAccess(_ access: FileAccess, of file: OpenFile) throws(FileSystemError) {
    let status = try status(of: file)
    if status.user != access.user || status.group != access.group {
      try setOwner(of: file, user: access.user, group: access.group)
    }
    if status.permissions != access.permissions {
      try setPermissions(of: file, to: access.permissions)
    }
  }
}
