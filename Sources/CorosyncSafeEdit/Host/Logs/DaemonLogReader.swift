import CorosyncConf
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
  static func errorsSinceStart(_ settings: LogSettings) -> [DaemonLogLine]? {
    guard let path = file(settings) else { return nil }
    let lines = lines(in: newBytes(path, behind: 0))
    return lines[(lines.lastIndex(where: \.isStart) ?? 0)...].filter(\.isError)
  }

  /// Returns the last warnings and errors since a time; a line without a time is left out.
  static func warningsAndErrors(since: LocalDateTime, _ settings: LogSettings) -> [DaemonLogLine] {
    guard let path = file(settings) else {
      let filter = ["-u", "corosync", "--since", "@\(Int(since.seconds))"]
      return journalLines(from: "warning", atMost: 5000, filter)
    }
    let now = LocalDateTime.now
    let recent = texts(in: newBytes(path, behind: 0)).reversed().prefix { text in
      LocalDateTime(startOf: text, now: now).map { $0.seconds >= since.seconds } ?? false
    }
    return recent.reversed().map { DaemonLogLine($0) }.filter { $0.isError || $0.isWarning }
  }

  /// Returns the errors without time and tag, those of libknet first; empty if the log can't be
  /// read.
  func faults() -> [String] {
    let errors =
      file.map { Self.lines(in: Self.newBytes($0.path, behind: $0.start)).filter(\.isError) }
      ?? Self.journalErrors(["-u", "corosync", "--since", "@\(start)"])
    return (errors.filter(\.isOfLinks) + errors.filter { !$0.isOfLinks }).map { String($0.text) }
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
  static func journalErrors(_ filter: [String]) -> [DaemonLogLine] {
    journalLines(from: "err", atMost: 200, filter)
  }

  private static func journalLines(from priority: String, atMost count: Int, _ filter: [String])
    -> [DaemonLogLine]
  {
    let journal = ExternalProgram(
      "journalctl", ["-q", "-o", "cat", "-p", priority, "-n", "\(count)"] + filter)
    return lines(in: journal.successfulRun()?.output ?? [])
  }

  private static func lines(in bytes: [UInt8]) -> [DaemonLogLine] {
    texts(in: bytes).map { DaemonLogLine($0) }
  }

  private static func texts(in bytes: [UInt8]) -> [Substring] {
    String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
  }
}
