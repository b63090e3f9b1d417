import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Makes a ``LinkMeasurement``: reads corosync's counters twice, and sends pings in between.
///
/// The first look is short. If it shows a sign of trouble, a second one lasts for several of
/// corosync's own pings. Packets go only to the addresses of the links.
final class LinkWatcher {
  private static let secondsOfFirstLook = 1.5

  /// The time for a little more than two of corosync's own pings, but from 4.5 to 7 seconds.
  private var secondsOfSecondLook: Double { min(max(4.5, secondsOfTwoPings), 7) }

  /// The time after the first look in which a dead node would have shown a sign of life.
  private var secondsOfLookAtDeadNodes: Double {
    min(max(2, secondsOfTwoPings), secondsOfSecondLook)
  }

  private var secondsOfTwoPings: Double {
    let milliseconds = configuration.timers.pings.values.map(\.interval.rawValue).max() ?? 0
    return 2.2 * Double(milliseconds) / 1000
  }

  /// The time between two small pings on one path, with few paths and with many.
  private var pingInterval: Duration { .milliseconds(paths.count <= 8 ? 25 : 75) }

  /// The time limit of questions that corosync does not answer while it synchronizes.
  static let answerLimit = Duration.seconds(2)

  private let cluster: any ClusterRuntime
  private let network: any MachineNetwork
  private var clock: any StoreClock { network.clock }
  private let configuration: Configuration

  /// The last reading of corosync's counters; empty if it did not answer.
  private var counters: [LinkCounters]
  private var paths: [PathSample]

  /// The probe of each of the ``paths``, at the same index; nil if a path can't be pinged.
  private var probes: [(any PingProbe)?] = []

  /// The name and the listener of the interface with each of this node's addresses.
  private var interfaces: [String: (name: String, listener: ARPListener?)] = [:]

  /// The process of corosync; nil if it does not run, or if its stalls don't matter.
  private let process: LocalDaemonProcess?

  /// The time for which corosync has not been able to run, and the longest such time.
  private var stall = Duration.zero
  private var longestStall = Duration.zero

  /// True if corosync was too busy for the last question; any other failure is no sign of that.
  private var isDaemonBusy = false

  /// Reads the counters and opens the sockets for the paths from the node `local`.
  ///
  /// Stalls of corosync are noticed only with its `process`. `resolve` gives the address of a value
  /// in the file, for when corosync tells none.
  init(
    _ configuration: Configuration, from local: NodeID, on cluster: any ClusterRuntime,
    _ network: any MachineNetwork, process: LocalDaemonProcess? = nil,
    resolve: (String) -> IPAddress? = { IPAddress($0) }
  ) {
    self.configuration = configuration
    self.cluster = cluster
    self.network = network
    self.process = process
    counters = cluster.linkCounters(of: configuration, waiting: Self.answerLimit)
    paths = counters.map(\.link).map { link in
      PathSample(
        peer: link.peer.rawValue, link: link.number.rawValue,
        localAddress: link.localAddress?.description,
        remoteAddress: link.remoteAddress?.description)
    }
    // If corosync reports no links, the file says which paths there are.
    if counters.isEmpty { paths = pathsInFile(from: local, resolve: resolve) }
    openSockets()
  }

  private func pathsInFile(from local: NodeID, resolve: (String) -> IPAddress?) -> [PathSample] {
    func address(of id: NodeID, on link: LinkNumber) -> String? {
      guard let written = configuration.node(id)?.addresses[link] else { return nil }
      return resolve(written.value)?.description
    }
    let peers = configuration.nodes.compactMap(\.id?.value).filter { $0 != local }
    return peers.flatMap { peer in
      configuration.links.map { link in
        PathSample(
          peer: peer.rawValue, link: link.rawValue, localAddress: address(of: local, on: link),
          remoteAddress: address(of: peer, on: link))
      }
    }
  }

  private func openSockets() {
    probes = paths.map { path in
      guard let local = path.local, let remote = path.remote else { return nil }
      return network.pingProbe(from: local, to: remote)
    }
    let all = network.interfaces
    for local in Set(paths.compactMap(\.local)) {
      guard let interface = all.first(with: local) else { continue }
      interfaces["\(local)"] = (interface.name, network.arpListener(on: interface.name, own: local))
    }
  }

