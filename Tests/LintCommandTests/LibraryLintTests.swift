import CorosyncConf
import CorosyncReport
import FoundationEssentials
import TestSupport
import Testing

@testable import LintTestSupport

/// A program lints folders through the library, with a rule of its own.
struct LibraryLintTests {
  private enum NamedClusterRule: Rule {
    static let ids: [RuleID] = ["named-cluster"]

    static func check(_ subject: RuleSubject) -> [Diagnostic] {
      guard let name = subject.configuration.totem.clusterName else { return [] }
      return [Diagnostic(ids[0], .warning, at: name.range, "the cluster has a name")]
    }
  }

  private let bench: LintBench
  private let linter = Linter(ownRules: [NamedClusterRule.self])

  init() throws { bench = try LintBench() }

  @Test func `the result is the JSON of the command`() throws {
    try bench.write("a/corosync.conf", LintBench.faulty)
    try bench.write("b/other.conf", goodFile)
    try bench.write(".corosync-edit", "files: other.conf\ncorosync: 3.1.7\n")
    let result = try Linter().lint(paths: [bench.folder.path])
    #expect(
      result.files.map(\.file) == ["a/corosync.conf", "b/other.conf"].map { bench.folder[$0] })
    #expect(!result.isClean && result.failures.isEmpty)
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    let printed = try bench.lint(bench.folder.path, "--format", "json").output
    #expect(String(decoding: try encoder.encode(result), as: UTF8.self) + "\n" == printed)
  }

  @Test func `settings and comments can name a rule of the program`() throws {
    let comment = "# corosync-edit: ignore named-cluster on purpose\n  cluster_name"
    try bench.write("found/corosync.conf", LintBench.cluster(1, goodFile))
    try bench.write("ignored/corosync.conf", LintBench.cluster(2, goodFile))
    try bench.write("ignored/.corosync-edit", "ignore: named-cluster\n")
    try bench.write(
      "suppressed/corosync.conf",
      LintBench.cluster(3, goodFile).replacing("cluster_name", with: comment))
    let result = try linter.lint(paths: [bench.folder.path])
    #expect(result.failures == [])
    #expect(result.findings.map(\.rule) == ["named-cluster"])
    #expect(result.findings.map(\.file) == [bench.folder["found/corosync.conf"]])
  }

  @Test func `a base and a baseline apply`() throws {
    let file = try bench.write("corosync.conf", goodFile)
    try bench.git("init", "--quiet")
    try bench.git("add", ".")
    try bench.git("commit", "--quiet", "--message", "first")
    let baseline = bench.folder["known"]
    #expect(try linter.lint(paths: [file], baselineFile: baseline).isClean)
    try bench.write("corosync.conf", goodFile.replacing("10.0.0.3", with: "10.0.0.4"))
    let result = try linter.lint(paths: [file], base: "HEAD", baselineFile: baseline)
    #expect(result.findings.map(\.rule) == ["config-version-not-raised", "link-address-changed"])
  }

  @Test func `what can't be read is not clean`() throws {
    let empty = try linter.lint(paths: [bench.folder.path])
    #expect(!empty.isClean && empty.failures.count == 1)
    let baseline = try bench.write("known", "nonsense")
    let error = #expect(throws: InputError.self) {
      try linter.lint(paths: [bench.folder.path], baselineFile: baseline)
    }
    #expect(error?.description.hasPrefix("\(baseline):1: a baseline starts with") == true)
  }
}
