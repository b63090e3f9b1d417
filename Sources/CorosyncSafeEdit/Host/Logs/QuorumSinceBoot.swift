import CorosyncConf
import CorosyncReport
import SystemPackage

/// What the logs of this machine say about quorum since its last boot.
enum QuorumSinceBoot {
  /// The words with which corosync logs that it has got quorum.
  static let text = "within the primary component"

  /// The seconds after the boot within which a log has to begin, to count as complete.
  private static let timeToBeginLog = 120.0

  /// Returns true if corosync has had quorum since the boot; nil if no log can rule that out.
  static func here(_ settings: LogSettings) -> Bool? {
    // In a container, the kernel is older than the boot.
    guard let start = ProcessStatus(of: 1)?.startTime else { return nil }
    let boot = LocalDateTime(seconds: start / .seconds(1))
    let file = DaemonLogReader.file(settings).flatMap { LogExcerpt.file($0, since: boot) }
    return verdict(of: [file, LogExcerpt.journal(since: boot)].compactMap(\.self), boot, now: .now)
  }

  static func verdict(of logs: [LogExcerpt], _ boot: LocalDateTime, now: LocalDateTime) -> Bool? {
    var isRuledOut = false
    for log in logs {
      let lines = log.lines.lines.lazy.flatMap { LogLine.all(inLine: $0.bytes) }.filter { line in
        // A line may have only whole seconds, or no time at all.
        let time = LocalDateTime(of: line, now: now)?.seconds ?? .infinity
        return time >= boot.seconds.rounded(.down)
      }
      var showsQuorumService = false
      for line in lines {
        if line.text.contains(text) { return true }
        // This event has the same subsystem and priority as the line about quorum.
        if LogEvent(line, now: now)?.kind == .membersJoined { showsQuorumService = true }
      }
      let isComplete =
        log.beginning <= boot.seconds + timeToBeginLog && log.unreadCopies.isEmpty
        && !log.lines.isCut
      if isComplete, showsQuorumService { isRuledOut = true }
    }
    return isRuledOut ? false : nil
  }
}
