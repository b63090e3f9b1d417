import CorosyncConf
import CorosyncReport
import CorosyncStore

/// The process and the log of pacemakerd, which tell why a node is not online in Pacemaker.
struct PacemakerDaemon: Codable, Sendable, Hashable {
  /// pacemakerd has given up on one of its subdaemons.
  struct Failure: Codable, Sendable, Hashable {
    /// The error that the subdaemon has logged, or else the line of pacemakerd; not escaped.
    let reason: String
    /// The time in seconds since 1970.
    let time: Double
    /// True if pacemakerd has exited, and has told corosync to exit too.
    let hasEndedCorosync: Bool

    /// True if the node has only learned of its own fencing, after which it may start again.
    var isOfFencing: Bool { reason.contains("allegedly just fenced") }
  }

  static let logFile = "/var/log/pacemaker/pacemaker.log"

  /// The seconds that Pacemaker gets to join: it waits 20 for a DC, and then there is an election.
  private static let timeToJoin = 60.0

  /// The seconds since pacemakerd started; nil if it does not run.
  var age: Double?

  /// Nil unless the last run since the boot has failed for good, and the log was read.
  var failure: Failure?

  var isInFirstMinute: Bool { age.map { $0 < Self.timeToJoin } ?? false }

  /// Looks at this machine; the log, which can be large, is read only with `readsLog`.
  static func here(readsLog: Bool, hasJournal: Bool) -> PacemakerDaemon {
    let now = LocalDateTime.now
    var daemon = PacemakerDaemon(age: startTime().map { now.seconds - $0 })
    guard readsLog else { return daemon }
    let boot = ProcessStatus(of: 1).map { $0.startTime / .seconds(1) } ?? 0
    daemon.failure = Failure(inLog: log(hasJournal: hasJournal), since: boot, now: now)
    return daemon
  }

  private static func startTime() -> Double? {
    let table = ProcessTable()
    let own = table.networkNamespace(of: "self")
    let process = table.processIDs().first { id in
      // The processes of containers are listed too.
      table.name(of: id) == "pacemakerd" && table.networkNamespace(of: "\(id)") == own
    }
    return process.flatMap(ProcessStatus.init).map { $0.startTime / .seconds(1) }
  }

  /// Returns the last starts, errors and exits in the log file, or else in the journal.
  private static func log(hasJournal: Bool) -> [LogLine] {
    let hasFile = WorkloadFileReader().exists(logFile)
    guard hasFile || hasJournal else { return [] }
    let source: ShellCommand =
      hasFile ? "tail -c 64000000 \(logFile)" : "journalctl -q -b -o short-unix -u pacemaker"
    let search = ShellCommand(words: ["grep", "-aF"] + Failure.texts.flatMap { ["-e", $0] })
    let script: ShellCommand = "\(source) | \(search) | tail -n 1000"
    // Without the log, the fault is still reported, only not its reason.
    let result = ExternalProgram("sh", ["-c", script.description]).successfulRun()
    return LogLine.all(inLog: result?.output ?? [])
  }
}

extension PacemakerDaemon.Failure {
  private static let startText = "Starting Pacemaker "
  private static let exitText = "staying down after fatal error"
  private static let errorLevels = ["error: ", "crit: ", "emerg: "]

  /// The words with which pacemakerd gives up; the second are those of Pacemaker 3.
  private static let surrenders = [
    "Child respawn count exceeded by ", " exceeded maximum respawn count", " had fatal failure",
  ]

  /// The seconds before the surrender in which an error of the subdaemon counts as its reason.
  private static let lead = 5.0

  /// The texts of which each line that matters has one.
  fileprivate static let texts = [startText, exitText] + errorLevels + surrenders

  /// Finds the failure of the last run in a log; nil if there is none since a time.
  init?(inLog log: [LogLine], since: Double, now: LocalDateTime) {
    func isOfSupervisor(_ line: LogLine) -> Bool { line.programs == ["pacemakerd"] }
    func isStart(_ line: LogLine) -> Bool { line.text.contains(Self.startText) }
    func time(of line: LogLine) -> Double { LocalDateTime(of: line, now: now)?.seconds ?? 0 }

    let run = log[(log.lastIndex { isOfSupervisor($0) && isStart($0) } ?? 0)...]
    let surrender = run.firstIndex { line in
      isOfSupervisor(line) && Self.surrenders.contains { line.text.contains($0) }
    }
    guard let surrender, time(of: run[surrender]) >= since else { return nil }
    let end = time(of: run[surrender])

    let subdaemon = run[surrender].text.firstMatch(of: /pacemaker-[a-z]+/).map { String($0.output) }
    let own = run[..<surrender].filter { $0.programs.first == subdaemon }
    // The first error of its last attempt is the cause, and the others follow from that.
    let cause = own[(own.lastIndex(where: isStart) ?? 0)...].first { line in
      end - time(of: line) <= Self.lead && Self.errorLevels.contains { line.text.contains($0) }
    }
    self.init(
      reason: Self.message(of: cause ?? run[surrender]), time: end,
      hasEndedCorosync: run[surrender...].contains { $0.text.contains(Self.exitText) })
  }

  /// Returns a line without its function and level, and without the details for developers.
  private static func message(of line: LogLine) -> String {
    let text = line.text
    let start = text.firstRange(of: #/(?:emerg|crit|error|warning): /#)?.upperBound
    let message = text[(start ?? text.startIndex)...]
    let end = message.firstRange(of: " | ")?.lowerBound ?? message.endIndex
    return String(message[..<end].prefix(300))
  }
}
