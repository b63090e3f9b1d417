extension NetworkMeasurements.Node {
  /// Returns those of its paths on which nothing answers, with the node's end of each.
  ///
  /// A link is left out if it reaches another node through a detour, which is then intended.
  func silentPaths(among paths: [PathSample]) -> [RouteDetours.SilentPath] {
    let answered = (watch?.paths ?? []).filter(\.isAnsweredOnOwnRoute)
    return endpoints.flatMap { endpoint -> [RouteDetours.SilentPath] in
      let hasWorkingDetour = answered.contains { path in
        path.link == endpoint.link && endpoint.routes[path.peer]?.detour.isEmpty == false
      }
      if hasWorkingDetour { return [] }
      return paths.filter { $0.link == endpoint.link && !$0.isAnsweredOnOwnRoute }.map {
        RouteDetours.SilentPath(node: label, endpoint: endpoint, peer: $0.peer)
      }
    }
  }
}

extension RouteDetours {
  /// Returns nil unless a detour can explain why no packets pass.
  init?(explaining fault: LinkFault) {
    let silent = fault.pairs.flatMap { pair in
      pair.first.silentPaths(among: [pair.forth].compactMap(\.self))
        + pair.second.silentPaths(among: [pair.back].compactMap(\.self))
    }
    self.init(among: silent)
  }

  /// Returns nil unless a detour can explain why a node that could not be asked is silent.
  init?(to peer: UInt32, in network: NetworkMeasurements) {
    let silent = network.nodes.flatMap { node in
      node.silentPaths(among: (node.watch?.paths ?? []).filter { $0.peer == peer })
    }
    self.init(among: silent)
  }
}

extension PathSample {
  /// An answer to TCP does not count, because that probe is sent from any address.
  fileprivate var isAnsweredOnOwnRoute: Bool {
    let worksForCorosync = isToldByDaemon && works
    return worksForCorosync || (echo?.answered ?? 0) > 0
  }
}
