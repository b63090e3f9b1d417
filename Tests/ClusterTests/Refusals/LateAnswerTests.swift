import Glibc
import TestSupport
import Testing

/// A command acts on the cluster as it is after its question and its waits, not as it was before.
@Suite(.needsLab, .serialized) struct LateAnswerTests {
  /// Starts a command on a terminal of uno, and returns when it asks.
  private func asking(_ command: String, in lab: LabCluster) throws -> CommandTerminal {
    let words = command.split(separator: " ").map(String.init) + ["--no-color"]
    let terminal = try lab.terminal(try LabCluster.program + words, on: "uno")
    try terminal.expect("[y/N]")
    return terminal
  }

  /// Agrees, and expects a refusal with this text.
  private func expectRefusal(
    on terminal: CommandTerminal, _ text: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    try terminal.type("y")
    let status = try terminal.end(within: .seconds(120))
    #expect(
      status == 1 && terminal.screen.contains(text), "\(terminal.screen)",
      sourceLocation: sourceLocation)
  }

  /// The shell command that waits until the corosync of a node has noticed a dead link.
  private static let awaitDeadLink =
    "until corosync-cfgtool -s | grep -q disconnected; do sleep 0.2; done"

  private func cutLink1(of node: String, in lab: LabCluster) throws {
    try lab.cut(node, network: 1)
    try lab.require(Self.awaitDeadLink)
  }

  private func awaitMembers(_ count: Int, in lab: LabCluster) throws {
    try lab.require(
      "until corosync-quorumtool -s | grep -q '^Nodes: *\(count)'; do sleep 0.2; done")
  }

  private func daemons(in lab: LabCluster) throws -> [String] {
    try ClusterTests.nodes.map { try CommandFile.text("\(lab.labFolder)/nodes/\($0)/daemon.pid") }
  }

  // MARK: Changes

  @Test func theLastWorkingLinkOfANodeIsNotRemoved() throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    let file = try lab.commonFile()
    let terminal = try asking("link remove 0", in: lab)
    try cutLink1(of: "tres", in: lab)
    try expectRefusal(on: terminal, "[last-link-of-node-removed]")
    #expect(try lab.commonFile() == file)
    #expect(try Set(lab.joinCounts(on: "uno")) == ["1"])
  }

  /// Nothing changes for the node on which the command runs.
  @Test(arguments: ["link remove 0", "restart"])
  func aDeadPathBetweenOtherNodesIsNoticed(command: String) throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    let before = (try lab.commonFile(), try daemons(in: lab))
    let terminal = try asking(command, in: lab)
    try lab.filter(["iifname dos-1 oifname tres-1 drop", "iifname tres-1 oifname dos-1 drop"])
    try lab.require(Self.awaitDeadLink, on: "dos")
    try expectRefusal(on: terminal, "error: dos: ")
    #expect(try (lab.commonFile(), daemons(in: lab)) == before)
  }

  /// The change would have left it with the old file.
  @Test func aNodeThatHasReturnedGetsTheChange() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.waitForMembership()
    let terminal = try asking("set totem.join 60 --force members", in: lab)
    try lab.startDaemon("tres")
    try lab.waitForMembership()
    try terminal.type("y")
    try terminal.expect("change on uno, dos and tres")
    try terminal.expect("[y/N]")
    try terminal.type("y")
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try lab.commonFile().contains("join: 60"))
  }

  @Test func aFaultThatIsOverCostsNoSecondQuestion() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let terminal = try asking("set totem.join 60", in: lab)
    try lab.stopDaemon("tres")
    try lab.startDaemon("tres")
    try lab.waitForMembership()
    try terminal.type("y")
    #expect(try terminal.nextQuestion() == nil)
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try lab.commonFile().contains("join: 60"))
  }

  @Test(.needsPmxcfs) func theChecksFollowTheWaitForTheLockOfProxmox() throws {
    let lab = try LabCluster.withSSH(["--pmxcfs", "--links", "2"])
    defer { lab.takeDown() }
    let file = try lab.commonFile()
    let lock = "/etc/pve/priv/lock/file-corosync_conf"
    try lab.require("mkdir -p \(lock)")
    let program = try lab.start(LabCluster.program + ["link", "remove", "0", "--yes"], on: "uno")
    try program.waitForMessage("waiting")
    try cutLink1(of: "tres", in: lab)
    try lab.require("rmdir \(lock)")
    let result = try program.wait()
    #expect(result.status == 1 && result.errors.contains("last-link-of-node"), "\(result)")
    #expect(try lab.commonFile() == file)
  }

  @Test func votesAreNotLoweredForAClusterThatHasChanged() throws {
    let lab = try LabCluster.withSSH(["--nodes", "5"])
    defer { lab.takeDown() }
    for node in ["dos", "tres", "cuatro", "cinco"] { try lab.stopDaemon(node) }
    try awaitMembers(1, in: lab)
    let terminal = try asking("quorum expected 1 --force other-partition", in: lab)
    try lab.startDaemon("dos")
    try awaitMembers(2, in: lab)
    try terminal.type("y")
    try terminal.expect("checking again")
    try lab.require("corosync-quorumtool -s | grep '^Expected votes: *5'")
  }

  // MARK: Jobs

  @Test func aNodeIsNotStoppedIfAnotherOneHasLeft() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let terminal = try asking("node remove tres --stop", in: lab)
    try lab.stopDaemon("dos")
    try lab.waitForMembership()
    let memberships = try lab.membershipCount()
    try expectRefusal(on: terminal, "would lose quorum")
    #expect(try lab.membershipCount() == memberships)
    try lab.require("corosync-edit recover", prints: "no interrupted change found")
  }

  /// A link of tres fails as soon as dos starts, which is the first node to be restarted.
  @Test func aRestartStopsNoFurtherNodeAfterALinkHasFailed() throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    let before = try daemons(in: lab)
    let program = try lab.start(LabCluster.program + ["restart", "--yes", "--verbose"], on: "uno")
    try program.waitForMessage("  ok")
    kill(program.id, SIGSTOP)
    try cutLink1(of: "tres", in: lab)
    let result = try program.resumed()
    #expect(result.status == 4 && result.errors.contains("is not connected"), "\(result)")
    #expect(try daemons(in: lab).dropFirst(2) == before.dropFirst(2))
    try lab.require("corosync-edit recover", prints: "no interrupted change found")
  }

  /// The other nodes have quorum, and must not stay in maintenance mode.
  @Test func aRestartIsRefusedIfItsOwnNodeIsCutOffBeforeTheFirstStop() throws {
    let lab = try LabCluster.withSSH(["--pacemaker"])
    defer { lab.takeDown() }
    try lab.require("until crm_mon -1 | grep -q 'Online:.*dos tres uno'; do sleep 1; done")
    try lab.require("crm_resource --wait")
    let before = try daemons(in: lab)
    let readMode = "crm_attribute -n maintenance-mode -G -q -d false"
    let program = try lab.start(LabCluster.program + ["restart", "--yes"], on: "uno")
    try program.waitForMessage("step 1 of")
    try lab.require("until \(readMode) | grep -q true; do :; done", on: "dos")
    kill(program.id, SIGSTOP)
    try lab.filter(["iifname uno-0 meta l4proto udp drop", "oifname uno-0 meta l4proto udp drop"])
    try lab.require(Self.awaitDeadLink)
    let result = try program.resumed()
    #expect([1, 4].contains(result.status), "\(result)")
    #expect(try daemons(in: lab) == before)
    try lab.require(readMode, on: "dos", prints: "false")
  }

  /// Pacemaker can take many minutes to move the resources of a node that leaves.
  @Test func corosyncIsNotStoppedIfAMemberHasLeftWhilePacemakerStopped() throws {
    let lab = try LabCluster.withSSH(["--pacemaker"])
    defer { lab.takeDown() }
    try lab.require("until crm_mon -1 | grep -q 'Online:.*dos tres uno'; do sleep 1; done")
    try lab.require("crm_resource --wait")
    let before = try daemons(in: lab)
    let flag = "\(try lab.labFolder)/stopping"
    let pause = "touch \(flag); while [ -e \(flag) ]; do sleep 0.1; done"
    let hook = #"[ "$*" != "stop pacemaker.service" ] || [ -e /run/free ] || { \#(pause); }"#
    try lab.beforeSystemctl(hook) {
      let words = ["node", "remove", "tres", "--stop", "--yes", "--timeout", "5"]
      let program = try lab.start(LabCluster.program + words, on: "uno")
      try lab.require("until [ -e \(flag) ]; do sleep 0.1; done")
      try lab.require(
        "touch /run/free; systemctl stop pacemaker; systemctl stop corosync; rm \(flag)", on: "dos")
      let result = try program.wait(within: .seconds(180))
      #expect(result.errors.contains("dos is not a member"), "\(result)")
    }
    #expect(try daemons(in: lab).last == before.last)
    #expect(try !lab.log(of: "uno").contains { $0.contains("non-primary component") })
  }
}
