import CorosyncConf
import CorosyncStore
import Glibc
import Synchronization
import SystemPackage

/// This node's part in a rehearsal: UDP sockets on the addresses and ports that knet will use.
///
/// A thread answers the other nodes for as long as the sockets are open.
final class RehearsalSockets: RunningRehearsal {
  struct Request: Codable, Hashable, Sendable {
    let token: UInt64

    /// The paths from this node; datagrams from anywhere else are ignored.
    let paths: [UDPPath]

    /// The value of `knet_mtu`; nil if there is none.
    var packetSize: Int?

    /// Those of the ``paths`` on which lost packets are counted; nil if there are none.
    var countedPaths: Set<UDPPath>?
  }

  enum Binding: Codable, Hashable, Sendable {
    case bound
    case occupied(by: ProgramOnPort)
    /// The machine lacks the address, or corosync has the port.
    case unavailable
  }

  private struct State {
    /// The reservation of the ports, which is only held until the sockets are closed.
    var lock: (any PortReservation)?

    /// The open sockets; removing all of them tells the thread to end.
    var sockets: [UDPPath.End: Socket]
    var paths: [UDPPath: RehearsedPath]

    /// The sockets that had no room for a datagram to send.
    var congested: Set<UDPPath.End> = []

    /// Returns the result of a path, without a loss that its socket may have caused.
    func result(of path: UDPPath) -> RehearsedPath.Result? {
      var result = paths[path]?.result
      // The number of drops is nil if it can't be read.
      let mayHaveDroppedOnReceipt = sockets[path.localEnd]?.droppedDatagrams != 0
      let hasDroppedOnSending = congested.contains(path.localEnd)
      if mayHaveDroppedOnReceipt || hasDroppedOnSending { result?.loss = nil }
      return result
    }
  }

  /// The time after which the sockets close, even if the command has died.
  static let lifetime = Duration.seconds(10)

  private static let roundLimit = Duration.seconds(1)
  private static let interval = Duration.milliseconds(10)

  let bindings: [UDPPath.End: Binding]
  private let token: UInt64
  private let state: Mutex<State>

  /// True until the thread has ended, and with it the last reference to a socket.
  private let isAnswering = Atomic(true)

  init(_ request: Request, under lock: any PortReservation) throws(Errno) {
    var sockets: [UDPPath.End: Socket] = [:]
    var bindings: [UDPPath.End: Binding] = [:]
    for end in Set(request.paths.map(\.localEnd)) {
      (sockets[end], bindings[end]) = Self.bind(end)
    }
    let counted = request.countedPaths ?? []
    let burst = RehearsedPath.burst(forEachOf: counted.count)
    let paths = request.paths.map { path in
      let burstOfPath = counted.contains(path) ? burst : 0
      return (path, RehearsedPath(wantedSize: request.packetSize, burst: burstOfPath))
    }
    self.bindings = bindings
    token = request.token
    state = Mutex(State(lock: lock, sockets: sockets, paths: Dictionary(keepingFirst: paths)))
    try DetachedThread.start { self.answerUntilClosed() }
  }

  /// Opens a socket at one end of a path; the socket is nil unless it is bound.
  ///
  /// It does not set `SO_REUSEADDR`, so it can't take packets away from corosync.
  private static func bind(_ end: UDPPath.End) -> (Socket?, Binding?) {
    guard let address = IPAddress(end.address),
      let socket = Socket(family: address.socketFamily, type: SOCK_DGRAM)
    else { return (nil, .unavailable) }
    do {
      try socket.bind(to: address, port: end.port)
    } catch {
      guard error == .addressInUse,
        let holder = ProgramOnPort.others(at: [Int(end.port)], on: [address]).first
      else { return (nil, .unavailable) }
      return (nil, .occupied(by: holder))
    }
    socket.prepareForMeasuring()
    return (socket, .bound)
  }

