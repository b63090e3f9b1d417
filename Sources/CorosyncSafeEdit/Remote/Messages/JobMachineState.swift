import CorosyncConf

/// The message that answers ``MachineTask/look(services:keys:onlyTurn:)``.
///
/// Its receiver turns it into a ``MachineState``, which describes the fields.
struct JobMachineState: Codable, Hashable, Sendable {
  let report: MachineState
  let record: JobRecord?
  let hasRunner: Bool
  let hasReplacedFiles: Bool

  /// Also true if the journal can't be read, for programs that don't know ``journalFault``.
  let hasOpenChange: Bool

  /// The reason why the journal can't be read; nil if it can.
  var journalFault: String?
  let services: [String: SystemService.State]
  let keys: [String: String]

  /// Returns the state in the message; nil if it lacks a requested service.
  func state(answering request: MachineState.Request) -> MachineState? {
    guard request.services.allSatisfy({ services[$0.name] != nil }) else { return nil }
    var state = report
    state.jobFolder = .known(
      .init(record: record, hasRunner: hasRunner, hasReplacedFiles: hasReplacedFiles))
    if let journalFault {
      state.hasOpenChange = .failed(Objection(message: printable(journalFault)))
    } else {
      state.hasOpenChange = .known(hasOpenChange)
    }
    if !request.services.isEmpty { state.services = .known(services) }
    if request.keys != nil { state.keyChecksums = .known(keys) }
    return state
  }
}
