/// Checks that compare files with each other, each of which may be valid by itself.
public enum CrossFileRules {
  private static let explanations: KeyValuePairs<RuleID, String> = [
    "cluster-name-shared": "Two clusters have the same name. With the udp transport they get the "
      + "same multicast address. corosync-qnetd treats them as one cluster, and administrators "
      + "confuse them.",
    "address-shared": "Nodes of two clusters have the same address. With the same ports each "
      + "cluster receives the other's packets. A private address is reported only if exactly two "
      + "clusters have it, and each has an address that the other lacks.",
    "multicast-shared": "Two clusters with the udp transport use the same multicast address with "
      + "the same or adjacent ports. udp also sends from mcastport - 1.",
    "copies-differ": "Two files of one cluster have the same config_version but different "
      + "contents. Nodes that load them join each other unnoticed, and differing timers or keys "
      + "cause undefined behaviour.",
  ]

  /// The names of the findings.
  public static let ids = explanations.map(\.key)

  /// Returns the explanation of a finding's name; nil for a name that is not in ``ids``.
  public static func explanation(of id: RuleID) -> String? {
    explanations.first { $0.key == id }?.value
  }

  /// Returns the findings about the files of several clusters, by file and position.
  ///
  /// Files with the same cluster name and a common address count as copies of one cluster's file.
  /// Takes time linear in all files, except for sorting.
  public static func check(_ clusters: [ClusterTraits]) -> [CrossFileFinding] {
    guard clusters.count > 1 else { return [] }
    let files = clusters.indices.map { FileWithTraits(file: $0, traits: clusters[$0]) }
    let findings = names(files) + addresses(files) + multicast(files)
    return findings.sorted {
      ($0.file, $0.diagnostic.range.lowerBound, $0.diagnostic.rule.rawValue)
        < ($1.file, $1.diagnostic.range.lowerBound, $1.diagnostic.rule.rawValue)
    }
  }

  private struct FileWithTraits {
    let file: Int
    let traits: ClusterTraits

    var label: String {
      traits.name.isEmpty ? "a cluster without a name" : "cluster \"\(redacted(traits.name))\""
    }

    func isCopy(of other: FileWithTraits) -> Bool {
      traits.name == other.traits.name
        && !traits.identities.isDisjoint(with: other.traits.identities)
    }

    /// Returns true if each cluster has an address that the other one lacks.
    ///
    /// Otherwise both may use the same addressing scheme in separate networks.
    func isApart(from other: FileWithTraits) -> Bool {
      !traits.identities.isSubset(of: other.traits.identities)
        && !other.traits.identities.isSubset(of: traits.identities)
    }
  }

  private static func finding(
    _ id: RuleID, _ cluster: FileWithTraits, at range: Range<Int>, _ message: String,
    _ other: FileWithTraits,
    at otherRange: Range<Int>
  ) -> CrossFileFinding {
    CrossFileFinding(
      file: cluster.file, diagnostic: Diagnostic(id, .warning, at: range, message),
      otherFile: other.file, otherPlace: Diagnostic.Note(at: otherRange, "also used here"))
  }

  /// Returns findings about clusters with the name of an earlier one, and about copies that differ.
  private static func names(_ clusters: [FileWithTraits]) -> [CrossFileFinding] {
    var first: [String: [FileWithTraits]] = [:]
    return clusters.compactMap { cluster in
      guard !cluster.traits.name.isEmpty else { return nil }
      // A few clusters with each name are enough; more would only repeat their findings.
      let known = first[cluster.traits.name] ?? []
      if let original = known.first(where: { $0.isCopy(of: cluster) }) {
        return difference(cluster, original)
      }
      if known.count < 8 { first[cluster.traits.name, default: []].append(cluster) }
      guard let other = known.first else { return nil }
      return finding(
        "cluster-name-shared", cluster, at: cluster.traits.nameRange,
        "cluster name \"\(redacted(cluster.traits.name))\" is also used by a cluster with "
          + "different nodes",
        other, at: other.traits.nameRange)
    }
  }

  private static func difference(_ copy: FileWithTraits, _ original: FileWithTraits)
    -> CrossFileFinding?
  {
    guard let version = copy.traits.version, let known = original.traits.version,
      version.value == known.value, version.value > 0,
      copy.traits.contents != original.traits.contents
    else { return nil }
    return finding(
      "copies-differ", copy, at: version.range,
      "another file of this cluster also has config_version \(version.value), but different "
        + "contents",
      original, at: known.range)
  }

  /// Returns findings about clusters with an address of an earlier cluster, one for each pair.
  private static func addresses(_ clusters: [FileWithTraits]) -> [CrossFileFinding] {
    let owners = owners(clusters)
    if owners.isEmpty { return [] }
    var findings: [CrossFileFinding] = []
    for cluster in clusters {
      var others: Set<Int> = []
      for address in cluster.traits.addresses {
        guard let known = owners[address.meaning], known.count > 1, let owner = known.first,
          owner.cluster.file < cluster.file, !cluster.isCopy(of: owner.cluster),
          address.isOnlyOneEverywhere || (known.count == 2 && cluster.isApart(from: owner.cluster)),
          others.insert(owner.cluster.file).inserted
        else { continue }
        let port = cluster.traits.port(of: address)
        let isSamePort = port == owner.cluster.traits.port(of: owner.address)
        let samePort = isSamePort ? ", with the same port \(port)" : ""
        findings.append(
          finding(
            "address-shared", cluster, at: address.range,
            "address \"\(redacted(address.value))\" is also used by a node of "
              + "\(owner.cluster.label)\(samePort)",
            owner.cluster, at: owner.address.range))
      }
    }
    return findings
  }

