import TestSupport
import Testing

/// Changes while a node has no power, and the task that brings it back.
@Suite(.needsLab, .serialized) struct PoweredOffNodeTests {
  @Test(arguments: [
    ("set totem.token 5000", "it exits"),
    ("link add --network 10.10.1.0/24", "it exits"),
    ("link move 0 --network 10.10.1.0/24", "it reaches no member"),
    ("key renew", "it can't decrypt"),
  ])
  func theTaskBringsTheNodeBack(command: String, fate: String) throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.powerOff("tres")
    let task = try task(of: command, for: "tres", in: lab)
    #expect(task.contains(fate), "\(task)")
    try follow(task, for: "tres", in: lab, among: ClusterTests.nodes)
  }

  @Test func aNodeThatHasMissedAnAdditionDoesNotStallTheMembers() throws {
    let lab = try LabCluster.withSSH(["--nodes", "5"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit node remove cinco --stop --with-files --yes")
    try lab.powerOff("cuatro")
    let task = try task(of: "node add cinco --addr 10.10.0.5 --start", for: "cuatro", in: lab)
    #expect(task.contains("stall them all"), "\(task)")
    try follow(task, for: "cuatro", in: lab, among: ClusterTests.nodes + ["cuatro", "cinco"])
  }

  @Test(
    .needsPmxcfs,
    arguments: [("set totem.token 5000", "can hang pmxcfs"), ("key renew", "it can't decrypt")])
  func theTaskIsSafeOnProxmox(command: String, fate: String) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.powerOff("tres", networks: [0, 1, 8])
    let task = try task(of: command, for: "tres", in: lab)
    #expect(task.contains(fate), "\(task)")
    try follow(task, for: "tres", in: lab, among: ClusterTests.nodes, isOfProxmox: true)
    #expect(try !lab.log(of: "tres").contains { $0.contains("Received config version") })
  }

  @Test func aStoppedNodeThatGetsTheKeyIsNoWarning() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.waitForMembership()
    let printed = try lab.require(
      "corosync-edit key renew --yes", prints: "; tres has the new key and file for the next start")
    #expect(!printed.contains(/warning|doctor|offline|to do/), "\(printed)")
    try lab.startDaemon("tres")
    try lab.waitForMembership()
    try lab.commonFile()
  }

  @Test func aJobIsRefusedBeforeItsPlanForWhatAMemberWouldRefuse() throws {
    let lab = try LabCluster.withSSH(["--nodes", "4"])
    defer { lab.takeDown() }
    try lab.require("echo '# by hand' >>/etc/corosync/corosync.conf", on: "dos")
    for job in ["key renew", "node remove cuatro --stop"] {
      for option in ["--dry-run", "--yes"] {
        let printed = try lab.require(
          "corosync-edit \(job) \(option)", status: 1, prints: "the file of dos differs")
        #expect(!printed.contains("step"), "\(printed)")
      }
    }
    try lab.require("sed -i '/by hand/d' /etc/corosync/corosync.conf", on: "dos")
    try lab.require("corosync-edit node remove cuatro --stop --yes")
  }

  @Test func linkAddNamesTheMoveIfTheOnlyLinkIsDead() throws {
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing("10.10.0.", with: "10.10.1.")
    let lab = try LabCluster.withSSH(["--nodes", "2"], file: file)
    defer { lab.takeDown() }
    try lab.cut("dos", network: 1)
    for node in ["uno", "dos"] {
      try lab.require(
        "until corosync-cmapctl runtime.members | grep -q '= left'; do sleep 1; done", on: node)
    }
    let move = "corosync-edit link move 0 --network 10.10.0.0/24"
    let refusal = try lab.require(
      "corosync-edit link add --network 10.10.0.0/24 --dry-run", status: 1, prints: ": \(move)\n")
    #expect(!refusal.contains(/offline|quorum expected/), "\(refusal)")
    try lab.require("\(move) --yes")
    try lab.waitForMembership()
    #expect(try lab.commonFile(of: ["uno", "dos"]).contains("10.10.0.2"))
  }

  @Test func aDisabledCorosyncIsEnabled() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("systemctl disable corosync", on: "tres")
    try lab.require("corosync-edit doctor", prints: "note: tres: corosync is not enabled at boot")
    try lab.require("systemctl stop corosync", on: "tres")
    let command = "systemctl enable --now corosync"
    try lab.require("corosync-edit doctor", on: "tres", status: 1, prints: "run: \(command)\n")
    try lab.require(command, on: "tres")
    try lab.waitForMembership()
    #expect(try !lab.require("corosync-edit doctor").contains("enable"))
  }

  /// Makes a change, and returns the task that its refusal, its plans and its result agree on.
  private func task(of arguments: String, for node: String, in lab: LabCluster) throws -> String {
    let command = "corosync-edit \(arguments) --force members"
    let refusals = try ["--dry-run", "--yes"].map { option in
      try lab.require("corosync-edit \(arguments) \(option)", status: 1, prints: "[members]")
    }
    let dryRun = try lab.require("\(command) --dry-run")
    let heading = "to do after the change for \(node):"
    let lines = dryRun.split(separator: "\n").drop { $0 != heading }
    let task = try String(#require(lines.dropFirst().first, "\(dryRun)").dropFirst(2))
    for refusal in refusals {
      #expect(refusal.contains("  risk: \(task)\n") && !refusal.contains("step"), "\(refusal)")
    }
    let result = try lab.require("\(command) --yes", prints: "\(heading)\n  \(task)\n")
    #expect(result.contains("left to do for \(node):\n  \(task)\n"), "\(result)")
    #expect(result.ranges(of: task).count == 2, "\(result)")
    return task
  }

  /// Does what a task says with a machine that is off, and checks that the members notice no more
  /// than its return.
  private func follow(
    _ task: String, for node: String, in lab: LabCluster, among nodes: [String],
    isOfProxmox: Bool = false
  ) throws {
    let networks = isOfProxmox ? [0, 1, 8] : [0, 1]
    let services = isOfProxmox ? ["pve-cluster", "corosync"] : ["corosync"]
    let before = try lab.membershipCount()
    let onConsole = task.firstMatch(of: /keep its network unplugged .* run "(.*)" on its console/)
    if let onConsole {
      try lab.boot(node, services: services)
      try lab.require(String(onConsole.1), on: node)
      try lab.plugIn(node, networks: networks)
    } else {
      try lab.plugIn(node, networks: networks)
      try lab.boot(node, services: services)
    }
    let repair = try #require(task.firstMatch(of: /run: (.*)$/)).1
    try lab.require("\(repair) --yes", prints: "repaired: ")
    try lab.commonFile(of: nodes)
    // A corosync that exits joins and leaves before its return.
    let limit = task.hasSuffix("it exits; once the machine is up, run: \(repair)") ? 3 : 1
    #expect(try lab.membershipCount() - before <= limit)
    #expect(try !lab.log(of: "uno").contains { $0.contains("non-primary component") })
  }
}
