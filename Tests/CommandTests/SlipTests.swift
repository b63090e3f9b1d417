import TestSupport
import Testing

/// Slips in the procedures of the Proxmox VE guide for a separate network and a redundant link.
@Suite struct SlipTests {
  private static let secondInterface = "  interface {\n    linknumber: 1\n  }\n"

  private static let file = """
    nodelist {
      node {
        name: dos
        nodeid: 2
        quorum_votes: 1
        ring0_addr: 10.10.0.2
        ring1_addr: 10.10.1.2
      }
      node {
        name: tres
        nodeid: 3
        quorum_votes: 1
        ring0_addr: 10.10.0.3
        ring1_addr: 10.10.1.3
      }
      node {
        name: uno
        nodeid: 1
        quorum_votes: 1
        ring0_addr: 10.10.0.1
        ring1_addr: 10.10.1.1
      }
    }

    quorum {
      provider: corosync_votequorum
    }

    totem {
      cluster_name: farm
      config_version: 3
      interface {
        linknumber: 0
      }
    \(secondInterface)  ip_version: ipv4-6
      link_mode: passive
      secauth: on
      version: 2
    }

    """

  /// Returns the line and the rule of each finding in the output of a command.
  private func findings(in text: String) -> [String] {
    text.matches(of: /:(\d+):\d+: (?:error|warning): .*\[([a-z0-9-]+)\]/).map { "\($0.1) \($0.2)" }
  }

  @Test(arguments: [
    ("10.10.1.2", "10.10.1.2/24", "7 address-invalid", "drop the prefix length"),
    ("ring1_addr: 10.10.1.2", "ring1_adr: 10.10.1.2", "7 link-address-missing", "rename"),
    ("ring1_addr: 10.10.1.2", "ring2_addr: 10.10.1.2", "7 link-address-missing", "rename"),
    ("ring1_addr: 10.10.1.2\n  }", "}\n  ring1_addr: 10.10.1.2", "8 link-address-missing", "move"),
    ("ring1_addr: 10.10.1.2", "ring1_addr 10.10.1.2", "7 not-a-statement", ""),
    ("ring1_addr: 10.10.1.2", "ring1_addr = 10.10.1.2", "7 character-look-alike", ""),
    ("ring1_addr: 10.10.1.2", "ring1_addr=10.10.1.2", "7 character-look-alike", ""),
    ("10.10.1.2\n  }", "10.10.1.2", "2 section-not-closed", #"section "node""#),
    ("linknumber: 1\n  }", "linknumber: 1", "35 section-not-closed", #"section "interface""#),
    ("interface {\n    linknumber: 1", "interface\n    linknumber: 1", "35 not-a-statement", ""),
    ("linknumber: 1\n", "linknumber: 1\n  }\n", "43 unexpected-closing-brace", ":38:3: note"),
    ("linknumber: 1", "linknumber: 0", "35 interface-repeated", ""),
    (
      secondInterface, secondInterface + secondInterface.replacing("1", with: "2"),
      "38 interface-without-link", "ring2_addr"
    ),
  ])
  func `one slip gets one finding at its line`(
    right: String, wrong: String, finding: String, advice: String
  ) throws {
    let bench = try CommandBench(Self.file)
    let path = try bench.folder.write("new.conf", Self.file.replacing(right, with: wrong))
    let result = try bench.run("apply", path, "--for", "proxmox", "--dry-run")
    #expect(findings(in: result.errors) == [finding], "\(result)")
    #expect(advice.isEmpty || result.errors.contains(advice), "\(result)")
  }

  @Test func `a lost brace hides only the findings that follow from it`() throws {
    let text = Self.file.replacing("linknumber: 1\n  }", with: "linknumber: 1")
      .replacing("cluster_name: farm", with: "cluster_name: farm\n  tokn: 5000")
    let bench = try CommandBench(text)
    let result = try bench.runBare("lint", bench.live)
    #expect(
      findings(in: result.output) == ["31 unknown-key", "36 section-not-closed"], "\(result)")
  }

  @Test func `edit shows an error as lint does`() throws {
    let bench = try CommandBench()
    let result = try bench.run("edit", "--yes", environment: ["EDITOR": "sed -i s/3000/many/"])
    let lines = result.errors.split(separator: "\n")
    #expect(lines.first?.hasPrefix("corosync.conf:7:12: error: ") == true, "\(result)")
    #expect(
      lines.dropFirst().starts(with: ["    7 |     token: many", "      |            ^^^^"]),
      "\(result)")
  }
}
