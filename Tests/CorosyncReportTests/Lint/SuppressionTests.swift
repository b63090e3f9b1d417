import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

struct SuppressionTests {
  /// The faulty file with a comment above the line of the finding.
  private func suppressed(_ comment: String, _ indentation: String = "    ") -> String {
    LintBench.faulty.replacing(
      "    name: dos\n    nodeid: 1\n",
      with: "    name: dos\n\(indentation)\(comment)\n    nodeid: 1\n")
  }

  @Test(arguments: [
    "# corosync-edit: ignore duplicate-node-id moved on purpose",
    "#corosync-edit: ignore duplicate-node-id", "# corosync-edit:  ignore\tduplicate-node-id",
    "# Corosync-Edit: ignore duplicate-node-id x",
  ]) func aCommentSuppressesFindingsAboutTheNextLine(comment: String) {
    #expect(rules(LintBench.faulty) == ["duplicate-node-id"])
    #expect(rules(suppressed(comment)).isEmpty)
    #expect(rules(suppressed(comment, "\t")).isEmpty)
  }

  @Test func severalCommentsInARowHoldForOneLine() {
    let text = suppressed(
      "# corosync-edit: ignore duplicate-node-id one\n# corosync-edit: ignore totem-version two")
    #expect(rules(text) == ["unused-suppression"])
  }

  @Test func severalRulesMayBeNamed() {
    let text = suppressed("# corosync-edit: ignore duplicate-node-id, totem-version reason")
    let finding = report(text).findings.first
    #expect(finding?.rule == "unused-suppression")
    #expect(finding?.message.contains("totem-version") == true)
    #expect(finding?.fixes.isEmpty == true)
  }

  @Test func otherLinesAreNotSuppressed() {
    let text = LintBench.faulty.replacing(
      "    name: dos", with: "    # corosync-edit: ignore duplicate-node-id x\n    name: dos")
    #expect(rules(text) == ["unused-suppression", "duplicate-node-id"])
  }

  @Test func aFindingAboutTheWholeFileIsSuppressedInTheFirstLine() {
    let text = "# corosync-edit: ignore node-list-missing made elsewhere\n\ntotem {\n}\n"
    #expect(rules(text).contains("node-list-missing") == false)
    #expect(rules(text).contains("unused-suppression") == false)
  }

  @Test(arguments: [
    ("# corosync-edit: ignore duplicate-node-it x", "did you mean \"duplicate-node-id\"?"),
    ("# corosync-edit: ignore nothing-like-it x", "there is no rule \"nothing-like-it\""),
    ("# corosync-edit: ignore", "suppresses nothing"),
    ("# corosync-edit: disable duplicate-node-id", "suppresses nothing"),
    ("# corosync-edit: ignore totem-version x", "\"totem-version\" finds nothing here"),
  ]) func whatSuppressesNothingIsFound(comment: String, message: String) throws {
    let text = goodFile + comment + "\n"
    let findings = report(text).findings
    #expect(findings.map(\.rule) == ["unused-suppression"])
    #expect(findings.first?.severity == .warning)
    #expect(try #require(findings.first).message.contains(message))
  }

  @Test func rulesThatDidNotRunAreNotCalledUnused() {
    for rule in ["config-version-not-raised", "address-shared"] {
      #expect(rules(goodFile + "# corosync-edit: ignore \(rule) x\n").isEmpty)
    }
  }

  @Test func aSelectionDoesNotMakeASuppressionUnused() {
    let text = suppressed("# corosync-edit: ignore duplicate-node-id x")
    #expect(rules(text) { $0.selected = ["totem-version", "unused-suppression"] }.isEmpty)
  }

  @Test func theDaemonKnowsNoSuppressionsThatAreUnused() {
    let text = goodFile + "# corosync-edit: ignore totem-version x\n"
    #expect(rules(text) { $0.daemonOnly = true }.isEmpty)
  }
}

