import CorosyncConf

/// Finds the origin and the results of an incident in the events of all nodes.
struct IncidentAnalyzer {
  typealias Entry = IncidentTimeline.Entry
  typealias Beginning = (origin: Incident.Origin, node: UInt32?, time: Double, message: String)

  /// The seconds by which a cause can come before the first sign; the token timeout of a large
  /// cluster is about as long.
  private static let lead = 25.0

  /// The events that show the trouble; there is at least one.
  let signs: [Entry]
  let names: [UInt32: String]

  /// The nodes whose logs were read, and those of them whose corosync does not work now.
  private let asked: Set<UInt32>
  private let idle: Set<UInt32>

  /// The events from shortly before the first sign on, without the floods of retransmits.
  private let later: [Entry]
  private let start: Double
  private let downs: [Entry]

  /// The part of the cluster that lost links or left; nil if none did.
  private let scope: LinkFaultScope?

  init(
    signs: [Entry], entries: [Entry], names: [UInt32: String], asked: Set<UInt32>, idle: Set<UInt32>
  ) {
    self.signs = signs
    self.names = names
    self.asked = asked
    self.idle = idle
    let start = signs.first?.time ?? 0
    self.start = start
    later = Array(
      entries.drop { $0.time < start - 4 * Self.lead }.lazy.filter { $0.kind != .retransmits }
        .prefix(5000))
    downs = signs.filter { $0.kind == .linkDown }
    let lost = (downs.isEmpty ? signs.filter { $0.kind == .membersLeft } : downs)
      .flatMap { entry in entry.event.nodes.map { Set([entry.node, $0]) } }.filter { $0.count == 2 }
    let known = asked.flatMap { node in names.keys.filter { $0 != node }.map { Set([node, $0]) } }
    scope = LinkFaultScope.explaining(Set(lost), among: Set(known + lost)).first
  }

  private func name(_ id: UInt32) -> String { names[id].map { escaped($0) } ?? "nodeid \(id)" }
  private func names(_ ids: some Sequence<UInt32>) -> String { list(ids.sorted().map(name)) }

  // MARK: The origin

  var origin: Beginning {
    if let origin = signs.first?.stoppedNode.flatMap(origin(on:)) { return origin }
    let suspects: [UInt32] =
      switch scope {
      case .node(let id): [id]
      case .between(let near, let far): near + far
      case .everywhere, nil: names.keys.sorted()
      }
    if let logged = suspects.compactMap(origin(on:)).min(by: { $0.time < $1.time }) {
      return logged
    }
    if let change { return change }
    if let removal { return removal }
    if let end = suspects.lazy.compactMap(unloggedEnd).first { return end }
    return silence ?? ofNetwork
  }

  /// Returns the origin if a node's own log has one, or if the node has said that it stops.
  private func origin(on node: UInt32) -> Beginning? {
    // Whatever happened before corosync last started, or its links last came up, is over.
    let since = later.last {
      $0.node == node && [.start, .linkUp].contains($0.kind) && $0.time < start
    }?.time
    func first(_ kinds: LogEvent.Kind..., lead: Double = Self.lead) -> Entry? {
      later.prefix { $0.time <= start + 3 }.first { entry in
        kinds.contains(entry.kind) && entry.time >= max(start - lead, since ?? 0)
          && (entry.kind == .peerStop ? entry.event.nodes == [node] : entry.node == node)
      }
    }
    func found(_ origin: Incident.Origin, _ entry: Entry, _ text: String) -> Beginning {
      (origin, node, entry.time, text)
    }
    let who = name(node)
    let memory = first(.outOfMemory).map {
      ", when the OOM killer killed \"\(escaped($0.event.name ?? ""))\""
    }
    if let entry = first(.watchdog) { return found(.watchdog, entry, "the watchdog reset \(who)") }
    if let entry = first(.crash) {
      if let killer = entry.event.killer {
        return found(.crash, entry, "corosync on \(who) was killed by \(name(killer))")
      }
      let ending = escaped(entry.event.name ?? "an error")
      let verb = ending.hasPrefix("SIG") && ending != "SIGKILL" ? "crashed" : "exited"
      return found(.crash, entry, "corosync on \(who) \(verb) with \(ending)\(memory ?? "")")
    }
    if let entry = first(.shutdown, lead: 4 * Self.lead) {
      return found(.shutdown, entry, "\(who) was shut down or rebooted cleanly")
    }
    if let entry = first(.stop, .peerStop) {
      // The time of a planned stop has whole seconds, so it can seem older than `since`.
      let plan = later.last {
        $0.kind == .plannedStop && $0.node == node && (-1...10).contains(entry.time - $0.time)
      }
      let command = plan?.event.name.map { " by \"\(escaped($0))\"" } ?? ""
      return found(.stop, entry, "corosync on \(who) was stopped\(command)")
    }
    if let entry = first(.pause) {
      let reason = memory ?? first(.kernelStall).map { _ in ", when its kernel hung" }
      let length = secondsText(entry.event.amount)
      return found(
        .pause, entry,
        "\(who) was paused or starved of CPU: corosync was not scheduled for "
          + "\(length)\(reason ?? "")"
      )
    }
    guard let entry = first(.cardHang, .cardDown) else { return nil }
    let card = entry.event.name.map { "NIC \(escaped($0))" } ?? "a NIC"
    return found(
      .card, entry, "\(card) of \(who) \(entry.kind == .cardHang ? "hung" : "lost carrier")")
  }

