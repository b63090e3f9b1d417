enum RetiredKeyRule: Rule {
  static let ids: [RuleID] = ["retired-key"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A key from corosync 1.x or 2.x that has been removed, has been superseded, or never "
      + "worked.",
    why: "Most of these keys have no effect any more, or never had one. Some still work, with a "
      + "warning in the log.",
    example: ExampleBuilder.totem("rrp_mode: passive"),
    fix: "Use the key that the message names, or remove the key.",
    source: "corosync.conf(5) of the releases")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.marks.contains(.retired) else { return [] }
    lazy var places = KeyNameClashIndex(subject)
    return subject.keys.compactMap { key in
      guard let known = key.ownEntry, let retirement = known.retirement else { return nil }
      if let since = retirement.since, since > subject.release { return nil }
      // A retired section has one finding for all its keys.
      let isInRetiredSection = key.home.known?.isLegacy == true
      guard !isInRetiredSection, isWorthSaying(known, key, subject) else { return nil }
      let what =
        switch retirement.kind {
        case .deprecated: "deprecated"
        case .removed: "obsolete"
        case .defective: "ineffective"
        }
      let use = retirement.replacement.map { "; use \"\($0)\"" } ?? "; remove it"
      let warning = known.name == "rrp_mode" ? "; \(DLMState.rrpModeWarning)" : ""
      return finding(
        at: key.nameRange,
        "key \"\(redacted(key.name))\" is \(what) (\(retirement.explanation))\(use)\(warning)",
        fixIts: fixIts(retirement, known, key, places, subject))
    }
  }

  /// Returns false if the value only switches off something that no longer exists, or if another
  /// rule reports the key.
  private static func isWorthSaying(
    _ known: CatalogueKey, _ key: KeyInSection, _ subject: RuleSubject
  ) -> Bool {
    let value = subject.document.text(key.valueRange)
    // Other rules report these keys.
    if ["expected_votes_tracking", "memberaddr"].contains(known.name) { return false }
    return !(known.retirement?.kind == .removed && ["none", "0", "off"].contains(value))
  }

  /// Returns a repair that renames the key to its successor, or else removes the key.
  ///
  /// A key is renamed if the successor accepts the value in the same sense and is not set already.
  /// A `ringnumber` that can't be renamed gets no repair unless the section has a `linknumber`.
  private static func fixIts(
    _ retirement: CatalogueKey.Retirement, _ known: CatalogueKey, _ key: KeyInSection,
    _ places: KeyNameClashIndex, _ subject: RuleSubject
  ) -> [Diagnostic.FixIt] {
    let name = retirement.replacement?.split(separator: ".").last.map(String.init)
    if retirement.kind == .deprecated, known.section.hasPrefix("logging"), let name,
      !places.has(name, besides: key)
    {
      return subject.replacing(
        key.nameRange, with: name, isSafe: true, "rename the key to \"\(name)\"")
    }
    if let name, saysTheSame(known, key, subject), !places.has(name, besides: key),
      let renaming = subject.renaming(key, to: name)
    {
      return renaming
    }
    // Without any number, the section would be about link 0.
    if known.name == "ringnumber", !places.has("linknumber", besides: key) { return [] }
    return subject.removingLines([key.line])
  }

  /// Returns true if a key that nothing reads can be renamed to its successor, with the same value.
  private static func saysTheSame(
    _ known: CatalogueKey, _ key: KeyInSection, _ subject: RuleSubject
  ) -> Bool {
    switch known.name {
    case "retransmits_before_loss", "fail_to_recv_const": return true
    case "ringnumber":
      // If any node has an address, the daemon refuses settings for a link on which no node has
      // one.
      let link = UInt8(subject.document.text(key.valueRange)).map(LinkNumber.init(rawValue:))
      let links = subject.configuration.links
      return links.isEmpty || links.contains { $0 == link }
    default: return false
    }
  }
}
