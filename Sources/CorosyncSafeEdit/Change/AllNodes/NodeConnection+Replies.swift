import CorosyncConf

extension NodeConnection {
  /// Returns the reply in an answer of this node; throws its refusal.
  @discardableResult
  func require<Reply>(_ answer: NodeAnswer<Reply>) throws(SafeEditError) -> Reply {
    try answer.mapError { SafeEditError.nodeRefused(label, reason: $0.description) }.get()
  }
}

extension [NodeConnection] {
  /// Gives each node its own request at the same time; throws the first refusal.
  ///
  /// `waiting` is the time for which the request itself may wait.
  func replies<Request: NodeRequest>(waiting: Duration = .zero, to request: (NodeID) -> Request)
    throws(SafeEditError) -> [NodeID: Request.Reply]
  {
    for connection in self { connection.send(request(connection.node)) }
    var replies: [NodeID: Request.Reply] = [:]
    for connection in self {
      replies[connection.node] = try connection.require(
        connection.answer(to: Request.self, within: ChangeOfAllNodes.stepLimit + waiting))
    }
    return replies
  }
}
