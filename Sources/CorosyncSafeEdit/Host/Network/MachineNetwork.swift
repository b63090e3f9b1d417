import CorosyncConf
import CorosyncStore

/// The interfaces, routes and sockets of a machine.
///
/// ``KernelNetwork`` is the real one; tests simulate others.
protocol MachineNetwork: Sendable {
  var clock: any StoreClock { get }
  var addresses: [AssignedAddress] { get }
  var interfaces: [NetworkInterface] { get }

  /// Returns the bytes that each interface has received and sent, by its name.
  func traffic() -> [String: (received: Double, sent: Double)]

  /// Prepares pings from one address to another; nil if this process may not send any.
  func pingProbe(from local: IPAddress, to remote: IPAddress) -> (any PingProbe)?

  /// Listens on the interface with an own address; nil if it has no ARP, or that is not allowed.
  func arpListener(on interface: String, own address: IPAddress) -> ARPListener?

  /// Begins to find those of the addresses at which a machine answers TCP.
  func answering(_ addresses: [IPAddress], within limit: Duration)
    -> BackgroundResult<Set<IPAddress>>

  /// Describes this machine's ends of some links, without those that it can't.
  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint]

  /// Returns nil if a rehearsal or a change has reserved the ports.
  func reservePorts() -> (any PortReservation)?

  /// Opens the sockets, which keep the reservation until they close.
  func startRehearsal(_ request: RehearsalSockets.Request, under reservation: any PortReservation)
    throws -> any RunningRehearsal
}

/// The pings on one path; ``ICMPPingProbe`` sends real ones.
protocol PingProbe: AnyObject {
  /// Sends a small ping.
  func send()

  /// Sends a ping of the largest size that the route takes, up to a limit in bytes.
  func sendBig(upTo limit: Int)

  /// Reads the answers that have come.
  func collect()

  /// True if the last small ping has no answer yet.
  var isWaiting: Bool { get }

  /// True if any ping has been answered.
  var hasAnswer: Bool { get }
  var result: ICMPPingStatistics { get }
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
  /// The networks in which this machine has an address.
  var networks: [IPNetwork] { interfaces.flatMap(\.addresses).compactMap(\.network) }

  /// Waits until the rehearsal of another command has closed its sockets, which corosync may need.
  ///
  /// The wait is bounded, because a suspended process must not block changes. No other rehearsal
  /// begins on this machine while the caller keeps the result.
  @discardableResult
  func awaitEndOfRehearsal() -> (any PortReservation)? {
    clock.poll(every: .milliseconds(20), within: RehearsalSockets.lifetime) { reservePorts() }
  }
}
