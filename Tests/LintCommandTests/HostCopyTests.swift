import CorosyncConf
import TestSupport
import Testing

@testable import LintTestSupport

/// `lint --base` in a repository that has a copy of the file for each host.
@Suite(.enabled(if: Repository.hasGit, "git is not installed")) struct HostCopyTests {
  private static let unversioned = goodFile.replacing("  config_version: 1\n", with: "")

  private let bench: LintBench

  init() throws { bench = try LintBench() }

  private func commit(_ text: (_ number: Int) -> String) throws {
    for (number, host) in zip(1..., ["uno", "dos", "tres"]) {
      try bench.write("\(host)/corosync.conf", text(number))
    }
    try bench.git("init", "-q")
    try bench.git("add", "-A")
    try bench.git("commit", "-qm", "first")
  }

  private func tuned(_ text: String, version: Int = 2) -> String {
    text.replacing("  version: 2", with: "  version: 2\n  token: 9000")
      .replacing("config_version: 1", with: "config_version: \(version)")
  }

  private func filesThatDiffer(_ options: String...) throws -> [String] {
    let result = try bench.run(["lint", "--base", "main", "--fail-on", "error", "."] + options)
    let found = result.lines.filter { $0.hasSuffix("[copies-differ]") }
    if !found.isEmpty { #expect(result.status == 1, "\(result)") }
    return found.compactMap { $0.firstMatch(of: /(\w+)\/corosync.conf/).map { String($0.1) } }
  }

  @Test(arguments: [goodFile, unversioned], [1, 2])
  func `a change of one copy fails, whatever its version`(file: String, version: Int) throws {
    try commit { _ in file }
    try bench.write("dos/corosync.conf", tuned(file, version: version))
    #expect(try filesThatDiffer() == ["dos"])
    _ = try filesThatDiffer("--baseline", "known", "--update-baseline")
    #expect(try filesThatDiffer("--baseline", "known") == ["dos"])

    for host in ["uno", "tres"] {
      try bench.write("\(host)/corosync.conf", tuned(file, version: version))
    }
    #expect(try filesThatDiffer() == [])
  }

  @Test func `the copy of a new host is compared too`() throws {
    try commit { _ in Self.unversioned }
    try bench.write("zwei/corosync.conf", Self.unversioned)
    #expect(try filesThatDiffer() == [])
    try bench.write("zwei/corosync.conf", tuned(Self.unversioned))
    #expect(try filesThatDiffer() == ["zwei"])
  }

  @Test func `each host may have its own bindnetaddr`() throws {
    func file(_ number: Int) -> String {
      ExampleBuilder.udp("udpu") {
        $0.interfaces = [["linknumber: 0", "bindnetaddr: 10.0.0.\(number)"]]
      }
    }
    try commit(file)
    #expect(try filesThatDiffer() == [])
    try bench.write("tres/corosync.conf", tuned(file(3)))
    #expect(try filesThatDiffer() == ["tres"])
  }

  @Test func `a base that is the checked-out commit is named`() throws {
    let note = "no change was compared"
    try commit { _ in goodFile }
    let same = try bench.lint("--base", "main", ".")
    #expect(same.status == 0 && same.errors.contains(note), "\(same)")

    try bench.write("uno/corosync.conf", goodFile + "# later\n")
    #expect(try !bench.lint("--base", "main", ".").errors.contains(note))
    try bench.git("commit", "-qam", "second")
    #expect(try !bench.lint("--base", "main~", "dos").errors.contains(note))
  }
}
