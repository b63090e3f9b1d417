import TestSupport
import Testing

/// A healthy pmxcfs that stands still for some seconds is not taken for a hung one.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct WaitingPmxcfsTests {
  private static let stall = "p=$(cat /run/pve-cluster.pid); kill -STOP $p; sleep 10; kill -CONT $p"

  /// Returns a moment before the next write of the node's status, which comes every five seconds.
  private static let awaitingWrite = """
    status=/etc/pve/nodes/uno/lrm_status; last=$(cat $status)
    while [ "$(cat $status)" = "$last" ]; do sleep 0.1; done; sleep 4
    """

  private func inBackground(_ script: String) -> String {
    "setsid -f sh -c '\(script)' </dev/null >/dev/null 2>&1"
  }

  @Test(arguments: [("status", Int32(0)), ("verify", 1), ("doctor", 1)])
  func aLostNodeIsReportedWhileTheMembershipForms(command: String, status: Int32) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit set totem.token 10000 --yes")
    try lab.require(Self.awaitingWrite)
    try lab.cut("tres", network: 0)
    let output = try lab.require(
      "sleep 2; corosync-edit \(command)", status: status, prints: "tres")
    #expect(!output.contains(/pve-cluster|does not respond/), "\(output)")
  }

  @Test func doctorLooksAgainBeforeItAdvisesARestart() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require(inBackground(Self.stall), on: "dos")
    try lab.require("corosync-edit doctor", prints: "no problems found")
  }

  @Test func aChangeOutlastsAStall() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let written = #"until grep -q "token: 4000" /etc/corosync/corosync.conf; do sleep 0.01; done"#
    try lab.require(inBackground("\(written); \(Self.stall)"))
    try lab.require("corosync-edit set totem.token 4000 --yes")
    #expect(try lab.commonFile().contains("token: 4000"))
  }
}