  /// Returns the first three clusters with each repeated address; copies of one file count once.
  ///
  /// A private address that more than two clusters have is reused in separate networks.
  private static func owners(
    _ clusters: [FileWithTraits]
  ) -> [IPOrHostName: [(cluster: FileWithTraits, address: NodeAddress)]] {
    var owners: [IPOrHostName: [(cluster: FileWithTraits, address: NodeAddress)]] = [:]
    let codes = clusters.flatMap { $0.traits.addresses.map { $0.code ?? 0 } }.sorted()
    let repeated = Set(zip(codes, codes.dropFirst()).filter(==).map(\.0))
    for cluster in clusters where !repeated.isEmpty {
      for address in cluster.traits.addresses where repeated.contains(address.code ?? 0) {
        let known = owners[address.meaning] ?? []
        let isKnown = known.contains {
          $0.cluster.file == cluster.file || cluster.isCopy(of: $0.cluster)
        }
        if known.count < 3, !isKnown {
          owners[address.meaning, default: []].append((cluster, address))
        }
      }
    }
    return owners
  }

  /// Returns findings about multicast clusters that receive each other's packets.
  private static func multicast(_ clusters: [FileWithTraits]) -> [CrossFileFinding] {
    var first: [ClusterTraits.MulticastGroup: FileWithTraits] = [:]
    return clusters.compactMap { cluster in
      guard let own = cluster.traits.group else { return nil }
      let near = [own, own.moved(by: 1), own.moved(by: -1)]
      let other = near.lazy.compactMap { first[$0] }.first
      if first[own] == nil { first[own] = cluster }
      guard let other, !cluster.isCopy(of: other) else { return nil }
      return finding(
        "multicast-shared", cluster, at: cluster.traits.nameRange,
        "\(other.label) uses the same multicast address with the same or an adjacent port "
          + "(\(own.port))", other, at: other.traits.nameRange)
    }
  }
}

/// A finding about two files: of different clusters that share something, or copies that differ.
public struct CrossFileFinding: Sendable, Hashable {
  /// The index of the file that ``diagnostic`` is about.
  public let file: Int

  /// The finding, with a position in that file.
  public let diagnostic: Diagnostic

  /// The index of the other file.
  public let otherFile: Int

  /// The place in the other file.
  public let otherPlace: Diagnostic.Note
}

/// The parts of a cluster's file that are compared with the files of other clusters and with
/// copies.
///
/// A small object, so that thousands of files can be compared.
public final class ClusterTraits: Sendable {
  let name: String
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

  /// Wraps the set so that Swift need not search all conformances at each start, as ``ValueSinceRelease``
  /// explains.
  private struct AddressSet { let all: Set<IPOrHostName> }

  /// The multicast group of the cluster; nil unless the transport is udp.
  let group: MulticastGroup?

  /// A hash of all keys and values, which is only comparable within one run of a program; 0 for a
  /// file without a version, whose copies are not compared.
  let contents: UInt64

  /// Creates the traits of a configuration.
  public init(_ configuration: Configuration) {
    let name = configuration.totem.clusterName
    self.name = name?.value ?? ""
    nameRange = name?.range ?? configuration.place(ofSection: "totem")
    version = configuration.totem.configVersion
    allAddresses = configuration.addresses
    ports = Dictionary(
      uniqueKeysWithValues: configuration.links.map { ($0, configuration.port(of: $0)) })
    addresses = allAddresses.filter { address in
      switch address.meaning {
      case .address(let own): own.specialKind == nil
      case .name: true
      case .invalid: false
      }
    }
    group = configuration.totem.transport == .udp ? MulticastGroup(configuration) : nil
    let entries = (version?.value ?? 0) > 0 ? configuration.projection.entries : []
    contents = entries.indices.reduce(0) { code, index in
      code.mixed(with: entries[index].key.description.code()).mixed(with: entries[index].value.code)
    }
  }

  func port(of address: NodeAddress) -> Int { ports[address.linkNumber] ?? 0 }
}

extension CmapValue {
  /// A hash of the value, which is only comparable within one run of a program.
  fileprivate var code: UInt64 {
    if case .string(let bytes) = self { return bytes.span.code() }
    return UInt64(type.rawValue).mixed(with: unsigned ?? UInt64(truncatingIfNeeded: hashValue))
  }
}

extension NodeAddress {
  /// True if the address means the same machine in every network: it is neither private nor a
  /// short name.
  fileprivate var isOnlyOneEverywhere: Bool {
    switch meaning {
    case .address(let address): !address.isPrivate
    case .name(let name): name.contains(".")
    case .invalid: false
    }
  }
}

extension ClusterTraits {
  struct MulticastGroup: Hashable, Sendable {
    let address: IPOrHostName
    var port: Int

    init?(_ configuration: Configuration) {
      let written = configuration.interfaces[.lowest]?.multicastAddress?.value
      guard
        let address = written ?? configuration.totem.clusterName.map({ Self.made(of: $0.value) })
      else { return nil }
      self.address = IPOrHostName(address)
      port = configuration.port(of: .lowest)
    }

    func moved(by distance: Int) -> MulticastGroup {
      var group = self
      group.port += distance
      return group
    }

    /// Returns the multicast address that the daemon makes from a cluster's name.
    ///
    /// Source: totemconfig.c generate_cluster_id, get_cluster_mcast_addr.
    private static func made(of name: String) -> String {
      let id = name.utf8.reduce(UInt16(0)) {
        $0 &<< 1 &+ UInt16(bitPattern: Int16(Int8(bitPattern: $1)))
      }
      return "239.192.\(id >> 8).\(id % 255)"
    }
  }
}
