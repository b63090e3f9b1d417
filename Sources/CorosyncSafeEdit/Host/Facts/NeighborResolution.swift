import CorosyncConf

/// Resolves the neighbors of one of this machine's addresses, with ARP or IPv6 neighbor discovery.
///
/// Firewalls that drop pings let these packets pass, since no other packet could be sent without them.
struct NeighborResolution {
  private let networks: [IPNetwork]
  private let listeners: [ARPListener]
  private let solicitors: [NeighborSolicitor]

  /// In a routed full mesh, several interfaces have the address; each of them asks.
  init(from local: IPAddress, among all: [NetworkInterface]) {
    let interfaces = all.filter { $0.addresses.contains { $0.address == local } }
    networks = interfaces.flatMap(\.addresses).filter { $0.address == local }.compactMap(\.network)
    listeners = interfaces.compactMap { ARPListener(on: $0.name, own: local) }
    solicitors = interfaces.compactMap { NeighborSolicitor(on: $0, own: local) }
  }

  /// False for an address behind a router or a tunnel, and if this process may not ask.
  func canResolve(_ address: IPAddress) -> Bool {
    let canAsk = !listeners.isEmpty || !solicitors.isEmpty
    return canAsk && networks.contains { $0.contains(address) }
  }

  func ask(for address: IPAddress) {
    guard canResolve(address) else { return }
    for listener in listeners { listener.ask(for: address) }
    for solicitor in solicitors { solicitor.ask(for: address) }
  }

  /// Reads the packets that have come, and notes those from these addresses.
  func collect(from addresses: Set<IPAddress>) {
    for listener in listeners { listener.collect(from: addresses) }
    for solicitor in solicitors { solicitor.collect() }
  }

  func hasResolved(_ address: IPAddress) -> Bool {
    listeners.contains { $0.senders[address] != nil }
      || solicitors.contains { $0.neighbors.contains(address) }
  }
}
