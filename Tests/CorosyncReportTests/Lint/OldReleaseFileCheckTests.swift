import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

/// A file for corosync 1 or 2 has one finding, which names the command that converts it.
struct OldReleaseFileCheckTests {
  private static func rings(_ count: Int, _ lines: String = "", transport: String = "") -> String {
    let rings = (0..<count).map { ring in
      "  interface {\n    ringnumber: \(ring)\n    bindnetaddr: 10.\(ring).0.0\n"
        + "    mcastaddr: 239.192.1.\(ring + 1)\n    mcastport: 54\(ring)5\n\(lines)  }\n"
    }
    return "totem {\n  version: 2\n  secauth: on\n  rrp_mode: passive\n"
      + "\(transport)\(rings.joined())}\n"
  }

  private static let service = "service {\n  name: pacemaker\n  ver: 1\n}\n"

  private func findings(_ text: String, _ options: LintOptions = LintOptions()) -> [LintFinding] {
    Linter(options).lint(LintSource(name: "-", bytes: Array(text.utf8))).findings
  }

  @Test(arguments: [
    rings(2) + service, rings(1), rings(1, "    ttl: 1\n") + service,
    rings(1, "    member {\n      memberaddr: 10.0.0.1\n    }\n", transport: "  transport: udpu\n"),
    rings(2) + "nodelist {\n  node {\n    nodeid: 1\n    ring0_addr: 10.0.0.1\n  }\n}\n" + service,
    "compatibility: whitetank\naisexec {\n  user: root\n}\n" + rings(1) + service,
  ]) func hasOneFinding(_ text: String) throws {
    let found = findings(text)
    #expect(found.map(\.rule) == ["old-release-file"], "\(found.map(\.message))")
    #expect(found.first?.message.contains("corosync-edit convert") == true)
    var options = LintOptions()
    options.ignored = ["old-release-file"]
    #expect(findings(text, options).count > 1, "who does not want it sees each line")
  }

  /// In a file for corosync 3 each leftover is reported separately.
  @Test func aFileForKnetKeepsItsFindings() {
    let text = ExampleBuilder.with {
      $0.totem += ["rrp_mode: passive"]
      $0.tail = Self.service.split(separator: "\n").map(String.init)
    }
    #expect(findings(text).map(\.rule) == ["retired-key", "retired-section"])
  }

  /// Without a number the section would apply to link 0.
  @Test func theNumberOfARingBecomesThatOfALink() {
    let source = LintSource(name: "-", bytes: Array(Self.rings(2).utf8))
    var options = LintOptions()
    options.ignored = ["old-release-file"]
    let run = FixRun(source, with: Linter(options), allowingUnsafe: true)
    let text = String(decoding: run.bytes, as: UTF8.self)
    #expect(text.contains("linknumber: 1") && !text.contains("ringnumber: 1"), "\(text)")
    #expect(!findings(text).contains { $0.rule == "interface-repeated" })
  }

  /// The setting in the file decides how the next release reacts.
  @Test(arguments: [
    ("crypto_cipher: none", "refuses"), ("crypto_hash: none", "refuses"),
    ("secauth: off", "refuses"),
    ("crypto_cipher: none\n  crypto_hash: none", "refuses"), ("token: 3000", "can't join"),
  ]) func whatTheNextReleaseDoesIsTold(line: String, word: String) throws {
    let text = ExampleBuilder.with {
      $0.removeCrypto()
      $0.totem.append(line)
    }
    let finding = try #require(findings(text).first { $0.rule == "traffic-unprotected" })
    #expect(finding.message.contains(word) && finding.message.count < 150, "\(finding.message)")
  }

  @Test func anAddressOfTheOtherFamilyNamesBothWays() {
    let text = ExampleBuilder.with {
      $0.totem.append("ip_version: ipv4")
      $0.nodes = (1...3).map { ExampleBuilder.node($0) + ["ring1_addr: fd00::\($0)"] }
    }
    let found = findings(text)
    #expect(!found.isEmpty && found.allSatisfy { $0.message.contains("or remove \"ip_version") })
  }
}
