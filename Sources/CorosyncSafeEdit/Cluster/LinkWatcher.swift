#if Runtime
import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Makes a ``LinkMeasurement``: reads corosync's counters twice, and sends pings in between.
///
/// The first look is short. If it shows a sign of trouble, a second one lasts for several of
/// corosync's own pings. Packets go only to the addresses of the links.
final class LinkWatcher {
  private static let firstLook = 1.5

  /// The time between two small pings on one path, with few paths and with many.
  private var pingInterval: Duration { .milliseconds(paths.count <= 8 ? 25 : 75) }

  /// The time limit of questions that corosync does not answer while it synchronizes.
  private static let answerLimit = Duration.seconds(2)

  private let cluster = LocalCluster()
  private let configuration: Configuration
  private var counters: [LinkCounters]
  private var paths: [PathSample]
  private var probes: [ICMPPingProbe?] = []

  /// The name and the listener of the interface with each of this node's addresses.
  private var interfaces: [String: (name: String, listener: ARPListener?)] = [:]

  private let process = LocalDaemonProcess.find()?.processID

  /// The time for which corosync has not been able to run, and the longest such time.
  private var stall = Duration.zero
  private var longestStall = Duration.zero

  /// Prepares the watch of the paths from the node `local`.
  ///
  /// `resolve` gives the address of a value in the file, for when corosync tells none.
  init(
    _ configuration: Configuration, from local: NodeID,
    resolve: (String) -> IPAddress? = { IPAddress($0) }
  ) {
    self.configuration = configuration
    counters = (try? cluster.linkCounters(of: configuration, within: Self.answerLimit)) ?? []
    paths = counters.map(\.link).map {
      PathSample(
        peer: $0.peer.rawValue, link: $0.number.rawValue,
        localAddress: $0.localAddress?.description, remoteAddress: $0.remoteAddress?.description)
    }
    if paths.isEmpty {
      func address(_ id: NodeID, _ link: LinkNumber) -> String? {
        configuration.node(id)?.addresses[link].flatMap { resolve($0.value) }?.description
      }
      paths = configuration.nodes.compactMap(\.id?.value).filter { $0 != local }.flatMap { peer in
        configuration.links.map {
          PathSample(
            peer: peer.rawValue, link: $0.rawValue, localAddress: address(local, $0),
            remoteAddress: address(peer, $0))
        }
      }
    }
    openSockets()
  }

  private func openSockets() {
    probes = paths.map { path in
      guard let local = path.local, let remote = path.remote else { return nil }
      return ICMPPingProbe(from: local, to: remote)
    }
    let all = NetworkInterface.all()
    for local in Set(paths.compactMap(\.local)) {
      guard let interface = all.first(with: local) else { continue }
      interfaces["\(local)"] = (interface.name, ARPListener(on: interface.name, own: local))
    }
  }

  /// Watches the links; only the paths that `matter` can prolong the watch.
  ///
  /// `hadTrouble` prolongs it too: the first look has only one or two of corosync's own pings, and can
  /// miss a fault that spares other packets.
  func watch(
    where matter: (PathSample) -> Bool = { _ in true }, hadTrouble: () -> Bool = { false }
  ) -> LinkMeasurement {
    let start = ContinuousClock.now
    let traffic = NetworkInterface.traffic()
    let before = retransmits
    func resent() -> Int {
      before.flatMap { before in retransmits.map { max(0, $0 - before) } } ?? 0
    }
    var members = look(for: paths.isEmpty ? 0 : Self.firstLook)
    let isProlonged =
      paths.filter(matter).contains { $0.needsSecondLook || members?.contains($0.peer) != true }
      || resent() > 0 || hadTrouble()
    var deadAddresses: Set<IPAddress> = []
    if isProlonged {
      let silent = paths.filter(\.isSilent).compactMap(\.remote)
      let answering = BackgroundResult(onThread: true) {
        ReachabilityProbe.answering(silent, within: .seconds(4))
      }
      let interval = configuration.timers.pings.values.map(\.interval.rawValue).max() ?? 0
      members = look(for: min(max(4.5, 2.2 * Double(interval) / 1000), 7))
      deadAddresses = Set(silent).subtracting(answering.value)
    }
    let seconds = (ContinuousClock.now - start) / .seconds(1)
    note(trafficSince: traffic, seconds: seconds)
    noteAnswersToTCP(skipping: deadAddresses)
    return LinkMeasurement(
      paths: paths, seconds: seconds, retransmits: members == nil ? 0 : resent(), pauses: pauses(),
      isProlonged: isProlonged, isHeldUp: members == nil && isAlive())
  }

