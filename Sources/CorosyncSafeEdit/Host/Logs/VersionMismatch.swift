import CorosyncConf
import CorosyncReport
import Glibc
import SystemPackage

/// The reason for which corosync exits when it first meets a node with a higher `config_version`.
///
/// Source: `cmap_sync_activate` in corosync's cmap.c.
struct VersionMismatch: Hashable, Sendable {
  /// The version with which the daemon ran.
  let own: UInt64

  /// The highest version among the nodes that it met.
  let highest: UInt64
}

extension VersionMismatch {
  /// Reads corosync's message; nil for any other line.
  init?(logged line: some StringProtocol) {
    let message = /Received config version \((\d+)\) is different than my config version \((\d+)\)/
    guard let match = String(line).firstMatch(of: message), let highest = UInt64(match.1),
      let own = UInt64(match.2)
    else { return nil }
    self.init(own: own, highest: highest)
  }

  /// Returns the mismatch that ended corosync's last run; nil unless that was since the last boot.
  static func ofLastRun(_ settings: LogSettings) -> VersionMismatch? {
    func first(in errors: [LogLine]?) -> VersionMismatch? {
      errors?.lazy.compactMap { VersionMismatch(logged: $0.text) }.first
    }
    if let file = DaemonLogReader.file(settings), isWrittenSinceBoot(file.string) {
      return first(in: DaemonLogReader.errorsSinceStart(settings))
    }
    // systemd knows only the runs of this boot.
    return first(in: (try? SystemdUnitState.all())?[SystemService.corosync.name]?.loggedErrors())
  }

  private static func isWrittenSinceBoot(_ path: String) -> Bool {
    var status = stat()
    // In a container, the kernel is older than the boot.
    guard stat(path, &status) == 0, let boot = ProcessStatus(of: 1)?.startTime else { return false }
    return status.st_size > 0 && Duration.seconds(status.st_mtim.tv_sec) > boot
  }
}
