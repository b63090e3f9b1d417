import CorosyncConf
import FoundationEssentials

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