  /// Sends pings for some seconds, updates the paths, and returns the members as ``update()``.
  private func look(for seconds: Double) -> Set<UInt32>? {
    for path in paths where !path.works {
      if let remote = path.remote { listener(of: path)?.ask(for: remote) }
    }
    let rounds = Int(.seconds(seconds) / pingInterval)
    let end = ContinuousClock.now + .seconds(2 * seconds)
    for round in 0..<rounds where ContinuousClock.now < end {
      for probe in probes { probe?.send() }
      if round.isMultiple(of: max(1, rounds / 6)) {
        for probe in probes { probe?.sendBig() }
        for (text, interface) in interfaces {
          IPAddress(text).map { interface.listener?.ask(for: $0) }
        }
      }
      rest()
    }
    awaitSlowAnswers()
    return update()
  }

  /// Waits for the answers to the last pings, which would otherwise count as lost.
  ///
  /// Behind a firewall that drops pings, the wait gives corosync's own pings time to show a loss. That
  /// is not needed if a node is offline, because the second look follows anyway.
  private func awaitSlowAnswers() {
    var awaited = probes.compactMap(\.self)
    if !awaited.allSatisfy(\.hasAnswer), isNodeOffline { awaited.removeAll { !$0.hasAnswer } }
    let last = ContinuousClock.now + .milliseconds(1500)
    while awaited.contains(where: \.isWaiting), ContinuousClock.now < last { rest() }
  }

  /// False also if corosync does not answer at once.
  private var isNodeOffline: Bool {
    guard let state = try? cluster.state(within: .milliseconds(300)) else { return false }
    return !state.joinedIDs.isSuperset(of: paths.map { NodeID(rawValue: $0.peer) })
  }

  private func rest() {
    cluster.rest(for: pingInterval)
    let halt = process.flatMap(ProcessStatus.init)?.halt
    stall = halt == .signal || halt == .disk ? stall + pingInterval : .zero
    longestStall = max(longestStall, stall)
    for probe in probes { probe?.collect() }
  }

  /// Puts the counters' changes and the answers into the paths.
  ///
  /// - Returns: The ids of the members; nil if corosync does not answer.
  private func update() -> Set<UInt32>? {
    let state = try? cluster.state(within: Self.answerLimit)
    let members = state.map { Set($0.joined.map(\.id.rawValue)) }
    let former = counters
    let current =
      state.flatMap { _ in try? cluster.linkCounters(of: configuration, within: Self.answerLimit) }
      ?? []
    let addresses = Set(paths.flatMap { [$0.local, $0.remote] }.compactMap(\.self))
    for interface in interfaces.values { interface.listener?.collect(from: addresses) }
    counters = current
    for index in paths.indices {
      var path = paths[index]
      path.echo = probes[index]?.result
      let senders = listener(of: path)?.senders ?? [:]
      let remote = path.remote.flatMap { senders[$0] }
      path.remoteDevices = remote?.devices ?? []
      path.arpQuestions = remote?.questions ?? 0
      path.localDevices = path.local.flatMap { senders[$0] }?.devices ?? []
      path.isToldByDaemon = true
      if let new = current.first(where: path.isCounted) {
        path.note(from: former.first(where: path.isCounted) ?? new, to: new)
      } else if let members, configuration.totem.transport != .knet {
        path.isConnected = members.contains(path.peer)
      } else {
        path.isToldByDaemon = false
      }
      paths[index] = path
    }
    return members
  }

