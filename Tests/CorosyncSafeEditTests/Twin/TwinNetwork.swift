import CorosyncStore
import SystemPackage

@testable import CorosyncSafeEdit

/// The network of a ``TwinMachine``, which has no interfaces and opens no sockets.
struct TwinNetwork: MachineNetwork {
  private struct Reservation: PortReservation {}

  var clock: any StoreClock { SystemClock() }
  var addresses: [AssignedAddress] { [] }

  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint] { [] }

  func reservePorts() -> (any PortReservation)? { Reservation() }

  func startRehearsal(_ request: RehearsalSockets.Request, under reservation: any PortReservation)
    throws -> any RunningRehearsal
  {
    throw Errno.networkDown
  }
}
