import SystemPackage

/// Gives a new file the owner, mode, ACL and label of the file that it replaces.
///
/// Attributes that the user is not allowed to set are left out.
struct FileAttributeCopier {
  /// The file that is replaced.
  let live: SnapshotWithAttributes

  /// The new file.
  let file: OpenFile

  let fileSystem: any FileSystem

  private static let setUserID: UInt32 = 0o4000
  private static let setGroupID: UInt32 = 0o2000

  private var oldStatus: FileStatus { live.snapshot.status }

  /// Sets the attributes, and returns those that could not be kept.
  func keep() throws(FileSystemError) -> [LostAttribute] {
    // The owner comes first: changing it can clear mode bits, and the ACL is part of the mode.
    let (user, group) = try keepOwner()
    var lost: [LostAttribute] = []
    var permissions = oldStatus.permissions
    if user != oldStatus.user {
      lost.append(.owner(oldStatus.user, now: user))
      permissions &= ~Self.setUserID
    }
    let hasOtherGroup = group != oldStatus.group
    if hasOtherGroup {
      lost.append(.group(oldStatus.group, now: group))
      permissions = Self.restrictingGroup(permissions) & ~Self.setGroupID
    }
    try fileSystem.setPermissions(of: file, to: permissions)
    if try !keepList(isRestricted: hasOtherGroup) {
      lost.append(.accessControlList)
      // With an ACL the group bits are the most that any entry allows. Without the ACL they would
      // give the group too much.
      try fileSystem.setPermissions(of: file, to: Self.restrictingGroup(permissions))
    }
    if let label = live.attributes[.securityLabel], try !keepLabel(label) {
      lost.append(.securityLabel)
    }
    return lost
  }

  /// The mode in which the group has no more permissions than all other users.
  private static func restrictingGroup(_ permissions: UInt32) -> UInt32 {
    let allButGroup: UInt32 = 0o7707
    let ofOthers = permissions & 0o007
    let allowedForGroup = ofOthers << 3
    return permissions & (allButGroup | allowedForGroup)
  }

  /// Sets the owner and the group as far as the user is allowed to; returns the ids that the file
  /// has afterwards.
  private func keepOwner() throws(FileSystemError) -> (user: UInt32, group: UInt32) {
    if try isAllowed(fileSystem.setOwner(of: file, user: oldStatus.user, group: oldStatus.group)) {
      return (oldStatus.user, oldStatus.group)
    }
    // A user who may not change the owner can still set a group that the user belongs to.
    let own = try fileSystem.status(of: file)
    let isOfGroup = try isAllowed(
      fileSystem.setOwner(of: file, user: own.user, group: oldStatus.group))
    return (own.user, isOfGroup ? oldStatus.group : own.group)
  }

  /// Copies the ACL; returns false if the user may not set it.
  ///
  /// With `isRestricted`, the owning group gets no more permissions than all other users.
  private func keepList(isRestricted: Bool) throws(FileSystemError) -> Bool {
    guard let list = live.attributes[.accessControlList] else {
      // The new file may have inherited the default ACL of its directory.
      try fileSystem.remove(.accessControlList, from: file)
      return true
    }
    let new = isRestricted ? AccessControlList(bytes: list).restrictingGroup.bytes : list
    let isKept = try isAllowed(fileSystem.set(.accessControlList, to: new, in: file))
    if !isKept { try fileSystem.remove(.accessControlList, from: file) }
    return isKept
  }

  /// Sets the SELinux label; returns false if the user may not set it.
  private func keepLabel(_ label: [UInt8]) throws(FileSystemError) -> Bool {
    do {
      try fileSystem.set(.securityLabel, to: label, in: file)
      return true
    } catch {
      // A policy can forbid setting a label, even if the new file has it already.
      if try fileSystem.value(of: .securityLabel, in: file) == label { return true }
      // A confined daemon may have to read a file that belongs to root, so its label must be right.
      let belongsToRoot = oldStatus.user == 0
      guard error.isRefusal, !belongsToRoot else { throw error }
      return false
    }
  }

  /// True if the user is allowed to make a call; throws for other failures.
  private func isAllowed(
    _ call: @autoclosure () throws(FileSystemError) -> Void
  ) throws(FileSystemError) -> Bool {
    do {
      try call()
      return true
    } catch {
      guard error.isRefusal else { throw error }
      return false
    }
  }
}

extension FileSystemError {
  /// True if the user is not allowed to make the call, or if an id does not exist in the user's
  /// namespace.
  fileprivate var isRefusal: Bool {
    switch errno {
    case .notPermitted, .invalidArgument: true
    case .permissionDenied: call == "fsetxattr"
    default: false
    }
  }
}

/// An attribute of the old file that the user was not allowed to give to the new one.
public enum LostAttribute: Hashable, Sendable, CustomStringConvertible {
  /// The owner: the ids of the old owner and of the new one.
  case owner(UInt32, now: UInt32)
  /// The group: the ids of the old group and of the new one.
  ///
  /// The new group has no more permissions than all other users.
  case group(UInt32, now: UInt32)
  /// The access control list; the group has no more permissions than all other users now.
  case accessControlList
  /// The SELinux label.
  case securityLabel

  /// The loss in one clause.
  public var description: String {
    switch self {
    case .owner(let old, let now): "its owner changed from user \(old) to user \(now)"
    case .group(let old, let now):
      "its group changed from \(old) to \(now), which gets no more permissions than other users"
    case .accessControlList: "its ACL was lost"
    case .securityLabel: "its SELinux label changed"
    }
  }
}