  private func note(trafficSince old: [String: (received: Double, sent: Double)], seconds: Double) {
    let new = NetworkInterface.traffic()
    for index in paths.indices {
      guard let name = paths[index].localAddress.flatMap({ interfaces[$0]?.name }),
        let old = old[name], let new = new[name]
      else { continue }
      let bytes = max(new.received - old.received, new.sent - old.sent, 0)
      paths[index].traffic = bytes * 8 / 1e6 / max(seconds, 1)
    }
  }

  private func noteAnswersToTCP(skipping deadAddresses: Set<IPAddress>) {
    let silent = paths.indices.filter { paths[$0].isSilent }
    let untested = silent.compactMap { paths[$0].remote }.filter { !deadAddresses.contains($0) }
    let answering = ReachabilityProbe.answering(untested, within: .milliseconds(500))
    for index in silent {
      paths[index].answersTCP = paths[index].remote.map(answering.contains) == true
    }
  }

  /// Returns the pauses in the keys `stats.schedmiss.N.*`, and one that the watch has seen.
  private func pauses() -> [LinkMeasurement.SchedulingPause] {
    let entries = try? cluster.daemon.entries(
      prefix: "stats.schedmiss.", in: .statistics, within: Self.answerLimit)
    func values(_ name: String) -> [Double] {
      (entries ?? []).filter { $0.key.description.hasSuffix(name) }
        .map { (Double("\($0.value)") ?? 0) / 1000 }
    }
    let now = LocalDateTime.now.seconds
    let noted = zip(values(".timestamp"), values(".delay")).map {
      LinkMeasurement.SchedulingPause(age: now - $0, seconds: $1)
    }
    guard longestStall > .seconds(1), !noted.contains(where: { $0.age < 15 }) else { return noted }
    return noted + [LinkMeasurement.SchedulingPause(age: 0, seconds: longestStall / .seconds(1))]
  }

  private func listener(of path: PathSample) -> ARPListener? {
    path.localAddress.flatMap { interfaces[$0]?.listener }
  }

  /// The number of messages that this node has sent again; nil if corosync does not answer.
  private var retransmits: Int? {
    let value = try? cluster.daemon.value(
      of: "stats.srp.mcast_retx", in: .statistics, within: Self.answerLimit)
    return value?.unsigned.map { Int(clamping: $0) }
  }

  /// Returns true if the main thread of corosync wakes up within some seconds, as it does for each
  /// token.
  private func isAlive() -> Bool {
    func wakeUps() -> [UInt8]? {
      process.flatMap { try? FileReader.read("/proc/\($0)/status", limit: 1 << 16) }?
        .split(separator: 0x0A).last { $0.starts(with: "voluntary_ctxt".utf8) }.map { Array($0) }
    }
    let first = wakeUps()
    for _ in 0..<30 {
      cluster.rest(for: .milliseconds(100))
      if wakeUps() != first { return true }
    }
    return false
  }
}

extension PathSample {
  fileprivate func isCounted(by counters: LinkCounters) -> Bool {
    counters.link.peer.rawValue == peer && counters.link.number.rawValue == link
  }

  fileprivate var needsSecondLook: Bool {
    guard works, isToldByDaemon, pingsLost == 0 else { return true }
    // Without answers to this program, only corosync's own pings show that the path works.
    guard let echo, echo.answered > 0 else { return pongsReceived < pingsSent }
    return echo.lost > 0 || echo.lostSize != nil
  }

  fileprivate mutating func note(from old: LinkCounters, to new: LinkCounters) {
    // Somebody may have cleared the counters.
    func growth(_ count: KeyPath<LinkCounters, UInt64>) -> Int {
      Int(clamping: new[keyPath: count] - min(new[keyPath: count], old[keyPath: count]))
    }
    isConnected = new.link.isConnected
    averageLatency = new.latency.map { Double($0) / 1000 }
    pingsSent = growth(\.pingsSent)
    pongsReceived = growth(\.pongsReceived)
    pingsReceived = growth(\.pingsReceived)
    // On a slow path the last pong may still be on its way.
    let pending = (echo?.latency ?? 0) > 20 ? 1 : 0
    if old.link.isConnected, pongsReceived > 0 {
      pingsLost += max(0, pingsSent - pongsReceived - pending)
    }
  }
}
#endif
