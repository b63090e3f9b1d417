import CorosyncConf

/// Where an address comes from, which tells if the machine will still have it after a reboot.
enum AddressOrigin: Codable, Hashable, Sendable {
  case configured
  case leased
  case temporary

  /// The next boot does not apply the address, although this file or directory configures the
  /// machine. The obstacle is nil if no file has the address.
  case notConfigured(file: String, obstacle: BootObstacle? = nil)
  case unknown

  /// The name in JSON.
  var name: String {
    switch self {
    case .configured: "configured"
    case .leased: "leased"
    case .temporary: "temporary"
    case .notConfigured: "not-configured"
    case .unknown: "unknown"
    }
  }
}

extension NetworkSnapshot {
  func origin(of assigned: AssignedAddress) -> AddressOrigin {
    if assigned.lifetime == .temporary { return .temporary }
    guard let address = assigned.address else { return .unknown }

    // VPNs and SLAAC give a machine the same address each time, without a file.
    if interfaces[assigned.interfaceIndex]?.kind == .tunnel { return .unknown }
    let isLimited = assigned.lifetime == .limited
    if isLimited, address.family == .v6 { return .unknown }
    if isLimited, isOfProxmox { return .leased }

    guard let configured else { return .unknown }
    if configured.isApplied(address) { return .configured }
    // If the files don't configure this machine, its addresses come from elsewhere, as in a cloud.
    let staticPlace = placeOfStaticAddresses(in: configured)
    if isLimited { return staticPlace == nil ? .unknown : .leased }
    if mayBeEndlessLease(assigned, in: configured) { return .unknown }
    guard let place = staticPlace ?? placeOfLeases(in: configured) else { return .unknown }
    return .notConfigured(file: place, obstacle: configured.obstacle(to: address))
  }

  /// Returns the ``LinkEndpoint/doubt`` about an address.
  func doubt(about assigned: AssignedAddress) -> String? {
    let needsNoFile =
      assigned.lifetime == .limited || interfaces[assigned.interfaceIndex]?.kind == .tunnel
    guard origin(of: assigned) == .unknown, !needsNoFile else { return nil }
    guard let configured else { return readFailure ?? "cannot read the network configuration" }
    if mayBeEndlessLease(assigned, in: configured) { return nil }
    return "no known network manager configures the node's addresses"
  }

  /// Returns what the next boot does about an address that the machine lacks.
  func origin(ofMissing address: IPAddress) -> AddressOrigin {
    guard let configured else { return .unknown }
    if configured.isApplied(address) { return .configured }
    guard let obstacle = configured.obstacle(to: address) else { return .unknown }
    return .notConfigured(file: obstacle.file, obstacle: obstacle)
  }

  private func placeOfStaticAddresses(in configured: ConfiguredAddresses) -> String? {
    let own = addresses.compactMap(\.address).filter { !$0.isLoopback && !$0.isLinkLocal }
    return configured.places.first { !$0.addresses.isDisjoint(with: own) }?.name
  }

  private func placeOfLeases(in configured: ConfiguredAddresses) -> String? {
    // A file can also choose its interfaces by a pattern, or by their hardware addresses.
    let hasLease = addresses.contains(where: \.isLease)
    return configured.places.first { place in
      hasLease ? place.usesDHCP : !place.dhcpInterfaces.isEmpty
    }?.name
  }

  /// True if the interface of an address uses DHCP, and has no lease that expires.
  private func mayBeEndlessLease(_ assigned: AssignedAddress, in configured: ConfiguredAddresses)
    -> Bool
  {
    let index = assigned.interfaceIndex
    guard assigned.address?.family == .v4, let names = interfaces[index]?.names else {
      return false
    }
    let usesDHCP = configured.places.contains { !$0.dhcpInterfaces.isDisjoint(with: names) }
    return usesDHCP && !addresses.contains { $0.interfaceIndex == index && $0.isLease }
  }
}

extension AssignedAddress {
  fileprivate var isLease: Bool { lifetime == .limited && address?.family == .v4 }
}
