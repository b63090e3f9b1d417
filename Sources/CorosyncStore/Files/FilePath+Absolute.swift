import Glibc
import SystemPackage

extension FilePath {
  /// Returns this path from the root if it is in a directory, judging only by its text; else nil.
  func absolute(ifBelow directory: FilePath) -> FilePath? {
    let whole = isAbsolute ? self : Self.workingDirectory.pushing(self)
    // The quick test comes first, because normalizing a path costs more than reading a small file.
    guard whole.mentionsName(of: directory) else { return nil }
    let normalized = whole.lexicallyNormalized()
    return normalized.starts(with: directory) ? normalized : nil
  }

  /// True if this path has the last slash of a directory and its name, such as `/pve`.
  private func mentionsName(of directory: FilePath) -> Bool {
    directory.withPlatformString { directory in
      guard let name = strrchr(directory, Int32(UInt8(ascii: "/"))) else { return true }
      return withPlatformString { strstr($0, name) != nil }
    }
  }

  /// The current directory from the kernel, which does not ask the file system; empty if there is
  /// none.
  private static var workingDirectory: FilePath {
    guard let path = getcwd(nil, 0) else { return "" }
    defer { free(path) }
    return FilePath(platformString: path)
  }
}
