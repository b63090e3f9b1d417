/// A member's part in the rehearsal of new links; the answers are JSON.
enum RehearsalTask: Codable, Hashable, Sendable {
  /// Open the sockets, and return their bindings; none if a change or another rehearsal goes on.
  case bind(RehearsalSockets.Request)

  /// Send on these paths, and return the result of each.
  case measure([UDPPath])

  /// Close the sockets; return false if they have not been open until now.
  case close

  /// Return the lowest latency of the running links to each other node, in milliseconds.
  case readRunningLatencies
}
