import TestSupport
import Testing

/// Monitoring reads the cluster every minute, so that must not cost many logins.
@Suite(.needsLab, .serialized) struct LoginCountTests {
  @Test func `with a file on each node`() throws { try expectOneLogin(inLabWith: []) }

  @Test(.needsPmxcfs) func `on Proxmox VE`() throws {
    try expectOneLogin(inLabWith: ["--like-hosts"])
  }

  private func expectOneLogin(inLabWith options: [String]) throws {
    let lab = try LabCluster.withSSH(options + ["--links", "2"])
    defer { lab.takeDown() }
    let log = "\(try lab.labFolder)/nodes/dos/sshd.out"
    func expectOneLogin(by command: [String], status: Int32) throws {
      func logins() throws -> Int { try CommandFile.text(log).ranges(of: "Accepted ").count }
      let before = try logins()
      let result = try lab.edit(command)
      #expect(result.status == status, "\(result)")
      #expect(try logins() - before <= 1, "\(command)")
    }
    try lab.require("corosync-edit verify", prints: "verified")
    for command in [["verify"], ["status", "--all"], ["doctor"]] {
      try expectOneLogin(by: command, status: 0)
    }
    // The reason why a node is away takes the reports of all machines.
    try lab.stopDaemon("tres")
    try expectOneLogin(by: ["verify"], status: 1)
  }
}
