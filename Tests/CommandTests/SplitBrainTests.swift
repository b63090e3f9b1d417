import TestSupport
import Testing

/// Every command that changes a file refuses one that lets two parts of a cluster act at the same
/// time, or none ever.
@Suite struct SplitBrainTests {
  private static func file(_ nodes: Int, _ quorum: String) -> String {
    let sections = (1...nodes).map {
      "  node {\n    name: n\($0)\n    nodeid: \($0)\n    ring0_addr: 10.10.0.\($0)\n  }\n"
    }
    return "totem {\n  version: 2\n  cluster_name: demo\n  transport: knet\n"
      + "  config_version: 1\n}\nnodelist {\n\(sections.joined())}\n"
      + "quorum {\n  provider: corosync_votequorum\n\(quorum)}\n"
  }

  private static let device =
    "  device {\n    model: net\n    votes: 1\n    net {\n      host: 10.10.1.100\n"
    + "      algorithm: ffsplit\n    }\n  }\n"

  struct Case: CustomTestStringConvertible {
    var nodes = 3
    var quorum = ""
    let words: [String]

    /// The edit that `sed` makes in place of a person; empty for commands without an editor.
    var editing = ""
    let hazard: String
    var testDescription: String { (words + [editing]).joined(separator: " ") }
  }

  static let cases = [
    Case(words: ["edit"], editing: "s/votequorum/&\\n  two_node: 1/", hazard: "split-brain"),
    Case(
      words: ["edit"], editing: "s/votequorum/&\\n  expected_votes: 8/", hazard: "never-quorate"),
    Case(words: ["set", "quorum.two_node", "1"], hazard: "split-brain"),
    Case(words: ["quorum", "set", "two_node=1"], hazard: "split-brain"),
    Case(
      nodes: 4, quorum: device, words: ["qdevice", "remove", "--two-node"], hazard: "split-brain"),
    Case(
      nodes: 4, quorum: device, words: ["qdevice", "set", "--votes", "4"], hazard: "never-quorate"
    ),
  ]

  @Test(arguments: cases) func aDangerousFileIsNotWritten(_ sample: Case) throws {
    let folder = try CommandFolder()
    let text = Self.file(sample.nodes, sample.quorum)
    let file = try folder.write("corosync.conf", text)
    let result = try CommandProcess.run(
      ["env", "EDITOR=sed -i '\(sample.editing)'"] + LabCluster.program + sample.words
        + ["--file", file, "--state-dir", folder["state"], "--yes"])
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("[\(sample.hazard)]"), "\(result)")
    #expect(result.errors.contains("to override: --force \(sample.hazard)"), "\(result)")
    #expect(try CommandFile.text(file) == text)
  }

  @Test func twoNodesAreToldOfFencing() throws {
    let folder = try CommandFolder()
    let file = try folder.write("corosync.conf", Self.file(2, ""))
    let result = try CommandProcess.run(
      try LabCluster.program + [
        "quorum", "set", "two_node=1", "--file", file, "--state-dir", folder["state"], "--yes",
      ])
    #expect(result.status == 0, "\(result)")
    #expect(result.errors.contains("only fencing prevents a split brain"), "\(result)")
  }
}
