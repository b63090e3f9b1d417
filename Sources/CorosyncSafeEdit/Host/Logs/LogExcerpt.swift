import CorosyncConf
import CorosyncReport
import CorosyncStore
import Glibc
import Synchronization
import SystemPackage

/// The lines of one log of this machine that may have a ``LogEvent``.
struct LogExcerpt {
  var lines = CountedLogLines()

  /// The time to which the log reaches back, in seconds since 1970.
  let beginning: Double

  /// False if the journal, or the file that is being written, could not be read.
  var isRead = true

  /// The names of all parts that could not be read, such as the paths of rotated copies.
  var unreadCopies: [String] = []

  /// The programs that unpack a rotated copy, by its extension.
  private static let decompressors = ["xz": "xz", "zst": "zstd", "bz2": "bzip2", "lz4": "lz4"]

  private static let programs = [
    "corosync", "kernel", "systemd", "systemd-logind", "pmxcfs", "watchdog-mux", "sbd",
    "pacemaker-controld", "pacemaker-schedulerd", "pacemaker-fenced",
  ]

  /// Reads the systemd journal; nil if there is none.
  ///
  /// corosync's last lines before `since` are included, because they show if it was running then.
  static func journal(since: LocalDateTime) -> LogExcerpt? {
    let journalctl: ShellCommand = "journalctl -q -o short-unix"
    guard let beginning = firstTime(among: firstLines(of: journalctl)) else { return nil }
    let time = "@\(Int(since.seconds))"
    var excerpt = LogExcerpt(beginning: beginning)
    // Nothing depends on the earlier lines being complete.
    _ = excerpt.read("\(journalctl) --until \(time) -r -n 200 -t corosync | tac")
    excerpt.isRead = excerpt.read(
      journalctl.appending(["--since", time] + programs.flatMap { ["-t", $0] }))
    if !excerpt.isRead { excerpt.unreadCopies = ["the journal"] }
    return excerpt
  }

  /// Reads a log file and the rotated copies that were written since a time; nil if there is none.
  ///
  /// `earlierCopies` is the number of copies to read from before that time.
  static func file(_ path: FilePath, since: LocalDateTime, earlierCopies: Int = 0) -> LogExcerpt? {
    let all = copies(of: path)
    guard let oldest = all.first else { return nil }
    let recentCount = all.count { $0.lastWrite + 1 >= since.seconds }
    let beginning = firstTime(among: firstLines(of: printing(oldest.path)))
    var excerpt = LogExcerpt(beginning: beginning ?? oldest.lastWrite)
    for copy in all.suffix(recentCount + earlierCopies) where !excerpt.read(file: copy.path) {
      excerpt.unreadCopies.append(copy.path)
    }
    excerpt.isRead = !excerpt.unreadCopies.contains(path.string)
    return excerpt
  }

  /// Adds the lines of a file; returns false if that fails, or if the file has no timestamps.
  private mutating func read(file path: String) -> Bool {
    let earlierTotal = lines.total
    guard read(Self.printing(path)) else { return false }
    if lines.total > earlierTotal, let last = lines.lines.last,
      Self.firstTime(among: LogLine.all(inLine: last.bytes)) != nil
    {
      return true
    }
    // A file without events and one that is not text differ only in their other lines.
    let first = Self.firstLines(of: Self.printing(path))
    return first.isEmpty || Self.firstTime(among: first) != nil
  }

  /// Adds the lines in the output of a command that may have an event; returns false if it fails.
  private mutating func read(_ command: ShellCommand) -> Bool {
    let search = ShellCommand(words: ["grep", "-aF"] + LogEvent.texts.flatMap { ["-e", $0] })
    // A pipeline has only the status of its last command.
    var program = Self.shell("{ { \(command); } 2>/dev/null || echo failed >&2; } | \(search)")
    let state = Mutex((splitter: LogLineSplitter(), lines: lines))
    program.outputReader = { piece in
      state.withLock { state in
        var splitter = state.splitter
        splitter.read(piece[...]) { line, _ in state.lines.add(line) }
        state.splitter = splitter
      }
    }
    let result = try? program.run()
    lines = state.withLock { $0.lines }
    // grep(1) exits with 1 if it finds nothing.
    return result.map { $0.status <= 1 && $0.errors.isEmpty } ?? false
  }

  /// Returns the command that prints the text of a file.
  private static func printing(_ path: String) -> ShellCommand {
    // gzip passes a file through that is not compressed.
    let usualReader = isInstalled("gzip") ? ["gzip", "-cdf"] : ["cat"]
    let decompressor = FilePath(path).extension.flatMap { decompressors[$0] }
    return "\(decompressor.map { [$0, "-cd"] } ?? usualReader) <\(path)"
  }

  /// Returns a log file and its rotated copies, the oldest first.
  private static func copies(of path: FilePath) -> [(path: String, lastWrite: Double)] {
    let folder = path.removingLastComponent()
    let names = (try? LocalFileSystem().names(in: folder)) ?? []
    return names.compactMap { name -> (path: String, lastWrite: Double)? in
      let file = folder.appending(name).string
      var status = stat()
      guard file.hasPrefix(path.string), stat(file, &status) == 0,
        status.st_mode & S_IFMT == S_IFREG
      else { return nil }
      return (file, Double(status.st_mtim.tv_sec) + Double(status.st_mtim.tv_nsec) / 1e9)
    }.sorted { $0.lastWrite < $1.lastWrite }
  }

  /// Returns the first lines that a command prints, after any number of NUL bytes.
  private static func firstLines(of command: ShellCommand) -> [LogLine] {
    let start = shell("\(command) 2>/dev/null | tr -s '\\0' | head -c 2048").successfulRun()
    return LogLine.all(inLog: start?.output ?? [])
  }

  private static func firstTime(among lines: [LogLine]) -> Double? {
    lines.lazy.compactMap { LocalDateTime(of: $0, now: .now) }.first?.seconds
  }

  private static func shell(_ script: ShellCommand) -> ExternalProgram {
    ExternalProgram("sh", ["-c", script.description], limit: 30)
  }
}
