import CorosyncConf

/// Where an address comes from, which tells if the machine will still have it after a reboot.
enum AddressOrigin: Codable, Hashable, Sendable {
  case configured
  case leased
  case temporary

  /// No network configuration has the address, while this file has another one of the machine.
  case notConfigured(file: String)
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
    if isLimited, isProxmox { return .leased }

    guard let files = configured?.files else { return .unknown }
    if files[address] != nil { return .configured }
    // If the files have none of the addresses, these come from elsewhere, as they do in a cloud.
    let others = addresses.compactMap(\.address).filter { other in
      other.family == address.family && !other.isLoopback && !other.isLinkLocal
    }
    guard let file = others.compactMap({ files[$0] }).first else { return .unknown }
    return isLimited ? .leased : .notConfigured(file: file)
  }
}
