import CorosyncConf

/// What the verification of a content is still waiting for.
struct AwaitedState: Equatable, Sendable, CustomStringConvertible {
  /// One clause, such as `waiting for link 1 to connect (UDP 5406)`.
  let description: String

  /// Names the first cause among the `failures` that this node sees; nil if none has a name.
  init?(_ failures: [Verification.Failure], of content: Configuration, version: UInt64) {
    var lost: [NodeID] = []
    var outdated: [NodeID] = []
    var deadPaths: [(link: LinkNumber, peer: NodeID)] = []
    for failure in failures {
      switch failure {
      case .memberLost(let node): lost.append(node)
      case .memberVersion(let node, _): outdated.append(node)
      case .linkDown(let link, let peer): deadPaths.append((link, peer))
      default: break
      }
    }
    if !lost.isEmpty {
      description = "waiting for \(content.names(of: lost)) to rejoin"
    } else if !outdated.isEmpty {
      description = "waiting for \(content.names(of: outdated)) to load config_version \(version)"
    } else if !deadPaths.isEmpty {
      let links = Set(deadPaths.map(\.link)).sorted()
      let peers = deadPaths.map(\.peer).uniqued()
      let place = peers.count == 1 ? " to \(content.names(of: peers))" : ""
      description =
        "waiting for \(text(of: links)) to connect\(place) (\(content.ports(of: links)))"
    } else if failures.contains(.notQuorate) {
      description = "waiting for quorum"
    } else {
      return nil
    }
  }

  /// Names the checks that are left when this node sees no failure; nil if there are none to name.
  ///
  /// `other` is the node whose result is missing; nil for this one. Only that node sees its links
  /// to the others, so all links that were not there `before` are named.
  init?(checksOf content: Configuration, before: ClusterState?, on other: String?) {
    let known = Set(before?.links.map(\.number) ?? [])
    let links = known.isEmpty ? [] : content.links.filter { !known.contains($0) }
    let subject = links.isEmpty ? "the change" : "\(text(of: links)) (\(content.ports(of: links)))"
    if let other {
      description = "waiting for \(escaped(other)) to verify \(subject)"
    } else if !links.isEmpty {
      description = "testing \(subject)"
    } else {
      return nil
    }
  }
}

extension Configuration {
  fileprivate func names(of nodes: [NodeID]) -> String {
    nodes.count > 3 ? counted(nodes.count, "node") : list(nodes.map { label(of: $0) })
  }

  /// Returns the ports of links with their protocols: `UDP 5406, 5407`.
  fileprivate func ports(of links: [LinkNumber]) -> String {
    var previous: String?
    return links.map { link in
      let name = interfaces[link]?.transport?.value == "sctp" ? "SCTP" : "UDP"
      defer { previous = name }
      return name == previous ? "\(port(of: link))" : "\(name) \(port(of: link))"
    }.joined(separator: ", ")
  }
}
