import TestSupport
import Testing

/// `verify` does not pass a member that ssh can't reach.
@Suite(.needsLab, .serialized) struct UncheckedMemberTests {
  @Test func `with a file on each node`() throws { try expectFailure(inLabWith: []) }

  @Test(.needsPmxcfs) func `on Proxmox VE`() throws {
    try expectFailure(inLabWith: ["--like-hosts"])
  }

  private func expectFailure(inLabWith options: [String]) throws {
    let lab = try LabCluster.withSSH(options)
    defer { lab.takeDown() }
    let verify = "corosync-edit verify"
    try lab.require("\(verify) --format nagios", prints: "COROSYNC OK")
    try lab.ssh("stop", "tres")

    let problem = "tres could not be checked"
    let text = try lab.require(verify, status: 1, prints: "error: \(problem)")
    #expect(text.ranges(of: problem).count == 1 && text.contains("sshd is running"), "\(text)")
    try lab.require("\(verify) --format nagios", status: 1, prints: "WARNING - \(problem)")
    try lab.require("\(verify) --format prometheus", prints: "\ncorosync_problems 1\n")
    let json = try lab.require("\(verify) --format json", status: 1, prints: problem)
    #expect(json.contains(/"verified" ?: ?false/), "\(json)")

    let advice = try #require(text.firstMatch(of: /run on each node: (.*)/)).1
    try lab.require(String(advice), prints: "only the local file was checked")
    try lab.require("\(advice) --format prometheus", prints: "\ncorosync_problems 0\n")
  }
}
