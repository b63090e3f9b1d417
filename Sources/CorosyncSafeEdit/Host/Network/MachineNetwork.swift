import CorosyncStore

/// The interfaces, routes and sockets of a machine.
///
/// ``KernelNetwork`` is the real one; tests simulate others.
protocol MachineNetwork: Sendable {
  var clock: any StoreClock { get }
  var addresses: [AssignedAddress] { get }

  /// Describes this machine's ends of some links, without those that it can't.
  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint]

  /// Returns nil if a rehearsal or a change has reserved the ports.
  func reservePorts() -> (any PortReservation)?

  /// Opens the sockets, which keep the reservation until they close.
  func startRehearsal(_ request: RehearsalSockets.Request, under reservation: any PortReservation)
    throws -> any RunningRehearsal
}

/// The right to bind corosync's ports on a machine; it ends with the last reference to it.
protocol PortReservation: Sendable {}

/// One node's part in a rehearsal, which ends by itself after ``RehearsalSockets/lifetime``.
protocol RunningRehearsal: Sendable {
  var bindings: [UDPPath.End: RehearsalSockets.Binding] { get }

  /// Sends on some paths for up to a second; the results include those of earlier calls.
  func measure(_ paths: [UDPPath]) -> [UDPPath: RehearsedPath.Result]

  /// Frees the ports, and then their reservation; returns false if they were closed already.
  func close() -> Bool
}

extension MachineNetwork {
  /// Waits until the rehearsal of another command has closed its sockets, which corosync may need.
  ///
  /// The wait is bounded, because a suspended process must not block changes. No other rehearsal
  /// begins on this machine while the caller keeps the result.
  @discardableResult
  func awaitEndOfRehearsal() -> (any PortReservation)? {
    clock.poll(every: .milliseconds(20), within: RehearsalSockets.lifetime) { reservePorts() }
  }
}
