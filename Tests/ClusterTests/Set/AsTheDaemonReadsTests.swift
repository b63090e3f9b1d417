import TestSupport
import Testing

extension PlainClusterTests {
  /// A cluster that was started with the sections `interface` of corosync 2.
  @Suite(
    LabTrait(options: ["--ssh"]) { file in
      let rings = (0...1).map { "interface {\nringnumber: \($0)\nbindnetaddr: 10.10.\($0).0\n}\n" }
      return file.replacing("totem {\n", with: "totem {\n" + rings.joined())
    })
  struct AsTheDaemonReadsTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @discardableResult
    private func succeed(
      _ words: String..., sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CommandResult {
      let result = try lab.edit(words)
      #expect(result.status == 0, "\(result)", sourceLocation: sourceLocation)
      return result
    }

    /// This test comes first: only a start overwrites `bindnetaddr`, and a reload does not.
    @Test func theAddressesThatTheDaemonsFilledInAreNoDifference() throws { try succeed("verify") }

    /// From 3.1.10 on this key is read at the start; older releases only store it.
    @Test func eachNodeIsJudgedByItsOwnRelease() throws {
      guard try !lab.run(["corosync", "-v"]).output.contains(/'3\.1\.1\d/) else { return }
      try succeed("set", "totem.ip_dscp", "46", "--yes")
      try succeed("verify")
      // cron has no corosync in its PATH.
      let job = try lab.run(["env", "PATH=/usr/bin:/bin"] + LabCluster.program + ["verify"])
      #expect(job.status == 0, "\(job)")
    }

    @Test(arguments: [
      ("nodeid: 2", "nodeid: 1", "duplicate-node-id"),
      ("10.10.0.2", "10.10.0.1", "duplicate-address"),
      ("10.10.0.2", "10.10.0.256", "address-invalid"),
      ("sha256", "sha255", "unknown-word"),
      ("transport: knet", "transport: knt", "transport-unknown"),
      ("nodeid: 1\n\t\tring0_addr: 10.10.0.1\n\t}", "nodeid: 1", "section-not-closed"),
      ("logging {", "loging {", "key-not-read"),
    ])
    func oneMistakeGetsOneError(right: String, wrong: String, id: String) throws {
      let folder = try CommandFolder()
      let text = try lab.commonFile().replacing(right, with: wrong)
      let result = try lab.edit("apply", try folder.write("new.conf", text), "--dry-run")
      let errors = result.errors.matches(of: /error: .* \[([a-z-]+)\]/).map { String($0.1) }
      #expect(result.status == 1 && errors == [id], "\(result)")
    }

    @Test func aRelativeKeyFileIsInTheStateDirectory() throws {
      func copyKey(to path: String) throws {
        for node in ClusterTests.nodes {
          _ = try lab.run(["install", "-D", "-m400", "/etc/corosync/authkey", path], on: node)
        }
      }
      // A reload does not change the daemon's directory.
      try copyKey(to: "/var/lib/other/own.key")
      let moved = try lab.edit(
        "set", "totem.keyfile=own.key", "system.state_dir=/var/lib/other", "--dry-run")
      #expect(moved.errors.contains("/var/lib/corosync/own.key\" can't be read"), "\(moved)")
      try copyKey(to: "/var/lib/corosync/own.key")
      try succeed("set", "totem.keyfile", "own.key", "--yes")
      try succeed("lint", "--select", "key-file-missing", "/etc/corosync/corosync.conf")
    }
  }
}
