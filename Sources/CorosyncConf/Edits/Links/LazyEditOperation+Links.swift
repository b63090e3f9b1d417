/// The changes of links that take nodes by name, and addresses from a network.
extension LazyEditOperation {
  /// Adds a link; without a number, the lowest free one.
  ///
  /// With `ifNeeded`, nothing changes if the file has a link with these addresses and settings.
  /// `advice` words the advice for a file that can't have another link yet.
  package static func addLink(
    _ link: LinkNumber?, addresses source: LinkAddresses, settings: LinkSettings,
    allowsHostNames: Bool, knownNetworks: [IPNetwork], ifNeeded: Bool,
    advice: @escaping @Sendable (LinkPrerequisites) -> String = { $0.advice }
  ) -> LazyEditOperation {
    let addition = LazyEditOperation { index throws(EditError) in
      let configuration = index.configuration
      let addresses = try source.addresses(in: configuration)
      func adding(_ number: LinkNumber) -> AddLink {
        AddLink(number, addresses: addresses, settings: settings, allowsHostNames: allowsHostNames)
          .knowing(knownNetworks)
      }
      // A repeated command must find its link, and not add another one.
      let candidates = link.map { [$0] } ?? configuration.links
      if ifNeeded, candidates.contains(where: { adding($0).isMade(in: index) }) { return [] }
      let number = if let link { link } else { try configuration.freeLink() }
      return try adding(number).edits(in: index)
    }
    return LazyEditOperation { index throws(EditError) in
      try settings.checkPings()
      try settings.checkTimers(over: nil)
      do throws(EditError) {
        return try addition.edits(in: index)
      } catch {
        // These come first, because the addresses may be given for names that the file lacks.
        guard let nodes = try? EditableNodes(index),
          let lacking = LinkPrerequisites(for: link, in: nodes)
        else { throw error }
        throw .refused(lacking.problem, instead: advice(lacking))
      }
    }
  }

  /// Exchanges the addresses of two links; their settings stay with the numbers.
  package static func swapLinks(_ first: LinkNumber, _ second: LinkNumber) -> LazyEditOperation {
    LazyEditOperation {
      index throws(EditError) in
      var edits: [SourceEdit] = []
      for (link, other) in [(first, second), (second, first)] {
        var addresses: [NodeID: String] = [:]
        for node in index.configuration.nodes {
          if let id = node.id?.value { addresses[id] = node.addresses[other]?.value }
        }
        // Each of the two changes is wrong alone, but both together are right.
        edits += try ReaddressLink(
          link, addresses: addresses, allowsSharedAddresses: true, allowsHostNames: true
        ).trustingAddresses.edits(in: index)
      }
      return edits
    }
  }
}

extension IPNetwork {
  /// Parses a network whose host part is zero: `10.20.20.0/24`, but not `10.20.20.5/24`.
  package init(withoutHostPart text: String) throws(EditError) {
    guard let network = IPNetwork(text) else {
      throw .refused("\"\(redacted(text))\" is not a network such as 10.20.20.0/24 or fd00:20::/64")
    }
    guard IPAddress(text.prefix { $0 != "/" }) == network.address else {
      throw .refused("\"\(text)\" is an address in \(network)", instead: "give the network itself")
    }
    self = network
  }
}
