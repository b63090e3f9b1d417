import Glibc

/// The fields of stat(2) that are needed for replacing a file.
public struct FileStatus: Hashable, Sendable {
  /// The kind of file.
  public var kind: FileKind

  /// The inode number.
  public var inode: UInt64

  /// The device that the file is on.
  public var device: UInt64

  /// The size in bytes.
  public var size: Int64

  /// The modification time, since 1970 in UTC.
  public var modified: Duration

  /// The permission bits, with the set-id and sticky bits (0 to 0o7777).
  public var permissions: UInt32

  /// The id of the owning user.
  public var user: UInt32

  /// The id of the owning group.
  public var group: UInt32

  /// The number of hard links of the file; 0 after it was removed or replaced.
  public var linkCount: UInt64

  /// Creates a status from its fields.
  public init(
    kind: FileKind, inode: UInt64, device: UInt64, size: Int64, modified: Duration,
    permissions: UInt32, user: UInt32, group: UInt32, linkCount: UInt64
  ) {
    self.kind = kind
    self.inode = inode
    self.device = device
    self.size = size
    self.modified = modified
    self.permissions = permissions
    self.user = user
    self.group = group
    self.linkCount = linkCount
  }

  /// True if `other` is the status of the same file, with the same size and time of the last
  /// change.
  func hasSameContent(as other: FileStatus) -> Bool {
    inode == other.inode && device == other.device && size == other.size
      && modified == other.modified
  }
}

/// The kind of a file.
public enum FileKind: String, Hashable, Sendable {
  /// A regular file.
  case regular = "regular file"
  /// A directory.
  case directory = "directory"
  /// A symbolic link.
  case symbolicLink = "symbolic link"
  /// A device, a pipe or a socket.
  case other = "special file"
}

extension FileStatus {
  init(_ facts: stat) {
    let kind: FileKind =
      switch facts.st_mode & S_IFMT {
      case S_IFREG: .regular
      case S_IFDIR: .directory
      case S_IFLNK: .symbolicLink
      default: .other
      }
    self.init(
      kind: kind, inode: UInt64(facts.st_ino), device: UInt64(facts.st_dev),
      size: Int64(facts.st_size),
      modified: .seconds(facts.st_mtim.tv_sec) + .nanoseconds(facts.st_mtim.tv_nsec),
      permissions: UInt32(facts.st_mode & 0o7777), user: facts.st_uid, group: facts.st_gid,
      linkCount: UInt64(facts.st_nlink))
  }
}
