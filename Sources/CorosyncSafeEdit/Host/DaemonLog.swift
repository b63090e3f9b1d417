import CorosyncConf
import CorosyncStore
import Glibc
import Subprocess
import SystemPackage

/// Reads the errors that this machine's corosync has logged since a moment, or since its last
/// start.
struct DaemonLog {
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
  private static func file(_ settings: LogSettings) -> FilePath? {
    let isWritten = ["yes", "on"].contains(settings.toLogFile?.value)
    return isWritten ? settings.logFile.map { FilePath($0.value) } : nil
  }

  /// The lines about faults in the log file since the last start of corosync, without time and tag;
  /// nil if there is no log file.
  static func faultsSinceStart(_ settings: LogSettings) -> [String]? {
    guard let path = file(settings) else { return nil }
    let lines = String(decoding: newBytes(path, behind: 0), as: UTF8.self)
      .split(whereSeparator: \.isNewline)
    let start = lines.lastIndex {
      $0.contains(" Corosync Cluster Engine ") && $0.hasSuffix(" starting up")
    }
    return lines[(start ?? lines.startIndex)...].map { DaemonLine($0) }.filter(\.isError)
      .map { String($0.text) }
  }

  /// Returns the errors without time and tag, those of libknet first; empty if the log can't be
  /// read.
  func faults() -> [String] {
    let lines = file.map { file in
      String(decoding: Self.newBytes(file.path, behind: file.start), as: UTF8.self)
        .split(whereSeparator: \.isNewline).map { DaemonLine($0) }.filter(\.isError)
    }
    let faults = lines ?? journalLines()
    return (faults.filter(\.isOfLinks) + faults.filter { !$0.isOfLinks }).map { String($0.text) }
  }

  private static func newBytes(_ path: FilePath, behind start: Int64) -> [UInt8] {
    let options: FileDescriptor.OpenOptions = [.closeOnExec, .nonBlocking]
    guard let file = try? FileDescriptor.open(path, .readOnly, options: options) else { return [] }
    defer { try? file.close() }
    let end = (try? file.seek(offset: 0, from: .end)) ?? 0
    // If the log file was replaced since the start, all of it is new.
    let first = max(end < start ? 0 : start, end - Int64(limit))
    _ = try? file.seek(offset: first, from: .start)
    return (try? FileContent.read(file, limit: 2 * limit)) ?? []
  }

  private func journalLines() -> [DaemonLine] {
    let words =
      ["-q", "-o", "cat", "-p", "err", "-n", "200", "-u", "corosync", "--since", "@\(start)"]
    let text = try? blocking {
      try await Subprocess.run(
        .name("journalctl"), arguments: Arguments(words), input: .none,
        output: .string(limit: Self.limit), error: .discarded
      ).standardOutput
    }
    return (text ?? "").split(whereSeparator: \.isNewline).map { DaemonLine($0) }
  }
}
