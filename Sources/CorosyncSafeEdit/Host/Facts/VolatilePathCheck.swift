import CorosyncStore
import SystemPackage

/// Tells whether a reboot removes a file or directory of this machine.
struct VolatilePathCheck {
  /// The directories that are emptied at boot, with the standard ones inside them.
  private static let emptied: [FilePath] = ["/run", "/run/lock", "/dev/shm", "/tmp"]

  var files = WorkloadFileReader()

  /// Returns false for a path that does not exist now, which other checks report.
  func isVolatile(_ path: String) -> Bool {
    guard path.hasPrefix("/"), let real = try? BoundedFileSystem().resolve(FilePath(path)) else {
      return false
    }
    return isVolatile(resolved: real)
  }

  func isVolatile(resolved path: FilePath) -> Bool {
    guard !Self.emptied.contains(path), Self.emptied.contains(where: path.starts(with:)) else {
      return false
    }
    return !pathsCreatedAtBoot.contains { $0.starts(with: path) }
  }

  /// The paths in the lines of tmpfiles.d(5).
  private var pathsCreatedAtBoot: [FilePath] {
    let lines = ["/etc/tmpfiles.d", "/usr/lib/tmpfiles.d"].flatMap { directory in
      files.names(in: directory).flatMap { files.lines(of: "\(directory)/\($0)") }
    }
    return lines.compactMap { line in
      let fields = line.split(whereSeparator: \.isWhitespace)
      guard fields.count > 1, !fields[0].hasPrefix("#") else { return nil }
      return FilePath(String(fields[1].replacing("/var/run/", with: "/run/")))
    }
  }
}