struct BaselineTests {
  @Test func onlyNewFindingsAreReported() throws {
    let bench = try LintBench()
    try bench.write("a/corosync.conf", LintBench.faulty)
    let recorded = try bench.lint("--baseline", "known.txt", "a")
    #expect(recorded.status == 0 && recorded.output.isEmpty)
    #expect(recorded.errors.contains("1 finding is on record"))
    #expect(try bench.lint("--baseline", "known.txt", "a").status == 0)
    try bench.write("b/corosync.conf", LintBench.faulty)
    let result = try bench.lint("--baseline", "known.txt", "--format", "json", ".")
    #expect(result.status == 1)
    #expect(try decode([FindingDocument].self, result).map(\.file) == ["b/corosync.conf"])
  }

  @Test func anExistingBaselineIsUpdatedOnlyOnRequest() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile)
    #expect(try bench.lint("--baseline", "known.txt", ".").status == 0)
    let empty = try bench.text("known.txt")
    try bench.write("corosync.conf", LintBench.faulty)
    #expect(try bench.lint("--baseline", "known.txt", ".").status == 1)
    #expect(try bench.text("known.txt") == empty)
    #expect(try bench.lint("--baseline", "known.txt", "--update-baseline", ".").status == 0)
    #expect(try bench.text("known.txt").contains("duplicate-node-id  corosync.conf"))
    #expect(try bench.lint("--baseline", "known.txt", ".").status == 0)
  }

  @Test func aDifferenceThatIsOnlyShownMakesNoBaseline() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", LintBench.repairable)
    #expect(try bench.lint("--diff", "--baseline", "known.txt", ".").status == 1)
    #expect(try bench.folder.names() == ["corosync.conf"])
  }

  @Test func linesThatMoveAreTheSameFindings() {
    let moved = "# a\n\n# b\n" + LintBench.faulty.replacing("    nodeid", with: "\t\tnodeid")
    #expect(
      report(LintBench.faulty).findings.map(\.fingerprint)
        == report(moved).findings.map(\.fingerprint))
  }

  @Test func findingsThatLookAlikeAreToldApart() {
    let text = goodFile.replacing("nodeid: 2", with: "nodeid: 1")
      .replacing("nodeid: 3", with: "nodeid: 1")
    let findings = report(text).findings
    #expect(findings.count == 2 && Set(findings.map(\.fingerprint)).count == 2)
    #expect(findings.first?.fingerprint == report(LintBench.faulty).findings.first?.fingerprint)
  }

  @Test func theBaselineHoldsFromEveryFolder() throws {
    let bench = try LintBench()
    try bench.write("sub/corosync.conf", LintBench.faulty)
    #expect(try bench.lint("--baseline", "known.txt", "sub").status == 0)
    let path = bench.folder["sub/corosync.conf"]
    #expect(try bench.lint("--baseline", bench.folder["known.txt"], path).status == 0)
    #expect(try bench.lint("--baseline", "known.txt", "./sub/../sub").status == 0)
  }

  @Test func theTextOfABaselineReadsBack() throws {
    let baseline = Baseline([report(LintBench.faulty)])
    #expect(try Baseline(parsing: baseline.text) == baseline)
    #expect(baseline.count == 1)
  }

  @Test(arguments: [
    ("", 1), ("something else\n", 1), ("# corosync-edit baseline 1\nxyz\n", 2),
    ("# corosync-edit baseline 1\n\n+ffffffffffffffffffffffffffffffff a b\n", 3),
  ]) func anotherTextIsRefusedWithItsLine(text: String, line: Int) throws {
    let error = #expect(throws: Baseline.ParsingError.self) { try Baseline(parsing: text) }
    #expect(error?.line == line)
    let bench = try LintBench()
    try bench.write("known.txt", text)
    try bench.write("corosync.conf", goodFile)
    let result = try bench.lint("--baseline", "known.txt", ".")
    #expect(result.status == 2 && result.errors.contains("known.txt:\(line): "))
  }
}
