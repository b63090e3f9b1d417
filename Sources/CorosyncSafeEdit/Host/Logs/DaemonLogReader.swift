import CorosyncConf
import CorosyncReport
import CorosyncStore
import Glibc
import SystemPackage

/// Reads the errors that this machine's corosync has logged since a moment, or since its last
/// start.
struct DaemonLogReader {
  /// The largest part of a log file that is read, in bytes from its end.
  private static let limit = 1 << 20

  /// The log file with its size when this value was made; nil if the daemon logs only to the system
  /// journal.
  private let file: (path: FilePath, start: Int64)?
  private let start = time(nil)

  /// Starts to watch the log file that the settings name; earlier lines are ignored.
  init(_ settings: LogSettings) {
    file = Self.file(settings).map { ($0, (try? LocalFileSystem().status(at: $0).size) ?? 0) }
  }

  /// The file that corosync logs to; nil if it writes no log file.
  static func file(_ settings: LogSettings) -> FilePath? {
    let isWritten = ["yes", "on"].contains(settings.toLogFile?.value)
    return isWritten ? settings.logFile.map { FilePath($0.value) } : nil
  }

  /// The errors in the log file since the last start of corosync; nil if there is no log file.
  static func errorsSinceStart(_ settings: LogSettings) -> [LogLine]? {
    guard let path = file(settings) else { return nil }
    let lines = LogLine.all(inLog: newBytes(path, behind: 0))
    return lines[(lines.lastIndex(where: \.isStart) ?? 0)...].filter(\.isError)
  }

  /// Returns the last warnings and errors since a time; a line without a time is left out.
  static func warningsAndErrors(since: LocalDateTime, _ settings: LogSettings) -> [LogLine] {
    guard let path = file(settings) else {
      let filter = ["-u", "corosync", "--since", "@\(Int(since.seconds))"]
      return journalLines(from: "warning", atMost: 5000, filter)
    }
    let now = LocalDateTime.now
    var recent: [LogLine] = []
    for line in LogLine.all(inLog: newBytes(path, behind: 0)).reversed() {
      guard let time = LocalDateTime(of: line, now: now) else { continue }
      if time < since { break }
      if line.isError || line.isWarning { recent.append(line) }
    }
    return recent.reversed()
  }

  /// Returns the errors without time and tag, those of libknet first; empty if the log can't be
  /// read.
  func faults() -> [String] {
    let errors =
      file.map { LogLine.all(inLog: Self.newBytes($0.path, behind: $0.start)).filter(\.isError) }
      ?? Self.journalErrors(["-u", "corosync", "--since", "@\(start)"])
    return (errors.filter(\.isOfLinks) + errors.filter { !$0.isOfLinks }).map(\.text)
  }

  private static func newBytes(_ path: FilePath, behind start: Int64) -> [UInt8] {
    let options: FileDescriptor.OpenOptions = [.closeOnExec, .nonBlocking]
    guard let file = try? FileDescriptor.open(path, .readOnly, options: options) else { return [] }
    defer { try? file.close() }
    let end = (try? file.seek(offset: 0, from: .end)) ?? 0
    // If the log file was replaced since the start, all of it is new.
    let first = max(end < start ? 0 : start, end - Int64(limit))
    _ = try? file.seek(offset: first, from: .start)
    return (try? FileReader.read(file, limit: 2 * limit)) ?? []
  }

  /// Returns the last errors in the system journal that match a filter of journalctl(1).
  static func journalErrors(_ filter: [String]) -> [LogLine] {
    journalLines(from: "err", atMost: 200, filter)
  }

  private static func journalLines(from priority: String, atMost count: Int, _ filter: [String])
    -> [LogLine]
  {
    let journal = ExternalProgram(
      "journalctl", ["-q", "-o", "cat", "-p", priority, "-n", "\(count)"] + filter)
    return LogLine.all(inLog: journal.successfulRun()?.output ?? [])
  }
}
