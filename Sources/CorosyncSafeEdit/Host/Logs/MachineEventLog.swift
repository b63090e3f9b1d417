import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The events in the logs of a machine since some time, even from before its last boot.
struct MachineEventLog: Codable, Sendable, Hashable {
  /// The events, the oldest first.
  var events: [LogEvent] = []

  /// True if there is a journal or a log file in which corosync's lines can be found.
  var hasCorosync = true

  /// True if there were too many lines, so that the oldest are missing.
  var isCut = false
}

extension MachineEventLog {
  /// The highest number of lines that are read from one source, and of events that are kept.
  private static let limit = (lines: 50_000, events: 5000)

  private static let programs = [
    "corosync", "kernel", "systemd", "systemd-logind", "pmxcfs", "watchdog-mux", "sbd",
    "pacemaker-controld",
  ]

  /// Reads the system journal, or else the files of syslog, and corosync's own log file.
  static func here(since: LocalDateTime, _ settings: LogSettings?) -> MachineEventLog {
    let filter = ["-q", "-o", "short-unix", "--since", "@\(Int(since.seconds))"]
    let hasJournal =
      ExternalProgram("journalctl", ["-q", "-n", "1"]).successfulRun()?.output.isEmpty == false
    let syslog = hasJournal ? [] : files(["/var/log/syslog", "/var/log/messages"], since: since)
    let system =
      if hasJournal {
        lines(of: ["journalctl"] + filter + programs.flatMap { ["-t", $0] })
      } else {
        lines(in: syslog)
      }
    let path = settings.flatMap(DaemonLogReader.file)?.string
    let file = lines(in: files([path].compactMap(\.self), since: since))
    var log = MachineEventLog(system: system ?? [], file: file ?? [], since: since, now: .now)
    let usesSyslog = !["no", "off"].contains(settings?.toSyslog?.value)
    let canReadFile = path.map { access($0, R_OK) == 0 } ?? false
    let hasSystemLog = hasJournal || !syslog.isEmpty
    log.hasCorosync = canReadFile || (usesSyslog && hasSystemLog)
    if system == nil || file == nil { log.hasCorosync = false }
    let boot = ProcessStatus(of: 1).map { $0.startTime / .seconds(1) }
    if let boot, boot > since.seconds { log.add([LogEvent(time: boot, kind: .boot)]) }
    return log
  }

  /// Reads the lines of the system's log and those of corosync's own file.
  init(system: [String], file: [String], since: LocalDateTime, now: LocalDateTime) {
    func events(in lines: [String]) -> [LogEvent] {
      lines.compactMap { LogEvent(line: $0, now: now) }
    }
    // corosync may write each line to both.
    let both = events(in: system.filter { $0.contains(" corosync[") }).map(\.time)
    let first = both.min() ?? .infinity
    let last = both.max() ?? .infinity
    let own = events(in: file).filter { $0.time < first - 1 || $0.time > last + 1 }
    self.init(isCut: max(system.count, file.count) >= Self.limit.lines)
    add((events(in: system) + own).filter { $0.time + $0.amount >= since.seconds })
  }

  /// Adds events; the retransmits of a few seconds become one event.
  mutating func add(_ new: [LogEvent]) {
    var merged: [LogEvent] = []
    var lastRetransmits: Int?
    for event in (events + new).sorted(by: { $0.time < $1.time }) {
      if event.kind == .retransmits {
        if let last = lastRetransmits, event.time - merged[last].time < 5 {
          merged[last].amount += event.amount
          continue
        }
        lastRetransmits = merged.count
      }
      merged.append(event)
    }
    isCut = isCut || merged.count > Self.limit.events
    events = merged.suffix(Self.limit.events)
  }

  /// Returns log files and their rotated copies that were written since a time, the oldest first.
  private static func files(_ paths: [String], since: LocalDateTime) -> [String] {
    paths.map { FilePath($0) }.flatMap { path -> [(path: String, time: Int)] in
      let folder = path.removingLastComponent()
      return ((try? LocalFileSystem().names(in: folder)) ?? []).compactMap { name in
        let file = folder.appending(name).string
        var status = stat()
        guard file.hasPrefix(path.string), stat(file, &status) == 0,
          status.st_mode & S_IFMT == S_IFREG, Double(status.st_mtim.tv_sec + 1) >= since.seconds
        else { return nil }
        return (file, status.st_mtim.tv_sec)
      }
    }.sorted { $0.time < $1.time }.map(\.path)
  }

  private static func lines(in files: [String]) -> [String]? {
    if files.isEmpty { return [] }
    let reader = isInstalled("gzip") ? ["gzip", "-cdf"] : ["cat"]
    return lines(of: reader + ["--"] + files)
  }

  /// Returns the last lines in the output of a command that may have an event; nil if it fails.
  private static func lines(of command: [String]) -> [String]? {
    let search = ShellCommand(words: ["grep", "-aF"] + LogEvent.texts.flatMap { ["-e", $0] })
    let script: ShellCommand =
      "\(command) 2>/dev/null | LC_ALL=C \(search) | cut -b -300 | tail -n \(limit.lines)"
    var program = ExternalProgram("sh", ["-c", script.description], limit: 30)
    program.outputLimit = 301 * limit.lines
    return program.successfulRun()?.output.split(separator: 0x0A)
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