  /// Watches the links; only the paths that `matter` can prolong the watch.
  ///
  /// `hadTrouble` prolongs it too: the first look has only one or two of corosync's own pings, and can
  /// miss a fault that spares other packets.
  func watch(
    where matter: (PathSample) -> Bool = { _ in true }, hadTrouble: () -> Bool = { false }
  ) -> LinkMeasurement {
    let start = clock.uptime()
    let traffic = network.traffic()
    let retransmitsAtStart = totalRetransmits
    var members = look(for: paths.isEmpty ? 0 : Self.secondsOfFirstLook)
    let hasSuspectPath = paths.filter(matter).contains { path in
      let leadsToMember = members?.contains(path.peer) ?? false
      return path.needsSecondLook || !leadsToMember
    }
    let isProlonged = hasSuspectPath || retransmits(since: retransmitsAtStart) > 0 || hadTrouble()
    var deadAddresses: Set<IPAddress> = []
    if isProlonged {
      let silent = paths.filter(\.isSilent).compactMap(\.remote)
      // Silent addresses are probed during the second look, so that dead ones cost no time
      // afterwards.
      let isBrief = showsOnlyDeadNodes(besides: members)
      let answering = network.answering(silent, within: .seconds(isBrief ? 2 : 4))
      var remaining = secondsOfSecondLook
      if isBrief, retransmits(since: retransmitsAtStart) == 0 {
        members = look(for: secondsOfLookAtDeadNodes)
        let isSettled =
          showsOnlyDeadNodes(besides: members) && retransmits(since: retransmitsAtStart) == 0
          && answering.value.isEmpty
        remaining = isSettled ? 0 : remaining - secondsOfLookAtDeadNodes
      }
      if remaining > 0 { members = look(for: remaining) }
      deadAddresses = Set(silent).subtracting(answering.value)
    }
    let seconds = (clock.uptime() - start) / .seconds(1)
    note(trafficSince: traffic, seconds: seconds)
    noteAnswersToTCP(skipping: deadAddresses)
    let daemonAnswers = members != nil
    return LinkMeasurement(
      paths: paths, seconds: seconds,
      retransmits: daemonAnswers ? retransmits(since: retransmitsAtStart) : 0, pauses: pauses(),
      isProlonged: isProlonged, isHeldUp: isDaemonBusy && isAlive())
  }

  /// True if some nodes show no sign of life on any path, and all paths to the members are sound.
  ///
  /// Such paths have no rate of loss that a longer look would have to measure.
  private func showsOnlyDeadNodes(besides members: Set<UInt32>?) -> Bool {
    guard let members, paths.contains(where: { !members.contains($0.peer) }) else { return false }
    return paths.allSatisfy { path in
      if members.contains(path.peer) { return !path.needsSecondLook }
      return path.isSilent && !path.answersARP && path.arpQuestions == 0 && path.pingsReceived == 0
    }
  }

  /// Prolongs a finished watch by another long look, and returns the paths with all pings so far.
  func watchOnceMore() -> [PathSample] {
    _ = look(for: secondsOfSecondLook)
    return paths
  }

  /// Sends pings for some seconds, and updates the paths.
  ///
  /// - Returns: The ids of the members; nil if corosync does not answer.
  private func look(for seconds: Double) -> Set<UInt32>? {
    // ARP shows if a device has the address at the other end of a dead path.
    for path in paths where !path.works {
      if let remote = path.remote { listener(of: path)?.ask(for: remote) }
    }
    let rounds = Int(.seconds(seconds) / pingInterval)
    // About six rounds of a look also send a large ping.
    let roundsPerLargePing = max(1, rounds / 6)
    // On a busy machine, the rounds take longer than planned.
    let deadline = clock.uptime() + .seconds(2 * seconds)
    for round in 0..<rounds where clock.uptime() < deadline {
      for probe in probes { probe?.send() }
      if round.isMultiple(of: roundsPerLargePing) {
        for probe in probes { probe?.sendBig(upTo: .max) }
        askForOwnAddresses()
      }
      rest()
    }
    awaitSlowAnswers()
    return update()
  }

