import TestSupport
import Testing

/// `link add` on a file without node names.
struct LinkPrerequisitesTests {
  @Test(arguments: ["knet", "udpu"])
  func `the advice of one refusal is enough`(transport: String) throws {
    let nodes = zip(1..., ["uno", "dos"]).map { "node {\nnodeid: \($0)\nring0_addr: \($1)\n}\n" }
    let bench = try CommandBench(
      "totem {\nversion: 2\ncluster_name: demo\ntransport: \(transport)\n}\n"
        + "nodelist {\n\(nodes.joined())}\nquorum {\nprovider: corosync_votequorum\n}\n")
    func addLink() throws -> CommandResult {
      try bench.run("link", "add", "--addr", "uno=10.0.1.1", "--addr", "dos=10.0.1.2", "-y")
    }
    let refused = try addLink()
    #expect(refused.errors.contains("nodes 1 and 2 have no name"), "\(refused)")
    let advice = try #require(refused.errors.firstMatch(of: /corosync-edit (.*) --file (.*)/))
    let words = advice.1.replacing("'", with: "").split(separator: " ").map(String.init)
    let followed = try bench.runBare(
      arguments: words + ["-y", "--file", String(advice.2), "--state-dir", bench.state])
    #expect(followed.status == 0, "\(followed)")
    let added = try addLink()
    #expect(added.status == 0, "\(added)")
  }
}
