/// The parts that a ``Read`` has asked for.
extension MachineState {
  /// The state of a service; traps if it was not requested, rather than call it stopped.
  subscript(service: SystemService) -> SystemService.State {
    guard let state = services.value?[service.name] else {
      preconditionFailure("the state of \(service) was not requested")
    }
    return state
  }

  /// The ``keyChecksums``; traps if they were not requested.
  var keys: [String: String] { keyChecksums.required }

  // These trap unless the job folder was requested.
  var record: JobRecord? { jobFolder.required.record }
  var hasRunner: Bool { jobFolder.required.hasRunner }
  var hasReplacedFiles: Bool { jobFolder.required.hasReplacedFiles }

  /// True unless the journal is known to have no unfinished change.
  var mayHaveOpenChange: Bool { hasOpenChange != .known(false) }

  /// Returns the state with the name of its machine in the failure of ``dependents``.
  func namingFailures(after label: String) -> MachineState {
    var state = self
    if dependents.failure != nil { state.dependents = Fetched(dependents.result(of: label)) }
    return state
  }
}
