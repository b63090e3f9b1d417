import CorosyncStore

/// The connections to all nodes of a change, this node first.
extension [NodeConnection] {
  typealias Answers<Reply> = [(node: NodeConnection, answer: NodeAnswer<Reply>)]

  /// Sends a request to all nodes at the same time; `limit` replaces the request's own.
  ///
  /// `isStopped` is called repeatedly with the node that has not answered yet; the wait ends when
  /// it returns true.
  ///
  /// - Returns: The answers, in the order of the connections.
  func ask<Request: NodeRequest>(
    _ request: Request, in job: JobRecord.Run? = nil, within limit: Duration? = nil,
    isStopped: (NodeConnection) -> Bool = { _ in false }
  ) -> Answers<Request.Reply> {
    guard let clock = first?.clock else { return [] }
    for connection in self { connection.send(request, in: job) }
    let deadline = clock.uptime() + (limit ?? request.limit)
    return map { connection in
      let left = Swift.max(.milliseconds(200), clock.remaining(until: deadline))
      return (
        connection, connection.answer(to: Request.self, within: left) { isStopped(connection) }
      )
    }
  }

  /// Returns the open changes on which no program is working, of the nodes that answer.
  func unattendedChanges() -> [(node: NodeConnection, change: UnattendedEntry)] {
    ask(Read(.unattendedChange)).compactMap { node, answer in
      guard case .success(let change?) = answer[\.unattendedChange] else { return nil }
      return (node, change)
    }
  }

  /// Returns the file of each node, with its record of changes.
  func readFiles(within limit: Duration) -> Answers<NodeFileAndOpenChanges> {
    ask(Read(.files), within: limit).map { node, answer in (node, answer[\.files]) }
  }
}