  /// Sends ARP requests that only a machine with a duplicate address answers.
  private func askForOwnAddresses() {
    for (text, interface) in interfaces {
      if let address = IPAddress(text) { interface.listener?.ask(for: address) }
    }
  }

  /// Waits for the answers to the last pings, which would otherwise count as lost.
  ///
  /// Paths without any answer are awaited too: behind a firewall that drops pings, that gives
  /// corosync's own pings time to show a loss. They are not awaited if a node is offline, because
  /// the second look follows anyway.
  private func awaitSlowAnswers() {
    var awaited = probes.compactMap(\.self)
    let hasSilentPath = !awaited.allSatisfy(\.hasAnswer)
    if hasSilentPath, isNodeOffline { awaited.removeAll { !$0.hasAnswer } }
    let deadline = clock.uptime() + .milliseconds(1500)
    while awaited.contains(where: \.isWaiting), clock.uptime() < deadline { rest() }
  }

  /// True if a peer is not a member; false if all are, or if corosync does not answer at once.
  private var isNodeOffline: Bool {
    guard let state = try? cluster.state(within: .milliseconds(300)) else { return false }
    return !state.joinedIDs.isSuperset(of: paths.map { NodeID(rawValue: $0.peer) })
  }

  /// Waits for one ping interval, notes whether corosync is stalled, and collects the answers.
  private func rest() {
    cluster.rest(for: pingInterval)
    switch process?.halt {
    case .signal, .disk: stall += pingInterval
    default: stall = .zero
    }
    longestStall = max(longestStall, stall)
    for probe in probes { probe?.collect() }
  }

