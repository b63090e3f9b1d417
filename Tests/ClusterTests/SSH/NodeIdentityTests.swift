import TestSupport
import Testing

extension PlainClusterTests {
  /// A machine of another cluster answers at the name of a node.
  @Suite(.lab("--ssh")) struct NodeIdentityTests {
    private static let key = "/etc/corosync/authkey"

    let lab: LabCluster

    /// Makes tres a node that is away, with the files of uno.
    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
      _ = try lab.run(["systemctl", "stop", "corosync"], on: "tres")
      try lab.waitForMembership()
      let copy = "tar c -C /etc/corosync corosync.conf authkey | ssh tres tar x -C /etc/corosync"
      try #require(try lab.run(["sh", "-c", copy]).status == 0)
    }

    /// Takes the key from tres, and gives it a changed file.
    private func makeStranger(_ change: (String) -> String) throws {
      let path = try lab.configuration(of: "tres")
      try CommandFile.write(Array(change(try CommandFile.text(path)).utf8), to: path)
      _ = try lab.run(["rm", Self.key], on: "tres")
    }

    private static func renamed(_ file: String) -> String {
      file.replacing(/cluster_name: .*/, with: "cluster_name: other")
    }

    private func files(of node: String) throws -> String {
      try lab.run(["sh", "-c", "sha256sum /etc/corosync/corosync.conf* \(Self.key)*"], on: node)
        .output
    }

    /// Runs a command that must not change the files of tres.
    private func edit(_ words: String...) throws -> CommandResult {
      let before = try files(of: "tres")
      let result = try lab.edit(words)
      #expect(try files(of: "tres") == before, "\(result)")
      return result
    }

    @Test func aNodeThatIsAwayGetsTheKeyAfterTheQuestionHasNamedIt() throws {
      try makeStranger { $0 }
      let result = try lab.edit("key", "renew", "--yes")
      #expect(
        result.errors.contains("corosync is stopped on tres; it gets the new key and file"),
        "\(result)")
      #expect(try files(of: "tres") == files(of: "uno"), "\(result)")
    }

    @Test func aStrangerAtTheNameOfANodeThatIsAwayGetsNoKey() throws {
      try makeStranger(Self.renamed)
      #expect(try edit("key", "renew", "--yes").status == 1)
      let result = try edit("key", "renew", "--yes", "--force", "members")
      #expect(result.status == 0, "\(result)")
      #expect(result.errors.contains("has the file of another cluster, \"other\""), "\(result)")
      #expect(!result.errors.contains("sync --"), "\(result)")
    }

    @Test func theNameOfTheClusterIsNotEnough() throws {
      try makeStranger { $0.replacing("10.10.0.", with: "10.20.0.") }
      let result = try edit("key", "renew", "--yes")
      #expect(result.errors.contains("has a file with other nodes"), "\(result)")
    }

    @Test func aStrangerAtTheNameOfAMemberGetsNoKey() throws {
      try makeStranger { $0 }
      let result = try edit("key", "renew", "--yes", "--ssh", "dos=tres")
      #expect(
        result.status == 1 && result.errors.contains("corosync is not running on the host"),
        "\(result)")
    }

    @Test func aStrangerWithTheIdOfAMemberGetsNoFile() throws {
      try makeStranger { _ in
        """
        totem {
          version: 2
          cluster_name: other
          config_version: 1
          crypto_cipher: none
          crypto_hash: none
        }
        quorum {
          provider: corosync_votequorum
        }
        nodelist {
          node {
            name: tres
            nodeid: 2
            ring0_addr: 10.10.1.3
          }
        }

        """
      }
      try lab.startDaemon("tres")
      defer { try? lab.stopDaemon("tres") }
      let result = try edit(
        "sync", "--from", "uno", "--yes", "--force", "members", "--ssh", "dos=tres")
      #expect(result.errors.contains("has the file of another cluster"), "\(result)")
    }

    @Test func aStrangerKeepsItsFilesWhenTheNodeIsRemoved() throws {
      try makeStranger(Self.renamed)
      let result = try edit("node", "remove", "tres", "--with-files", "--yes")
      #expect(result.errors.contains("so it keeps its files"), "\(result)")
    }
  }
}
