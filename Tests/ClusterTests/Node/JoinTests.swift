import TestSupport
import Testing

extension JobTests {
  /// Checks of machines before they join a cluster.
  @Suite(.lab("--ssh", "--links", "2")) struct JoinTests {
    /// The configuration that Debian's package starts with, without the lines about logs.
    static let example = """
      totem {
        version: 2
        cluster_name: debian
        crypto_cipher: none
        crypto_hash: none
      }
      quorum {
        provider: corosync_votequorum
      }
      nodelist {
        node {
          name: node1
          nodeid: 1
          ring0_addr: 127.0.0.1
        }
      }
      system {
        move_to_root_cgroup: no
      }

      """

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    private func edit(
      _ words: String..., on node: String = "uno", status: Int32? = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CommandResult {
      let result = try lab.edit(words, on: node)
      #expect(result.status == status, "\(result)", sourceLocation: sourceLocation)
      return result
    }

    /// Runs the command that follows `words` in a printed text, in a shell on the node.
    private func follow(_ words: String, in text: String, on node: String = "uno") throws {
      let line = try #require(text.split(separator: "\n").first { $0.contains(words) }, "\(text)")
      let command = try #require(line.split(separator: words).last).split(separator: " && ")[0]
      let path = "\(try lab.labFolder)/bin:/usr/sbin:/usr/bin:/sbin:/bin"
      let result = try lab.run(["env", "PATH=\(path)", "sh", "-c", String(command)], on: node)
      #expect(result.status == 0, "\(command): \(result)")
    }

    @Test func aMachineIsLookedAtBeforeItsVoteCounts() throws {
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      _ = try edit("node", "remove", "tres", "--with-files", "--yes")
      let before = try lab.commonFile(of: ["uno", "dos"])
      try CommandFile.write(Array(Self.example.utf8), to: lab.configuration(of: "tres"))
      try lab.startDaemon("tres")
      let adding = [
        "node", "add", "tres", "--addr", "10.10.0.3", "--addr", "1=10.10.1.3", "--nodeid", "3",
        "--with-key", "--yes",
      ]
      let running = try lab.edit(adding)
      #expect(running.status == 1, "\(running)")
      #expect(running.errors.contains("cluster \"debian\" with 1 member"), "\(running)")
      try follow("it is safe to stop: ", in: running.errors)
      let key = try lab.configuration(of: "tres").replacing("corosync.conf", with: "authkey")
      try CommandFile.write([UInt8](repeating: 1, count: 256), to: key)
      let other = try lab.edit(adding)
      #expect(other.status == 1 && other.errors.contains("a different key file"), "\(other)")
      try follow("rename that file: ", in: other.errors)
      #expect(try lab.commonFile(of: ["uno", "dos"]) == before)
      // The machine's file still names the key file that was moved away.
      try CommandFile.write(Array(before.utf8), to: lab.configuration(of: "tres"))
      try lab.leavePacemakerConfiguration(of: "debian", on: "tres")
      let added = try lab.edit(adding)
      #expect(added.status == 0, "\(added)")
      #expect(try lab.pacemakerFolders(on: "tres") == ["cib.removed"], "\(added)")
      for word in ["old file", "install corosync", "host name", "copy "] {
        #expect(!added.errors.contains(word), "\(added)")
      }
      try lab.startDaemon("tres")
      try lab.waitForMembership()
      try lab.commonFile()
    }

    @Test func aNewFileHasTheUsualMode() throws {
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      _ = try edit("node", "remove", "tres", "--with-files", "--yes")
      _ = try edit(
        "node", "add", "tres", "--addr", "10.10.0.3", "--addr", "1=10.10.1.3", "--nodeid", "3",
        "--with-key", "--yes")
      let mode = try lab.run(["stat", "-c", "%a", "/etc/corosync/corosync.conf"], on: "tres")
      #expect(mode.output == "644\n", "\(mode)")
      try lab.startDaemon("tres")
      try lab.waitForMembership()
    }

    @Test func aMistypedAddressIsNoReasonToRemoveAMember() throws {
      let result = try edit(
        "node", "add", "cuatro", "--addr", "10.10.0.2", "--addr", "1=10.10.1.4", "--yes", status: 1)
      #expect(result.errors.contains("is the address of node dos"), "\(result)")
      #expect(!result.errors.contains("node remove"), "\(result)")
    }

    @Test func aNodeSaysWhyItDoesNotJoin() throws {
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      try lab.leavingOut("tres") {
        try edit("set", "totem.token", "5000", "--force", "members", "--yes")
      }
      let version = try #require(try lab.value("totem.config_version", on: "uno"))
      let reason = "the cluster runs config_version \(version)"
      #expect(try edit("status", on: "tres").output.contains(reason))
      let seen = try edit("verify", status: 1).output
      #expect(
        seen.contains("tres is not a member: ") && seen.contains(reason), "\(seen)")
      let verified = try edit("verify", on: "tres", status: 3).errors
      #expect(verified.contains(reason), "\(verified)")
      let live = try lab.configuration(of: "tres")
      let file = try CommandFile.text(live)
      let renamed = file.replacing("name: tres", with: "name: vier")
        .replacing("10.10.0.3", with: "10.10.0.4")
      try CommandFile.write(Array(renamed.utf8), to: live)
      let lint = try edit("lint", "/etc/corosync/corosync.conf", on: "tres", status: 1).output
      #expect(lint.contains("\"tres\" with 10.10.0.3 and 10.10.1.3"), "\(lint)")
      try CommandFile.write(Array(file.utf8), to: live)
      try follow("to repair: ", in: verified.replacing("--fix", with: "--fix --yes"), on: "tres")
      try lab.waitForMembership()
      _ = try edit("verify")
    }

    /// Settings of the user's ssh that suit a shell, but would break a connection between programs.
    @Test func settingsOfSSHDoNotStopIt() throws {
      let path = "\(try lab.labFolder)/ssh/ssh_config"
      let before = try CommandFile.text(path)
      defer { try? CommandFile.write(Array(before.utf8), to: path) }
      for settings in [
        ["RemoteCommand tmux", "RequestTTY force"], ["SessionType none"], ["StdinNull yes"],
        ["ForkAfterAuthentication yes"], ["PermitLocalCommand yes", "LocalCommand echo {}"],
        ["LocalForward 127.0.0.1:22 127.0.0.1:22", "ExitOnForwardFailure yes"],
      ] {
        let lines = settings.map { "  \($0)\n" }.joined()
        try CommandFile.write(Array((before + lines).utf8), to: path)
        let result = try edit("verify")
        #expect(result.errors.isEmpty, "\(settings): \(result)")
      }
    }
  }
}
