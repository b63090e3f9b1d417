import CorosyncConf
import CorosyncStore
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// The interfaces and sockets of a machine, as one program sees them.
struct SimulatedNetwork: MachineNetwork {
  let program: SimulatedProgram

  var clock: any StoreClock { program }

  private var machine: Site.Machine? {
    program.world.state.withLock { $0.site?.machines[program.node] }
  }

  var addresses: [AssignedAddress] {
    let own = program.addresses
    let isDetailed = program.world.state.withLock { $0.site?.isDetailed == true }
    let nics = isDetailed ? machine?.nics ?? [] : []
    return zip(own, 1...).map { address, position in
      // An interface has the number of its first address.
      let first = nics.first { $0.addresses.contains(address) }?.addresses.first
      let index = first.flatMap(own.firstIndex(of:)).map { $0 + 1 } ?? position
      return AssignedAddress(
        text: "\(address)", prefixLength: 24, interfaceIndex: .init(index), lifetime: .unlimited)
    }
  }

  var interfaces: [NetworkInterface] {
    let byInterface = Dictionary(grouping: addresses, by: \.interfaceIndex)
    return byInterface.sorted { $0.key < $1.key }.map { index, addresses in
      NetworkInterface(
        name: "eth\(index)",
        addresses: addresses.map { .init(text: $0.text, prefixLength: $0.prefixLength) },
        isUp: true, hasCable: true, mtu: 1500)
    }
  }

  /// Neither the load of a NIC nor ARP is simulated.
  func traffic() -> [String: (received: Double, sent: Double)] { [:] }
  func arpListener(on interface: String, own address: IPAddress) -> ARPListener? { nil }

  func pingProbe(from local: IPAddress, to remote: IPAddress) -> (any PingProbe)? {
    SimulatedPings(program: program, ends: PathProbe.Ends(local: "\(local)", remote: "\(remote)"))
  }

  func answering(_ addresses: [IPAddress], within limit: Duration)
    -> BackgroundResult<Set<IPAddress>>
  {
    let (site, networks) = program.world.state.withLock { ($0.site, $0.networks) }
    let found = addresses.filter { address in
      if let site { return site.machine(at: "\(address)", from: program.node) != nil }
      return networks?.probe("\(address)", from: program.node) == .answered
    }
    return BackgroundResult(onThread: false) { Set(found) }
  }

  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint] {
    let own = addresses
    let origins = machine?.origins ?? [:]
    return requests.compactMap { request in
      guard let assigned = own.first(where: { $0.text == request.address }) else { return nil }
      let nics = ["eth\(assigned.interfaceIndex)"]
      let route = LinkEndpoint.Route(nics: nics, bond: nil, bypassesInterface: false, mtu: 1500)
      return LinkEndpoint(
        link: request.link, address: request.address, prefixLength: 24, interfaces: nics,
        routes: request.peers.mapValues { _ in route },
        origin: assigned.address.flatMap { origins[$0] } ?? .configured)
    }
  }

  func reservePorts() -> (any PortReservation)? {
    let number = program.world.state.withLock { $0.reservePorts(for: program.number) }
    return number.map { SimulatedReservation(world: program.world, number: $0) }
  }

  func startRehearsal(_ request: RehearsalSockets.Request, under reservation: any PortReservation)
    throws -> any RunningRehearsal
  {
    guard program.world.step(program.number, "bind"),
      let reservation = reservation as? SimulatedReservation
    else { throw Errno.noSuchProcess }
    let own = addresses.map(\.text)
    let ends = Set(request.paths.map(\.localEnd))
    let sockets = ends.filter { own.contains($0.address) }
    program.world.state.withLock { $0.open(sockets, under: reservation.number) }
    let bindings = ends.map {
      ($0, sockets.contains($0) ? RehearsalSockets.Binding.bound : .unavailable)
    }
    return SimulatedRehearsal(
      program: program, number: reservation.number,
      bindings: Dictionary(uniqueKeysWithValues: bindings))
  }
}

/// Pings that are answered at once, or never.
private final class SimulatedPings: PingProbe {
  private let program: SimulatedProgram
  private let ends: PathProbe.Ends
  private(set) var result = ICMPPingStatistics()
  private(set) var isWaiting = false

  init(program: SimulatedProgram, ends: PathProbe.Ends) {
    self.program = program
    self.ends = ends
  }

  var hasAnswer: Bool { result.answered > 0 }

  func send() {
    result.sent += 1
    let isLossy = program.world.state.withLock { $0.networks?.isLossy(ends.remote) == true }
    let isDropped = isLossy && result.sent.isMultiple(of: 3)
    let wasWaiting = isWaiting
    isWaiting = isDropped || program.probe([ends]).contains(where: \.isDead)
    if isWaiting { return }
    if wasWaiting, hasAnswer { result.gaps += 1 }
    result.answered += 1
    result.latency = 0.2
  }

  func sendBig(upTo limit: Int) {
    if !isWaiting { result.passedSize = min(limit, 1500) }
  }

  func collect() {}
}

private final class SimulatedReservation: PortReservation {
  let world: World

  /// Its place in ``World/State/reservations``.
  let number: Int

  init(world: World, number: Int) {
    self.world = world
    self.number = number
  }

  /// Sockets keep their reservation, whatever becomes of this reference.
  deinit {
    let number = number
    world.state.withLock { state in
      if state.reservations[number].rehearsal == nil {
        state.reservations[number].isReleased = true
      }
    }
  }
}

private struct SimulatedRehearsal: RunningRehearsal {
  let program: SimulatedProgram
  let number: Int
  let bindings: [UDPPath.End: RehearsalSockets.Binding]

  func measure(_ paths: [UDPPath]) -> [UDPPath: RehearsedPath.Result] {
    let world = program.world
    guard world.step(program.number, "measure") else { return [:] }
    let answered = world.state.withLock { state in
      paths.filter { state.isAnswered($0, from: program.node) }
    }
    let duration = Time.milliseconds(answered == paths ? 200 : 1000)
    world.wait(program.number, for: .time(world.now + duration))
    var results: [UDPPath: RehearsedPath.Result] = [:]
    for path in paths { results[path] = RehearsedPath.Result() }
    for path in answered { results[path] = RehearsedPath.Result(latency: 0.2, passedSize: 1500) }
    return results
  }

  func close() -> Bool {
    guard program.world.step(program.number, "close the sockets") else { return false }
    return program.world.state.withLock { state in
      let wasOpen = state.isHeld(state.reservations[number])
      state.reservations[number].isReleased = true
      state.reservations[number].rehearsal?.closingStep = state.steps
      state.noteChange()
      return wasOpen
    }
  }
}
