/// The settings of SBD, which resets a node with a watchdog.
///
/// Source: sbd(8).
struct SBDSettings {
  let hasDisk: Bool

  /// The timeout of the watchdog if there is no disk; a disk has its own.
  let watchdogSeconds: UInt32

  /// Reads the settings; nil if SBD neither runs nor starts with corosync.
  init?(in files: WorkloadFileReader) {
    let marks = ["/run/sbd.pid", "/etc/systemd/system/corosync.service.requires/sbd.service"]
    guard marks.contains(where: files.exists) else { return nil }
    var values: [Substring: String] = [:]
    for line in files.lines(of: "/etc/sysconfig/sbd") + files.lines(of: "/etc/default/sbd") {
      let parts = line.drop(while: \.isWhitespace).split(
        separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      if parts.count == 2 { values[parts[0]] = parts[1].filter { !"\"' \t".contains($0) } }
    }
    hasDisk = values["SBD_DEVICE"]?.isEmpty == false || values["SBD_OPTS"]?.contains("-d/") == true
    watchdogSeconds = values["SBD_WATCHDOG_TIMEOUT"].flatMap { UInt32($0) } ?? 5
  }
}
