import TestSupport

@testable import CorosyncSafeEdit

extension ConfiguredAddresses {
  /// Reads files with these contents, by their paths below `/etc`.
  ///
  /// Only the owner can read them, unless their names end in `-public`.
  static func reading(_ files: [String: String], interfaces: Set<String>, isProxmox: Bool = false)
    throws -> Self?
  {
    let root = try CommandFolder()
    defer { withExtendedLifetime(root) {} }
    for (path, content) in files {
      _ = try CommandProcess.run(["install", "-D", "/dev/null", root["etc/\(path)"]])
      try root.write("etc/\(path)", content, mode: path.hasSuffix("-public") ? 0o644 : 0o600)
    }
    return try? ConfiguredAddresses(root: root.path, interfaces: interfaces, isOfProxmox: isProxmox)
  }
}
