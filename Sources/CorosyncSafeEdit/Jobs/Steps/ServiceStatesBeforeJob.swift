import CorosyncConf

/// The states of services on machines before a job, by the names of machine and service.
struct ServiceStatesBeforeJob: Codable {
  private let states: [String: [String: SystemService.State]]

  /// The running units that stop with corosync, by machine; nil if they were not recorded.
  private var dependents: [String: [SystemService]]?

  /// The enabled services that start corosync at boot, by machine; nil if they were not recorded.
  private var starters: [String: [SystemService]]?

  init(_ machines: [ParticipantState]) {
    states = Dictionary(
      keepingFirst: machines.map { ($0.machine.name, $0.state.services.required) })
  }

  /// Also records the dependent units, for a job that stops corosync on the machines.
  init(stopping machines: [ParticipantState]) {
    self.init(machines)
    let units = machines.map { ($0.machine.name, $0.state.dependents.required.unmanaged) }
    dependents = Dictionary(keepingFirst: units)
    starters = Dictionary(
      keepingFirst: machines.map { ($0.machine.name, $0.state.dependents.required.starters) })
  }

  /// Returns the enabled services besides the stack that would start corosync on a machine at boot.
  func starters(on name: String) -> [SystemService] { starters?[name] ?? [] }

  /// Returns those of the machines on which a service met a condition.
  func machines(
    _ machines: [Participant], where service: SystemService,
    _ condition: (SystemService.State) -> Bool
  ) -> [Participant] {
    machines.filter { states[$0.name]?[service.name].map(condition) ?? false }
  }

  /// True if a service ran on the machine with this name.
  func wasRunning(_ service: SystemService, on name: String) -> Bool {
    states[name]?[service.name]?.isRunning ?? false
  }

  /// Returns an action for each of the services that ran on some of the machines.
  func effects(_ action: DaemonEffect.Action, of services: [SystemService], on names: [String])
    -> [DaemonEffect]
  {
    services.flatMap { service in
      service.effects(action, on: names.filter { wasRunning(service, on: $0) })
    }
  }

  /// Returns an action for each unit that stops with corosync on some of the machines.
  func effectsOnDependents(_ action: DaemonEffect.Action, on names: [String]) -> [DaemonEffect] {
    names.flatMap { name in
      (dependents?[name] ?? []).flatMap { $0.effects(action, on: [name]) }
    }
  }

  /// Starts the units that have stopped with corosync.
  ///
  /// A unit that fails is no reason to fail the job; ``stoppedDependents(on:_:)`` reports it.
  func startDependents(on machines: [Participant], _ context: JobContext) {
    for machine in machines {
      for unit in dependentsNotSeenRunning(on: machine, context) {
        _ = context.answers(of: [machine], to: ControlService(unit, .start))
      }
    }
  }

  /// Returns a warning for each dependent unit that ran before the job, and is not seen to run now.
  func stoppedDependents(on machines: [Participant], _ context: JobContext) -> [Objection] {
    machines.flatMap { machine in
      dependentsNotSeenRunning(on: machine, context).map { unit in
        Objection(
          node: machine.name,
          message: "\(escaped(unit.name)) depends on corosync, and has not come back up",
          advice: "run there: \(InitSystem.systemd.start(unit.name))")
      }
    }
  }

  private func dependentsNotSeenRunning(
    on machine: Participant, _ context: JobContext
  ) -> [SystemService] {
    guard let units = dependents?[machine.name], !units.isEmpty else { return [] }
    let answers = context.look(at: [machine], for: .init(services: units))
    guard case .success(let state)? = answers.first else {
      return units
    }
    return units.filter { !state[$0].isRunning }
  }
}
