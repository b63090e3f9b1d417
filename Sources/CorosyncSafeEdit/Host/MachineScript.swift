import CorosyncConf
import FoundationEssentials
import Subprocess

/// A script for `sh` that root runs on a machine, for the tools of other packages.
///
/// Secrets must be passed only through its input and output, never in its text.
struct MachineScript: Codable, Hashable, Sendable {
  /// The first lines of every script, which set the search path and English messages.
  static let start = "exec 2>&1; PATH=$PATH:/usr/local/sbin:/usr/sbin; export PATH LC_ALL=C\n"

  let text: String

  /// The content of its standard input.
  let input: Data

  /// The time limit in seconds, after which the script and its programs are ended.
  let limit: Int

  /// Runs the script on this machine, and returns its output.
  ///
  /// Throws ``NodeRefusal`` with the last line of the output if the exit status is not 0. Also
  /// throws if the script does not end within the limit.
  func run() throws -> [UInt8] {
    let result = try blocking { [self] in
      let result = try await Subprocess.run(
        .name("timeout"), arguments: ["\(limit)", "sh", "-c", Self.start + text],
        input: .array(Array(input)), output: .bytes(limit: 1 << 20), error: .discarded)
      return (result.terminationStatus, result.standardOutput)
    }
    if result.0 == Self.outOfTime {
      throw NodeRefusal("a command there did not end within \(limit) s")
    }
    guard result.0.isSuccess else { throw NodeRefusal(Self.reason(result.1, result.0)) }
    return result.1
  }

  /// The status of timeout(1) if it has ended the program.
  static let outOfTime = TerminationStatus.exited(124)

  /// Returns the reason why a script failed, from its output.
  static func reason(_ output: [UInt8], _ status: TerminationStatus) -> String {
    let words = NodeProcess.End(String(decoding: output, as: UTF8.self), isOfSSH: false).words
    return words.isEmpty ? "a command ended with \(status)" : words
  }
}

extension [ReachedMachine] {
  /// Runs a script on all machines at once; returns what it printed on each, in their order.
  func results(
    of script: String, input: [UInt8] = [], within limit: Duration = .seconds(60)
  ) -> [Result<[UInt8], Objection>] {
    let script = MachineScript(
      text: script, input: Data(input), limit: Int(limit.components.seconds))
    // The machine needs a moment to say that the time is over.
    return ask(within: limit + .seconds(10)) { _ in .machine(.run(script)) }.map {
      machine, answer in
      if case .output(let output) = answer { return .success([UInt8](output)) }
      return .failure(
        Objection(node: machine.label, message: escaped(answer.refusal ?? NodeAnswer.makesNoSense)))
    }
  }

  /// Runs a script on all machines at once, waits for all of them, and throws the first failure.
  @discardableResult
  func run(
    _ script: String, input: [UInt8] = [], within limit: Duration = .seconds(60)
  ) throws(Objection) -> [[UInt8]] {
    var outputs: [[UInt8]] = []
    for result in results(of: script, input: input, within: limit) {
      outputs.append(try result.get())
    }
    return outputs
  }
}

extension [Result<[UInt8], Objection>] {
  var failures: [Objection] {
    compactMap { if case .failure(let failure) = $0 { failure } else { nil } }
  }
}
