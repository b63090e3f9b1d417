import CorosyncStore
import FoundationEssentials

/// A script for `sh` that root runs on a machine, for the tools of other packages.
///
/// Secrets must be passed only through its input and output, never in its text.
struct RootShellScript {
  /// The first lines of every script, which set the search path and English messages.
  static let start = "exec 2>&1; PATH=$PATH:/usr/local/sbin:/usr/sbin; export PATH LC_ALL=C\n"

  let text: String

  /// The content of its standard input.
  let input: Data

  /// The time limit in seconds, after which the script and its programs are ended.
  let limit: Int

  /// Runs the script on this machine, and returns its output.
  ///
  /// Throws ``NodeRefusal`` with the start and end of the output if the exit status is not 0.
  /// Also throws if the script does not end within the limit.
  func run() throws -> [UInt8] {
    let script = ExternalProgram(
      "sh", ["-c", Self.start + text], input: .bytes(Array(input)), limit: limit)
    do {
      let result = try script.run()
      guard result.isSuccess else { throw NodeRefusal(Self.reason(result.text, result.status)) }
      return result.output
    } catch ExternalProgram.Failure.timedOut {
      throw NodeRefusal("a command there timed out after \(limit) s")
    }
  }

  /// Returns the reason why a script failed, from its output.
  static func reason(_ output: String, _ status: Int32) -> String {
    ProgramComplaint(output)?.description ?? "a command exited with status \(status)"
  }
}
