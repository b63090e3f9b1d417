/// Checks that compare files with each other, each of which may be valid by itself.
package enum CrossFileRules {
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
      + "contents, apart from bindnetaddr. Nodes that load them join each other unnoticed, and "
      + "differing timers or keys cause undefined behaviour. With --base, it is an error if copies "
      + "that were equal now differ, whatever their versions.",
  ]

  /// The names of the findings.
  package static let ids = explanations.map(\.key)

  /// Returns the explanation of a finding's name; nil for a name that is not in ``ids``.
  package static func explanation(of id: RuleID) -> String? {
    explanations.first { $0.key == id }?.value
  }

  /// Returns the findings about the files of several clusters, by file and position.
  ///
  /// Files with the same cluster name and a common address count as copies of one cluster's file.
  /// Takes time linear in all files, except for sorting.
  package static func check(_ clusters: [ClusterTraits]) -> [CrossFileFinding] {
    guard clusters.count > 1 else { return [] }
    let files = clusters.indices.map { FileWithTraits(file: $0, traits: clusters[$0]) }
    let ofChange = findingsAboutDivergedCopies(files)
    let diverged = Set(ofChange.flatMap { [$0.file, $0.otherFile] })
    let ofNames = nameFindings(files).filter { !diverged.contains($0.file) }
    let findings = ofChange + ofNames + addressFindings(files) + multicastFindings(files)
    func order(_ finding: CrossFileFinding) -> (file: Int, offset: Int, rule: String) {
      (finding.file, finding.diagnostic.range.lowerBound, finding.diagnostic.rule.rawValue)
    }
    return findings.sorted { order($0) < order($1) }
  }

  private struct FileWithTraits {
    /// The index among the checked files.
    let file: Int
    let traits: ClusterTraits

    var label: String {
      traits.name.isEmpty ? "a cluster without a name" : "cluster \"\(redacted(traits.name))\""
    }

    /// Returns true if both files are of one cluster: they have its name and a common address.
    func isCopy(of other: FileWithTraits) -> Bool {
      traits.name == other.traits.name
        && !traits.identities.isDisjoint(with: other.traits.identities)
    }

    /// Returns false if both the names and all addresses differ, as those of two clusters do.
    func mayBeCopy(of other: FileWithTraits) -> Bool {
      traits.name == other.traits.name
        || !traits.identities.isDisjoint(with: other.traits.identities)
    }

    var placeOfVersion: Range<Int> { traits.version?.range ?? traits.nameRange }

    /// Returns true if each cluster has an address that the other one lacks.
    ///
    /// Otherwise both may use the same addressing scheme in separate networks.
    func isApart(from other: FileWithTraits) -> Bool {
      !traits.identities.isSubset(of: other.traits.identities)
        && !other.traits.identities.isSubset(of: traits.identities)
    }
  }

  /// A cluster that has an address, with the place of the address in its file.
  private struct AddressOwner {
    let cluster: FileWithTraits
    let address: NodeAddress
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
  private static func nameFindings(_ clusters: [FileWithTraits]) -> [CrossFileFinding] {
    var clustersByName: [String: [FileWithTraits]] = [:]
    return clusters.compactMap { cluster in
      guard !cluster.traits.name.isEmpty else { return nil }
      let earlier = clustersByName[cluster.traits.name] ?? []
      if let original = earlier.first(where: { $0.isCopy(of: cluster) }) {
        return findingIfCopiesDiffer(cluster, original)
      }
      // Only a few clusters with each name are remembered, so that the search stays linear.
      if earlier.count < 8 { clustersByName[cluster.traits.name, default: []].append(cluster) }
      guard let other = earlier.first else { return nil }
      return finding(
        "cluster-name-shared", cluster, at: cluster.traits.nameRange,
        "cluster name \"\(redacted(cluster.traits.name))\" is also used by a cluster with "
          + "different nodes",
        other, at: other.traits.nameRange)
    }
  }

  private static func findingIfCopiesDiffer(_ copy: FileWithTraits, _ original: FileWithTraits)
    -> CrossFileFinding?
  {
    let version = copy.traits.version?.value ?? 0
    guard version == original.traits.version?.value ?? 0,
      copy.traits.contents != original.traits.contents
    else { return nil }
    guard version > 0 else {
      let isNew = [copy, original].contains { $0.traits.base == .missing }
      return isNew ? findingAboutChange(of: copy, from: original, "one of them is new") : nil
    }
    return finding(
      "copies-differ", copy, at: copy.placeOfVersion,
      "another file of this cluster also has config_version \(version), but different contents",
      original, at: original.placeOfVersion)
  }

  /// Returns findings about the files that were equal before a change, and are not any longer.
  private static func findingsAboutDivergedCopies(_ files: [FileWithTraits]) -> [CrossFileFinding] {
    let formerCopies = Dictionary(grouping: files, by: \.traits.base)
    return formerCopies.flatMap { base, copies -> [CrossFileFinding] in
      guard case .contents(let former) = base, let first = copies.first else { return [] }
      // The findings are shown in the files that have changed.
      let original = copies.first { $0.traits.contents == former } ?? first
      return copies.filter { $0.traits.contents != original.traits.contents }
        .filter { $0.mayBeCopy(of: original) }
        .map { findingAboutChange(of: $0, from: original, "they were equal before the change") }
    }
  }

  private static func findingAboutChange(
    of copy: FileWithTraits, from original: FileWithTraits, _ reason: String
  ) -> CrossFileFinding {
    let message =
      "this file differs from another copy for the same cluster, and \(reason); give all hosts "
      + "the same settings"
    return CrossFileFinding(
      file: copy.file,
      diagnostic: Diagnostic("copies-differ", .error, at: copy.placeOfVersion, message),
      otherFile: original.file,
      otherPlace: Diagnostic.Note(at: original.placeOfVersion, "the other copy"))
  }

  /// Returns findings about clusters with an address of an earlier cluster, one for each pair.
  private static func addressFindings(_ clusters: [FileWithTraits]) -> [CrossFileFinding] {
    let owners = ownersOfRepeatedAddresses(clusters)
    if owners.isEmpty { return [] }
    var findings: [CrossFileFinding] = []
    for cluster in clusters {
      var reportedFiles: Set<Int> = []
      for address in cluster.traits.addresses {
        guard let known = owners[address.meaning],
          let owner = rival(of: cluster, for: address, among: known)
        else { continue }
        guard reportedFiles.insert(owner.cluster.file).inserted else { continue }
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

  /// Returns the earlier cluster whose use of an address is a conflict; nil if there is none.
  private static func rival(
    of cluster: FileWithTraits, for address: NodeAddress, among owners: [AddressOwner]
  ) -> AddressOwner? {
    guard owners.count > 1, let first = owners.first else { return nil }
    guard first.cluster.file < cluster.file, !cluster.isCopy(of: first.cluster) else { return nil }
    if address.isGloballyUnique { return first }
    // A private address that more than two clusters have is reused in separate networks.
    let mayShareNetwork = owners.count == 2 && cluster.isApart(from: first.cluster)
    return mayShareNetwork ? first : nil
  }

  /// Returns the first three clusters with each repeated address; copies of one file count once.
  ///
  /// Three are enough to tell whether exactly two clusters have an address.
  private static func ownersOfRepeatedAddresses(
    _ clusters: [FileWithTraits]
  ) -> [IPOrHostName: [AddressOwner]] {
    let repeated = repeatedHashes(clusters)
    if repeated.isEmpty { return [:] }
    var owners: [IPOrHostName: [AddressOwner]] = [:]
    for cluster in clusters {
      for address in cluster.traits.addresses where repeated.contains(address.code ?? 0) {
        let known = owners[address.meaning] ?? []
        let isKnown = known.contains { owner in
          owner.cluster.file == cluster.file || cluster.isCopy(of: owner.cluster)
        }
        if known.count < 3, !isKnown {
          let owner = AddressOwner(cluster: cluster, address: address)
          owners[address.meaning, default: []].append(owner)
        }
      }
    }
    return owners
  }

  /// Returns the hashes that several addresses have; 0 stands for addresses without a hash.
  ///
  /// Most addresses are unique, and sorting hashes is cheaper than a dictionary of them all.
  private static func repeatedHashes(_ clusters: [FileWithTraits]) -> Set<UInt64> {
    let hashes = clusters.flatMap { cluster in cluster.traits.addresses.map { $0.code ?? 0 } }
      .sorted()
    var repeated: Set<UInt64> = []
    for (hash, next) in zip(hashes, hashes.dropFirst()) where hash == next { repeated.insert(hash) }
    return repeated
  }

  /// Returns findings about multicast clusters that receive each other's packets.
  private static func multicastFindings(_ clusters: [FileWithTraits]) -> [CrossFileFinding] {
    var firstUser: [ClusterTraits.MulticastGroup: FileWithTraits] = [:]
    return clusters.compactMap { cluster in
      guard let own = cluster.traits.group else { return nil }
      // udp also uses the port below `mcastport`, so adjacent ports collide too.
      let colliding = [own, own.moved(by: 1), own.moved(by: -1)]
      let other = colliding.lazy.compactMap { firstUser[$0] }.first
      if firstUser[own] == nil { firstUser[own] = cluster }
      guard let other, !cluster.isCopy(of: other) else { return nil }
      return finding(
        "multicast-shared", cluster, at: cluster.traits.nameRange,
        "\(other.label) uses the same multicast address with the same or an adjacent port "
          + "(\(own.port))", other, at: other.traits.nameRange)
    }
  }
}

/// A finding about two files: of different clusters that share something, or copies that differ.
package struct CrossFileFinding: Sendable, Hashable {
  /// The index of the file that ``diagnostic`` is about.
  package let file: Int

  /// The finding, with a position in that file.
  package let diagnostic: Diagnostic

  /// The index of the other file.
  package let otherFile: Int

  /// The place in the other file.
  package let otherPlace: Diagnostic.Note
}

extension NodeAddress {
  /// True if the address means the same machine in every network: it is neither private nor a
  /// short name.
  fileprivate var isGloballyUnique: Bool {
    switch meaning {
    case .address(let address): !address.isPrivate
    case .name(let name): name.contains(".")
    case .invalid: false
    }
  }
}
