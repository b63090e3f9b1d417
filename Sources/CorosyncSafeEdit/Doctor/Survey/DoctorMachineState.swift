import SystemPackage

/// The message with which a machine answers `doctor`: a ``MachineState`` with its diagnostics.
package struct DoctorMachineState: Sendable {
  /// The request for the state of a machine.
  private struct Request: Codable, Sendable {
    /// The seconds for which the logs are read.
    let logAge: Double
  }

  let state: MachineState

  /// Sends a greeting, waits for the request, and sends the state of this machine.
  ///
  /// Older programs ask in this way, and not with a ``MachineTask``.
  package static func tell() {
    let channel = JSONLineChannel(reading: .standardInput, writing: .standardOutput)
    defer { ProgramToUpload.remove() }
    guard (try? channel.send(["isThere": true])) != nil,
      let request = try? channel.message(Request.self, within: .seconds(60))
    else { return }
    try? channel.send(Self(state: MachineDiagnostics.examineThisMachine(logAge: request.logAge)))
  }
}

extension DoctorMachineState: Codable {
  /// The fields beside those of the diagnostics; older programs know `pacemaker`, not `workloads`.
  private enum CodingKeys: CodingKey { case machine, workloads, pacemaker }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    var state = try fields.decode(MachineState.self, forKey: .machine)
    state.diagnostics = .known(try MachineDiagnostics(from: decoder))
    if let workloads = try fields.decodeIfPresent(Workloads.self, forKey: .workloads) {
      state.workloads = .known(workloads)
    }
    self.state = state
  }

  package func encode(to encoder: any Encoder) throws {
    try state.diagnostics.required.encode(to: encoder)
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.encode(state, forKey: .machine)
    try fields.encodeIfPresent(state.workloads.value, forKey: .workloads)
    try fields.encodeIfPresent(state.workloads.value?.pacemaker, forKey: .pacemaker)
  }
}
