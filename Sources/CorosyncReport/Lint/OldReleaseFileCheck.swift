import CorosyncConf

/// The single finding about a file for corosync 1 or 2.
///
/// This finding replaces the separate findings about the lines that corosync 3 does not read.
enum OldReleaseFileCheck {
  static let id: RuleID = "old-release-file"

  /// The rules that find lines that only older releases read.
  private static let rulesAboutOldLines: Set<RuleID> = [
    "retired-key", "retired-section", "member-section", "key-of-other-transport",
  ]

  /// All rules whose faults a conversion fixes; some of these faults alone don't show that a file
  /// is old.
  private static let rulesFixedByConversion: Set<RuleID> = rulesAboutOldLines.union([
    "node-list-missing", "node-name-missing", "too-many-links", "interface-repeated",
    "bindnetaddr-with-node-list", "crypto-without-knet", "ttl-without-multicast",
    "transport-deprecated", "traffic-unprotected", "quorum-provider-missing",
  ])

  /// The rules among these whose findings many current files have too.
  private static let minor: Set<RuleID> = ["transport-deprecated", "traffic-unprotected"]

  /// Returns the findings about a file.
  ///
  /// If the file is for an old release, a single finding replaces all those that `convert` fixes.
  /// `check` returns the findings about another content.
  static func joined(
    _ findings: [Diagnostic], in configuration: Configuration,
    check: (Configuration) -> [Diagnostic]
  ) -> [Diagnostic] {
    let replacedFindings = replaced(among: findings, in: configuration)
    guard let first = replacedFindings.first else { return findings }
    // A repair is only offered if it converts the whole file. Otherwise it would remove lines from
    // which `convert` could still take the nodes and links.
    let fixIts = repair(replacedFindings.compactMap(\.fixIts.first)).filter { fixIt in
      convertsCompletely(fixIt, configuration.document, with: findings, check: check)
    }
    let isRefused = replacedFindings.contains { $0.severity == .error }
    let effect = isRefused ? "does not start with it" : "ignores parts of it"
    let joined = Diagnostic(
      id, isRefused ? .error : .warning, at: first.range,
      "the file is for corosync 1 or 2, and corosync 3 \(effect); "
        + advice(for: configuration, replacing: replacedFindings),
      fixIts: fixIts)
    return (findings.filter { !rulesFixedByConversion.contains($0.rule) } + [joined])
      .sortedByPosition()
  }

  /// Returns true if, after a repair, the file is no old one, and has neither an error that a
  /// conversion would fix nor a new kind of error.
  private static func convertsCompletely(
    _ fixIt: Diagnostic.FixIt, _ document: Document, with findings: [Diagnostic],
    check: (Configuration) -> [Diagnostic]
  ) -> Bool {
    guard let bytes = try? fixIt.edits.apply(to: document.bytes) else { return false }
    let repaired = Configuration(Document(bytes, release: document.release))
    let remaining = check(repaired)
    let isStillOld = !replaced(among: remaining, in: repaired).isEmpty
    if isStillOld { return false }
    let remainingErrors = errors(among: remaining)
    return remainingErrors.isDisjoint(with: rulesFixedByConversion)
      && remainingErrors.isSubset(of: errors(among: findings))
  }

  /// Returns the command to run; `convert` must be given the nodes that the file does not list.
  private static func advice(for configuration: Configuration, replacing findings: [Diagnostic])
    -> String
  {
    let hasMembers = findings.contains { $0.rule == "member-section" }
    if hasMembers || !configuration.nodes.isEmpty { return "run \"corosync-edit convert FILE\"" }
    return "it has no nodelist, so run \"corosync-edit convert FILE\" with \"--node NAME=ADDRESS\" "
      + "for each node"
  }

  /// Returns the findings that `convert` fixes; empty unless the file is for an old release.
  private static func replaced(among findings: [Diagnostic], in configuration: Configuration)
    -> [Diagnostic]
  {
    guard findings.contains(where: { rulesAboutOldLines.contains($0.rule) }) else { return [] }
    let fixed = findings.filter { rulesFixedByConversion.contains($0.rule) }
    let hasSeveralSignsOfAge = fixed.count(where: { !minor.contains($0.rule) }) > 1
    guard hasSeveralSignsOfAge, ConvertToKnet.isForOldRelease(configuration.index) else {
      return []
    }
    return fixed
  }

  private static func errors(among findings: [Diagnostic]) -> Set<RuleID> {
    Set(findings.filter { $0.severity == .error }.map(\.rule))
  }

  /// Combines repairs into one, without those that conflict with an earlier one; may be empty.
  private static func repair(_ fixIts: [Diagnostic.FixIt]) -> [Diagnostic.FixIt] {
    var selection = CompatibleFixes()
    for fixIt in fixIts { _ = selection.take(fixIt) }
    if selection.edits.isEmpty { return [] }
    return [
      Diagnostic.FixIt(
        "remove or rename the legacy settings", isSafe: false, changesMap: true,
        edits: selection.edits)
    ]
  }
}

extension RuleExplanation {
  static let oldReleaseFile = RuleExplanation(
    finds: "A file for corosync 1 or 2, with several lines that corosync 3 does not read.",
    why: "Older versions found their nodes through interface and member sections, and started "
      + "services. corosync 3 uses a nodelist and the knet transport.",
    example: """
      totem {
        version: 2
        rrp_mode: passive
        interface {
          ringnumber: 0
          bindnetaddr: 10.0.0.0
          mcastaddr: 239.192.1.1
        }
      }

      """,
    fix: "Convert the file with \"corosync-edit convert FILE\", which reports anything that is "
      + "missing.",
    source: "corosync.conf(5) of the releases")
}
