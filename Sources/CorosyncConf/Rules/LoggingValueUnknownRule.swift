enum LoggingValueUnknownRule: Rule {
  static let ids: [RuleID] = ["logging-value-unknown"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A value in logging or logger_subsys that the key does not accept, or an empty log file "
      + "name.",
    why: "corosync does not start. A reload silently skips all logging settings from that point "
      + "on.",
    example: ExampleBuilder.tail("logging {", "  fileline: yes", "}"),
    fix: "Use a valid value. Some keys accept only \"on\" and \"off\", others also \"yes\" and "
      + "\"no\".",
    source: "logconfig.c corosync_main_config_set")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    findings(in: "logging", prefix: "logging.", subject)
      + subject.logSubsystems.filter(\.isReachable).flatMap {
        findings(in: "logging.logger_subsys", prefix: "logging.logger_subsys.\($0.name).", subject)
      }
  }

  /// Returns the findings about the keys of a section, whose names in the map start with `prefix`.
  private static func findings(
    in section: String, prefix: String, _ subject: RuleSubject
  ) -> [Diagnostic] {
    let home = SectionPathWithFacts.named(section)
    return subject.projection.entries(prefix: prefix).compactMap { entry in
      let name = entry.key.description.utf8
      let key = home?.key(name.span.extracting(droppingFirst: prefix.utf8.count))
      // `subsys` names the section, and is no setting.
      guard let key, key.name != "subsys" else { return nil }
      return problem(entry, key, subject)
    }
  }

  private static func problem(
    _ entry: Projection.Entry, _ key: CatalogueKey, _ subject: RuleSubject
  ) -> Diagnostic? {
    guard let bytes = entry.value.stringBytes else { return nil }
    let value = String(decoding: bytes, as: UTF8.self)
    guard let constraint = key.constraint(.refusedAtStart, brokenBy: value, in: subject.release)
    else { return nil }
    let words = constraint.values.words
    // The only such key without a list of words is `logfile`, which refuses only an empty path.
    if words.isEmpty {
      return finding(at: entry.origin.range, "\(key.name) is empty; set it to a path")
    }
    return finding(
      at: entry.origin.range,
      "value \"\(redacted(value))\" of \"\(key.name)\" is not one of \(quoted(words))",
      fixIts: fixIts(value, words, entry.origin.range, subject))
  }

  private static func fixIts(
    _ value: String, _ words: [String], _ range: Range<Int>, _ subject: RuleSubject
  ) -> [Diagnostic.FixIt] {
    // Another spelling of on or off is certainly meant; a similar word is only a guess.
    let meant = OnOffWord(value)?.spelling(in: words)
    let word = meant ?? Catalogue.nearest(to: value, in: words).first
    guard let word, !range.isEmpty else { return [] }
    return subject.replacing(range, with: word, isSafe: meant != nil)
  }
}

/// The name of a log subsystem, as the daemon finds it in its map.
struct SubsystemNameInCmap {
  let name: String

  /// The range of the value of `subsys`.
  let range: Range<Int>

  /// True if the daemon finds the settings; it does not if the name is empty or has a dot.
  let isReachable: Bool

  /// Returns the subsystems of a configuration, in the order of the map.
  static func names(in projection: Projection) -> [SubsystemNameInCmap] {
    let prefix = "logging.logger_subsys."
    return projection.entries(prefix: prefix).compactMap { entry in
      let key = entry.key.description
      guard key.hasSuffix(".subsys") else { return nil }
      let rest = key.utf8.dropFirst(prefix.utf8.count)
      let name = String(decoding: rest.dropLast(".subsys".utf8.count), as: UTF8.self)
      return SubsystemNameInCmap(
        name: name, range: entry.origin.range, isReachable: !name.isEmpty && !name.contains("."))
    }
  }
}

/// A word for on or off, in any spelling that people use.
package enum OnOffWord {
  case on, off

  package init?(_ text: String) {
    switch text.lowercased() {
    case "on", "yes", "true", "1", "enabled", "enable": self = .on
    case "off", "no", "false", "0", "disabled", "disable": self = .off
    default: return nil
    }
  }

  /// Returns the spelling that a key accepts; nil if it accepts none.
  func spelling(in words: [String]) -> String? {
    let spellings = self == .on ? ["yes", "on", "1"] : ["no", "off", "0"]
    return spellings.first(where: words.contains)
  }
}
