extension HazardSubject {
  /// True if the reload can disconnect the members from each other.
  ///
  /// That is so if it takes a link away from them, or changes the encryption.
  package var canSplitCluster: Bool {
    guard hasSeveralMembers else { return false }
    let after = new.nodesByID
    let losesLink = old.nodesByID.contains { id, node in
      guard let kept = after[id] else { return false }
      return node.addresses.keys.contains { kept.addresses[$0] == nil }
    }
    return losesLink || keptLinks.contains(where: replaces) || changesCrypto
  }

  /// True if the cluster has more than one member; without a running cluster, all nodes count.
  var hasSeveralMembers: Bool { (cluster?.joined.count ?? old.nodes.count) > 1 }

  /// True if the cipher, the hash, the model or the key in effect changes.
  var changesCrypto: Bool {
    !CryptoChangedHazard.hazards(of: self).isEmpty
      || !EncryptionSwitchedHazard.hazards(of: self).isEmpty
  }

  /// The watchdog of the machine; nil if there is none, or if the machine is unknown.
  var watchdog: HAWatchdog? { host?.machine?.watchdog }

  /// The time budget of the change under the ``watchdog``.
  var timeBudget: TimeBudget { TimeBudget(from: old, to: new, watchdog: watchdog) }
}

extension HazardRuleSet {
  /// Those of these rules that compare the rollback of a split with a watchdog.
  package var ofSplit: HazardRuleSet { HazardRuleSet(rules.filter(Self.concernsSplit)) }

  /// These rules for a change that has no rollback.
  package var besidesSplit: HazardRuleSet {
    HazardRuleSet(rules.filter { !Self.concernsSplit($0) })
  }

  private static func concernsSplit(_ rule: any HazardRule.Type) -> Bool {
    rule.ids.contains { $0.remedy == .noWatchdog }
  }
}
