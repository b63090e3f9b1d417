import CorosyncConf

/// The settings of SBD, which resets a node with a watchdog.
///
/// sbd reads its settings only when it starts, and overwrites its environment. So a file that is
/// newer than the process counts only as far as it promises no more than the defaults. Source: sbd(8).
struct SBDSettings {
  private static let pidFile = "/run/sbd.pid"
  private static let paths = ["/etc/sysconfig/sbd", "/etc/default/sbd"]
  private static let defaultSeconds: UInt32 = 5

  let hasDisk: Bool

  /// The watchdog if there is no disk; a disk has its own timeout.
  let watchdog: HAWatchdog

  /// Reads the settings; nil if SBD neither runs nor starts with corosync.
  init?(in files: WorkloadFileReader) {
    let marks = [Self.pidFile, "/etc/systemd/system/corosync.service.requires/sbd.service"]
    guard marks.contains(where: files.exists) else { return nil }
    let values = files.variables(in: Self.paths)
    let options = values["SBD_OPTS"] ?? ""
    let device = values["SBD_DEVICE"] ?? ""
    let namesDisk = device.contains("/") || options.contains(/-d\s*\//)
    let option = options.firstMatch(of: /(?:^|\s)-1\s*(?<seconds>\d+)/).map { String($0.seconds) }
    let timeout = option ?? values["SBD_WATCHDOG_TIMEOUT"] ?? ""
    let seconds = Self.seconds(in: timeout)
    if seconds == nil, !timeout.isEmpty, !namesDisk {
      files.recordFailure(of: "SBD_WATCHDOG_TIMEOUT", "\(timeout) is not a duration")
    }
    let written = seconds ?? Self.defaultSeconds
    let isUnread = Self.haveChangedSinceStart(in: files)
    if namesDisk, isUnread {
      hasDisk = Self.watchesDisk(in: files)
    } else {
      hasDisk = namesDisk
    }
    if isUnread, written > Self.defaultSeconds {
      watchdog = HAWatchdog(.sbd, seconds: Self.defaultSeconds, secondsAfterRestart: written)
    } else {
      watchdog = HAWatchdog(.sbd, seconds: written)
    }
  }

  private static func haveChangedSinceStart(in files: WorkloadFileReader) -> Bool {
    guard let start = files.changeTime(of: pidFile) else { return false }
    return paths.compactMap(files.changeTime(of:)).contains { $0 > start }
  }

  /// True if the running sbd has a child process for a disk, which its title shows.
  private static func watchesDisk(in files: WorkloadFileReader) -> Bool {
    func numbers(in path: String) -> [Int] {
      files.lines(of: path).flatMap { $0.split(separator: " ") }.compactMap { Int($0) }
    }
    guard let pid = numbers(in: pidFile).first else { return false }
    return numbers(in: "/proc/\(pid)/task/\(pid)/children").contains { child in
      files.lines(of: "/proc/\(child)/cmdline").first?.hasPrefix("sbd: watcher: /") == true
    }
  }

  /// Parses a duration as Pacemaker's library does for sbd, such as `30`, `30s` or `2min`.
  static func seconds(in text: String) -> UInt32? {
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
