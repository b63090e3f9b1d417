import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

/// Releases before and after those with a number that the rules know.
struct ReleaseTests {
  @Test func aReleaseBeforeCorosync3GetsAWarning() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile)
    func warnings(_ options: String...) throws -> Int {
      try bench.run(["lint", "corosync.conf"] + options).errors.split(separator: "\n").count {
        $0.contains("the rules are those of corosync 3") && $0.contains("corosync-edit convert")
      }
    }
    #expect(try warnings("--corosync", "2.4.6") == 1)
    try bench.write(".corosync-edit", "corosync: 2.4.6\n")
    #expect(try warnings() == 1)
    #expect(try warnings("--corosync", "3.0.0") == 0)
  }

  @Test(arguments: [("3.2", 1), ("4.0.0", 1), ("\(Release.newest)", 0), ("next", 0)])
  func anUnknownReleaseGetsTheRulesOfTheNewest(version: String, count: Int) throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile)
    func warnings(_ options: String...) throws -> Int {
      let result = try bench.run(["lint", "corosync.conf"] + options)
      #expect(result.status == 0, "\(result)")
      return result.errors.split(separator: "\n").count {
        $0.contains("the rules of \(Release.newest) apply") && $0.contains("\"next\"")
      }
    }
    #expect(try warnings("--corosync", version) == count)
    try bench.write(".corosync-edit", "corosync: \(version)\n")
    #expect(try warnings() == count)
  }

  @Test(arguments: ["aes256-ctr", "aes-128-ctr", "aes-192-cbc"])
  func theNextReleaseTakesTheCiphersOfLibknet(cipher: String) {
    let text = ExampleBuilder.with { $0.setTotem("crypto_cipher", cipher) }
    #expect(rules(text) { $0.release = .next } == [])
    #expect(rules(text) { $0.release = .newest } == ["unknown-word"])
  }
}
