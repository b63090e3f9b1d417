import TestSupport
import Testing

/// What can stand in the way of a renumbering: a missing route, a dead node, a device left behind.
@Suite(.needsLab, .serialized) struct RenumberingObstacleTests {
  /// Stops corosync on a node, and gives its interface of link 0 only this address.
  private func renumber(_ node: String, to address: String, in lab: LabCluster) throws {
    try lab.require(
      "systemctl stop corosync && ip -4 addr flush net0 && ip addr add \(address)/24 dev net0",
      on: node)
  }

  @Test func `a pair in two subnets without a router is not moved`() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    try lab.resolveNamesToNetwork1()
    try renumber("dos", to: "10.10.20.2", in: lab)
    let before = try lab.files(of: ["uno", "dos"])
    try lab.require(
      "corosync-edit link move 0 --addr dos=10.10.20.2 --yes", status: 1,
      prints: "but is routed through net1")
    #expect(try lab.files(of: ["uno", "dos"]) == before)
  }

  @Test func aNewAddressWithoutRouteIsRefusedBeforeTheFirstWrite() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.resolveNamesToNetwork1()
    try renumber("tres", to: "10.10.20.3", in: lab)
    let before = try lab.files()
    let move = "corosync-edit link move 0 --addr tres=10.10.20.3 --yes"
    try lab.require(move, status: 1, prints: "but is routed through net1")
    try lab.requireOnEachNode("ip route delete default")
    try lab.require(move, status: 1, prints: "no route from")
    #expect(try lab.files() == before)
    try lab.require("\(move) --force links --dry-run")
  }

  @Test func aNodeThatWasLeftOutComesBackAsAdvised() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.resolveNamesToNetwork1()
    for (index, node) in ClusterTests.nodes.enumerated() {
      try renumber(node, to: "10.10.20.\(index + 1)", in: lab)
    }
    try lab.ssh("stop", "tres")
    let move = "corosync-edit link move 0 --network 10.10.20.0/24 --yes"
    try lab.require(move, status: 1, prints: "--force members")
    try lab.require("\(move) --force members", prints: "link move 0 --addr tres=ADDRESS")
    #expect(try lab.files()[0].contains("ring0_addr: 10.10.0.3"))

    try lab.ssh("start", "tres")
    let rejoin = "corosync-edit link move 0 --addr tres=10.10.20.3"
    try lab.require("corosync-edit doctor", status: 1, prints: rejoin)
    try lab.require("\(rejoin) --yes")
    try lab.expectOneCluster(ClusterTests.nodes, "after the second move")
  }

  @Test func aMinorityIsNotMovedAndGetsNoInventedAddress() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    try lab.stopDaemon("dos")
    try lab.ssh("stop", "dos")
    try lab.require("ip address add 10.10.20.77/24 dev net1")
    let printed = try lab.require(
      "corosync-edit link move 0 --network 10.10.20.0/24 --yes --force members", status: 1,
      prints: "no safe majority without dos")
    #expect(printed.contains("--addr dos=ADDRESS") && !printed.contains("10.10.20.1"), "\(printed)")
  }

  @Test(
    .enabled(
      if: LabCluster.deviceObstacle == nil, Comment(rawValue: LabCluster.deviceObstacle ?? "")))
  func aDeviceInTheOldNetworkIsMovedAsAdvised() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
    try renumber("uno", to: "10.10.20.1", in: lab)
    try renumber("dos", to: "10.10.20.2", in: lab)
    try lab.require("ip address add 10.10.20.100/24 dev net0", on: "qnetd")
    try lab.require(
      "corosync-edit link move 0 --network 10.10.20.0/24 --yes",
      prints: "to give its new address: corosync-edit qdevice set --host ADDRESS --restart")
    try lab.require("corosync-edit qdevice set --host 10.10.20.100 --restart --yes")
    #expect(try lab.partition(of: "uno")?.hasAllVotes == true)
  }
}
