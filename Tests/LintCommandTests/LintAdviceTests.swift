import TestSupport
import Testing

@testable import LintTestSupport

/// What `lint` offers and complains of is true, and said once.
struct LintAdviceTests {
  @Test func `a fix is offered only if it would be made`() throws {
    let bench = try LintBench()
    let rings = (0...1).map { "interface {\nringnumber: \($0)\nbindnetaddr: 10.0.\($0).0\n}\n" }
    let text = """
      totem {
      version: 2
      cluster_name: pair
      transport: udp
      rrp_mode: passive
      \(rings.joined())}
      nodelist {
      node {
      ring0_addr: 10.0.0.1
      nodeid: 1
      }
      }

      """
    let result = try bench.lint("--fix", "--unsafe", bench.write("corosync.conf", text))
    #expect(result.output.contains("[old-release-file]") && !result.output.contains("--fix"))
  }

  @Test func `an old file without nodes is left to convert, which is given them`() throws {
    let bench = try LintBench()
    let text =
      "totem {\nversion: 2\ncluster_name: old\nrrp_mode: none\n"
      + "interface {\nringnumber: 0\nbindnetaddr: 10.0.0.0\n}\n}\n"
      + "quorum {\nprovider: corosync_votequorum\nexpected_votes: 2\n}\n"
      + "service {\nname: pacemaker\n}\n"
    let file = try bench.write("corosync.conf", text)
    let result = try bench.lint("--fix", "--unsafe", file)
    #expect(result.output.contains("no nodelist") && result.output.contains("--node NAME=ADDRESS"))
    #expect(!"\(result)".contains("repaired") && !result.output.contains("--fix"), "\(result)")
    #expect(try bench.text("corosync.conf") == text)

    let nodes = ["--node", "uno=10.0.0.1", "--node", "dos=10.0.0.2"]
    let converted = try bench.run(["convert", file] + nodes)
    #expect(converted.status == 0, "\(converted)")
    #expect(try bench.lint("--daemon-only", bench.write("new.conf", converted.output)).status == 0)
  }

  @Test(arguments: [true, false])
  func `a repair says if corosync still refuses the file`(isRefused: Bool) throws {
    let bench = try LintBench()
    let text = LintBench.repairable.replacing("version: 2", with: "version: \(isRefused ? 3 : 2)")
    let file = try bench.write("corosync.conf", text)
    let result = try bench.lint("--fix", "--select", "unused-suppression", file)
    #expect(result.errors.contains("1 repair made"), "\(result)")
    #expect(result.errors.contains("corosync still refuses the file") == isRefused, "\(result)")
  }

  @Test func `the offered options raise the version, and change nothing else`() throws {
    let bench = try LintBench()
    let old = goodFile.replacing("totem {", with: "totem {\nrrp_mode: passive\ntoken: 4000")
    let new = old.replacing("4000", with: "5000")
    let file = try bench.write("corosync.conf", new)
    let command = ["lint", "--base", try bench.write("old", old), file]
    let baseline = ["--baseline", file + ".known"]
    _ = try bench.run(command + baseline + ["--update-baseline"])
    let output = try bench.run(command + baseline).output
    let options = try #require(output.firstMatch(of: /\((--fix.*)\)/), "\(output)").1
    _ = try bench.run(command + options.split(separator: " ").map(String.init))
    #expect(
      try CommandFile.text(file) == new.replacing("config_version: 1", with: "config_version: 2"))
  }

  @Test func `corosync 2 has secauth, and the limits of the rules are named`() throws {
    let bench = try LintBench()
    let text = goodFile.replacing("totem {", with: "totem {\nsecauth: on")
    let result = try bench.lint("--corosync", "2.4.6", bench.write("corosync.conf", text))
    #expect(!result.output.contains("\"secauth\" requires"))
    #expect(result.errors.contains("the rules are those of corosync 3"))
  }

  @Test func `a required timer may have a unit`() throws {
    let bench = try LintBench()
    _ = try bench.write("corosync.conf", goodFile)
    _ = try bench.write(".corosync-edit", "require: totem.token >= 5s\n")
    #expect(try bench.lint(".").output.contains("require >= 5000"))
  }

  @Test func `an error in the settings is printed once`() throws {
    let bench = try LintBench()
    for name in ["a", "b"] { _ = try bench.write("\(name)/corosync.conf", goodFile) }
    _ = try bench.write(".corosync-edit", "require: totem.token >= soon\n")
    #expect(try bench.lint(".").errors.ranges(of: "soon").count == 1)
  }
}
