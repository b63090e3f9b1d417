import Foundation
import TestSupport
import Testing

extension JobTests {
  /// Commands that do a whole job on several machines: the file, the key and the services.
  @Suite(.lab("--ssh")) struct WholeJobTests {
    private static let keyFile = "/etc/corosync/authkey"

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    private func edit(
      _ words: String..., on node: String = "uno", status: Int32 = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CommandResult {
      let result = try lab.edit(words, on: node)
      #expect(result.status == status, "\(result)", sourceLocation: sourceLocation)
      return result
    }

    /// Returns the checksums of the nodes' key files, after a check that only root can read them.
    private func keys(
      of nodes: [String] = ClusterTests.nodes, sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> Set<String> {
      var keys: Set<String> = []
      for node in nodes {
        let left = try lab.run(["sh", "-c", "ls /etc/corosync"], on: node).lines
        #expect(
          left.filter { $0.hasPrefix("authkey") } == ["authkey"], sourceLocation: sourceLocation)
        let mode = try lab.run(["stat", "-c", "%a", Self.keyFile], on: node).lines
        #expect(mode == ["400"], sourceLocation: sourceLocation)
        keys.formUnion(try lab.run(["sha256sum", Self.keyFile], on: node).lines)
      }
      return keys
    }

    /// True if the key is neither in the output nor in any file that the change leaves on a node.
    private func hasNoKey(_ results: [CommandResult]) throws -> Bool {
      let path = try lab.configuration(of: "uno").replacing("corosync.conf", with: "authkey")
      let key = try Data(contentsOf: URL(filePath: path))
      // The key may also be encoded in a message between programs.
      let texts = [key.prefix(24), Data(key.base64EncodedString().prefix(30).utf8)]
      var found = results.map { Data($0.output.utf8) + Data($0.errors.utf8) }
      for node in ClusterTests.nodes {
        let records = try lab.run(
          ["sh", "-c", "find /var/lib/corosync-edit -type f -size -1000k -exec cat {} +"], on: node)
        found.append(Data(records.output.utf8))
      }
      return found.allSatisfy { data in texts.allSatisfy { data.range(of: $0) == nil } }
    }

    /// Makes a node read many more files whenever it loads its configuration.
    ///
    /// It then gets the first messages with a new key before it knows this key.
    private func slowDown(_ node: String) throws {
      let script = """
        mkdir /etc/corosync/uidgid.d && cd /etc/corosync/uidgid.d &&
        for i in $(seq 3000); do printf 'uidgid {\nuid: root\n}\n' >$i; done
        """
      #expect(try lab.run(["bash", "-c", script], on: node).status == 0)
    }

    @Test func aChangeOfTheEncryptionLosesNoMember() throws {
      try slowDown("tres")
      defer { _ = try? lab.run(["rm", "-r", "/etc/corosync/uidgid.d"], on: "tres") }
      let before = try keys()
      #expect(before.count == 1)
      // A node that has lost its key file gets the new one.
      _ = try lab.run(["rm", "-f", Self.keyFile], on: "tres")
      let renewed = try edit("key", "renew", "--yes")
      #expect(
        renewed.output.contains("done: uno, dos and tres use the new key"), "\(renewed)")
      let after = try keys()
      #expect(after.count == 1 && after != before)
      #expect(try !lab.commonFile().contains("keyfile"))
      #expect(try hasNoKey([renewed]))
      let restored = try edit("restore", "last", "--yes", status: 1)
      #expect(restored.errors.contains("the old key is gone"), "\(restored)")
      let off = ["set", "totem.crypto_cipher=none", "totem.crypto_hash=none"]
      let unasked = ["--yes", "--force", "encryption-switched-off"]
      #expect(try lab.edit(off + unasked).status == 0)
      _ = try edit("restore", "last", "--yes")
      #expect(try lab.commonFile().contains("crypto_cipher: aes256"))
      #expect(try lab.edit(off + unasked).status == 0)
      let encrypted = try edit("key", "renew", "--yes", on: "dos")
      #expect(encrypted.output.contains("enable encryption with aes256 and sha256"), "\(encrypted)")
      let file = try lab.commonFile()
      #expect(file.contains("crypto_cipher: aes256") && !file.contains("miss_count_const"))
      #expect(!file.contains("token_retransmit") && !file.contains("interface"))
      #expect(try keys().count == 1)
      for node in ClusterTests.nodes {
        #expect(try lab.joinCounts(on: node) == ["1", "1", "1"])
      }
      _ = try edit("verify")
    }

    @Test func anInterruptedChangeOfTheEncryptionLeavesNoTimers() throws {
      try slowDown("tres")
      defer { _ = try? lab.run(["rm", "-r", "/etc/corosync/uidgid.d"], on: "tres") }
      let before = unversioned(try lab.commonFile())
      let joined = try lab.joinCounts(on: "uno")
      let words = try LabCluster.program + ["set", "totem.crypto_cipher=aes128", "--yes", "-v"]
      let stopped = try lab.start(words, on: "uno")
      try stopped.waitForMessage("reloading")
      kill(stopped.id, SIGINT)
      let result = try stopped.wait()
      // On a busy machine the signal can come after the change is verified.
      if result.status == 0 { _ = try edit("restore", "last", "--yes") }
      #expect(result.status == 0 || result.status == 4, "\(result)")
      #expect(unversioned(try lab.commonFile()) == before, "\(result)")
      #expect(try lab.joinCounts(on: "uno") == joined, "\(result)")
    }

    /// Resets a node's machine to its state after the installation of corosync, which runs with its
    /// example file.
    private func makeAnew(_ node: String) throws {
      if try lab.run(["systemctl", "is-active", "corosync"], on: node).status == 0 {
        try lab.stopDaemon(node)
      }
      _ = try lab.run(["rm", "-rf", Self.keyFile, "/var/lib/corosync-edit"], on: node)
      try CommandFile.write(Array(JoinTests.example.utf8), to: lab.configuration(of: node))
      try lab.leavePacemakerConfiguration(of: "debian", on: node)
      _ = try lab.run(["systemctl", "disable", "corosync"], on: node)
      try lab.startDaemon(node)
    }

    private func expectMembers(
      _ count: Int, sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
      let members = try lab.map("runtime.members.", on: "uno").count { $0.hasSuffix("= joined") }
      #expect(members == count, sourceLocation: sourceLocation)
    }

    /// Returns the number of times that uno and dos have joined the cluster.
    private func joinCounts() throws -> [String?] {
      try [1, 2].map { try lab.value("runtime.members.\($0).join_count", on: "uno") }
    }

    @Test func aMachineJoinsOrEverythingIsAsBefore() throws {
      let joined = try joinCounts()
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let removed = try edit("node", "remove", "tres", "--yes")
      #expect(removed.errors.contains("note: two_node will be enabled"), "\(removed)")
      try makeAnew("tres")
      let before = unversioned(try lab.commonFile(of: ["uno", "dos"]))
      let adding = [
        "node", "add", "tres", "--addr", "10.10.0.3", "--nodeid", "3", "--start", "--yes",
      ]
      // The machine can be reached with ssh, but its corosync can't.
      try lab.cut("tres", network: 0)
      let failed = try lab.edit(adding + ["--ssh", "tres=10.10.1.3", "--timeout", "5"])
      try lab.mend("tres", network: 0)
      #expect(failed.status == 4, "\(failed)")
      #expect(unversioned(try lab.commonFile(of: ["uno", "dos"])) == before, "\(failed)")
      #expect(try CommandFile.text(lab.configuration(of: "tres")) == JoinTests.example)
      #expect(try lab.value("totem.cluster_name", on: "tres") == "debian")
      #expect(try lab.pacemakerFolders(on: "tres") == ["cib"])
      let asked = try lab.edit(Array(adding.dropLast()))
      #expect(asked.errors.contains("/var/lib/pacemaker/cib will be renamed"), "\(asked)")
      let added = try lab.edit(adding)
      #expect(try lab.pacemakerFolders(on: "tres") == ["cib.removed"])
      #expect(added.status == 0 && added.errors.contains("cluster \"debian\""), "\(added)")
      #expect((added.output + added.errors).ranges(of: "10.10.0.3").count == 1, "\(added)")
      #expect(!added.errors.contains("name: tres"), "\(added)")
      try expectMembers(3)
      #expect(try lab.run(["systemctl", "is-enabled", "corosync"], on: "tres").status == 0)
      try lab.commonFile()

      let known = try lab.edit(adding)
      #expect(known.errors.contains("corosync-edit node replace tres"), "\(known)")

      // A new machine replaces the old one, here with another address.
      try makeAnew("tres")
      _ = try lab.run(["ip", "address", "add", "10.10.0.33/24", "dev", "net0"], on: "tres")
      let replaced = try edit("node", "replace", "tres", "--addr", "10.10.0.33", "--yes")
      try expectMembers(3)
      #expect(try lab.commonFile().contains("ring0_addr: 10.10.0.33"), "\(replaced)")
      #expect(try lab.pacemakerFolders(on: "tres") == ["cib.removed"])
      #expect(try joinCounts() == joined)
    }

    @Test func aNewClusterIsStartedInOneCommand() throws {
      for node in ["dos", "tres"] { try makeAnew(node) }
      // This machine is not a node of the new cluster.
      let made = try edit(
        "create", "demo", "--node", "dos=10.10.0.2", "--node", "tres=10.10.0.3", "--start", "--yes")
      #expect(made.output.contains("done: cluster \"demo\" is running on dos and tres"), "\(made)")
      for node in ["dos", "tres"] {
        #expect(try lab.value("totem.cluster_name", on: node) == "demo")
        #expect(try lab.pacemakerFolders(on: node) == ["cib.removed"])
        #expect(
          try lab.run(["corosync-quorumtool"], on: node).output.contains("Nodes:            2"))
      }
      // After an interruption, only some machines have the file and the key.
      let key = try keys(of: ["dos"])
      try makeAnew("tres")
      _ = try edit(
        "create", "demo", "--node", "dos=10.10.0.2", "--node", "tres=10.10.0.3", "--start", "--yes")
      #expect(try keys(of: ["dos", "tres"]) == key)
      // The last node of a cluster that was changed since is no remainder of an interruption.
      try lab.stopDaemon("tres")
      let path = try lab.configuration(of: "dos")
      let changed = try CommandFile.text(path) + "# changed\n"
      try CommandFile.write(Array(changed.utf8), to: path)
      let again = try lab.edit(
        "create", "demo", "--node", "dos=10.10.0.2", "--node", "tres=10.10.0.3", "--start", "--yes")
      #expect(again.status == 1, "\(again)")
      #expect(try CommandFile.text(path) == changed)
    }
  }
}
