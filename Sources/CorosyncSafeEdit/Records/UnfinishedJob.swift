import CorosyncConf

/// A job that was started on a machine and has not finished.
///
/// Until it ends, other changes of the cluster are refused. ``JobRunner/resume(_:)`` ends it.
public struct UnfinishedJob: Codable, Hashable, Sendable, CustomStringConvertible {
  /// The command that started the job.
  public let command: String

  /// The name of the machine that worked on the job last; nil if that is not known.
  public let node: String?

  /// The process that works on the job; nil unless it is known to be running.
  public let process: Int32?

  /// The state of the job, as one clause.
  public var description: String {
    let place = node.map { " on \(escaped($0))" } ?? ""
    return "\"\(escaped(command))\" "
      + (process.map { "is running\(place), as process \($0)" }
        ?? "was started\(place) and is not finished")
  }

  /// True if the job may still be undone.
  let canBeUndone: Bool
}

extension UnfinishedJob {
  init(_ record: JobRecord, isRunning: Bool) {
    self.init(
      command: record.command, node: record.run.node, process: isRunning ? record.run.process : nil,
      canBeUndone: !record.isPastReturn)
  }

  /// Recognizes a renewal of the key that has no record, by the name of its temporary key file.
  ///
  /// Earlier builds of this program recorded no jobs.
  init?(keyRenewalIn configuration: Configuration?) {
    guard configuration?.namesNewKeyFile == true else { return nil }
    self.init(command: "corosync-edit key renew", node: nil, process: nil, canBeUndone: false)
  }
}

extension Configuration {
  /// True if the file names the temporary key file of a renewal, which is removed at its end.
  var namesNewKeyFile: Bool { keyPath.flatMap { TemporaryKeyFilePath(path: $0) } != nil }
}
