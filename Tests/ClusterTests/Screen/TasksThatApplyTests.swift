import TestSupport
import Testing

/// The tasks and findings of a change follow from the machines as they are.
@Suite(.needsLab) struct TasksThatApplyTests {
  private static let move = "corosync-edit link move 0 --network 10.10.1.0/24"

  /// Returns a script that applies the live file after a script of sed.
  private func applying(_ script: String, _ options: String) -> String {
    "sed -E '\(script)' /etc/corosync/corosync.conf >/run/new.conf; "
      + "corosync-edit apply /run/new.conf --in-steps --dry-run \(options)"
  }

  @Test func aMoveToAnotherInterfaceLeavesNothingToDo() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let task = "update the hosts file"
    try lab.require("\(Self.move) --dry-run", prints: task)
    try lab.require("\(Self.move) --dry-run --json", prints: task)
    let question = try lab.screenAboveQuestion(of: Self.move).joined(separator: "\n")
    #expect(question.contains("nothing while the old addresses stay") && !question.contains(task))

    // In the same network, the old address is the one that goes away.
    try lab.require("ip address add 10.10.0.33/24 dev net0", on: "tres")
    let inPlace = try lab.screenAboveQuestion(
      of: "corosync-edit link move 0 --addr tres=10.10.0.33")
    #expect(inPlace.contains { $0.contains(task) }, "\(inPlace)")

    let said = try lab.require("\(Self.move) --yes")
    #expect(said.hasSuffix("left to do: nothing while the old addresses stay\n"), "\(said)")
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func theDeviceKeepsItsVoteIfTheListOfAMoveIsFollowed() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
    let said = try lab.require("\(Self.move) --yes")
    let task = /give the qnetd host 10.10.0.100 an address outside of 10.10.0.0\/24.*run: (.*)/
    let command = try #require(said.firstMatch(of: task), "\(said)").1
    try lab.require("\(command.replacing("ADDRESS", with: "10.10.1.100")) --yes")
    try lab.cut("qnetd", network: 0)
    try lab.require("corosync-qdevice-tool -s", prints: "10.10.1.100")
    try lab.require("corosync-edit verify")

    let back = try lab.require("corosync-edit link move 0 --addr uno=10.10.1.1 --dry-run")
    #expect(!back.contains("qnetd host"), "\(back)")
  }

  @Test(.needsPmxcfs) func undoingARenameRestartsNoMachineThatStillHasItsName() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require(
      "corosync-edit node rename tres tres.example.com --yes", status: 1,
      prints: "[node-loses-guests]")
    try lab.require("corosync-edit node rename tres drei --yes", prints: "&& reboot")
    let undone = try lab.require("corosync-edit restore last --yes", prints: "left to do on tres:")
    for needless in ["reboot", "pveproxy", "guests", "hostnamectl"] {
      #expect(!undone.contains(needless), "\(undone)")
    }

    // A new host name alone does not show that the daemons have it.
    try lab.require("hostname drei", on: "tres")
    try lab.require("corosync-edit node rename tres drei --dry-run", prints: "&& reboot")
  }

  @Test func anEntryWithANewNameAndANewAddressIsANewMachine() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let rename = "s/name: tres/name: cuatro/"
    let replacement = "\(rename); s/10.10.0.3$/10.10.0.4/"
    let start = "start it: "

    try lab.require("ip address add 10.10.0.4/24 dev net0", on: "tres")
    let ofMember = try lab.require(applying(replacement, ""), prints: "hostnamectl")
    #expect(!ofMember.contains(start), "\(ofMember)")

    try lab.crash("tres")
    try lab.waitForMembership()
    let replaced = try lab.require(applying(replacement, "--force members"), prints: start)
    #expect(replaced.contains("to do after the change, for tres:"), "\(replaced)")
    let renamed = try lab.require(applying(rename, "--force members"), prints: "hostnamectl")
    #expect(!renamed.contains(start), "\(renamed)")
  }

  @Test(.needsPmxcfs) func thePlanOfASeparationSaysWhatTheNodeKeeps() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let plan = try lab.require("corosync-edit node remove tres --stop --with-files --dry-run")
    for text in ["passwords and keys", "to do after the change:", "/TIME-separation"] {
      #expect(plan.contains(text), "\(plan)")
    }
  }

  @Test func aWrongAddressGetsOneErrorAtItsLine() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("ip address add 10.10.0.33/24 dev net0", on: "tres")
    let slips = [
      ("s/10.10.0./10.10.1./; s/10.10.1.2/10.10.8/", "which corosync reads as 10.10.0.8"),
      ("s/10.10.0.2/10.10.0.33/", "which is an address of node 'tres'"),
    ]
    for (script, finding) in slips {
      let said = try lab.require(applying(script, ""), status: 1, prints: finding)
      #expect(said.ranges(of: /new.conf:\d+:\d+: error:/).count == 1, "\(said)")
      #expect(!said.contains(/this (node|machine)|link 1/), "\(said)")
    }
    try lab.require("corosync-edit status tres", status: 2, prints: "corosync-edit doctor tres")
  }
}
