enum DuplicateKeyRule: Rule {
  static let ids: [RuleID] = ["duplicate-key"]
  static let refusingIDs = ids
  static let repair = RuleRepair.keepsMap
  static let explanation = RuleExplanation(
    finds: "A key that appears twice in a section with different values, or in two sections of one "
      + "name that the daemon merges.",
    why: "Only one value takes effect: the last one, or the first one in a logger_subsys section. "
      + "Other tools may use the other value; crmsh uses the first.",
    example: ExampleBuilder.totem("token: 3000", "token: 5000"),
    fix: "Remove the overridden line, or the other line if that has the wrong value.",
    source: "coroparse.c main_config_parser_cb, logger_subsys_items")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.hasRepeatedKeys else { return [] }
    let document = subject.document
    let grownTogether = Set(SectionsSharingBraces.all(in: subject).map(\.section))
    let keys = subject.keys.filter { $0.path != "uidgid" && !grownTogether.contains($0.section) }
    let names = keys.filter { $0.path == "logging.logger_subsys" && $0.name == "subsys" }
    let subsystems = Dictionary(names.map { ($0.section, document[$0.valueRange]) }) { $1 }
    let places = keys.map { KeyIdentity($0, subsystem: subsystems[$0.section]) }
    let counted = Dictionary(zip(places, keys)) { first, last in
      first.section == last.section && isReadBackwards(first) ? first : last
    }
    let pairs = zip(places, keys).compactMap { place, key in
      counted[place].map { (lost: key, counted: $0) }
    }.filter { document[$0.lost.valueRange] != document[$0.counted.valueRange] }
    if pairs.isEmpty { return [] }
    let refused = Set(
      RuleSet.daemonOnly.check(subject).compactMap { document.lineIndex(at: $0.range.lowerBound) })
    return pairs.map { finding($0, isGood: !refused.contains($0.counted.line), subject) }
  }

  /// The identity of a key: only one of the lines that share it counts.
  private struct KeyIdentity: Hashable {
    /// The index of the section; nil for sections that the daemon merges.
    let section: Int?

    /// The log subsystem that the section is about; nil for sections of other kinds.
    let subsystem: ArraySlice<UInt8>?

    let path: String
    let name: String

    init(_ key: KeyInSection, subsystem: ArraySlice<UInt8>?) {
      let isMerged = subsystem != nil || key.home.isMerged
      section = isMerged ? nil : key.section
      self.subsystem = subsystem
      path = key.path
      name = key.name
    }
  }

  private static func isReadBackwards(_ key: KeyInSection) -> Bool {
    ["logging.logger_subsys", "logging.logging_daemon"].contains(key.path)
      && key.name != "subsys" && key.name != "name"
  }

  /// Returns the finding about a line that does not count.
  ///
  /// There is no repair if the daemon refuses the line that counts: the lost line is then surely
  /// the one that was meant.
  private static func finding(
    _ pair: (lost: KeyInSection, counted: KeyInSection), isGood: Bool, _ subject: RuleSubject
  ) -> Diagnostic {
    let fixIts = subject.removingLines(
      [pair.lost.line], changesMap: false, "remove the overridden line")
    let name = subject.secrets.redacted(pair.lost.name)
    return finding(
      at: pair.lost.valueRange,
      "this value of \"\(name)\" is overridden by another line with the same key",
      notes: [Diagnostic.Note(at: pair.counted.valueRange, "this value takes effect")],
      fixIts: isGood ? fixIts : [])
  }
}
