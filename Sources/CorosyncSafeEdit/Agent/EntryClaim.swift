import CorosyncStore
import Glibc
import SystemPackage

/// The right of one process to undo this machine's entry into a cluster.
///
/// If the machine that runs a command fails, the command's process on this machine notices that
/// only after minutes. By then the command may have been repeated, and the first process must not
/// undo the work of the second.
struct EntryClaim {
  /// The file with the id of the process that has the right; the id is negative after ``end()``.
  private static let path: FilePath = "/run/corosync-edit.entry"

  private static var owner: pid_t? {
    let text = (try? FileContent.read(path.string, limit: 64)) ?? []
    return pid_t(String(decoding: text, as: UTF8.self))
  }

  /// True if a living process would still undo an entry.
  static var isOpen: Bool { owner.map { $0 > 0 && kill($0, 0) == 0 } ?? false }

  /// Runs a step while no other process runs one.
  static func exclusively<Value>(
    within limit: Duration = ServiceControl.answerLimit, _ step: () throws -> Value
  ) throws -> Value {
    let files = LocalFileSystem()
    let file = try files.open(path, for: .locking)
    defer { files.close(file) }
    let isLocked: Bool? = try SystemClock().poll(every: .milliseconds(50), within: limit) {
      try files.tryLock(file, shared: false) ? true : nil
    }
    guard isLocked == true else { throw NodeRefusal("another command is starting corosync there") }
    return try step()
  }

  /// Gives the process of an interrupted command a moment to restore the machine.
  static func awaitStep() {
    if isOpen { try? exclusively(within: .seconds(5)) {} }
  }

  /// Waits while a later process has the right, because that process gives the right back if it
  /// fails.
  static func awaitLaterEntry() {
    _ = SystemClock().poll(every: .milliseconds(200), within: .seconds(900)) {
      isOpen && owner != getpid() ? nil : true
    }
  }

  private static func write(_ owner: pid_t?) throws {
    let file = try FileDescriptor.open(path, .writeOnly, options: [.truncate, .closeOnExec])
    try file.closeAfter { _ = try file.writeAll((owner.map { "\($0)" } ?? "").utf8) }
  }

  private let formerOwner: pid_t?

  /// Takes the right, even from another process; call this within ``exclusively(within:_:)``.
  init() throws {
    formerOwner = Self.owner
    try Self.write(getpid())
  }

  /// False if a later process has taken the right, or if the entry is permanent.
  var isHeld: Bool { Self.owner == getpid() }

  /// False if a later process has taken the right.
  var isNewest: Bool { Self.owner?.magnitude == getpid().magnitude }

  /// Returns the right to the process that had it before.
  func giveBack() throws { try Self.write(formerOwner) }

  /// Ends the right of all processes.
  func end() throws { try Self.write(-getpid()) }
}
