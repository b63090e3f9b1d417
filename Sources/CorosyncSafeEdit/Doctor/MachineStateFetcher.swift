import CorosyncConf

/// A request for a machine's state, sent with ssh to all of its addresses at once.
///
/// The user is never asked for a password.
struct MachineStateFetcher {
  private let attempts: NodeReach.Attempts

  init(_ destination: NodeDestination) {
    attempts = NodeReach().attempts(at: destination.asked(as: .state))
  }

  /// Sends the request over the first connection that works, and returns the pending answer.
  func ask() -> Result<Pending, UnreachableNode> {
    let destination = attempts.destination
    return NodeReach().firstAnswers(of: [attempts])[0].map { connection in
      let start = MachineState.now()
      try? connection.channel.send([UInt8(ascii: "\n")])
      return Pending(destination: destination, connection: connection, start: start)
    }.mapError { UnreachableNode(destination, $0) }
  }

  /// A machine that has received the request and is collecting its facts.
  struct Pending {
    fileprivate let destination: NodeDestination
    fileprivate let connection: NodeConnection
    fileprivate let start: Double

    /// Waits for the state of the machine, and returns it with the times of request and answer.
    func answer() -> Result<(MachineState, ClosedRange<Double>), UnreachableNode> {
      defer { connection.channel.close() }
      let state = try? connection.channel.message(MachineState.self, within: .seconds(60))
      guard let state = state ?? nil else {
        return .failure(
          UnreachableNode(
            destination, NodeConnection.Failure(reason: "it stopped answering within a minute")))
      }
      return .success((state, start...max(start, MachineState.now())))
    }
  }
}
