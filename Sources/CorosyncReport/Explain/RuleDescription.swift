public import CorosyncConf

/// The description of a rule, as text or JSON.
public struct RuleDescription: Sendable, Encodable {
  /// The name of the rule.
  public let rule: String

  /// The severity of the findings, the higher one if they differ: `error` or `warning`.
  public let severity: String?

  /// The stage at which the daemon refuses the file: `parse`, `test`, `start` or `reload`; nil if
  /// the daemon accepts the file.
  public let daemon: String?
  /// True for a warning for which a change that adds one is refused.
  public let refusesChange: Bool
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
    refusesChange = id.isAddedMistake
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
      // Of the findings that no rule of the `RuleSet` makes, only this one has an unsafe repair.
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
    if refusesChange {
      lines += [
        "", "A change that adds this mistake is refused; \"--force \(rule)\" overrides that.",
      ]
    }
    if let source { lines += ["", "Source: \(source)"] }
    return lines
  }
}