  func measure(_ paths: [UDPPath]) -> [UDPPath: RehearsedPath.Result] {
    // At the time limit, the results so far count.
    _ = SystemClock().poll(every: Self.interval, within: Self.roundLimit) { () -> Bool? in
      state.withLock { state in
        let unmeasured = paths.filter { state.paths[$0]?.isMeasured == false }
        if unmeasured.isEmpty { return true }
        for path in unmeasured { sendRequests(on: path, &state) }
        return nil
      }
    }
    return state.withLock { state in
      var results: [UDPPath: RehearsedPath.Result] = [:]
      for path in paths { results[path] = state.result(of: path) }
      return results
    }
  }

  /// Closes the sockets, and waits for the thread to end; returns false if none was open any more.
  func close() -> Bool {
    let wasOpen = state.withLock { state in
      defer { state.sockets = [:] }
      return !state.sockets.isEmpty
    }
    _ = SystemClock().poll(every: .milliseconds(2), within: Self.lifetime) {
      isAnswering.load(ordering: .acquiring) ? nil : true
    }
    return wasOpen
  }

  // MARK: Sending

  private func sendRequests(on path: UDPPath, _ state: inout State) {
    guard let socket = state.sockets[path.localEnd], var log = state.paths[path] else { return }
    guard let local = IPAddress(path.local), let remote = IPAddress(path.remote) else { return }
    guard let mtu = Self.routeMTU(from: local, to: remote) else { return }
    let ipHeader = remote.family == .v4 ? 20 : 40
    let udpHeader = 8
    let headers = ipHeader + udpHeader
    for size in log.nextSizes(routeMTU: mtu) {
      let padding = [UInt8](repeating: 0, count: size - headers - RehearsalDatagram.size)
      let number = log.recordRequest(size: size, at: LocalDateTime.now.seconds)
      let request = RehearsalDatagram(token: token, kind: .request, number: number)
      let hadRoom = socket.send(request.bytes + padding, to: remote, port: path.port)
      if !hadRoom { state.congested.insert(path.localEnd) }
    }
    state.paths[path] = log
  }

  /// Returns nil if there is no route.
  private static func routeMTU(from local: IPAddress, to remote: IPAddress) -> Int? {
    guard let socket = Socket(family: local.socketFamily, type: SOCK_DGRAM),
      (try? socket.bind(to: local)) != nil, socket.connect(to: remote)
    else { return nil }
    return socket.routeMTU
  }

  // MARK: Receiving

  private func answerUntilClosed() {
    let deadline = ContinuousClock.now + Self.lifetime
    while ContinuousClock.now < deadline {
      let sockets = state.withLock { $0.sockets }
      if sockets.isEmpty { break }
      var events = sockets.values.map {
        pollfd(fd: $0.descriptor, events: Int16(POLLIN), revents: 0)
      }
      // This only waits, for at most 10 ms. All sockets are then read, because none of them blocks.
      poll(&events, nfds_t(events.count), 10)
      for (end, socket) in sockets { receive(at: end, socket) }
    }
    state.withLock { state in
      state.sockets = [:]
      state.lock = nil
    }
    isAnswering.store(false, ordering: .releasing)
  }

  private func receive(at end: UDPPath.End, _ socket: Socket) {
    guard let received = socket.receive(upTo: RehearsalDatagram.size) else { return }
    // Both ends of a link use the same port, and all nodes of a rehearsal the same token.
    guard let sender = received.sender, sender.port == end.port else { return }
    guard let datagram = RehearsalDatagram(received.bytes), datagram.token == token else { return }
    let path = UDPPath(local: end.address, remote: "\(sender.address)", port: end.port)
    let arrival = socket.timeOfLastPacket
    switch datagram.kind {
    case .reply: state.withLock { $0.paths[path]?.record(datagram, at: arrival) }
    case .request:
      let isOwnPath = state.withLock { $0.paths[path] != nil }
      guard isOwnPath else { return }
      // The microseconds that the request has waited here, which the sender subtracts.
      let delay = UInt32(clamping: Int((LocalDateTime.now.seconds - arrival) * 1e6))
      let reply = RehearsalDatagram(
        token: token, kind: .reply, number: datagram.number, delay: delay)
      let hadRoom = socket.send(reply.bytes, to: sender.address, port: end.port)
      if !hadRoom { state.withLock { _ = $0.congested.insert(end) } }
    }
  }
}
