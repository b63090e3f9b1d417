import CorosyncConf
import CorosyncStore
import SystemPackage

@testable import CorosyncSafeEdit

/// The network of a ``TwinMachine``, which has no interfaces and opens no sockets.
struct TwinNetwork: MachineNetwork {
  private struct Reservation: PortReservation {}

  var clock: any StoreClock { SystemClock() }
  var addresses: [AssignedAddress] { [] }
  var interfaces: [NetworkInterface] { [] }

  func traffic() -> [String: (received: Double, sent: Double)] { [:] }
  func pingProbe(from local: IPAddress, to remote: IPAddress) -> (any PingProbe)? { nil }
  func arpListener(on interface: String, own address: IPAddress) -> ARPListener? { nil }

  func answering(_ addresses: [IPAddress], within limit: Duration)
    -> BackgroundResult<Set<IPAddress>>
  {
    BackgroundResult(onThread: false) { [] }
  }

  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint] { [] }

  func reservePorts() -> (any PortReservation)? { Reservation() }

  func startRehearsal(_ request: RehearsalSockets.Request, under reservation: any PortReservation)
    throws -> any RunningRehearsal
  {
    throw Errno.networkDown
  }
}
