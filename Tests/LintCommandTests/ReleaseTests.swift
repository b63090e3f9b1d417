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

  @Test(arguments: [("3.2", 0), ("3.2.1", 1), ("4.0.0", 1), ("\(Release.newest)", 0), ("next", 0)])
  func anUnknownReleaseGetsTheRulesOfTheNewest(version: String, count: Int) throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile)
    func warnings(_ options: String...) throws -> Int {
      let result = try bench.run(["lint", "corosync.conf"] + options)
      #expect(result.status == 0, "\(result)")
      return result.errors.split(separator: "\n").count {
        $0.contains("is unknown, so the rules of 3.2.0 apply")
      }
    }
    #expect(try warnings("--corosync", version) == count)
    try bench.write(".corosync-edit", "corosync: \(version)\n")
    #expect(try warnings() == count)
  }

  @Test(arguments: ["aes256-ctr", "aes-128-ctr", "aes-192-cbc"])
  func theCiphersThatCorosyncIgnoresAreErrors(cipher: String) throws {
    let text = ExampleBuilder.with { $0.setTotem("crypto_cipher", cipher) }
    for version in ["3.1.10", "3.2.0", "3.2.0+unencrypted", "3.2.0+udpu", "next"] {
      let release = try #require(Release(version))
      #expect(rules(text) { $0.release = release } == ["unknown-word"], "\(version)")
    }
  }

  private static let plain = ExampleBuilder.with { file in
    file.setTotem("crypto_cipher", "none")
    file.setTotem("crypto_hash", "none")
  }
  private static let secauthOff = ExampleBuilder.with { file in
    file.removeCrypto()
    file.setTotem("secauth", "off")
  }
  private static let udpu = ExampleBuilder.udp("udpu") { _ in }

  /// The options, and whether a file without encryption and one with udpu pass.
  @Test(arguments: [
    ("--corosync 3.2.0", false, false), ("--corosync next", false, false),
    ("--corosync 3.2.0+unencrypted", true, false), ("--corosync 3.2.0+udpu", true, true),
    ("--corosync 3.2.0 --for proxmox", true, true), ("--corosync 3.2.0-pve1", true, true),
    ("--corosync next --for proxmox", false, false), ("--corosync 3.1.7", true, true),
  ])
  func theBuildDecides(options: String, allowsPlain: Bool, allowsUDPU: Bool) throws {
    let bench = try LintBench()
    let files = [
      (Self.plain, allowsPlain), (Self.secauthOff, allowsPlain), (Self.udpu, allowsUDPU),
    ]
    for (text, passes) in files {
      try bench.write("corosync.conf", text)
      let words = options.split(separator: " ").map(String.init)
      let result = try bench.run(["lint", "corosync.conf", "--daemon-only"] + words)
      #expect(result.status == (passes ? 0 : 1) && !result.errors.contains("unknown"), "\(result)")
      #expect(passes || result.output.contains("corosync-edit key renew"), "\(result)")
    }
  }

  @Test func withoutAVersionAFileKeepsTheFindingsOfCorosync31() {
    let files = [Self.plain, Self.secauthOff, Self.udpu].map { Array($0.utf8) }
    for bytes in files + Corpus.entries.map(\.bytes) {
      let findings = [Document(bytes), Document(bytes, release: Release(3, 1, 10))].map {
        document in
        RuleSet.standard.check(Configuration(document)).map { "\($0.rule) \($0.range)" }
      }
      #expect(findings[0] == findings[1])
    }
    #expect(rules(Self.plain) == ["traffic-unprotected"])
  }
}
