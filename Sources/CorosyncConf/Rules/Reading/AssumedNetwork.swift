/// The IPv4 /24 or IPv6 /64 of an address, which rules assume because the file has no netmasks.
struct AssumedNetwork: Equatable {
  private let family: IPAddress.Family
  private let prefix: UInt128

  init(of address: IPAddress) {
    let hostBits: UInt128 = address.family == .v4 ? 8 : 64
    family = address.family
    prefix = address.number >> hostBits
  }
}