  /// Puts the counters' changes and the answers into the paths.
  ///
  /// - Returns: The ids of the members; nil if corosync does not answer.
  private func update() -> Set<UInt32>? {
    let state = askForState()
    let members = state.map { Set($0.joined.map(\.id.rawValue)) }
    let former = counters
    counters = []
    if state != nil {
      counters = cluster.linkCounters(of: configuration, waiting: Self.answerLimit)
    }
    let addresses = Set(paths.flatMap { [$0.local, $0.remote] }.compactMap(\.self))
    for interface in interfaces.values { interface.listener?.collect(from: addresses) }
    for index in paths.indices {
      var path = paths[index]
      path.echo = probes[index]?.result
      path.noteARPPackets(heardBy: listener(of: path))
      path.isToldByDaemon = true
      if let new = counters.first(where: path.isCounted) {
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

  private func askForState() -> ClusterState? {
    isDaemonBusy = false
    do {
      return try cluster.state(within: Self.answerLimit)
    } catch {
      isDaemonBusy = error.isOfBusyDaemon
      return nil
    }
  }

  /// Gives each path the traffic of its interface in the busier direction, in megabits a second.
  private func note(trafficSince old: [String: (received: Double, sent: Double)], seconds: Double) {
    let new = network.traffic()
    for index in paths.indices {
      guard let name = paths[index].localAddress.flatMap({ interfaces[$0]?.name }),
        let old = old[name], let new = new[name]
      else { continue }
      let bytes = max(new.received - old.received, new.sent - old.sent, 0)
      let megabits = bytes * 8 / 1e6
      paths[index].traffic = megabits / max(seconds, 1)
    }
  }

  /// Notes for each silent path if its other end answers TCP; the `deadAddresses` are not tried
  /// again.
  private func noteAnswersToTCP(skipping deadAddresses: Set<IPAddress>) {
    let silent = paths.indices.filter { paths[$0].isSilent }
    let untested = silent.compactMap { paths[$0].remote }.filter { !deadAddresses.contains($0) }
    let answering = network.answering(untested, within: .milliseconds(500)).value
    for index in silent {
      paths[index].answersTCP = paths[index].remote.map(answering.contains) ?? false
    }
  }

  /// Returns the pauses that corosync has recorded, and one that only the watch has seen.
  private func pauses() -> [LinkMeasurement.SchedulingPause] {
    let recorded = recordedPauses()
    // A pause of the last 15 seconds is taken to be the stall that the watch has seen.
    let isStallRecorded = recorded.contains { $0.age < 15 }
    guard longestStall > .seconds(1), !isStallRecorded else { return recorded }
    return recorded + [LinkMeasurement.SchedulingPause(age: 0, seconds: longestStall / .seconds(1))]
  }

  /// Returns the pauses in the keys `stats.schedmiss.N.*`.
  private func recordedPauses() -> [LinkMeasurement.SchedulingPause] {
    let entries = try? cluster.statistics(prefix: "stats.schedmiss.", within: Self.answerLimit)
    func seconds(in suffix: String) -> [Double] {
      let matching = (entries ?? []).filter { $0.key.description.hasSuffix(suffix) }
      return matching.map { entry in
        let milliseconds = Double("\(entry.value)") ?? 0
        return milliseconds / 1000
      }
    }
    let now = LocalDateTime.now.seconds
    return zip(seconds(in: ".timestamp"), seconds(in: ".delay")).map { time, delay in
      LinkMeasurement.SchedulingPause(age: now - time, seconds: delay)
    }
  }

  private func listener(of path: PathSample) -> ARPListener? {
    path.localAddress.flatMap { interfaces[$0]?.listener }
  }

  /// The number of messages that this node has sent again; nil if corosync does not answer.
  private var totalRetransmits: Int? {
    let value = try? cluster.statistic("stats.srp.mcast_retx", within: Self.answerLimit)
    return value?.unsigned.map { Int(clamping: $0) }
  }

  private func retransmits(since earlierTotal: Int?) -> Int {
    guard let earlierTotal, let total = totalRetransmits else { return 0 }
    return max(0, total - earlierTotal)
  }

  /// Returns true if the main thread of corosync wakes up within some seconds, as it does for each
  /// token.
  private func isAlive() -> Bool {
    guard let process else { return false }
    let first = process.contextSwitches
    for _ in 0..<30 {
      cluster.rest(for: .milliseconds(100))
      if process.contextSwitches != first { return true }
    }
    return false
  }
}

extension PathSample {
  /// True if the counters are those of this path.
  fileprivate func isCounted(by counters: LinkCounters) -> Bool {
    counters.link.peer.rawValue == peer && counters.link.number.rawValue == link
  }

  fileprivate var needsSecondLook: Bool {
    guard works, isToldByDaemon, pingsLost == 0 else { return true }
    // Without answers to this program, only corosync's own pings show that the path works.
    guard let echo, echo.answered > 0 else { return pongsReceived < pingsSent || mayBeSlow }
    return echo.lost > 0 || echo.lostSize != nil
  }

  /// True if corosync's average is high, and no answer has come yet that shows the present latency.
  private var mayBeSlow: Bool {
    recentLatency == nil && (averageLatency ?? 0) > Self.highDaemonLatency
  }

  fileprivate mutating func noteARPPackets(heardBy listener: ARPListener?) {
    let senders = listener?.senders ?? [:]
    let ofRemoteAddress = remote.flatMap { senders[$0] }
    let ofLocalAddress = local.flatMap { senders[$0] }
    remoteDevices = ofRemoteAddress?.devices ?? []
    arpQuestions = ofRemoteAddress?.questions ?? 0
    localDevices = ofLocalAddress?.devices ?? []
  }

  /// Takes the state of the link from the `new` counters, and the pings since the `old` ones.
  fileprivate mutating func note(from old: LinkCounters, to new: LinkCounters) {
    // Somebody may have cleared the counters.
    func growth(_ count: KeyPath<LinkCounters, UInt64>) -> Int {
      let before = old[keyPath: count]
      let after = new[keyPath: count]
      return after > before ? Int(clamping: after - before) : 0
    }
    isConnected = new.link.isConnected
    averageLatency = new.latency.map { Double($0) / 1000 }
    recentLatency = new.latency(since: old)
    pingsSent = growth(\.pingsSent)
    pongsReceived = growth(\.pongsReceived)
    pingsReceived = growth(\.pingsReceived)
    // On a slow path the last pong may still be on its way.
    let isSlow = (echo?.latency ?? 0) > 20
    let pongsInFlight = isSlow ? 1 : 0
    // Only a link that worked can lose single pings; a dead one shows in `works`.
    if old.link.isConnected, pongsReceived > 0 {
      pingsLost += max(0, pingsSent - pongsReceived - pongsInFlight)
    }
  }
}
