import CorosyncConf

/// A machine that has answered a ``Surveyor``.
struct SurveyContact {
  let connection: ReachedMachine

  /// The names that have led to it.
  var names: [String] = []
  var machine: SurveyedMachine?

  /// Its answer to the last measurement.
  var examined = Fetched<MachineState>.notAsked

  /// The reason why it could be read only in part, or not at all.
  var failure: Objection?

  func isKnown(as name: String) -> Bool {
    names.contains(name) || connection.report.hostName == name
  }

  func isSameMachine(as report: MachineState) -> Bool {
    connection.report.hostName == report.hostName
      && connection.report.addresses == report.addresses
  }

  /// What is known of the machine if it can't be read in full; nil once the connection is lost.
  var partialState: MachineState? {
    guard connection.isAlive else { return nil }
    return examined.value ?? connection.report
  }

  /// Takes a new reading, and keeps the last diagnostics; throws if any of these has failed.
  mutating func update(with reading: NodeState) throws(Objection) {
    let label = connection.label
    var state = try reading.machine.result(of: label).get().namingFailures(after: label)
    if let failure = examined.failure { throw failure }
    state.diagnostics = examined.value?.diagnostics ?? .notAsked
    machine = SurveyedMachine(state, try reading.repairFacts.result(of: label).get())
    failure = nil
  }
}
