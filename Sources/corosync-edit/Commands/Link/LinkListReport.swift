import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

/// The links of a file and their states, as text and as JSON.
struct LinkListReport {
  private struct Peer {
    let node: Node
    let address: String

    /// The address that corosync uses; nil if it is the one in the file.
    let runningAddress: String?

    /// True for this node; nil without a running cluster.
    let isLocal: Bool?

    /// True if this node reaches the other one over the link; nil if the peer is this node, or if
    /// the state is not known.
    let isConnected: Bool?

    /// True if this node currently uses the link to send to the other one; nil if that is unknown.
    let isActive: Bool?

    /// True if the node is a member; knet can reach one that is not.
    let isOnline: Bool
  }

  private let view: FileWithClusterState

  /// `link_mode`; nil for other transports than knet.
  private let mode: String?

  /// The links of the file and of corosync, sorted.
  private let links: [LinkNumber]
  private let order: [LinkNumber]
  private let active: [NodeID: Set<LinkNumber>]

  /// The running links to each other node.
  private let running: [NodeID: [ClusterState.Link]]

  init(_ view: FileWithClusterState) {
    self.view = view
    let configuration = view.configuration
    mode = configuration.totem.transport == .knet ? view.selection.mode : nil
    running = Dictionary(grouping: view.state?.links ?? [], by: \.peer)
    links = Set(view.links + configuration.interfaces.keys).sorted()
    order = view.selection.failoverOrder
    active = view.activeLinks
  }

  private func peers(on link: LinkNumber) -> [Peer] {
    let members = view.state?.joinedIDs ?? []
    return view.configuration(of: link).nodes.compactMap { node in
      guard let address = node.addresses[link]?.value else { return nil }
      let id = node.id?.value
      let isLocal = view.state.map { $0.localNode == id }
      let ends = id.flatMap { running[$0] } ?? []
      let connected = Set(ends.filter(\.isConnected).map(\.number))
      let isConnected = connected.contains(link)
      let isRemote = id != nil && isLocal == false
      return Peer(
        node: node, address: address,
        runningAddress: view.state?.address(of: id, on: link, besides: address).map { "\($0)" },
        isLocal: isLocal,
        isConnected: isRemote ? isConnected : nil,
        isActive: isConnected ? id.flatMap { active[$0] }?.contains(link) : false,
        isOnline: id.map(members.contains) ?? false)
    }
  }

  private func transport(of link: LinkNumber) -> String {
    (mode == nil ? nil : view.configuration(of: link).interfaces[link]?.transport?.value) ?? "udp"
  }

  private var transportName: String { view.configuration.totem.transportName?.value ?? "knet" }

  var json: JSONObject {
    let links = links.map { link -> JSONObject in
      let nodes = peers(on: link).map { peer -> JSONObject in
        let counters = view.linkCounters.first {
          $0.link.number == link && $0.link.peer == peer.node.id?.value
        }
        return [
          "nodeid": peer.node.id?.value.rawValue, "name": peer.node.name?.value,
          "address": peer.address, "runningAddress": peer.runningAddress, "local": peer.isLocal,
          "connected": peer.isConnected, "active": peer.isConnected.flatMap { _ in peer.isActive },
          "latencyMicroseconds": counters?.latency, "mtu": counters?.mtu,
          "pings": counters?.pingsSent, "pingsLost": counters?.pingsLost,
          "timesDown": counters?.timesDown,
        ]
      }
      return [
        "link": link.rawValue, "priority": view.priority(of: link),
        "port": view.configuration(of: link).port(of: link), "transport": transport(of: link),
        "nodes": nodes,
      ]
    }
    return [
      "file": view.path, "transport": transportName, "mode": mode, "order": order.map(\.rawValue),
      "links": links, "reason": view.reason, "warnings": view.linkDifferences,
      "linksWithoutAddress": view.linksWithoutAddress.map(\.rawValue),
    ]
  }

  /// The report as text; `limit` shortens the list of each link: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?) -> [String] {
    let withoutAddress = view.linksWithoutAddress
    return [head]
      + links.flatMap { lines(of: $0, hasAddress: !withoutAddress.contains($0), limit) }
      + counterLines(limit) + (view.reason.map { ["states: unknown: \($0)"] } ?? [])
      + view.linkDifferences.map { "warning: \($0)" }
  }

  private func counterLines(_ limit: Int?) -> [String] {
    if view.linkCounters.isEmpty { return [] }
    let rows = view.linkCounters.sorted { $0.link.number < $1.link.number }.map { counters in
      [
        "", "\(counters.link.number)",
        view.configuration.node(counters.link.peer).map { redacted($0.label) } ?? "",
        counters.latency.map { millisecondsText(Double($0) / 1000) } ?? "-",
        counters.mtu.map { "\($0)" } ?? "-", "\(counters.pingsLost) of \(counters.pingsSent)",
        "\(counters.timesDown)",
      ]
    }
    let list = ShortenedList(rows, limit: limit) { "of link \($0[1])" }
    let head = ["", "link", "to", "latency", "MTU", "pings lost", "times down"]
    return ["statistics since corosync started on this node:"]
      + TextTable(rows: [head] + list.shown).lines + list.rest.map { "  \($0)" }
  }

  private var head: String {
    guard let mode else { return "transport \(redacted(transportName)): one link" }
    guard view.selection.isKnown || links.count < 2 else {
      return "link mode and failover order unknown"
    }
    let order = order.map { "\($0)" }.joined(separator: ", ")
    if mode == "passive" {
      return "link mode passive, one link at a time; failover order: \(order)"
    }
    return "link mode \(redacted(mode)), all connected links are used: \(order)"
  }

  private func lines(of link: LinkNumber, hasAddress: Bool, _ limit: Int?) -> [String] {
    let value = view.selection.isKnown ? "\(view.priority(of: link))" : "unknown"
    let priority = mode == nil ? "" : "priority \(value), "
    let knet = mode == nil ? "" : ", \(redacted(transport(of: link)))"
    let rows = peers(on: link).map { peer in
      ["", redacted(peer.node.label), redacted(peer.address), Self.state(of: peer, hasAddress)]
    }
    let list = ShortenedList(rows, limit: limit) { $0[3] }
    return ["link \(link): \(priority)port \(view.configuration(of: link).port(of: link))\(knet)"]
      + TextTable(rows: list.shown).lines + list.rest.map { "  \($0)" }
  }

  /// The state in words; `hasAddress` is true if an interface here has this node's address.
  private static func state(of peer: Peer, _ hasAddress: Bool) -> String {
    let state =
      switch peer.isConnected {
      case nil: peer.isLocal == true ? "this node" : ""
      case false?: "NOT connected"
      case true? where !peer.isOnline: "connected, but the node is offline"
      case true?: peer.isActive == true ? "connected, carries the traffic" : "connected"
      }
    var text = state
    if let running = peer.runningAddress { text += "; corosync runs with \(running)" }
    if peer.isLocal == true, !hasAddress { text += "; no interface has the address" }
    return text
  }
}
