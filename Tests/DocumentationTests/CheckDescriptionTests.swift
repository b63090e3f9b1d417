import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import TestSupport
import Testing

/// `explain` describes every name that the program can print in brackets.
///
/// Most objections appear only on a cluster in trouble, so their names are read from the sources.
struct CheckDescriptionTests {
  /// Texts that look like the name of a check, in files that make objections.
  private static let otherNames: Set = [
    "corosync-cpgtool",
    "corosync-qdevice-tool", "dry-run", "maintenance-mode", "name-lookups-checked", "needs-choice",
  ]

  /// Returns the matches of a Perl pattern in the sources that print objections, or in some of them.
  private func search(_ pattern: String, options: String = "-ohP", in files: [String]? = nil) throws
    -> [String]
  {
    let places =
      files ?? ["CorosyncSafeEdit", "corosync-edit"].map { Repository.path("Sources/\($0)") }
    let filters = ["--include=*.swift", "--exclude-dir=CheckDescriptions"]
    let result = try CommandProcess.run(["grep", "-r", options, pattern] + filters + places)
    try #require(result.status == 0, "\(result)")
    return result.output.split { $0 == "\0" || $0 == "\n" }.map(String.init)
  }

  /// The names that are written as literals where objections are made, or as cases of a check.
  private func namesInSources() throws -> Set<String> {
    let makers = try search(#"\bObjection\(|extension Objection\b|\bobjectionID\b"#, options: "-lP")
    let hyphenated = try search(#""\K[a-z]+(-[a-z0-9]+)+(?=")"#, in: makers)
    let arguments = try search(#"(\bid:|\badd\(|static let \w*ID =) "\K[a-z-]+(?=")"#, in: makers)
    let enums = try search(#"(?s)enum \w*Check(ID)?: String\b.*?\}"#, options: "-ohzP")
    let cases = enums.compactMap { $0.firstMatch(of: /^ *case (?:\w+ = ")?([\w-]+)"?$/) }
    let hazards = Repository.path("Sources/CorosyncConf/Plan/RuleID+Hazards.swift")
    let constants = try search(#"= "\K[a-z0-9-]+"#, in: [hazards])
    let names = hyphenated + arguments + cases.map { String($0.1) } + constants
    return Set(names).subtracting(Self.otherNames)
  }

  /// The names of all checks that are not only rules of `lint`.
  private func checks() throws -> Set<String> {
    let hazards = HazardRuleSet.standard.rules.flatMap { $0.ids }
      .filter { RuleSet.rule($0) == nil }.map(\.rawValue)
    let others = try namesInSources().union(EditOptions.forcibleNames)
    return others.filter { !LintRules.isKnown(RuleID(rawValue: $0)) }.union(hazards)
  }

  @Test func `every check is described once, and no other`() throws {
    let described = CheckExplanation.ids.map(\.rawValue)
    let checks = try checks()
    for name in checks.subtracting(described).sorted() {
      Issue.record(
        """
        "\(name)" has no description. Add a CheckDescription to its group in \
        CheckDescription+Reload.swift for a hazard, else in \
        CheckDescription+Cluster.swift. Then update the manual with \
        "COROSYNC_EDIT_REWRITE=1 make quick FILTER=GeneratedTextTests". If the text is no name of a \
        check, add it to otherNames in this test.
        """)
    }
    for name in Set(described).subtracting(checks).sorted() {
      Issue.record("no check is named \"\(name)\"; remove its CheckDescription")
    }
    #expect(described == described.once)
  }

  @Test(arguments: CheckGroup.allCases)
  func `a group is right about --force`(_ group: CheckGroup) {
    let forcible = EditOptions.forcibleNames
      .union(DevicePreflight.CheckID.allCases.map(\.rawValue))
      .union([ExpectedVotesPreflight.otherPartition, ExpectedVotesPreflight.workloadsElsewhere])
    for id in group.checks.map(\.id) {
      guard let rule = HazardRuleSet.standard.rules.first(where: { $0.ids.contains(id) }) else {
        #expect(forcible.contains(id.rawValue) == group.isForcible, "\(id)")
        continue
      }
      #expect((rule.kind == .refusedByReload) == (group == .refusedByReload), "\(id)")
      #expect(group != .preconditions, "\(id)")
    }
  }

  @Test(.slow) func `the program explains each check as a check`() throws {
    for name in TestRun.inputs(try checks().sorted(), every: 5) {
      let result = try Repository.run(["explain", name])
      #expect(result.lines.contains("\(name): check of a change"), "\(result)")
    }
  }
}
