import CorosyncConf

/// Compares a file with ``ObservedSettings``, and finds the keys that a refused reload has deleted.
struct KeyRecovery {
  /// Keys that a file needs in order to agree with the daemon.
  struct Correction {
    var values: [CmapKey: String]

    /// The setting for which the ``values`` only stand in; nil if they are what the daemon uses.
    var missing: MissingSetting?

    init(_ values: [CmapKey: String], standingFor missing: MissingSetting? = nil) {
      self.values = values
      self.missing = missing
    }

    init(_ key: CmapKey, _ value: some CustomStringConvertible) {
      self.init([key: value.description])
    }
  }

  typealias Comparison = @Sendable (KeyRecovery) -> [Correction]

  /// The comparisons in their order: later settings have defaults that depend on earlier ones.
  static let comparisons: [Comparison] = [
    \.basics, \.nodes, \.links, \.encryption, \.token, \.retransmits, \.retransmitTimeout,
    \.otherTotemSettings, \.quorumOptions, \.waitForAll, \.device, \.deviceVotes, \.expectedVotes,
  ]

  let file: Configuration
  let observed: ObservedSettings

  /// The daemon's map.
  ///
  /// A key that it still has needs no recovery, even if it waits for a restart.
  let map: [CmapKey: CmapValue]

  /// True if the daemon is seen to use a value that the file lacks or has differently.
  var findsContradiction: Bool { Self.comparisons.contains { !corrections(by: $0).isEmpty } }

  /// Returns the corrections of a comparison, without the keys that the map has.
  func corrections(by comparison: Comparison) -> [Correction] {
    comparison(self).compactMap { correction in
      let deleted = correction.values.filter { map[$0.key] == nil }
      return deleted.isEmpty ? nil : Correction(deleted, standingFor: correction.missing)
    }
  }

  private var basics: [Correction] {
    var corrections: [Correction] = []
    if file.totem.version == nil { corrections.append(Correction("totem.version", 2)) }
    if let name = observed.clusterName, file.totem.clusterName == nil {
      corrections.append(Correction("totem.cluster_name", name))
    }
    if observed.usesKnet == false, file.totem.transport == .knet {
      corrections.append(Correction(["totem.transport": "udpu"], standingFor: .transport))
    }
    if observed.quorum != nil, file.quorum.provider == nil {
      corrections.append(Correction("quorum.provider", "corosync_votequorum"))
    }
    return corrections
  }

  private var encryption: [Correction] {
    guard let protection = observed.protection else { return [] }
    let crypto = file.totem.crypto
    var corrections: [Correction] = []
    // The parser drops any other text than the name of a cipher or a hash.
    var standIns: [CmapKey: String] = [:]
    if let hash = protection.hash {
      if hash != crypto.effectiveHash { corrections.append(Correction("totem.crypto_hash", hash)) }
    } else if crypto.effectiveHash == "none" {
      standIns["totem.crypto_hash"] = "sha256"
    }
    switch (protection.hasCipher, crypto.effectiveCipher != "none") {
    case (true, false): standIns["totem.crypto_cipher"] = "aes256"
    case (false, true): corrections.append(Correction("totem.crypto_cipher", "none"))
    case (true, true), (false, false): break
    }
    let missing: MissingSetting = protection.hash == nil ? .encryption : .cipher
    return corrections + [Correction(standIns, standingFor: missing)]
  }
}
