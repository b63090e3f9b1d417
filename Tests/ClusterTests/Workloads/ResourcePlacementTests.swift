import TestSupport
import Testing

/// Jobs on a real Pacemaker whose placement depends on more than its configuration.
@Suite(
  .serialized,
  .enabled(
    if: LabCluster.pacemakerObstacle == nil, Comment(rawValue: LabCluster.pacemakerObstacle ?? "")),
  .lab("--nodes", "2", "--ssh", "--pacemaker"))
struct ResourcePlacementTests {
  private let lab: LabCluster
  private let placement = "\(Repository.root)/Tests/Lab/placement"
  private let nodes = ["uno", "dos"]

  /// A remote node needs a machine without Pacemaker, so only `Tests/Lab/restarts` has one.
  private static let situations = [
    "fail-count", "ping", "standby", "promotable", "health", "utilization",
  ]

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
  }

  @Test(arguments: TestRun.sample(situations, every: 6))
  func aRestartMovesNothing(situation: String) throws {
    try lab.require("\(placement) set-up \(situation)")
    try lab.require("\(placement) restart", prints: "undisturbed")
    try lab.require("\(placement) restart --all", prints: "undisturbed")
  }

  @Test func anotherNodeRestoresTheAttributesAfterTheProgramHasDied() throws {
    try lab.require("\(placement) set-up standby")
    try lab.killJob("restart --all", atSystemctl: "start pacemaker.service")
    try lab.require("corosync-edit recover", on: "dos")
    try lab.require("crm_resource --wait && crm_resource --locate -r web", prints: "on: dos")
  }

  @Test func maintenanceModeStaysOnUntilTheAdviceIsFollowed() throws {
    try lab.require("\(placement) set-up plain")
    try lab.beforeSystemctl("export PCMK_node_start_state=standby") {
      let printed = try lab.require("\(placement) restart --all --timeout 15", prints: "held")
      #expect(printed.contains("would stop web on uno"), "\(printed)")
    }
  }

  @Test func aNodeLeavesOnlyIfItsResourcesCanMoveAndJoinsOnlyWithSBD() throws {
    try lab.require("\(placement) set-up standby")
    try lab.require("corosync-edit quorum set two_node=1 --yes")
    let remove = "corosync-edit node remove dos --stop --with-files --yes"
    try lab.require(remove, status: 1, prints: "without dos, web would run on no node")
    try lab.require("crm_attribute -N uno -n standby -l reboot -D && sleep 1 && \(remove)")

    defer { try? lab.enableSBD(on: [], of: nodes) }
    try lab.enableSBD(on: ["uno"], of: nodes)
    try lab.require("echo SBD_DEVICE=/dev/sdz >/etc/default/sbd")
    let add = "corosync-edit node add dos --addr 10.10.0.2 --start --yes"
    try lab.require(add, status: 1, prints: "[sbd-missing]")
    try lab.require("ssh dos 'cat >/etc/default/sbd' </etc/default/sbd")
    try lab.enableSBD(on: nodes, of: nodes)

    try lab.beforeSystemctl(
      #"[ "$*" != "start pacemaker.service" ] || { echo >>/run/starts; exit 1; }"#
    ) {
      try lab.require("! \(add)", prints: "not started again")
    }
    try lab.require("test $(wc -l </run/starts) = 1", on: "dos")
    try lab.enableSBD(on: ["uno"], of: nodes)
    try lab.require("! corosync-edit recover", prints: "[sbd-missing]")
    try lab.enableSBD(on: nodes, of: nodes)
    try lab.require("corosync-edit recover")
  }

  @Test func doctorReportsANodeWithoutSBD() throws {
    defer { try? lab.enableSBD(on: [], of: nodes) }
    try lab.enableSBD(on: ["uno"], of: nodes)
    try lab.require("corosync-edit doctor", status: 1, prints: "SBD is not enabled")
  }

  @Test func pacemakerIsFoundWithThePathOfCron() throws {
    let path = "\(try lab.labFolder)/bin:/usr/bin:/bin"
    try lab.require(
      "PATH=\(path) corosync-edit restart --dry-run", prints: "this cluster: Pacemaker (DC")
  }

  @Test(.enabled(if: TestRun.isThorough, "takes three minutes; COROSYNC_LABS=all runs it"))
  func aRestartOutwaitsTheStartDelayOfSBD() throws {
    try lab.require("\(placement) set-up plain")
    try lab.beforeSystemctl(#"[ "$*" != "start pacemaker.service" ] || sleep 125"#) {
      try lab.require("\(placement) restart --all", prints: "undisturbed")
    }
  }

  /// If the DC stops first, another Pacemaker may wait two minutes for an election before it stops.
  @Test(.enabled(if: TestRun.isThorough, "takes three minutes; COROSYNC_LABS=all runs it"))
  func aRestartOutwaitsAnElectionThatTimesOut() throws {
    try lab.require("\(placement) set-up plain")
    try lab.beforeSystemctl(#"[ "$*" != "stop pacemaker.service" ] || sleep 125"#) {
      try lab.require("\(placement) restart --all", prints: "undisturbed")
    }
  }
}
