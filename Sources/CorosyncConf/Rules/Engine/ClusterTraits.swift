/// The parts of a cluster's file that are compared with the files of other clusters and with
/// copies.
///
/// A small object, so that thousands of files can be compared.
package final class ClusterTraits: Sendable {
  /// The cluster's name; empty if the file has none.
  let name: String

  /// The place of the name, or of the section `totem` if the file has no name.
  let nameRange: Range<Int>
  let version: Sourced<UInt64>?

  /// The addresses by node and link, without those that every machine has, such as loopback
  /// addresses.
  let addresses: [NodeAddress]
  private let ports: [LinkNumber: Int]

  /// All addresses, to tell whether two files with one cluster name are copies.
  var identities: Set<IPOrHostName> {
    madeIdentities { AddressSet(all: Set(allAddresses.map(\.meaning))) }.all
  }
  private let allAddresses: [NodeAddress]
  private let madeIdentities = LazyValue<AddressSet>()

  /// A plain wrapper for the set, which makes the program start faster.
  ///
  /// With the set itself as a generic argument, the Swift runtime would search all conformances at
  /// each start.
  private struct AddressSet { let all: Set<IPOrHostName> }

  /// The multicast group of the cluster; nil unless the transport is udp.
  let group: MulticastGroup?

  /// The ``Configuration/codeOfSharedKeys``; 0 for a file that has neither a version nor a base,
  /// whose copies are not compared.
  let contents: UInt64

  /// The state of a file before the change that is checked.
  package enum Base: Sendable, Hashable {
    case missing
    /// The file had this ``Configuration/codeOfSharedKeys``.
    case contents(UInt64)
  }

  /// Nil if no change is checked.
  package let base: Base?

  /// Creates the traits of a configuration.
  package init(_ configuration: Configuration, base: Base? = nil) {
    self.base = base
    let name = configuration.totem.clusterName
    self.name = name?.value ?? ""
    nameRange = name?.range ?? configuration.place(ofSection: "totem")
    version = configuration.totem.configVersion
    allAddresses = configuration.addresses
    ports = Dictionary(
      uniqueKeysWithValues: configuration.links.map { ($0, configuration.port(of: $0)) })
    addresses = allAddresses.filter { address in
      switch address.meaning {
      case .address(let ip): ip.specialKind == nil
      case .name: true
      case .invalid: false
      }
    }
    group = configuration.totem.transport == .udp ? MulticastGroup(configuration) : nil
    let isVersioned = (version?.value ?? 0) > 0
    contents = isVersioned || base != nil ? configuration.codeOfSharedKeys : 0
  }

  func port(of address: NodeAddress) -> Int { ports[address.linkNumber] ?? 0 }
}

extension Configuration {
  /// A hash of the keys and values that all nodes must share, which are all but `bindnetaddr`.
  ///
  /// It is only comparable within one run of a program.
  package var codeOfSharedKeys: UInt64 {
    projection.entries.reduce(0) { code, entry in
      let key = entry.key.description
      if key.utf8.reversed().starts(with: ".bindnetaddr".utf8.reversed()) { return code }
      return code.mixed(with: key.code()).mixed(with: entry.value.code)
    }
  }
}

extension CmapValue {
  /// A hash of the value, which is only comparable within one run of a program.
  fileprivate var code: UInt64 {
    if case .string(let bytes) = self { return bytes.span.code() }
    // Negative numbers, fractions and binary values have no `unsigned`, and take the slower hash.
    return UInt64(type.rawValue).mixed(with: unsigned ?? UInt64(truncatingIfNeeded: hashValue))
  }
}

extension ClusterTraits {
  struct MulticastGroup: Hashable, Sendable {
    let address: IPOrHostName
    var port: Int

    init?(_ configuration: Configuration) {
      let written = configuration.interfaces[.lowest]?.multicastAddress?.value
      guard
        let address = written
          ?? configuration.totem.clusterName.map({ Self.defaultAddress(forCluster: $0.value) })
      else { return nil }
      self.address = IPOrHostName(address)
      port = configuration.port(of: .lowest)
    }

    /// Returns the group with the same address, on a port that is higher by `distance`.
    func moved(by distance: Int) -> MulticastGroup {
      var group = self
      group.port += distance
      return group
    }

    /// Returns the multicast address that the daemon makes from a cluster's name.
    ///
    /// Source: totemconfig.c generate_cluster_id, get_cluster_mcast_addr.
    private static func defaultAddress(forCluster name: String) -> String {
      var id: UInt16 = 0
      for byte in name.utf8 {
        // The daemon adds each byte as a signed `char`.
        let signExtended = UInt16(bitPattern: Int16(Int8(bitPattern: byte)))
        id = (id &<< 1) &+ signExtended
      }
      // The daemon really takes the remainder of 255, not of 256.
      return "239.192.\(id >> 8).\(id % 255)"
    }
  }
}
