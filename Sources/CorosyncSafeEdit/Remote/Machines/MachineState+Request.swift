extension MachineState {
  /// The parts to fetch besides ``MachineState/jobFolder`` and ``MachineState/hasOpenChange``.
  struct Request {
    var services: [SystemService] = []

    /// The paths of key files; nil to leave ``MachineState/keyChecksums`` out.
    var keys: [String]?
    var extras: Set<Extra> = []
  }

  /// A part that takes a round trip of its own, and can fail alone.
  enum Extra {
    case workloads, dependents
  }

  /// The state of a service; traps if it was not requested, rather than call it stopped.
  subscript(service: SystemService) -> SystemService.State {
    guard let state = services.value?[service.name] else {
      preconditionFailure("the state of \(service) was not requested")
    }
    return state
  }

  /// The ``keyChecksums``; traps if they were not requested.
  var keys: [String: String] { keyChecksums.required }

  // Every request fetches the job folder. These trap on a state with only the basic facts.
  var record: JobRecord? { jobFolder.required.record }
  var hasRunner: Bool { jobFolder.required.hasRunner }
  var hasReplacedFiles: Bool { jobFolder.required.hasReplacedFiles }

  /// True unless the journal is known to have no unfinished change.
  var mayHaveOpenChange: Bool { hasOpenChange != .known(false) }
}

extension ReachedMachine {
  /// Returns the current state of the machine; throws if it can't be asked.
  func state(_ request: MachineState.Request = .init()) throws(Objection) -> MachineState {
    try [self].states(request)[0].get()
  }
}

extension [ReachedMachine] {
  /// Returns the current state of each machine, or the reason why it can't be asked.
  ///
  /// `run` is the job that asks; a machine refuses it if another program has taken the job over.
  func states(
    _ request: MachineState.Request = .init(), in run: JobRecord.Run? = nil
  ) -> [Result<MachineState, Objection>] {
    let look = MachineTask.look(services: request.services, keys: request.keys ?? [])
    var states = decodedAnswers(to: look, in: run) { answer -> MachineState? in
      guard case .machine(let message) = answer else { return nil }
      return message.state(answering: request)
    }
    func fetch<Value: Decodable>(
      _ part: WritableKeyPath<MachineState, Fetched<Value>>, by task: MachineTask
    ) {
      let reached = indices.filter { (try? states[$0].get()) != nil }
      let results = reached.map { self[$0] }.values(Value.self, of: task, in: run)
      for (index, result) in zip(reached, results) {
        guard case .success(var state) = states[index] else { continue }
        state[keyPath: part] = Fetched(result)
        states[index] = .success(state)
      }
    }
    if request.extras.contains(.workloads) { fetch(\.workloads, by: .readWorkloads) }
    if request.extras.contains(.dependents) { fetch(\.dependents, by: .readDependents) }
    return states
  }
}
