import CorosyncStore
import Glibc
import SystemPackage

/// The folders that systemd makes when it starts corosync.
///
/// Since corosync 3.1.10, the upstream RPM leaves its state and log folders to the unit.
enum UnitFolders {
  /// The settings of a unit, each with the folder to which its paths are relative.
  private static let parents: [Substring: String] = [
    "StateDirectory": "/var/lib", "LogsDirectory": "/var/log", "RuntimeDirectory": "/run",
  ]

  /// The folders on this machine; empty if systemd does not run or answer.
  static var here: [FilePath] {
    guard InitSystem.here == .systemd else { return [] }
    let properties = "--property=" + parents.keys.joined(separator: ",")
    let shown = ExternalProgram("systemctl", ["show", properties, "corosync"]).successfulRun()
    return parse(shown?.text ?? "")
  }

  /// Parses lines such as `LogsDirectory=cluster other`.
  static func parse(_ text: String) -> [FilePath] {
    text.split(separator: "\n").flatMap { line -> [FilePath] in
      let name = line.prefix { $0 != "=" }
      guard let parent = parents[name] else { return [] }
      return line.dropFirst(name.count + 1).split(separator: " ").map {
        FilePath("\(parent)/\($0)")
      }
    }
  }

  /// True if a folder is missing now, and will be there when corosync starts.
  static func willMake(_ folder: String) -> Bool {
    access(folder, F_OK) != 0 && here.contains(FilePath(folder))
  }
}
