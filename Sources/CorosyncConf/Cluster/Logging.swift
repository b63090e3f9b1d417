/// The settings in the section `logging`, as written and without defaults.
///
/// Source: corosync.conf(5).
public final class Logging: Sendable {
  /// `timestamp`: `on`, `off` or `hires`; the default is `hires`.
  public let timestamp: Sourced<String>?

  /// `fileline`: `on` or `off`; the source file and line in each line of the log.
  public let fileLine: Sourced<String>?

  /// `function_name`: `on` or `off`; the function in each line of the log.
  public let functionName: Sourced<String>?

  /// `blackbox`: `on` or `off`; a record of the last messages in memory.
  public let blackbox: Sourced<String>?

  /// The destinations and levels of log messages.
  public let settings: LogSettings

  /// The `logger_subsys` sections, one for each subsystem, in the order of the file.
  public let subsystems: [LoggingSubsystem]

  /// The `logging_daemon` sections of other programs, one for each program and subsystem, in the
  /// order of the file.
  public let daemons: [LoggingDaemon]

  init(_ projection: Projection) {
    timestamp = projection["logging.timestamp"].text
    fileLine = projection["logging.fileline"].text
    functionName = projection["logging.function_name"].text
    blackbox = projection["logging.blackbox"].text
    settings = LogSettings(projection, prefix: "logging.")
    var subsystems: [LoggingSubsystem] = []
    var daemons: [LoggingDaemon] = []
    for name in projection.instances.compactMap({ LoggingDaemonAndSubsystem($0.role) }).uniqued() {
      if let daemon = name.daemon {
        daemons.append(LoggingDaemon(daemon, subsystem: name.subsystem, projection))
      } else if let subsystem = name.subsystem {
        subsystems.append(LoggingSubsystem(subsystem, projection))
      }
    }
    self.subsystems = subsystems
    self.daemons = daemons
  }
}

/// A section `logging.logger_subsys`: log settings of one subsystem.
public final class LoggingSubsystem: Sendable {
  /// `subsys` as written, such as `QUORUM` or `TOTEM`.
  public let name: String

  /// The name with its place in the file; nil if the map can't store keys with this name.
  public let subsystem: Sourced<String>?

  /// The settings that differ from the section `logging`.
  public let settings: LogSettings

  init(_ name: String, _ projection: Projection) {
    let prefix = "logging.logger_subsys.\(name)."
    self.name = name
    subsystem = CmapKey(prefix + "subsys").flatMap { projection[$0].text }
    settings = LogSettings(projection, prefix: prefix)
  }
}

/// A section `logging.logging_daemon`: log settings of another program.
///
/// Such sections are from versions in which several programs shared the file.
///
/// corosync itself reads none of these settings.
///
/// A section with the name `corosync` is not a `LoggingDaemon`: its settings count as those of the
/// section `logging` or, with `subsys`, of that subsystem.
public final class LoggingDaemon: Sendable {
  /// `name` as written.
  public let name: String

  /// `subsys` as written; nil if the section is for the whole program.
  public let subsystem: String?

  /// The name and subsystem with their places in the file.
  public let sources: [Sourced<String>]

  /// The destinations and levels of the program's log messages.
  public let settings: LogSettings

  init(_ name: String, subsystem: String?, _ projection: Projection) {
    let prefix = "logging.logging_daemon.\(name)." + (subsystem.map { "\($0)." } ?? "")
    self.name = name
    self.subsystem = subsystem
    sources = ["name", "subsys"].compactMap { name in
      CmapKey(prefix + name).flatMap { key in projection[key].text }
    }
    settings = LogSettings(projection, prefix: prefix)
  }
}

/// The program and subsystem that a logging section is for.
private struct LoggingDaemonAndSubsystem: Hashable {
  /// The program; nil for corosync itself.
  let daemon: String?
  let subsystem: String?

  /// Returns nil if the section is not about logging, or if it counts as `logging` itself.
  init?(_ role: Projection.SectionInstance.Role) {
    func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
    switch role {
    case .loggerSubsystem(let name):
      daemon = nil
      subsystem = text(name)
    case .loggingDaemon(let name, let subsystem):
      let isCorosync = name.elementsEqual("corosync".utf8)
      if isCorosync, subsystem == nil { return nil }
      daemon = isCorosync ? nil : text(name)
      self.subsystem = subsystem.map(text)
    default: return nil
    }
  }
}

/// The settings that the section `logging` shares with those for subsystems and programs.
///
/// All values are as written. Switches are `yes`, `no`, `on` or `off`; priorities are levels of
/// syslog(3), such as `info`. Source: corosync.conf(5).
public final class LogSettings: Sendable {
  /// `to_stderr`: a switch for log messages on standard error.
  public let toStandardError: Sourced<String>?

  /// `to_syslog`: a switch for log messages to syslog.
  public let toSyslog: Sourced<String>?

  /// `to_logfile`: a switch for log messages in ``logFile``.
  public let toLogFile: Sourced<String>?

  /// `to_file`, the old name of `to_logfile`.
  public let toFile: Sourced<String>?

  /// `logfile`: the path of the log file.
  public let logFile: Sourced<String>?

  /// `logfile_priority`: the lowest priority that is written to the log file.
  public let logFilePriority: Sourced<String>?

  /// `syslog_priority`: the lowest priority that is sent to syslog.
  public let syslogPriority: Sourced<String>?

  /// `syslog_level`, the old name of `syslog_priority`.
  public let syslogLevel: Sourced<String>?

  /// `syslog_facility`: the facility in syslog.
  public let syslogFacility: Sourced<String>?

  /// `debug`: `on`, `off` or `trace`.
  public let debug: Sourced<String>?

  /// `tags`, which no version since 0.98 reads.
  public let tags: Sourced<String>?

  /// Reads the settings whose keys start with `prefix`, which ends with a dot.
  init(_ projection: Projection, prefix: String) {
    let keys = CmapKeysWithPrefix(projection, prefix: prefix)
    toStandardError = keys["to_stderr"].text
    toSyslog = keys["to_syslog"].text
    toLogFile = keys["to_logfile"].text
    toFile = keys["to_file"].text
    logFile = keys["logfile"].text
    logFilePriority = keys["logfile_priority"].text
    syslogPriority = keys["syslog_priority"].text
    syslogLevel = keys["syslog_level"].text
    syslogFacility = keys["syslog_facility"].text
    debug = keys["debug"].text
    tags = keys["tags"].text
  }
}
