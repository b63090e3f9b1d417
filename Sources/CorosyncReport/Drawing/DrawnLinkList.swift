import CorosyncConf

/// The links of a configuration, and how they work together.
struct DrawnLinkList {
  let links: [DrawnLink]
  let mode: LinkMode?

  init(_ configuration: Configuration) {
    let isKnet = configuration.totem.transport == .knet
    let numbers = Self.numbers(configuration)
    let written = configuration.totem.linkMode?.value
    let mode: LinkMode? =
      if !isKnet || numbers.count <= 1 {
        nil
      } else if let written {
        LinkMode(rawValue: written)
      } else {
        .passive
      }
    let ranks = mode == .passive ? Self.ranks(of: numbers, configuration) : [:]
    links = numbers.map { number in
      DrawnLink(
        number: number, port: configuration.port(of: number),
        priority: isKnet ? configuration.priority(of: number) : nil,
        isSCTP: configuration.usesSCTP(on: number),
        rank: ranks[number] ?? 1)
    }
    self.mode = mode
  }

  /// Returns the links with an address; without a node list, those whose sections name peers.
  private static func numbers(_ configuration: Configuration) -> [LinkNumber] {
    if !configuration.links.isEmpty { return configuration.links }
    let named = configuration.interfaces.filter { entry in
      !entry.value.members.isEmpty || entry.value.bindAddress != nil
    }
    return named.keys.filter { $0 <= .highest }.sorted()
  }

  /// Returns the positions of the links in the order of failover.
  ///
  /// The working link with the highest priority carries the traffic; with equal priorities, the one
  /// with the lowest number.
  private static func ranks(
    of numbers: [LinkNumber], _ configuration: Configuration
  ) -> [LinkNumber: Int] {
    let order = numbers.sorted { first, second in
      let firstPriority = configuration.priority(of: first)
      let secondPriority = configuration.priority(of: second)
      if firstPriority != secondPriority { return firstPriority > secondPriority }
      return first < second
    }
    return Dictionary(uniqueKeysWithValues: zip(order, 1...))
  }

}