  /// The origin if the file was changed just before.
  private var change: Beginning? {
    let recent = later.filter { (start - Self.lead / 2...start).contains($0.time) }
    if let entry = recent.last(where: { $0.kind == .change }) {
      return (
        .change, nil, entry.time, "the file was changed by \"\(escaped(entry.event.name ?? ""))\""
      )
    }
    return recent.last { $0.kind == .reload }.map {
      (.change, nil, $0.time, "corosync reloaded its configuration")
    }
  }

  /// The origin if a node has left, and was taken out of the file at once.
  ///
  /// `pvecm delnode` first kills the node's corosync, which looks like a power failure to the others.
  private var removal: Beginning? {
    guard let left = departure, left.event.nodes.count == 1, let node = left.event.nodes.first,
      names[node] == nil,
      later.contains(where: { $0.kind == .reload && (0...10).contains($0.time - left.time) })
    else { return nil }
    return (.change, nil, start, "\(name(node)) was removed from the cluster")
  }

  /// Returns the origin if a node's log breaks off, and goes on with a start.
  private func unloggedEnd(of node: UInt32) -> Beginning? {
    guard scope != nil, scope != .everywhere else { return nil }
    let next = later.first { $0.node == node && $0.time >= start - 1 && $0.kind != .change }
    // A quick restart is over before the others miss the node.
    let restart = later.first { entry in
      entry.node == node && [.boot, .start].contains(entry.kind) && entry.time <= start
        && entry.time > start - 10
        && !later.contains {
          $0.pair.contains(node) && $0.kind == .membersJoined
            && (entry.time..<start).contains($0.time)
        }
    }
    let who = name(node)
    switch (restart ?? next)?.kind {
    case .boot:
      return (
        .reset, node, start,
        "\(who) rebooted without a shutdown: a reset, a power failure or a kernel crash"
      )
    case .start:
      return (
        .crash, node, start,
        "corosync on \(who) exited unexpectedly: it crashed or was killed"
      )
    // Only a node that says goodbye leaves without a lost token.
    case nil where departure?.event.nodes == [node] && !signs.contains { $0.kind == .tokenLost }:
      return (.stop, node, start, "corosync on \(who) was stopped")
    case nil where idle.contains(node):
      return (
        .silence, node, start,
        "corosync on \(who) stopped responding, and has logged nothing since: it crashed or hangs"
      )
    case nil where !asked.contains(node) && (scope == .node(node) || names.count == 2):
      return (.silence, node, start, "\(who) stopped responding: it lost power or its network")
    default: return nil
    }
  }

  /// The origin if links were lost only to nodes whose logs were not read.
  private var silence: Beginning? {
    let lost = Set(downs.flatMap(\.event.nodes))
    guard !lost.isEmpty, lost.isDisjoint(with: asked), departure != nil else { return nil }
    return (
      .silence, nil, start,
      "\(names(lost)) stopped responding: power or network may have failed, but the logs there "
        + "were not read"
    )
  }

  /// The origin if only the network has shown trouble.
  private var ofNetwork: Beginning {
    let hub: UInt32? = if case .node(let id) = scope { id } else { nil }
    let numbers = Set(downs.compactMap(\.event.link)).sorted().map { "\($0)" }
    let link =
      switch numbers.count {
      case 0: "the link"
      case 1: "link \(list(numbers))"
      default: "links \(list(numbers))"
      }
    let place: String? =
      switch scope {
      case .node(let id): "\(link) of \(name(id))"
      case .between(let near, let far): "\(link) between \(names(near)) and \(names(far))"
      case .everywhere: "\(link) between all nodes"
      case nil: missingNode.map { "\(link), probably that of \(name($0))," }
      }
    if let entry = signs.first(where: { $0.kind == .bigFramesLost }) {
      return (
        .bigFrames, hub ?? entry.node, start,
        "large packets from \(name(entry.node)) were lost: the path MTU is probably too small"
      )
    }
    // After a cut, messages are sent again only for a moment.
    let seconds = signs.filter { $0.kind == .retransmits }.map(\.time)
    let isLasting = (seconds.last ?? 0) - (seconds.first ?? 0) >= 5
    if let place, signs.retransmits >= 10 && (downs.isEmpty || isLasting) {
      return (
        .overload, hub ?? missingNode, start,
        "\(place) was saturated or lost packets: \(signs.retransmits) retransmits"
      )
    }
    if let place, !downs.isEmpty {
      let part = hub == nil ? "a switch in between" : "its cable, NIC or switch port"
      return (
        .linkDown, hub, start,
        "\(place) went down while the nodes were running: probably \(part) failed, or it was "
          + "saturated"
      )
    }
    if let entry = signs.first, entry.kind == .fenced {
      return (.fence, nil, start, text(of: entry) ?? "")
    }
    if let hub {
      return (
        .unknown, hub, start, "\(name(hub)) dropped out while running, and the logs show no cause"
      )
    }
    return (
      .unknown, nil, start,
      "the token was late, and the logs show no cause: a node was slow, or packets were lost"
    )
  }

