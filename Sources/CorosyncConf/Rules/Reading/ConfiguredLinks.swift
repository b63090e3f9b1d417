/// The links as the daemon sees them after it has read the file.
///
/// Source: totemconfig.c get_interface_params, put_nodelist_members_to_config,
/// config_convert_nodelist_to_interface.
struct ConfiguredLinks: Sendable {
  static let numbers: ClosedRange<UInt32> = 0...7

  /// The addresses of links 0 to 7, by link number, in the order in which the daemon reads them.
  private var byLink = [[NodeAddress]](repeating: [], count: ConfiguredLinks.numbers.count)

  /// The addresses with link numbers that are too high.
  private(set) var strays: [NodeAddress] = []

  /// The links with settings that the daemon reads, each with the range of its first setting.
  ///
  /// The link numbers are `Int`, not `UInt32`, because that dictionary makes the program start
  /// faster.
  private(set) var settings: [Int: Range<Int>] = [:]

  /// True if any link has a setting that is a string; rules about such settings stop early
  /// otherwise.
  private(set) var hasTexts = false

  /// The links that the daemon configures, lowest first; it refuses those above 7.
  ///
  /// A link is configured if the node list in effect has an address on it, if the file has settings
  /// for it, or if the daemon's own node has an address on it.
  private(set) var configured: [UInt32] = []

  let nodes: [Node]

  /// The daemon's own node; nil if it is unknown.
  let local: Node?

  /// True if the daemon binds to its own node's addresses whatever `bindnetaddr` says.
  let ignoresBindAddress: Bool

  /// The address families that the daemon accepts, the preferred one first.
  let families: [IPAddress.Family]

  init(_ configuration: Configuration, options: RuleOptions, isReload: Bool) {
    let projection = configuration.projection
    nodes = configuration.nodes
    families = Self.families(configuration)
    let inMapOrder = nodes.inMapOrder
    local = LocalNodeFinder.find(in: inMapOrder, options)
    let firstNode = nodes.first
    let firstNodeHasLink0 = firstNode?.position == 0 && firstNode?.linkAddresses.first?.link == 0
    // `bindnetaddr` of link 0 counts only if the first node has no `ring0_addr`.
    ignoresBindAddress = firstNodeHasLink0 || projection["totem.interface.0.bindnetaddr"] == nil
    // A reload always uses the node list; a start ignores it if the first node can't be identified.
    if isReload || configuration.nodeListCounts {
      for link in configuration.links { byLink[Int(link.rawValue)].reserveCapacity(nodes.count) }
      readAddresses(inMapOrder)
    }
    readSettings(projection, isUDP: configuration.totem.transport == .udp)
    configured = Self.numbers.filter {
      addressCount(on: $0) > 0 || hasSettings($0) || local?.address(on: $0) != nil
    }
  }

  private mutating func readAddresses(_ nodes: [Node]) {
    for node in nodes {
      for address in node.linkAddresses { byLink[Int(address.link)].append(address) }
      for address in node.strayAddresses {
        if Self.numbers.contains(address.link) {
          byLink[Int(address.link)].append(address)
        } else {
          strays.append(address)
        }
      }
    }
  }

  private mutating func readSettings(_ projection: Projection, isUDP: Bool) {
    for entry in projection.entries(prefix: "totem.interface.") {
      guard case .link(let number) = entry.place else { continue }
      let link = Int(number)
      if entry.value.type == .string { hasTexts = true }
      let name = entry.key.description
      // With udp, a link counts as having settings only if it has the key `bindnetaddr`.
      if isUDP, name.split(separator: ".", maxSplits: 3).last != "bindnetaddr" { continue }
      if settings[link] == nil { settings[link] = entry.origin.range }
    }
  }

  static func families(_ configuration: Configuration) -> [IPAddress.Family] {
    switch configuration.totem.ipVersion?.value {
    case "ipv4": [.v4]
    case "ipv6": [.v6]
    case "ipv4-6": [.v4, .v6]
    case "ipv6-4": [.v6, .v4]
    default: configuration.totem.transport == .udp ? [.v4] : [.v6, .v4]
    }
  }
}

extension ConfiguredLinks {
  /// Returns the addresses of a link from 0 to 7, in the order in which the daemon reads them.
  func addresses(on link: UInt32) -> [NodeAddress] { byLink[Int(link)] }

  func addressCount(on link: UInt32) -> Int {
    Self.numbers.contains(link) ? byLink[Int(link)].count : 0
  }

  /// True if all configured links have the same number of addresses.
  var haveEqualCounts: Bool {
    configured.allSatisfy { addressCount(on: $0) == addressCount(on: configured[0]) }
  }

  var hasAddresses: Bool { !strays.isEmpty || byLink.contains { !$0.isEmpty } }

  func hasSettings(_ link: UInt32) -> Bool { settings[Int(link)] != nil }

  /// Returns true if the daemon reads the settings of a link with transport udp.
  ///
  /// The daemon reads them only if it binds to the link.
  func readsUDP(_ link: UInt32) -> Bool {
    if hasSettings(link) { return true }
    return ignoresBindAddress && readers.contains { $0.address(on: link) != nil }
  }

  /// The nodes whose daemons have to accept the file: the daemon's own node if it is known,
  /// otherwise all.
  var readers: [Node] { local.map { [$0] } ?? nodes }

  /// Returns the links that have a section `interface`, or a key such as `totem.interface.0.ttl`.
  func described(_ subject: RuleSubject) -> Set<UInt32> {
    Set(subject.interfaces.keys.map { UInt32($0.rawValue) }).union(settings.keys.map { UInt32($0) })
  }
}

extension Configuration {
  /// Returns the address that the daemon makes from the text of a `ringX_addr`.
  ///
  /// Nil if the text can't be used, or if it is a name that is unknown or not looked up.
  package func address(of text: String, _ resolver: Resolver?) -> IPAddress? {
    IPOrHostName(text).address(ConfiguredLinks.families(self), resolver)
  }
}

extension Node {
  /// Returns the address on a link, even if the link's number is too high; nil if there is none.
  func address(on link: UInt32) -> NodeAddress? {
    linkAddresses.first { $0.link == link } ?? strayAddresses.last { $0.link == link }
  }

  var hasAddress: Bool { !linkAddresses.isEmpty || !strayAddresses.isEmpty }
}

extension [Node] {
  /// The nodes in the order of the daemon's map, which sorts their positions as text: 10 comes
  /// before 2.
  var inMapOrder: [Node] {
    // Positions of one digit sort the same as numbers and as text.
    guard let last, last.position > 9 else { return self }
    let sortKeys = map { Self.textSortKey($0.position) }
    return indices.sorted { sortKeys[$0] < sortKeys[$1] }.map { self[$0] }
  }

  /// Returns a value by which numbers sort as text.
  ///
  /// Zeros are appended up to 19 digits, so that 10 (100…0) comes before 2 (200…0). That makes 1
  /// and 10 equal, so the original number of digits decides between them.
  private static func textSortKey(_ number: Int) -> (padded: UInt64, digits: Int) {
    var scaled = UInt64(clamping: number)
    var digits = 19
    while scaled > 0, scaled < 1_000_000_000_000_000_000 {
      scaled *= 10
      digits -= 1
    }
    return (scaled, digits)
  }
}
