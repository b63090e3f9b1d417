import TestSupport

@testable import CorosyncSafeEdit

extension ConfiguredAddresses {
  /// Reads files with these contents, by their paths below `/etc`.
  static func reading(_ files: [String: String], interfaces: Set<String>) throws -> Self? {
    let root = try CommandFolder()
    defer { withExtendedLifetime(root) {} }
    for (path, content) in files {
      _ = try CommandProcess.run(["install", "-D", "/dev/null", root["etc/\(path)"]])
      try root.write("etc/\(path)", content)
    }
    return ConfiguredAddresses(root: root.path, interfaces: interfaces)
  }
}
