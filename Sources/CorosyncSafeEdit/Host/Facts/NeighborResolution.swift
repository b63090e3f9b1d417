import CorosyncConf

/// Resolves the neighbors on one interface, with ARP or IPv6 neighbor discovery.
///
/// Firewalls that drop pings let these packets pass, since no other packet could be sent without them.
struct NeighborResolution {
  private let listener: ARPListener?
  private let solicitor: NeighborSolicitor?

  /// Returns nil for a tunnel, which has no neighbors, and if this process may not ask.
  init?(on interface: NetworkInterface, own local: IPAddress) {
    listener = ARPListener(on: interface.name, own: local)
    solicitor = NeighborSolicitor(on: interface, own: local)
    if listener == nil, solicitor == nil { return nil }
  }

  func ask(for address: IPAddress) {
    listener?.ask(for: address)
    solicitor?.ask(for: address)
  }

  /// Reads the packets that have come, and notes those from these addresses.
  func collect(from addresses: Set<IPAddress>) {
    listener?.collect(from: addresses)
    solicitor?.collect()
  }

  func hasResolved(_ address: IPAddress) -> Bool {
    listener?.senders[address] != nil || solicitor?.neighbors.contains(address) == true
  }
}
