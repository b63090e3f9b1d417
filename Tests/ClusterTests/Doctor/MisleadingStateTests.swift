import TestSupport
import Testing

/// States in which the first explanation that comes to mind is wrong.
@Suite(.needsLab, .serialized) struct MisleadingStateTests {
  @Test(arguments: [true, false])
  func aSilentNodeMayOnlyBeUnplugged(isStoppedAsAdvised: Bool) throws {
    let lab = try LabCluster.withSSH(["--nodes", "5"])
    defer { lab.takeDown() }
    try lab.cut("dos", network: 0)
    try lab.renumber("tres", to: "10.10.0.33")
    try lab.resolveTres(to: "10.10.0.33")
    try lab.require("until corosync-quorumtool -s | grep -x 'Nodes: *3'; do sleep 1; done")
    let report = try lab.doctor(saying: "--force members")
    let choice = /fix the causes above.*\n  only if dos stays offline: .*\n.*stop corosync there/
    #expect(report.nextStep.contains(choice), "\(report)")
    try lab.takeStep(of: report)
    if isStoppedAsAdvised { try lab.require("systemctl stop corosync", on: "dos") }
    try lab.mend("dos", network: 0)
    // While ssh can't reach dos yet, a hint names the repair too.
    let repair = "next step:\n  run: corosync-edit doctor --fix"
    try lab.takeStep(of: lab.doctor(saying: isStoppedAsAdvised ? repair : "dos stalls the members"))
    try lab.expectOneCluster(["uno", "dos", "tres", "cuatro", "cinco"], "after the repair")
  }

  @Test func aLoopbackAddressIsNoMissingRoute() throws {
    let nodes = ["uno", "dos"]
    let lab = try LabCluster.withHostNames(["--nodes", "2", "--no-start"])
    defer { lab.takeDown() }
    for node in nodes {
      try lab.require(
        """
        { echo 127.0.1.1 \(node); grep -vw \(node) /etc/hosts; } >/run/hosts &&
        mount --bind /run/hosts /etc/hosts && systemctl start corosync
        """, on: node)
    }
    let report = try lab.doctor(saying: "loopback address")
    #expect(!report.output.contains(/no route|outdated/), "\(report)")
    // The advised `sed -i` can't replace a file that is a mount point.
    for node in nodes { try lab.require("umount /etc/hosts", on: node) }
    try lab.takeStep(of: lab.doctor(saying: "run: corosync-edit doctor --fix"))
    try lab.expectOneCluster(nodes, "after the repair")
  }

  @Test func aRenumberedNodeWithAHostNameSeesItsMissingRoute() throws {
    let lab = try LabCluster.withHostNames([])
    defer { lab.takeDown() }
    try lab.requireOnEachNode("ip route delete default")
    try lab.renumber("tres", to: "10.10.20.3")
    try lab.resolveTres(to: "10.10.20.3")
    let report = try lab.doctor(on: "tres", saying: "no route to 10.10.0.1 or 10.10.0.2")
    #expect(!report.output.contains(/is down|--fix|quorum expected/), "\(report)")
    for node in ClusterTests.nodes {
      let network = node == "tres" ? "10.10.0.0/24" : "10.10.20.0/24"
      try lab.require("ip route add \(network) dev net0", on: node)
    }
    try lab.takeStep(of: lab.doctor(on: "tres", saying: "link move 0"), on: "tres")
    try lab.expectOneCluster(ClusterTests.nodes, "after the move")
  }

  @Test func anOrderlyStopIsNotBlamedOnAnOldError() throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    try lab.require(
      """
      c=/etc/corosync/corosync.conf; cp $c /run/good; sed -i s/10.10.1.3/10.10.1.33/ $c
      ! corosync-cfgtool -R && cp /run/good $c && corosync-cfgtool -R
      """, on: "tres")
    for node in ["dos", "tres"] { try lab.require("systemctl stop corosync", on: node) }
    let report = try lab.doctor(saying: "NOT quorate, 1 of 3 nodes online; missing: dos and tres")
    #expect(report.firstFinding == "error: dos, tres: corosync is not running", "\(report)")
    try lab.takeStep(of: report)
    try lab.expectOneCluster(ClusterTests.nodes, "after the repair")
  }
}

extension LabCluster {
  fileprivate static func withHostNames(_ options: [String]) throws -> LabCluster {
    var file = try configuration(options.filter { $0 != "--no-start" })
    for (number, name) in zip(1..., ClusterTests.nodes) {
      file.replace("10.10.0.\(number)", with: name)
    }
    return try withSSH(options, file: file)
  }

  fileprivate func resolveTres(to address: String) throws {
    let hosts = try "\(labFolder)/hosts"
    let text = try CommandFile.text(hosts).replacing("10.10.0.3 ", with: "\(address) ")
    try CommandFile.write(Array(text.utf8), to: hosts)
  }
}
