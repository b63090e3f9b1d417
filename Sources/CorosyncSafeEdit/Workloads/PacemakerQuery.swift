import CorosyncConf
import CorosyncStore
import Synchronization

/// A question to the running Pacemaker of this machine.
enum PacemakerQuery: Sendable {
  /// The output of `crm_mon`.
  case status
  /// The output of `cibadmin --query`.
  case configuration

  /// The reason why there is no usable answer.
  struct Failure: Error, Codable, Hashable, CustomStringConvertible {
    /// One escaped clause.
    let description: String
    /// True if Pacemaker has kept the tool waiting, which it does not while it starts.
    var isTimeout = false
  }

  /// The time limit in seconds.
  private static let limit = 15

  /// The last timeout, which a command that asks several times must not wait for again.
  private static let lastTimeout = Mutex<(end: ContinuousClock.Instant, failure: Failure)?>(nil)

  /// The exit codes for an unknown option: `CRM_EX_USAGE`, and `CRM_EX_ERROR` in old releases.
  private static let usageErrors: Set<Int32> = [1, 64]

  var tool: String { self == .status ? "crm_mon" : "cibadmin" }

  /// Returns the output of the tool, which the caller still has to understand.
  func ask() throws(Failure) -> [UInt8] {
    if let last = Self.lastTimeout.withLock({ $0 }), .now < last.end + .seconds(Self.limit) {
      throw last.failure
    }
    let result = try run(self == .status ? "--output-as=xml" : "--query")
    if result.isSuccess { return result.output }
    // Releases before 2.0.3 know only this option, and those from 3.0 on only the other.
    if self == .status, Self.usageErrors.contains(result.status) {
      let older = try run("--as-xml")
      if older.isSuccess { return older.output }
    }
    let complaint = PacemakerTool.complaint(in: result.errors).map { ": \($0)" } ?? ""
    throw Failure(description: "\(tool) exited with status \(result.status)\(complaint)")
  }

  /// Throws unless an output has a part that must be there.
  func require(_ part: String, _ isThere: Bool) throws(Failure) {
    if isThere { return }
    throw Failure(description: "the output of \(tool) lacks \(part)")
  }

  private func run(_ option: String) throws(Failure) -> ExternalProgram.Result {
    var program = ExternalProgram(tool, [option], limit: Self.limit)
    program.outputLimit = 1 << 26
    do {
      return try program.run()
    } catch {
      guard case .timedOut = error else { throw Failure(description: error.description) }
      let failure = Failure(description: error.description, isTimeout: true)
      Self.lastTimeout.withLock { $0 = (.now, failure) }
      throw failure
    }
  }
}
