import CorosyncConf

/// The lookups with which a machine's corosync finds its node, if no node has its host name.
///
/// It looks up the name of each local address until it finds a node. If that fails, it resolves the
/// names of the nodes. Source: the daemon's `find_local_node`.
struct LocalNodeSearch: Codable, Hashable, Sendable {
  struct Lookup: Codable, Hashable, Sendable {
    let isReverse: Bool

    /// Nil if a name has not resolved.
    let address: String?

    /// The name for `/etc/hosts`, which is made up for an address without a name of its own.
    let name: String
    let milliseconds: UInt32

    var duration: Duration { .milliseconds(milliseconds) }
  }

  /// The number of searches in one reload.
  ///
  /// Source: the daemon's `configure_link_params` and `totemconfig_configure_new_params`.
  static let countPerReload = 2

  /// The `Configuration.nodeIdentifiers` of the file.
  let identifiers: [String]

  /// The lookups of one search, in their order.
  private(set) var lookups: [Lookup] = []

  /// True unless a node has the host name, with or without the domain.
  static func isNeeded(on hostName: String, among identifiers: [String]) -> Bool {
    !identifiers.isEmpty && !identifiers.map(withoutDomain).contains(withoutDomain(hostName))
  }

  /// Makes the lookups; returns nil if corosync needs none, or if the machine is unknown.
  init?(among identifiers: [String], by resolver: Resolver) {
    guard let host = resolver.localHost, Self.isNeeded(on: host.name, among: identifiers) else {
      return nil
    }
    self.identifiers = identifiers
    let addresses = host.addresses()
    let isFound = search(byAddresses: addresses, of: host)
    if !isFound { searchByNames(for: Set(addresses), resolver) }
  }

  /// Returns true if an address, or its name, is that of a node.
  private mutating func search(byAddresses addresses: [IPAddress], of host: Resolver.LocalHost)
    -> Bool
  {
    let known = Set(identifiers)
    // In this step corosync fails to convert IPv6 addresses to text, so these never match.
    let match = addresses.firstIndex { $0.family == .v4 && known.contains($0.description) }
    let tried = match.map { Array(addresses[...$0]) } ?? addresses
    for (address, lookup) in zip(tried, host.reverseLookups(tried)) {
      lookups.append(
        Lookup(
          isReverse: true, address: address.description,
          name: Self.nameForHostsFile(of: address, found: lookup.name, on: host.name),
          milliseconds: lookup.duration.clampedMilliseconds))
      guard let name = lookup.name else { continue }
      if known.contains(name) || known.contains(Self.withoutDomain(name)) { return true }
    }
    return match != nil
  }

  private mutating func searchByNames(for own: Set<IPAddress>, _ resolver: Resolver) {
    let names = identifiers.prefix { IPAddress($0).map(own.contains) != true }
      .filter { IPAddress($0) == nil }
    let results = resolver.lookups(of: names)
    for name in names {
      guard let lookup = results[name] else { continue }
      let match = lookup.answer.addresses.first(where: own.contains)
      lookups.append(
        Lookup(
          isReverse: false, address: (match ?? lookup.answer.addresses.first)?.description,
          name: name, milliseconds: lookup.duration.clampedMilliseconds))
      if match != nil { return }
    }
  }

  /// nss-myhostname gives all addresses the host name, which must not come to resolve to them.
  private static func nameForHostsFile(of address: IPAddress, found: String?, on hostName: String)
    -> String
  {
    if let found, withoutDomain(found) != withoutDomain(hostName) { return found }
    return "ip-" + address.description.split { !$0.isHexDigit }.joined(separator: "-")
  }

  private static func withoutDomain(_ name: String) -> String { String(name.prefix { $0 != "." }) }
}
