public import CorosyncConf

/// The explanation of a rule, of keys, or of messages in a log.
public enum Explanation: Sendable {
  /// A rule of `lint`.
  case rule(RuleDescription)
  /// All keys with one name, or all keys of a section; at least one.
  case keys([KeyExplanation])
  /// The messages that a line of a log may contain, the best match first; at least one.
  case messages([DaemonMessage])

  /// Finds the explanation of a text; nil for an unknown text.
  public init?(_ text: String, release: Release = .newest) {
    let text = String(text.trimming(" \t\n".contains))
    if let rule = RuleDescription(RuleID(rawValue: text)) {
      self = .rule(rule)
      return
    }
    let keys = Self.keys(text)
    if !keys.isEmpty {
      self = .keys(keys.map { KeyExplanation($0, in: release) })
      return
    }
    let messages = DaemonMessage.find(text)
    if !messages.isEmpty {
      self = .messages(Array(messages.prefix(3)))
      return
    }
    // A line from the file: the key is before the colon, and the section before the brace.
    let name = text.prefix { $0 != ":" && $0 != "{" }
    guard name.utf8.count < text.utf8.count, let inner = Explanation(String(name), release: release)
    else { return nil }
    self = inner
  }

  /// Returns names that a text was probably meant to be, the best one first; may be empty.
  public static func nearest(to text: String) -> [String] {
    let names = Catalogue.keys.lazy.flatMap { [$0.name, $0.fullName] }
    return (LintRules.nearest(to: text) + Catalogue.nearest(to: text, in: names))
      .filter { !$0.hasSuffix("*") }.uniqued()
  }

  /// Returns the keys that a text names.
  ///
  /// The text may be the path of one key, the path of a section (for all its keys), or a bare name
  /// (for the keys of that name in any section). The last part of a section's path is enough.
  private static func keys(_ text: String) -> [CatalogueKey] {
    guard let path = try? ConfigurationPath(parsing: text) else { return [] }
    if let key = Catalogue.key(at: path), !key.isWildcard { return [key] }
    if let section = Catalogue.section(path.names), !section.keys.isEmpty { return section.keys }
    guard path.parent == nil else { return [] }
    let alike = Catalogue.sections.compactMap { section in
      Catalogue.key(path.last.name, inSection: section.name).flatMap { $0.isWildcard ? nil : $0 }
    }
    guard alike.isEmpty else { return alike }
    return Catalogue.sections.filter { $0.name.hasSuffix(".\(path.last.name)") }.flatMap(\.keys)
  }
}

/// The description of a rule, as text or JSON.
public struct RuleDescription: Sendable, Encodable {
  /// The name of the rule.
  public let rule: String

  /// The severity of the findings, the higher one if they differ: `error` or `warning`.
  public let severity: String?

  /// The stage at which the daemon refuses the file: `parse`, `test`, `start` or `reload`; nil if
  /// the daemon accepts the file.
  public let daemon: String?
  /// The problem that the rule finds: one sentence.
  public let finds: String
  /// The consequences of the problem; nil if the finding needs no more explanation.
  public let why: String?
  /// A complete configuration with the problem; nil if there is none.
  public let example: String?
  /// How to correct the problem; nil if the finding's message already says how.
  public let fix: String?

  /// The effect of repairs by `--fix` on what the daemon loads: `none` if there is no repair,
  /// otherwise `keeps` or `changes`.
  public let repair: String
  /// The source of the fact; nil for findings that only this program defines.
  public let source: String?

  /// Creates the description of a rule; nil if no rule has this name.
  public init?(_ id: RuleID) {
    rule = id.rawValue
    if let found = RuleSet.rule(id) {
      let explanation = found.explanation(of: id)
      severity = found.severity.rawValue
      daemon = found.stage.daemonField
      finds = explanation.finds
      why = explanation.why
      example = explanation.example
      fix = explanation.fix
      source = explanation.source
      repair = (RuleSet.repair(of: id) ?? .byHand).rawValue
    } else if id == OldReleaseFileCheck.id {
      let explanation = RuleExplanation.oldReleaseFile
      severity = "error"
      finds = explanation.finds
      why = explanation.why
      example = explanation.example
      fix = explanation.fix
      daemon = nil
      source = explanation.source
      repair = RuleRepair.changesMap.rawValue
    } else if id == LintRequirement.id {
      severity = "error"
      finds = "An effective value that violates a \"require:\" line of the settings file."
      why = "Your team requires it in .corosync-edit. corosync itself accepts the file."
      fix = "Use a value that meets the requirement, or suppress the finding with a reason."
      daemon = nil
      example = nil
      source = nil
      repair = RuleRepair.byHand.rawValue
    } else if id == LintRules.unusedSuppression {
      severity = "warning"
      finds = "A comment \"# corosync-edit: ignore RULE reason\" that suppresses nothing."
      why =
        "The problem has been fixed, the comment is on the wrong line, or it names an unknown "
        + "rule. It could hide the next problem of that kind."
      fix = "Remove the comment, or put it right above the line of the finding."
      daemon = nil
      example = nil
      source = nil
      repair = RuleRepair.keepsMap.rawValue
    } else if let change = LintHazardDescription[id] {
      severity = change.severity.rawValue
      finds = change.finds
      fix = change.fix
      daemon = nil
      why = nil
      example = nil
      source = nil
      repair = RuleRepair.byHand.rawValue
    } else if let text = CrossFileRules.explanation(of: id) {
      severity = "warning"
      finds = text
      daemon = nil
      why = nil
      example = nil
      fix = nil
      source = nil
      repair = RuleRepair.byHand.rawValue
    } else {
      return nil
    }
  }

  /// The descriptions of all rules, in their order.
  public static var all: [RuleDescription] { LintRules.ids.compactMap { RuleDescription($0) } }

  /// True if `--fix` repairs the fault of the example without `--unsafe`.
  private var hasSafeRepair: Bool {
    guard let example, let rule = RuleSet.rule(RuleID(rawValue: rule)) else {
      return rule != OldReleaseFileCheck.id.rawValue
    }
    let configuration = Configuration(Document(Array(example.utf8)))
    return rule.check(RuleSubject(configuration)).contains { $0.fixIts.contains(where: \.isSafe) }
  }

  /// The description as lines of text.
  public var lines: [String] {
    let when = daemon.map { "; the daemon refuses such a file (\($0))" } ?? ""
    var lines = ["\(rule): \(severity ?? "warning")\(when)", "", finds]
    if let why { lines += ["", why] }
    if let example {
      lines += ["", "Example:"]
      lines += example.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
        .map { "  \($0)" }
    }
    if let fix { lines += ["", "Fix: \(fix)"] }
    let option = hasSafeRepair ? "--fix" : "--fix --unsafe"
    switch RuleRepair(rawValue: repair) {
    case .keepsMap:
      lines += ["", "Repair: lint \(option); the daemon loads what it loaded before."]
    case .changesMap: lines += ["", "Repair: lint \(option); it changes what the daemon loads."]
    case .byHand, nil: break
    }
    if let source { lines += ["", "Source: \(source)"] }
    return lines
  }
}
