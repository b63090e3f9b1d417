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
    let values = files.variables(in: "/etc/sysconfig/sbd", "/etc/default/sbd")
    let options = values["SBD_OPTS"] ?? ""
    hasDisk = values["SBD_DEVICE"]?.contains("/") == true || options.contains(/-d\s*\//)
    let option = options.firstMatch(of: /(?:^|\s)-1\s*(?<seconds>\d+)/).map { String($0.seconds) }
    let timeout = option ?? values["SBD_WATCHDOG_TIMEOUT"] ?? ""
    let seconds = Self.seconds(in: timeout)
    if seconds == nil, !timeout.isEmpty, !hasDisk {
      files.recordFailure(of: "SBD_WATCHDOG_TIMEOUT", "\(timeout) is not a duration")
    }
    watchdogSeconds = seconds ?? 5
  }

  /// Parses a duration as Pacemaker's library does for sbd, such as `30`, `30s` or `2min`.
  private static func seconds(in text: String) -> UInt32? {
    guard let (_, digits, unit) = text.lowercased().prefixMatch(of: /\s*(\d+)\s*(\w*)/)?.output,
      let number = UInt32(digits).map(UInt64.init)
    else { return nil }
    let seconds: UInt64? =
      switch unit {
      case "us", "usec": number / 1_000_000
      case "ms", "msec": number / 1000
      case "", "s", "sec": number
      case "m", "min": number * 60
      case "h", "hr": number * 3600
      default: nil
      }
    return seconds.map { UInt32(clamping: $0) }
  }
}