  /// The node that probably missed the messages which were sent again; nil if none were.
  ///
  /// A node writes the numbers of missing messages into the token, and the next node in the order of
  /// the ids logs them.
  var missingNode: UInt32? {
    let counts = Dictionary(grouping: signs.filter { $0.kind == .retransmits }, by: \.node)
      .mapValues(\.retransmits)
    let ring = names.keys.sorted()
    return zip(ring, ring.dropFirst() + ring.prefix(1))
      .map { (node: $0, rise: counts[$1, default: 0] - counts[$0, default: 0]) }
      .filter { $0.rise > 0 && asked.contains($0.node) }.max { $0.rise < $1.rise }?.node
  }

  // MARK: The results

  /// The later events, each kind once, in the order of time.
  var results: [Incident.Result] {
    var results = signs.compactMap { entry in
      text(of: entry).map { Incident.Result(time: entry.time, text: $0) }
    }
    results += lostLinks
    let withoutQuorum = signs.filter { entry in
      // Every node begins without quorum.
      entry.kind == .quorumLost
        && !later.contains {
          $0.node == entry.node && $0.kind == .start && (0..<5).contains(entry.time - $0.time)
        }
    }
    if let first = withoutQuorum.first {
      results.append(
        .init(time: first.time, text: "\(names(Set(withoutQuorum.map(\.node)))) lost quorum"))
    }
    if let first = downs.first, let up = recovery(after: downs.last?.time ?? first.time) {
      results.append(up)
    }
    if let left = departure {
      results.append(.init(time: left.time, text: "\(names(left.event.nodes)) left the cluster"))
      results += left.event.nodes.flatMap { comeback(of: $0, after: left) }
    }
    return results.sorted { $0.time < $1.time }.uniqued(on: \.text)
  }

  /// The first loss of each link, with the nodes that it has hit.
  private var lostLinks: [Incident.Result] {
    downs.uniqued(on: \.event.link).map { first in
      let losses = downs.filter { $0.event.link == first.event.link }
      let reporters = Set(losses.map(\.node))
      let peers = Set(losses.flatMap(\.event.nodes))
      let common = peers.filter { node in losses.allSatisfy { $0.pair.contains(node) } }
      let place =
        if common.count == 1 {
          "to \(names(common))"
        } else if reporters.isDisjoint(with: peers) {
          "to \(names(peers))"
        } else {
          "between \(names(reporters.union(peers)))"
        }
      return .init(time: first.time, text: "link \(first.event.link ?? 0) \(place) went down")
    }
  }

  /// The departure of members as the largest part of the cluster saw it.
  private var departure: Entry? {
    let all = signs.filter { $0.kind == .membersLeft }
    let ofOthers = all.filter { scope != .node($0.node) }
    return (ofOthers.isEmpty ? all : ofOthers).min { $0.event.nodes.count < $1.event.nodes.count }
  }

  private func text(of entry: Entry) -> String? {
    switch entry.kind {
    case .fenced: "Pacemaker fenced \(escaped(entry.event.name ?? ""))"
    case .watchdog: "the watchdog reset \(name(entry.node))"
    default: nil
    }
  }

  /// Returns the return of the links, if no member has left.
  private func recovery(after time: Double) -> Incident.Result? {
    guard departure == nil else { return nil }
    return later.first { entry in
      entry.kind == .linkUp && entry.time >= time
        && downs.contains { $0.pair == entry.pair && $0.event.link == entry.event.link }
    }.map {
      .init(time: $0.time, text: "link \($0.event.link ?? 0) came back up, and no member had left")
    }
  }

  private func comeback(of node: UInt32, after left: Entry) -> [Incident.Result] {
    let back = later.first {
      $0.kind == .membersJoined && $0.node != node && $0.event.nodes.contains(node)
        && $0.time >= left.time - 0.1
    }
    let boot = later.first {
      $0.kind == .boot && $0.node == node && $0.time >= start && $0.time <= back?.time ?? .infinity
    }
    return [
      boot.map { .init(time: $0.time, text: "\(name(node)) booted") },
      back.map { .init(time: $0.time, text: "\(name(node)) rejoined") },
    ].compactMap(\.self)
  }
}
