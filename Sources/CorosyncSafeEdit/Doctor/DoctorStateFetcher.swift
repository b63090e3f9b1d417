import CorosyncConf

/// Asks machines for their states with ssh, each at all of its addresses at once.
///
/// The user is never asked for a password.
struct DoctorStateFetcher {
  typealias Machine = DoctorMachineAnswers.Machine

  let request: DoctorMachineState.Request
  let reach: NodeReach

  /// Returns the machines in their order, each with its state or its failure.
  ///
  /// Machines are asked at the same time, so that they all see the same moment of the network.
  func ask(_ machines: [Machine]) -> [Machine] {
    stride(from: 0, to: machines.count, by: 2 * NodeReach.atOnce).flatMap { start in
      machines.dropFirst(start).prefix(2 * NodeReach.atOnce).map { machine in
        let destination =
          machine.node.map { reach.destination(of: $0) }
          ?? reach.destination(label: machine.label, id: nil, name: machine.label, addresses: [])
        return BackgroundResult(onThread: true) { ask(machine, at: destination.asked(as: .state)) }
      }.map(\.value)
    }
  }

  private func ask(_ machine: Machine, at destination: MachineToReach) -> Machine {
    var machine = machine
    do throws(NodeConnection.Failure) {
      let connection = try NodeReach().answers(of: [destination])[0].get()
      defer { connection.channel.close() }
      let start = LocalDateTime.now.seconds
      try? connection.channel.send(request)
      let answer = try? connection.channel.message(DoctorMachineState.self, within: .seconds(90))
      guard var state = answer?.state else {
        throw NodeConnection.Failure(reason: "it stopped answering")
      }
      var diagnostics = state.diagnostics.required
      diagnostics.asked = start...max(start, LocalDateTime.now.seconds)
      state.diagnostics = .known(diagnostics)
      machine.state = state
    } catch {
      machine.failure = UnreachableNode(destination, error)
    }
    return machine
  }
}
