import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The lines of one log of this machine that may have a ``LogEvent``.
struct LogExcerpt {
  /// The highest number of lines; the newest are kept.
  static let lineLimit = 50_000

  /// Nil if reading has failed.
  let lines: [String]?

  /// The time to which the log reaches back, in seconds since 1970.
  let beginning: Double

  /// The paths of the rotated copies that could not be unpacked.
  var unreadCopies: [String] = []

  /// The programs that unpack a rotated copy, by its extension.
  private static let decompressors = ["xz": "xz", "zst": "zstd", "bz2": "bzip2", "lz4": "lz4"]

  /// The start of the line that stands for a file which could not be read; its path follows.
  private static let unreadMark = "corosync-edit:unread "

  private static let programs = [
    "corosync", "kernel", "systemd", "systemd-logind", "pmxcfs", "watchdog-mux", "sbd",
    "pacemaker-controld", "pacemaker-schedulerd", "pacemaker-fenced",
  ]

  /// Reads the systemd journal; nil if there is none.
  ///
  /// corosync's last lines before `since` are included, because they show if it was running then.
  static func journal(since: LocalDateTime) -> LogExcerpt? {
    let journalctl: ShellCommand = "journalctl -q -o short-unix"
    guard let beginning = firstTime(of: journalctl) else { return nil }
    let time = "@\(Int(since.seconds))"
    let earlier = lines(of: "\(journalctl) --until \(time) -r -n 200 -t corosync")
    let recent = lines(
      of: journalctl.appending(["--since", time] + programs.flatMap { ["-t", $0] }))
    return LogExcerpt(lines: recent.map { (earlier ?? []).reversed() + $0 }, beginning: beginning)
  }

  /// Reads a log file and the rotated copies that were written since a time; nil if there is none.
  ///
  /// `earlierCopies` is the number of copies to read from before that time.
  static func file(_ path: FilePath, since: LocalDateTime, earlierCopies: Int = 0) -> LogExcerpt? {
    let all = copies(of: path)
    guard let oldest = all.first else { return nil }
    let recentCount = all.count { $0.lastWrite + 1 >= since.seconds }
    let paths = all.suffix(recentCount + earlierCopies).map(\.path)
    let lines = paths.isEmpty ? [] : lines(of: printing(paths))
    let unread = lines?.compactMap { line in
      line.firstRange(of: unreadMark).map { String(line[$0.upperBound...]) }
    }
    return LogExcerpt(
      lines: lines, beginning: firstTime(of: printing([oldest.path])) ?? oldest.lastWrite,
      unreadCopies: unread ?? [])
  }

  /// Returns the command that prints the text of files, and the ``unreadMark`` for each that fails.
  private static func printing(_ paths: [String]) -> ShellCommand {
    // gzip passes a file through that is not compressed.
    let usualReader = isInstalled("gzip") ? ["gzip", "-cdf"] : ["cat"]
    let commands = paths.reduce(ShellCommand(words: [])) { earlier, path in
      let decompressor = FilePath(path).extension.flatMap { decompressors[$0] }
      let reader = decompressor.map { [$0, "-cd"] } ?? usualReader
      return "\(earlier) \(reader) <\(path) || echo \(unreadMark + path);"
    }
    return "{\(commands) }"
  }

  /// Returns a log file and its rotated copies, if they are readable, the oldest first.
  private static func copies(of path: FilePath) -> [(path: String, lastWrite: Double)] {
    let folder = path.removingLastComponent()
    let names = (try? LocalFileSystem().names(in: folder)) ?? []
    return names.compactMap { name -> (path: String, lastWrite: Double)? in
      let file = folder.appending(name).string
      var status = stat()
      guard file.hasPrefix(path.string), stat(file, &status) == 0,
        status.st_mode & S_IFMT == S_IFREG, access(file, R_OK) == 0
      else { return nil }
      return (file, Double(status.st_mtim.tv_sec) + Double(status.st_mtim.tv_nsec) / 1e9)
    }.sorted { $0.lastWrite < $1.lastWrite }
  }

  private static func firstTime(of command: ShellCommand) -> Double? {
    let lines = output(of: "\(command) 2>/dev/null | head -n 5 | cut -b -300") ?? []
    return lines.compactMap { LocalDateTime(startOf: $0[...], now: .now) }.first?.seconds
  }

  /// Returns the last lines in the output of a command that may have an event; nil if it fails.
  private static func lines(of command: ShellCommand) -> [String]? {
    let texts = LogEvent.texts + [QuorumSinceBoot.text, unreadMark]
    let search = ShellCommand(words: ["grep", "-aF"] + texts.flatMap { ["-e", $0] })
    return output(
      of: "\(command) 2>/dev/null | \(search) | cut -b -300 | tail -n \(lineLimit)")
  }

  private static func output(of script: ShellCommand) -> [String]? {
    var program = ExternalProgram("sh", ["-c", script.description], limit: 30)
    program.outputLimit = 301 * lineLimit
    return program.successfulRun()?.output.split(separator: 0x0A)
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
