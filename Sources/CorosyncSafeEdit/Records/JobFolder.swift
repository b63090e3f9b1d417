import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The folder `job` in the state directory, with this machine's part of an unfinished job.
///
/// It has the `record`, the files that the job has `replaced`, and the lock of the `runner`.
struct JobFolder: Sendable {
  /// The files that a machine had before a job gave it those of a cluster.
  struct ReplacedFiles: Codable {
    /// The content of `corosync.conf`; nil if there was none.
    let configuration: Data?
    let permissions: UInt32

    /// The path of the key file that the job makes; nil if it makes none.
    let newKey: String?

    /// The path to which Pacemaker's configuration was moved; nil if there was none.
    var pacemakerFolder: String?
  }

  private let state: StateDirectory
  private let clock: any StoreClock
  private var files: any FileSystem { state.fileSystem }
  private var path: FilePath { state.path.appending("job") }

  init(in state: StateDirectory, clock: any StoreClock) {
    self.state = state
    self.clock = clock
  }

  // MARK: Contents

  func record() throws -> JobRecord? { try read("record") }
  func replacedFiles() throws -> ReplacedFiles? { try read("replaced") }
  func pacemakerSnapshot() throws -> PacemakerSnapshot? { try read("pacemaker") }

  func write(_ record: JobRecord) throws { try write(record, "record") }
  func write(_ replaced: ReplacedFiles) throws { try write(replaced, "replaced") }
  func write(_ snapshot: PacemakerSnapshot) throws { try write(snapshot, "pacemaker") }

  func removeReplacedFiles() throws { try files.removeWhole(path.appending("replaced")) }

  /// Removes the record, and then all else that belongs to its job.
  func clear() throws {
    try files.removeWhole(path.appending("record"))
    try removeReplacedFiles()
    try files.removeWhole(path.appending("pacemaker"))
  }

  /// Returns the job on record, or else a key renewal whose temporary key `configuration` still
  /// names.
  func unfinishedJob(besides configuration: Configuration?) throws -> UnfinishedJob? {
    if let record = try record() {
      // The record of a repair counts only while the repair runs.
      let isOfEndedRepair = record.isOfRepair && !hasRunner
      if !isOfEndedRepair { return UnfinishedJob(record, isRunning: hasRunner) }
    }
    return UnfinishedJob(keyRenewalIn: configuration)
  }

  private func read<Value: Decodable>(_ name: String) throws -> Value? {
    let file = path.appending(name)
    guard let bytes = try files.contentIfPresent(of: file) else { return nil }
    guard let value = try? JSONReader.decode(Value.self, from: bytes) else {
      throw Objection(
        id: UnfinishedJob.objectionID,
        message: "the record of a job is damaged: \(escaped(file.string))",
        advice: "remove it: \(command: "rm \(file.string)")")
    }
    return value
  }

  private func write(_ value: some Encodable, _ name: String) throws {
    let bytes = Array(try JSONEncoder().encode(value))
    try files.putWhole(bytes, at: path.appending(name), permissions: 0o600)
  }

  // MARK: Locks

  /// True if a program on this machine runs a job, or if its lock can't be tested.
  var hasRunner: Bool { (try? files.isLocked(path.appending("runner"))) ?? true }

  /// Runs `body` as the only runner of jobs on this machine; returns nil if there is another one.
  func asRunner<Value>(_ body: () throws -> Value) throws -> Value? {
    try prepare()
    // The wait is for programs that only test the lock, and so hold it for a moment.
    return try locking(path.appending("runner"), for: .locking, within: .seconds(1), body)
  }

  /// Runs `body` when no other request of a job is carried out on this machine.
  ///
  /// If a runner has died, its agent still completes the last request, and this waits for it.
  /// Unless `makingFolder` is true, a machine without the folder gets none, and has nothing to
  /// lock.
  func exclusively<Value>(makingFolder: Bool, _ body: () throws -> Value) throws -> Value {
    if makingFolder { try prepare() }
    if files.isMissing(path) { return try body() }
    guard let value = try locking(path, for: .directory, within: .seconds(30), body) else {
      throw Objection(message: "another process is running a job there")
    }
    return value
  }

  private func prepare() throws {
    try state.prepare()
    try StateDirectory(path: path, user: state.user, fileSystem: files).prepare()
  }

  /// Runs `body` with a file locked; returns nil if the lock is not free within the limit.
  private func locking<Value>(
    _ path: FilePath, for purpose: OpenPurpose, within limit: Duration, _ body: () throws -> Value
  ) throws -> Value? {
    let file = try files.open(path, for: purpose)
    defer { files.close(file) }
    let isLocked: Bool? = try clock.poll(every: .milliseconds(50), within: limit) {
      try files.tryLock(file, shared: false) ? true : nil
    }
    guard isLocked == true else { return nil }
    return try body()
  }
}
