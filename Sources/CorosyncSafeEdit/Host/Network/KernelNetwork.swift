/// The network stack of the machine on which this program runs.
struct KernelNetwork: Sendable {
  var addresses: [AssignedAddress] { AssignedAddress.all() }

  /// Describes this machine's ends of some links, without those that it can't.
  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint] {
    guard !requests.isEmpty, let snapshot = NetworkSnapshot.here() else { return [] }
    return requests.compactMap(snapshot.endpoint)
  }

  /// Waits until the rehearsal of another command has closed its sockets, which corosync may need.
  ///
  /// The wait is bounded, because a suspended process must not block changes. No other rehearsal
  /// begins on this machine while the caller keeps the result.
  @discardableResult
  func awaitEndOfRehearsal() -> RehearsalLock? {
    RehearsalLock.take(within: RehearsalSockets.lifetime)
  }
}
