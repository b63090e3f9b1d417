import CorosyncConf

/// Asks machines for their states with ssh, each at all of its addresses at once.
///
/// The user is never asked for a password.
enum MachineStateFetcher {
  /// The state of a machine, with the times of request and answer in seconds since 1970.
  typealias Answer = Result<(state: MachineState, asked: ClosedRange<Double>), UnreachableNode>

  /// Returns the answers in the order of the machines.
  ///
  /// Machines are asked at the same time, so that they all see the same moment of the network.
  static func answers(
    of destinations: [NodeDestination], to request: MachineState.Request
  ) -> [Answer] {
    stride(from: 0, to: destinations.count, by: 2 * NodeReach.atOnce).flatMap { start in
      destinations.dropFirst(start).prefix(2 * NodeReach.atOnce).map { destination in
        BackgroundResult(onThread: true) { answer(of: destination.asked(as: .state), to: request) }
      }.map(\.value)
    }
  }

  private static func answer(of destination: NodeDestination, to request: MachineState.Request)
    -> Answer
  {
    NodeReach().answers(of: [destination])[0].flatMap { connection in
      defer { connection.channel.close() }
      let start = LocalTime.now.seconds
      try? connection.channel.send(request)
      guard let state = try? connection.channel.message(MachineState.self, within: .seconds(90))
      else { return .failure(NodeConnection.Failure(reason: "it stopped answering")) }
      return .success((state, start...max(start, LocalTime.now.seconds)))
    }.mapError { UnreachableNode(destination, $0) }
  }
}
