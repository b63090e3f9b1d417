import TestSupport
import Testing

/// The host name of tres resolves to another address than the daemons use.
@Suite(.needsLab, .serialized) struct MovedHostNameTests {
  private let lab: LabCluster

  init() throws {
    let file = try LabCluster.configuration().replacing("10.10.0.3", with: "tres")
    lab = try LabCluster.withSSH(file: file)
    try lab.require("ip address add 10.10.0.33/24 dev net0", on: "tres")
    let hosts = try "\(lab.labFolder)/hosts"
    let text = try CommandFile.text(hosts).replacing("10.10.0.3 ", with: "10.10.0.33 ")
    try CommandFile.write(Array(text.utf8), to: hosts)
  }

  private func stopTres() throws {
    try lab.stopDaemon("tres")
    try lab.waitForMembership()
  }

  private func addressOfTres(on node: String) throws -> String? {
    try lab.run(["corosync-cfgtool", "-a", "3"], on: node).lines.first
  }

  @Test(arguments: [
    "node remove tres", "set 'nodelist.node[name=tres].ring0_addr' 10.10.0.3 --force members",
  ])
  func onlyAChangeThatEndsTheStateIsAccepted(cure: String) throws {
    defer { lab.takeDown() }
    let refusal = "resolves to 10.10.0.33, but corosync uses 10.10.0.3"
    try lab.require("corosync-edit restart --yes", status: 1, prints: refusal)
    try stopTres()
    let before = try lab.files()
    for change in [
      "set totem.token 4000", "link add --network 10.10.1.0/24", "link set 0 --port 5500",
    ] {
      try lab.require("corosync-edit \(change) --yes --force members", status: 1, prints: refusal)
    }
    #expect(try lab.files() == before)
    try lab.require("corosync-edit \(cure) --yes")
    try lab.require("corosync-edit set totem.token 4000 --yes --force members")
  }

  @Test func theAdvisedMoveKeepsTheNameAndAllMembersAfterARefusedReload() throws {
    defer { lab.takeDown() }
    let before = try lab.commonFile()
    _ = try lab.run(["corosync-cfgtool", "-R"])
    let move = "corosync-edit link move 0 --addr tres=10.10.0.33"
    try lab.require("corosync-edit doctor", status: 1, prints: move)
    try lab.require("\(move) --yes", prints: "the file keeps the host name")
    #expect(unversioned(try lab.commonFile()) == unversioned(before))
    #expect(try addressOfTres(on: "dos") == "10.10.0.33")
    #expect(try lab.joinCounts(on: "uno") == ["1", "1", "1"])
  }

  @Test func aNodeRejoinsMembersThatUseDifferentAddressesForIt() throws {
    defer { lab.takeDown() }
    try stopTres()
    try lab.require("systemctl restart corosync", on: "uno")
    try lab.waitForMembership()
    let joins = try lab.joinCounts(on: "dos").prefix(2)
    try lab.require("corosync-edit link move 0 --addr tres=10.10.0.33 --yes")
    try lab.expectOneCluster(ClusterTests.nodes, "after the move")
    #expect(try addressOfTres(on: "dos") == "10.10.0.33")
    #expect(try lab.joinCounts(on: "dos").prefix(2) == joins)
  }

  @Test func aRollbackKeepsThePinnedAddress() throws {
    defer { lab.takeDown() }
    let pin = "set 'nodelist.node[name=tres].ring0_addr' 10.10.0.3"
    _ = try lab.run(["sh", "-c", "corosync-edit \(pin) --yes --confirm-within 60"])
    try lab.require("corosync-edit rollback")
    #expect(try lab.commonFile().contains("ring0_addr: 10.10.0.3"))
    #expect(try lab.memberVersions(on: "uno") == ["3", "3", "3"])
  }
}
