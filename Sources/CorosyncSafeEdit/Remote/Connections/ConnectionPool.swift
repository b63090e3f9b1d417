import Synchronization

/// The open connections that wait for their next use.
final class ConnectionPool: Sendable {
  private let connections = Mutex<[NodeConnection]>([])

  func put(_ new: [NodeConnection]) { connections.withLock { $0 = new } }

  /// Returns the working connection to a node, which stays in the pool; nil if there is none.
  func connection(to label: String) -> NodeConnection? {
    connections.withLock { $0 }.first { $0.label == label && $0.isAlive }
  }

  /// Returns and removes the connections that still work; the caller closes those that it does not
  /// use.
  func take() -> [NodeConnection] {
    let all = connections.withLock { kept in
      defer { kept = [] }
      return kept
    }
    return all.filter(\.isAlive)
  }
}
