/// A warning that the change adds, and that its rule lists in ``Rule/refusingIDs``.
///
/// The hazard has the name of the warning. Findings are counted by rule and key, not compared by
/// message, so a mistake that the old file has too refuses nothing, even if its numbers change.
/// But a mistake in a value that the change sets refuses, unless that value has become better.
enum AddedMistakeHazard: HazardRule {
  static let ids = RuleSet.standard.rules.flatMap { $0.refusingIDs }

  fileprivate static let names = Set(ids)
  private static let rules = RuleSet.standard.only(names)

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let new = RuleSubject(subject.new, base: subject.old, options: subject.options)
    // Most files have no such finding, and then need neither the other rules nor the old file.
    guard rules.check(new).contains(where: { $0.rule.isAddedMistake }) else { return [] }
    let found = mistakes(in: new)
    let old = RuleSubject(subject.old, options: subject.options)
    let improved = Set(found.map(\.rule)).filter { isImproved($0, from: old, to: new) }
    let knownByKind = Dictionary(grouping: mistakes(in: old)) {
      Kind(of: $0, in: subject.old.document, withValue: !improved.contains($0.rule))
    }
    let foundByKind = Dictionary(grouping: found) {
      Kind(of: $0, in: subject.new.document, withValue: !improved.contains($0.rule))
    }
    let added = foundByKind.flatMap { kind, findings -> [Diagnostic] in
      let known = knownByKind[kind] ?? []
      return findings.count > known.count ? findings.separated(known: known).new : []
    }.sortedByPosition()
    return withoutEffectsOfRemoval(added, subject).map(hazard(about:))
  }

  /// A rule, and the name of the key or section that its finding is about.
  private struct Kind: Hashable {
    let rule: RuleID
    let name: ArraySlice<UInt8>?

    /// The value, if the finding is about that and it counts.
    let value: ArraySlice<UInt8>?

    init(of finding: Diagnostic, in document: Document, withValue: Bool) {
      let line = document.lineIndex(at: finding.range.lowerBound).map { document.lines[$0] }
      rule = finding.rule
      name = line.map { document[$0.name] }
      value = withValue && line?.value == finding.range ? document[finding.range] : nil
    }
  }

  /// True if a rule can rank harmful values, and those of the new file are less harmful.
  private static func isImproved(_ id: RuleID, from old: RuleSubject, to new: RuleSubject) -> Bool {
    guard let rule = RuleSet.rule(id) as? any RanksHarm.Type else { return false }
    return rule.harm(in: new) < rule.harm(in: old)
  }

  /// Returns the refusing warnings as `lint` reports them, without those that follow from others.
  private static func mistakes(in subject: RuleSubject) -> [Diagnostic] {
    RuleSet.standard.check(subject).filter { $0.rule.isAddedMistake && $0.severity == .warning }
  }

  /// The mistakes that the removal of a node can bring about in other lines.
  ///
  /// Fewer nodes shorten the token timeout, for example. But a lost node must remain removable.
  private static let followingFromRemoval: Set = [
    TokenLowRule.id, PingTimeoutLowRule.id, SlowFailoverRule.id, TieBreakerNodeRule.id,
    DeviceVotesAndAlgorithmRule.id, LinkAddressesSwappedRule.id,
  ]

  /// If the change removes nodes, drops such findings about lines that it leaves alone.
  private static func withoutEffectsOfRemoval(_ findings: [Diagnostic], _ subject: HazardSubject)
    -> [Diagnostic]
  {
    if findings.isEmpty || subject.removedNodes.isEmpty { return findings }
    let old = subject.old.document
    let new = subject.new.document
    let oldLines = Set(old.lines.map { old[$0.range] })
    return findings.filter { finding in
      guard followingFromRemoval.contains(finding.rule),
        let index = new.lineIndex(at: finding.range.lowerBound)
      else { return true }
      return !oldLines.contains(new[new.lines[index].range])
    }
  }

  private static func hazard(about finding: Diagnostic) -> Hazard {
    let explanation = RuleSet.rule(finding.rule)?.explanation(of: finding.rule)
    var hazard = Hazard(
      finding.rule, kind, finding.message, advice: explanation?.advice ?? "", at: finding.range)
    hazard.risk = explanation?.why ?? ""
    return hazard
  }
}

extension RuleID {
  /// True for the name of a warning for which a change that adds one is refused.
  package var isAddedMistake: Bool { AddedMistakeHazard.names.contains(self) }
}

extension RuleExplanation {
  /// The ``fix``, which is one sentence in the imperative, as a clause.
  fileprivate var advice: String { fix.prefix(1).lowercased() + fix.dropFirst().dropLast() }
}

extension [Hazard] {
  /// These hazards without the added mistakes at whose place another hazard names the harm.
  var withoutRepeatedMistakes: [Hazard] {
    // A hazard with a remedy can be avoided, and the mistake would then go unnoticed.
    let lasting = filter { $0.kind == .accepted && $0.remedy == nil && !$0.id.isAddedMistake }
    let places = Set(lasting.map(\.range))
    return filter { !$0.id.isAddedMistake || !places.contains($0.range) }
  }
}
