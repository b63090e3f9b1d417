package import CorosyncConf

/// A link that a change sets up, with what the nodes have found out about it in advance.
package struct LinkReport: Sendable {
  /// One node's end of the link.
  package struct End: Sendable {
    package let label: String

    /// The address, or a host name that does not resolve.
    package let address: String

    /// Nil if the node was not asked.
    let endpoint: LinkEndpoint?

    /// The rehearsals of the paths to other nodes that got answers.
    var measurements: [RehearsedPath.Result] = []

    var interfaces: [String] { endpoint?.interfaces ?? [] }

    /// The NICs below the routes to the other nodes, sorted; empty if they are unknown.
    var nics: [String] { Set(routes.flatMap(\.nics)).sorted() }

    /// The interfaces with what is below them, such as `vmbr0 on eno1`; nil if they are unknown.
    package var interfaceText: String? {
      if interfaces.isEmpty { return nil }
      let tunnels = Set(routes.flatMap { $0.tunnels ?? [] })
      func text(of names: Set<String>) -> String {
        names.sorted().map { tunnels.contains($0) ? "\($0) (tunnel)" : $0 }.joined(separator: ", ")
      }
      // The holders are the interfaces that have the address. The exits are the tunnels and NICs
      // through which the packets leave.
      let holders = Set(interfaces)
      let exits = tunnels.union(nics)
      let hasSeparateExits = !exits.isEmpty && exits.isDisjoint(with: holders)
      guard hasSeparateExits else {
        return text(of: holders.union(exits))
      }
      let isDetour = !tunnels.isEmpty || routes.contains(where: \.bypassesInterface)
      return "\(text(of: holders)) \(isDetour ? "via" : "on") \(text(of: exits))"
    }

    /// The largest packet that reached all others, or else the MTU of the interface, in bytes.
    package var mtu: Int? {
      let passed = measurements.map(\.passedSize).filter { $0 > PacketSize.small }
      return passed.min() ?? routes.map(\.mtu).min()
    }

    /// The round trip to the most distant node in milliseconds; nil if it was not measured.
    package var latency: Double? { measurements.compactMap(\.latency).max() }

    fileprivate var routes: [LinkEndpoint.Route] {
      (endpoint?.routes ?? [:]).sorted { $0.key < $1.key }.map(\.value)
    }
  }

  package let number: LinkNumber
  let port: Int
  package var isTemporary = false

  /// True if all members have reached each other on the link's own port.
  var isRehearsed = false
  package let ends: [End]
}

extension LinkReport {
  /// Returns a report for each link that the change sets up.
  static func all(
    of links: PlannedLinks, in file: Configuration, _ endpoints: [NodeID: [LinkEndpoint]],
    _ results: RehearsalResults
  ) -> [LinkReport] {
    let answered = results.byAddresses.filter { $0.value.latency != nil }
    let paths = links.paths
    return links.started.map { link in
      let ends = file.nodes.compactMap { node -> End? in
        guard var end = End(of: node, on: link.number, at: link.addresses, endpoints) else {
          return nil
        }
        end.measurements = link.addresses.values.compactMap { remote in
          answered[PathProbe.Ends(local: end.address, remote: "\(remote)")]
        }
        return end
      }
      let pathsOfLink = paths.filter { $0.link == link }
      let areAllAnswered = pathsOfLink.allSatisfy { results.latency(of: $0.udp) != nil }
      return LinkReport(
        number: link.number, port: Int(link.port), isTemporary: !links.final.contains(link),
        isRehearsed: !pathsOfLink.isEmpty && areAllAnswered,
        ends: ends)
    }
  }
}

extension LinkReport.End {
  init?(
    of node: Node, on link: LinkNumber, at addresses: [NodeID: IPAddress],
    _ endpoints: [NodeID: [LinkEndpoint]]
  ) {
    guard let id = node.id?.value,
      let address = addresses[id]?.description ?? node.addresses[link]?.withoutSecret
    else { return nil }
    self.init(
      label: node.label, address: address,
      endpoint: endpoints[id]?.first { $0.address == address })
  }
}

extension JSONObject {
  init(_ link: LinkReport) {
    let ends = link.ends.map { end -> JSONObject in
      [
        "name": end.label, "address": end.address, "interfaces": end.interfaces, "nics": end.nics,
        "bondMode": end.routes.compactMap(\.bond).first?.mode.rawValue, "mtu": end.mtu,
        // The upper bound keeps the conversion to `Int` from trapping.
        "latencyMicroseconds": end.latency.map { Int(min($0, 1e9) * 1000) },
        "origin": (end.endpoint?.origin ?? .unknown).name,
      ]
    }
    self = [
      "number": link.number.rawValue, "port": link.port, "isTemporary": link.isTemporary,
      "isRehearsed": link.isRehearsed, "nodes": ends,
    ]
  }
}
