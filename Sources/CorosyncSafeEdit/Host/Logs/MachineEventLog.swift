import CorosyncConf
import CorosyncReport
import CorosyncStore
import SystemPackage

/// The events in the logs of a machine since some time, even from before its last boot.
struct MachineEventLog: Codable, Sendable, Hashable {
  /// The events, the oldest first.
  var events: [LogEvent] = []

  /// True if there is a journal or a log file in which corosync's lines can be found.
  var hasCorosync = true

  /// True if there were too many lines, so that the oldest are missing.
  var isCut = false

  /// The time to which corosync's log reaches back, in seconds since 1970; nil if it is unknown.
  var beginning: Double?

  /// The logs and rotated copies that could not be read; nil if there are none.
  var unreadCopies: [String]?

  /// True if lines may be missing because a log could not be read, or not in full.
  var isIncomplete: Bool { !hasCorosync || isCut || unreadCopies != nil }

  /// True if a link went down, or if messages or the token were lost or late.
  ///
  /// No token circulates while a membership forms, which takes long in a large cluster. So a late
  /// token does not count if the next change of the members is a join.
  var showsTrouble: Bool {
    events.indices.contains { index in
      guard events[index].kind == .tokenLate else {
        return [.retransmits, .linkDown].contains(events[index].kind)
      }
      let next = events[index...].first { [.membersJoined, .membersLeft].contains($0.kind) }
      guard let next, next.kind == .membersJoined else { return true }
      return next.time - events[index].time > Self.secondsToForm
    }
  }

  private static let secondsToForm = 20.0
}

extension MachineEventLog {
  /// The highest number of events that are kept.
  private static let eventLimit = 5000

  private static let syslogFiles: [FilePath] = ["/var/log/syslog", "/var/log/messages"]
  private static let pacemakerFile: FilePath = "/var/log/pacemaker/pacemaker.log"

  /// Reads the systemd journal and corosync's own log file.
  ///
  /// For the time before the journal begins, it reads the files of syslog and of Pacemaker.
  static func here(since: LocalDateTime, _ settings: LogSettings?) -> MachineEventLog {
    let journal = LogExcerpt.journal(since: since)
    // Without a journal, all of the time is before its beginning.
    let journalStart = journal?.beginning ?? .infinity
    let now = LocalDateTime.now
    var syslog: [LogExcerpt] = []
    var pacemaker: LogExcerpt?
    if journalStart > since.seconds {
      syslog = syslogFiles.compactMap { LogExcerpt.file($0, since: since) }
      pacemaker = LogExcerpt.file(pacemakerFile, since: since)
    }
    // Where both files of syslog exist, they have the same lines.
    let earlierLogs = [syslog.first { $0.lines.total > 0 }, pacemaker].compactMap(\.self)
    let earlier = earlierLogs.flatMap { $0.lines.events(now: now) }.filter { event, _ in
      // The files may have only whole seconds.
      event.end < journalStart.rounded(.down)
    }
    let file = settings.flatMap(DaemonLogReader.file).flatMap { path in
      LogExcerpt.file(path, since: since, earlierCopies: 1)
    }
    var log = MachineEventLog(
      system: earlier + (journal?.lines.events(now: now) ?? []),
      file: file?.lines.events(now: now).map(\.event) ?? [], since: since)

    let usesSyslog = !["no", "off"].contains(settings?.toSyslog?.value)
    let corosyncLogs = ([file] + (usesSyslog ? [journal] + syslog : [])).compactMap(\.self)
    let readLogs = corosyncLogs.filter(\.isRead)
    log.hasCorosync = !readLogs.isEmpty
    log.beginning = readLogs.map(\.beginning).min()
    let allLogs = [journal, pacemaker, file].compactMap(\.self) + syslog
    let unreadCopies = allLogs.flatMap(\.unreadCopies)
    log.unreadCopies = unreadCopies.isEmpty ? nil : unreadCopies
    if allLogs.contains(where: \.lines.isCut) { log.isCut = true }
    // The machine has booted when process 1 started.
    let boot = ProcessStatus(of: 1).map { $0.startTime / .seconds(1) }
    if let boot, boot > since.seconds { log.add([LogEvent(time: boot, kind: .boot)]) }
    return log
  }

  /// Merges the events of the system's log and those of corosync's own file.
  init(system: [CountedLogLines.Event], file: [LogEvent], since: LocalDateTime) {
    // corosync may write each line to both logs, so its file counts only outside of the time for
    // which the system's log has its lines.
    let timesInSystemLog = system.filter(\.isOfCorosync).map(\.event.time)
    var ofFile = file
    if let first = timesInSystemLog.min(), let last = timesInSystemLog.max() {
      // The two logs may differ by a second in the time of a line.
      ofFile = ofFile.filter { $0.time < first - 1 || $0.time > last + 1 }
    }
    self.init()
    let all = Self.markingUncleanRestarts(in: system.map(\.event) + ofFile)
    // A time may have only whole seconds.
    add(all.filter { $0.end + 1 >= since.seconds })
  }

  /// Adds events; the retransmits of a few seconds become one event.
  mutating func add(_ new: [LogEvent]) {
    var merged: [LogEvent] = []
    var indexOfRetransmits: Int?
    for event in (events + new).sorted(by: { $0.time < $1.time }) {
      if event.kind == .retransmits {
        if let last = indexOfRetransmits, event.time - merged[last].time < 5 {
          merged[last].amount += event.amount
          continue
        }
        indexOfRetransmits = merged.count
      }
      merged.append(event)
    }
    isCut = isCut || merged.count > Self.eventLimit
    events = merged.suffix(Self.eventLimit)
  }

  /// The state of corosync, as far as the events so far show it.
  private enum DaemonState { case unknown, running, stopped }

  /// Adds a ``LogEvent/Kind/uncleanRestart`` before each start of a corosync that had not ended.
  private static func markingUncleanRestarts(in events: [LogEvent]) -> [LogEvent] {
    var marked: [LogEvent] = []
    // A start at the beginning of a log says nothing about the run before it.
    var daemon = DaemonState.unknown
    var lastStart = -Double.infinity
    for event in events.sorted(by: { $0.time < $1.time }) {
      switch event.kind {
      case .start:
        // Under systemd, a line can reach the journal both by syslog and by the error output.
        let isRepeatedLine = marked.last?.kind == .start && event.time - lastStart < 1
        if daemon == .running, !isRepeatedLine {
          marked.append(LogEvent(time: event.time, kind: .uncleanRestart))
        }
        daemon = .running
        lastStart = event.time
      case .stop, .crash, .shutdown: daemon = .stopped
      default: if daemon == .unknown, event.kind.showsRunningDaemon { daemon = .running }
      }
      marked.append(event)
    }
    return marked
  }
}
