import CXattr
import Glibc
public import SystemPackage

/// A protection that keeps a file from being replaced, even if files can be made beside it.
///
/// The file is immutable, append-only or a mount point.
public enum FileProtection: Hashable, Sendable, CaseIterable {
  /// `chattr +i`: the file can't be changed, and neither can the names in a directory.
  case immutable
  /// `chattr +a`: the file can only grow, and no name in a directory can be removed.
  case appendOnly
  /// The file is a bind mount, such as a single file that a container gets from its host.
  case mounted

  /// The protection in one clause, with advice on how to remove it.
  func explained(for path: FilePath) -> String {
    switch self {
    case .immutable:
      "\(quoted(path)) is immutable; to allow changes: chattr -i \(quoted(path))"
    case .appendOnly:
      "\(quoted(path)) is append-only; to allow changes: chattr -a \(quoted(path))"
    case .mounted:
      "\(quoted(path)) is a bind-mounted file, which can't be replaced; mount the directory "
        + "\(quoted(path.removingLastComponent())) instead"
    }
  }
}

extension FileSystem {
  /// The default for file systems without such protection: nil.
  public func protection(of path: FilePath) -> FileProtection? { nil }
}

extension LocalFileSystem {
  public func protection(of path: FilePath) -> FileProtection? {
    let found = locate(path) { attributes($0, $1) }
    func has(_ attribute: UInt64) -> Bool { found & attribute != 0 }
    if has(ATTRIBUTE_IMMUTABLE) { return .immutable }
    if has(ATTRIBUTE_APPEND) { return .appendOnly }
    return has(ATTRIBUTE_MOUNT_ROOT) ? .mounted : nil
  }
}
