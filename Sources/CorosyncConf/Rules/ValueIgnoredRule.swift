enum ValueIgnoredRule: Rule {
  static let ids: [RuleID] = ["value-ignored"]
  static let refusingIDs = ids
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "An invalid value that corosync or libknet ignores, replaces with the default, or "
      + "misinterprets. For example, secauth: yes means off.",
    why: "corosync starts, but does not behave as the file says. At most it logs a message.",
    example: ExampleBuilder.totem("block_unlisted_ips: off"),
    fix: "Use one of the values that \"corosync-edit explain\" lists for the key.",
    source: "totemconfig.c totem_volatile_config_set_boolean_value; libknet")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.marks.contains(.ignoring) else { return [] }
    return subject.keys.compactMap { key in
      guard let known = key.ownEntry else { return nil }
      let ignoring = known.constraints.filter {
        $0.otherwise.isIgnored && $0.holds(in: subject.release)
      }
      if ignoring.isEmpty { return nil }
      let value = subject.document.text(key.valueRange)
      let broken = ignoring.first { $0.values.contains(value) == false }
      guard let constraint = broken else { return nil }
      guard known.isUsed(by: subject.transport ?? .knet), !isJudged(known, value, subject) else {
        return nil
      }
      let values = constraint.values
      let consequence = consequence(constraint.otherwise, known, value)
      return finding(
        at: key.valueRange,
        "value \"\(redacted(value))\" of \"\(redacted(key.name))\" \(consequence); "
          + advice(values),
        fixIts: fixIts(value, values, key, subject))
    }
  }

  /// Returns true if another rule reports the value, or if the value is 0 and means the default.
  private static func isJudged(_ key: CatalogueKey, _ value: String, _ subject: RuleSubject) -> Bool
  {
    if let number = UInt64(value), number == 0, key.zeroMeansDefault { return true }
    if key.name == "knet_pong_count", let count = UInt32(value), count % 256 == 0 {
      return subject.release >= Release(3, 1, 8)
    }
    let stored = ValueSet(storedAs: key.type(in: subject.release))
    return stored.contains(value) == false
  }

  private static func consequence(
    _ outcome: CatalogueKey.Outcome, _ key: CatalogueKey, _ value: String
  ) -> String {
    // libknet keeps eight bits of the number, and refuses it only if they are all 0.
    if key.name == "knet_pong_count", let count = UInt32(value), count % 256 != 0 {
      return "is treated as \"\(count % 256)\""
    }
    return switch outcome {
    case .countsAs(let word): "is treated as \"\(word)\""
    case .refusedByLibknet: "is refused by libknet, which is only logged"
    case .dropped: "is silently ignored"
    default: "is ignored, and the default is used"
    }
  }

  private static func advice(_ values: ValueSet) -> String {
    switch values {
    case .number(let min, let max): "use a number from \(min) to \(max)"
    case .words(let words, _): "use one of \(quoted(words))"
    case .text(let min, let max): "use \(min) to \(max) bytes"
    default: "use a different value"
    }
  }

  /// Returns a repair for an on/off value in a spelling that the key doesn't accept, such as
  /// `true`.
  private static func fixIts(
    _ value: String, _ values: ValueSet, _ key: KeyInSection, _ subject: RuleSubject
  ) -> [Diagnostic.FixIt] {
    guard let word = OnOffWord(value)?.spelling(in: values.words), !key.valueRange.isEmpty else {
      return []
    }
    return subject.replacing(key.valueRange, with: word)
  }
}

extension CatalogueKey.Outcome {
  /// True if corosync starts, but does something else than the value says.
  var isIgnored: Bool {
    switch self {
    case .dropped, .replacedByDefault, .replacedByDefaultWithWarning, .countsAs, .refusedByLibknet:
      true
    default: false
    }
  }
}

extension CatalogueKey {
  /// Returns true if corosync ignores the value in at least one release.
  func ignores(_ value: String) -> Bool {
    constraints.contains { $0.otherwise.isIgnored && $0.values.contains(value) == false }
  }
}
