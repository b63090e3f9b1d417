import CorosyncStore

/// The connections to all nodes of a change, this node first.
extension [NodeConnection] {
  /// Sends a request to all nodes at the same time.
  ///
  /// `isStopped` is called repeatedly with the node that has not answered yet; the wait ends when
  /// it returns true.
  ///
  /// - Returns: The answers, in the order of the connections.
  func ask(
    _ task: NodeTask, within limit: Duration, isStopped: (NodeConnection) -> Bool = { _ in false }
  ) -> [(node: NodeConnection, answer: NodeAnswer)] {
    guard let clock = first?.clock else { return [] }
    for connection in self { connection.ask(task) }
    let deadline = clock.uptime() + limit
    return map { connection in
      let left = Swift.max(.milliseconds(200), clock.remaining(until: deadline))
      return (connection, connection.answer(within: left) { isStopped(connection) })
    }
  }
}
