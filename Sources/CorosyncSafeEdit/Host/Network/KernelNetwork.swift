import CorosyncConf
import CorosyncStore

/// The network stack of the machine on which this program runs.
struct KernelNetwork: MachineNetwork {
  var clock: any StoreClock { SystemClock() }
  var addresses: [AssignedAddress] { AssignedAddress.all() }
  var interfaces: [NetworkInterface] { NetworkInterface.all() }

  func traffic() -> [String: (received: Double, sent: Double)] { NetworkInterface.traffic() }

  func pingProbe(from local: IPAddress, to remote: IPAddress) -> (any PingProbe)? {
    ICMPPingProbe(from: local, to: remote)
  }

  func arpListener(on interface: String, own address: IPAddress) -> ARPListener? {
    ARPListener(on: interface, own: address)
  }

  func answering(_ addresses: [IPAddress], within limit: Duration)
    -> BackgroundResult<Set<IPAddress>>
  {
    BackgroundResult(onThread: !addresses.isEmpty) {
      ReachabilityProbe.answering(addresses, within: limit)
    }
  }

  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint] {
    guard !requests.isEmpty, let snapshot = NetworkSnapshot.here() else { return [] }
    return requests.compactMap(snapshot.endpoint)
  }

  /// Returns what the next boot does about those of some addresses that the machine lacks; nil if
  /// it has all, or can't tell.
  func origins(ofMissingAmong wanted: [IPAddress]) -> [String: AddressOrigin]? {
    let missing = Set(wanted).subtracting(addresses.compactMap(\.address))
    guard !missing.isEmpty, let snapshot = NetworkSnapshot.here() else { return nil }
    return Dictionary(keepingFirst: missing.map { ("\($0)", snapshot.origin(ofMissing: $0)) })
  }

  func reservePorts() -> (any PortReservation)? { RehearsalLock() }

  func startRehearsal(_ request: RehearsalSockets.Request, under reservation: any PortReservation)
    throws -> any RunningRehearsal
  {
    try RehearsalSockets(request, under: reservation)
  }
}
