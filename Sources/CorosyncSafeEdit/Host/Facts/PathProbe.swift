import CorosyncConf
import CorosyncStore

/// A short test of whether other machines answer at addresses that corosync does not use yet.
///
/// It ends with the last answer, so a network that works costs only milliseconds.
struct PathProbe {
  /// An address of this machine, and the address to reach from it.
  struct Ends: Codable, Hashable, Sendable {
    let local: String
    let remote: String
  }

  /// The names of the cases are part of the protocol between the nodes.
  enum Result: String, Codable, Sendable {
    /// The other machine has answered a ping or a TCP connection.
    case answered
    /// Nothing has answered, which may be due to a firewall that lets corosync's packets pass.
    case unanswered
    /// Neighbor resolution has failed for an address on the segment, or the interface has no carrier.
    case unresolved
    /// There is no route, or the interface with the local address is switched off.
    case noRoute
    /// This process can't send from the local address.
    case untested

    /// True if the path is known not to work.
    var isDead: Bool { self == .unresolved || self == .noRoute }
  }

  private struct Path {
    let remote: IPAddress
    let ping: ICMPPingProbe

    /// Nil if the other machine is behind a router or a tunnel.
    let neighbors: NeighborResolution?

    /// The result that the state of this machine's interfaces explains; nil if they work.
    let faultOfInterface: Result?

    var isResolved: Bool { neighbors?.hasResolved(remote) == true }

    var result: Result {
      let pings = ping.result
      if pings.answered > 0 { return .answered }
      if pings.refusal == .noRoute { return .noRoute }
      if let faultOfInterface { return faultOfInterface }
      let isNeighbor = neighbors != nil
      return isNeighbor && !isResolved ? .unresolved : .unanswered
    }
  }

  /// The place from which neighbors are resolved.
  private struct Origin: Hashable {
    let local: IPAddress
    let route: KernelRoute
  }

  /// The number of pings to an address that stays silent, and to a neighbor that only drops them.
  private static let rounds = (silent: 20, resolved: 5)

  /// The paths in the order of their ends; nil for those that can't be tested.
  private let paths: [Path?]
  private let resolutions: [NeighborResolution]

  init(_ ends: [Ends]) {
    let interfaces = NetworkInterface.indexed().keyed(by: \.index)
    var resolutions: [Origin: NeighborResolution] = [:]
    // Only the route shows whether an address is a neighbor. An address in the same subnet can be
    // behind a router, and one in another subnet can be on the same segment.
    func neighbors(from local: IPAddress, by route: KernelRoute) -> NeighborResolution? {
      guard route.isDirect, let interface = interfaces[route.interfaceIndex]?.interface
      else { return nil }
      let origin = Origin(local: local, route: route)
      resolutions[origin] = resolutions[origin] ?? NeighborResolution(on: interface, own: local)
      return resolutions[origin]
    }
    paths = ends.map { ends in
      guard let local = IPAddress(ends.local), let remote = IPAddress(ends.remote),
        let ping = ICMPPingProbe(from: local, to: remote)
      else { return nil }
      let route = KernelRoute(from: local, to: remote)
      let owners = interfaces.values.map(\.interface).filter { $0.has(local) }
      let exit = route.flatMap { interfaces[$0.interfaceIndex] }?.interface
      return Path(
        remote: remote, ping: ping, neighbors: route.flatMap { neighbors(from: local, by: $0) },
        faultOfInterface: Self.fault(ofOwners: owners, exit: exit))
    }
    self.resolutions = Array(resolutions.values)
  }

  /// Judges the interfaces that have the local address, and the one through which packets leave.
  ///
  /// The owners come first: a default route takes over from an interface that is switched off, and
  /// then hides that.
  private static func fault(ofOwners owners: [NetworkInterface], exit: NetworkInterface?) -> Result?
  {
    if !owners.isEmpty {
      if !owners.contains(where: \.isUp) { return .noRoute }
      if !owners.contains(where: \.hasCable) { return .unresolved }
    }
    return exit?.hasCable == false ? .unresolved : nil
  }

  /// Returns true as soon as one of the paths can't be taken for dead.
  func findsLivePath() -> Bool {
    func hasLivePath() -> Bool { paths.contains { $0?.result.isDead != true } }
    sendPings(until: hasLivePath)
    return hasLivePath()
  }

  /// Tests all paths at the same time; returns the results in their order.
  func run() -> [Result] {
    sendPings { false }
    let unanswered = paths.compactMap(\.self).filter { $0.result == .unanswered }
    let answeringTCP = ReachabilityProbe.answering(
      unanswered.map(\.remote), within: .milliseconds(500))
    return paths.map { path in
      guard let path else { return .untested }
      return answeringTCP.contains(path.remote) ? .answered : path.result
    }
  }

  private var waiting: [Path] {
    paths.compactMap(\.self).filter { [.unanswered, .unresolved].contains($0.result) }
  }

  private func sendPings(until isDone: () -> Bool) {
    for round in 0..<Self.rounds.silent {
      let waiting = waiting
      if waiting.isEmpty || isDone() { return }
      let areResolved = waiting.allSatisfy(\.isResolved)
      if areResolved, round >= Self.rounds.resolved { return }
      for path in waiting {
        path.ping.send()
        // The first ping usually makes the kernel ask for the neighbor. It does not if it remembers
        // that neighbor, so from the second round on, this program asks itself.
        if round > 0, !path.isResolved { path.neighbors?.ask(for: path.remote) }
      }
      waiting.map(\.ping).awaitAnswers { self.waiting.isEmpty || isDone() }
      for resolution in resolutions { resolution.collect(from: Set(waiting.map(\.remote))) }
    }
  }
}
