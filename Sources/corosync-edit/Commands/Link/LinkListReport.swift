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

    let connection: Connection

    /// True if the node is a member; knet can reach one that is not.
    let isOnline: Bool
  }

  /// The state of a link between this node and a peer.
  private enum Connection {
    /// The peer is this node, has no nodeid, or no cluster is running.
    case unknown
    case down
    /// `isActive` is true if this node sends over the link; nil if that is not known.
    case up(isActive: Bool?)

    var isConnected: Bool? {
      switch self {
      case .unknown: nil
      case .down: false
      case .up: true
      }
    }

    var isActive: Bool? {
      switch self {
      case .unknown: nil
      case .down: false
      case .up(let isActive): isActive
      }
    }
  }

  private let view: FileWithClusterState

  /// `link_mode`; nil for other transports than knet.
  private let mode: String?

  /// The links of the file and of corosync, sorted.
  private let links: [LinkNumber]

  /// The links in the order of failover.
  private let order: [LinkNumber]

  /// The links over which this node sends to each peer; a peer is missing if that is not known.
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
      return Peer(
        node: node, address: address,
        runningAddress: view.state?.address(of: id, on: link, besides: address).map { "\($0)" },
        isLocal: view.state.map { $0.localNode == id }, connection: connection(to: id, on: link),
        isOnline: id.map(members.contains) ?? false)
    }
  }

  private func connection(to id: NodeID?, on link: LinkNumber) -> Connection {
    guard let id, let state = view.state, id != state.localNode else { return .unknown }
    let isConnected = running[id, default: []].contains { $0.number == link && $0.isConnected }
    return isConnected ? .up(isActive: active[id]?.contains(link)) : .down
  }

  private var isKnet: Bool { mode != nil }

  private func transport(of link: LinkNumber) -> String {
    guard isKnet else { return "udp" }
    return view.configuration(of: link).interfaces[link]?.transport?.value ?? "udp"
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
          "connected": peer.connection.isConnected, "active": peer.connection.isActive,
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
    var report = [firstLine]
    for link in links {
      report += lines(of: link, hasAddress: !withoutAddress.contains(link), limit)
    }
    report += counterLines(limit)
    if let reason = view.reason { report.append("states: unknown: \(reason)") }
    return report + view.linkDifferences.map { "warning: \($0)" }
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
    let linkColumn = 1
    let list = ShortenedList(rows, limit: limit) { row in "of link \(row[linkColumn])" }
    let head = ["", "link", "to", "latency", "MTU", "pings lost", "times down"]
    return ["statistics since corosync started on this node:"]
      + TextTable(rows: [head] + list.shown).lines + list.rest.map { "  \($0)" }
  }

  /// The first line of the report: the transport or the link mode, and the order of the links.
  private var firstLine: String {
    guard let mode else { return "transport \(redacted(transportName)): one link" }
    let hasChoiceOfLinks = links.count > 1
    if hasChoiceOfLinks, !view.selection.isKnown { return "link mode and failover order unknown" }
    let order = order.map { "\($0)" }.joined(separator: ", ")
    if mode == "passive" {
      return "link mode passive, one link at a time; failover order: \(order)"
    }
    return "link mode \(redacted(mode)), all connected links are used: \(order)"
  }

  private func lines(of link: LinkNumber, hasAddress: Bool, _ limit: Int?) -> [String] {
    let rows = peers(on: link).map { peer in
      ["", redacted(peer.node.label), redacted(peer.address), Self.state(of: peer, hasAddress)]
    }
    let stateColumn = 3
    let list = ShortenedList(rows, limit: limit) { row in row[stateColumn] }
    return [heading(of: link)] + TextTable(rows: list.shown).lines + list.rest.map { "  \($0)" }
  }

  private func heading(of link: LinkNumber) -> String {
    let port = view.configuration(of: link).port(of: link)
    guard isKnet else { return "link \(link): port \(port)" }
    let priority = view.selection.isKnown ? "\(view.priority(of: link))" : "unknown"
    return "link \(link): priority \(priority), port \(port), \(redacted(transport(of: link)))"
  }

  /// The state in words; `hasAddress` is true if an interface here has this node's address.
  private static func state(of peer: Peer, _ hasAddress: Bool) -> String {
    let isThisNode = peer.isLocal ?? false
    var text =
      switch peer.connection {
      case .unknown: isThisNode ? "this node" : ""
      case .down: "NOT connected"
      case .up where !peer.isOnline: "connected, but the node is offline"
      case .up(isActive: true?): "connected, carries the traffic"
      case .up: "connected"
      }
    if let running = peer.runningAddress { text += "; corosync runs with \(running)" }
    if isThisNode, !hasAddress { text += "; no interface has the address" }
    return text
  }
}
