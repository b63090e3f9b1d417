import TestSupport
import Testing

/// A change after which the cluster survives less is refused, whichever command brings it.
@Suite(.needsLab, .serialized) struct WeakerClusterTests {
  private static let file = "/etc/corosync/corosync.conf"
  private static let spareVote = "no-node-can-fail"

  private func lab(nodes: Int, quorum lines: String..., options: [String] = []) throws -> LabCluster
  {
    let size = ["--nodes", "\(nodes)"]
    let provider = "provider: corosync_votequorum"
    let file = try LabCluster.configuration(size)
      .replacing(provider, with: ([provider] + lines).joined(separator: "\n\t"))
    return try LabCluster.withSSH(size + options, file: file)
  }

  /// Adds a line after another one, and raises the version.
  private func addByHand(
    _ line: String, after other: String, on nodes: [String], in lab: LabCluster
  ) throws {
    for node in nodes {
      try lab.require(
        "sed -i 's/.*\(other).*/&\\n\\t\(line)/; s/config_version: .*/config_version: 50/' "
          + Self.file, on: node)
    }
  }

  private func follow(_ said: String, in lab: LabCluster) throws {
    let command = try #require(said.firstMatch(of: /: (corosync-edit .+)/), "\(said)").1
    try lab.require("\(command) --yes")
  }

  // MARK: Other routes

  @Test(.enabled(if: LabCluster.pacemakerObstacle == nil, "needs Pacemaker"))
  func anEditByHandIsANewChangeForReloadAndSync() throws {
    let lab = try lab(nodes: 2, options: ["--pacemaker"])
    defer { lab.takeDown() }
    try lab.require(
      "crm_attribute -n stonith-enabled -v false && "
        + "until grep -q stonith-enabled /var/lib/pacemaker/cib/cib.xml; do sleep 0.2; done")
    let check = "two-node-without-fencing"
    try addByHand("two_node: 1", after: "provider:", on: ["uno", "dos"], in: lab)
    try lab.requireRefusal(of: "reload", by: check)
    try lab.requireRefusal(of: "sync --from dos", by: check)
    #expect(try !lab.require("corosync-quorumtool -s").contains("2Node"))
    #expect(try !lab.require("corosync-edit doctor", status: 1).contains("corosync-edit apply"))

    try lab.require("corosync-edit reload --force \(check)")
    let report = try lab.require(
      "corosync-edit doctor", status: 1, prints: "both run all resources")
    let comment = try #require(report.firstMatch(of: /# corosync-edit: ignore.*/), "\(report)").0
    try addByHand(String(comment), after: "provider:", on: ["uno", "dos"], in: lab)
    try lab.require("corosync-edit doctor")
    #expect(try !lab.edit("lint", Self.file).output.contains("unused-suppression"))
  }

  @Test func aRestoreOrAReloadLeavesNoTieBreakerPending() throws {
    let lab = try lab(nodes: 2, quorum: "auto_tie_breaker: 1", "auto_tie_breaker_node: highest")
    defer { lab.takeDown() }
    try lab.require("corosync-edit quorum set auto_tie_breaker_node=lowest --restart --yes")
    try lab.require("corosync-edit restore last --yes", status: 1, prints: "add --restart")
    try lab.require("corosync-edit restore last --restart --yes")

    // A forced change that no daemon has read can be taken back without a restart.
    try lab.require(
      "corosync-edit quorum set auto_tie_breaker_node=lowest --force tie-breaker-pending --yes")
    try lab.require("corosync-edit restore last --yes && corosync-edit verify")

    for node in ["uno", "dos"] {
      try lab.require("sed -i s/highest/lowest/ \(Self.file)", on: node)
    }
    let said = try lab.require("corosync-edit reload", status: 1, prints: "[tie-breaker-pending]")
    let apply = try #require(said.firstMatch(of: /corosync-edit apply .*--restart/), "\(said)").0
    try lab.require("\(apply) --yes && corosync-edit verify")
  }

  @Test(arguments: [["uno"], ["uno", "dos"]])
  func aColdRepairSpreadsNoRefusedEdit(editors: [String]) throws {
    let lab = try lab(nodes: 3)
    defer { lab.takeDown() }
    try lab.require("corosync-edit set logging.debug on --yes")
    try addByHand("token: 30", after: "cluster_name:", on: editors, in: lab)
    for node in ClusterTests.nodes { try lab.require("systemctl stop corosync", on: node) }
    var repair = "corosync-edit doctor --fix --yes"
    if editors.count > 1 {
      try lab.require(repair, status: 1, prints: "a change may refuse it")
      try lab.require("\(repair) --from dos", status: 1, prints: "to override: --force")
      repair += " --from tres"
    }
    try lab.require(repair)
    #expect(try !lab.commonFile().contains("token: 30\n"))
  }

  @Test func aNewNodeNeedsAnAddressThatLasts() throws {
    let file = try LabCluster.configuration(["--nodes", "3"])
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    try lab.require("corosync-edit node remove tres --stop --with-files --yes")
    try lab.requireOnEachNode(
      #"mkdir -p /etc/network; n=$((k / 3)); printf "auto net$n\niface net$n inet static\n"#
        + #" address 10.10.$n.$k/24\n" >/etc/network/interfaces"#)
    let check = "address-not-persistent"
    try lab.requireRefusal(of: "node add tres --addr 10.10.0.3 --start", by: check)
    try lab.requireRefusalOnBothRoutes(of: "node add tres --addr 10.10.0.3", by: check)

    for node in ["uno", "dos"] {
      try lab.require(
        "systemctl stop corosync && rm \(Self.file) /etc/corosync/authkey", on: node)
    }
    let creation =
      "corosync-edit create farm --node uno=10.10.0.1 --node dos=10.10.0.2 --node tres=10.10.0.3 --start"
    try lab.require("\(creation) --yes", status: 1, prints: "[\(check)]")
    try lab.require("\(creation) --dry-run --force \(check)")
  }

  @Test func aPlanSaysIfNobodyKnowsWhetherTheLastAddressLasts() throws {
    let lab = try LabCluster.withSSH(["--networks", "3"])
    defer { lab.takeDown() }
    func doubts(of command: String) throws -> [Substring] {
      try lab.require("corosync-edit \(command) --dry-run").split(separator: "\n")
        .filter { $0.contains("could not tell") }
    }
    let move = "link move 0 --network 10.10.1.0/24"
    #expect(try doubts(of: move).map { $0.contains("no known network manager") } == [true])
    #expect(try doubts(of: "link add --network 10.10.1.0/24") == [])

    try lab.requireOnEachNode(
      #"mkdir -p /etc/network; printf "auto net1\niface net1 inet static\n"#
        + #" address 10.10.1.$k/24\n" >/etc/network/interfaces"#)
    #expect(try doubts(of: move) == [])
    try lab.require(
      "mkdir -p /etc/systemd/network; ln -s old.network /etc/systemd/network/old.network",
      on: "dos")
    #expect(try doubts(of: move).map { $0.contains(/on dos: .*old\.network/) } == [true])
  }

  // MARK: Votes and cables

  @Test func aRemovalLeavesNoHeavyNodeBehind() throws {
    let lab = try lab(nodes: 4)
    defer { lab.takeDown() }
    try lab.require("corosync-edit set 'nodelist.node[name=uno].quorum_votes' 2 --yes")
    let said = try lab.requireRefusal(of: "node remove cuatro --stop", by: Self.spareVote)
    #expect(said.contains("if uno fails, the others lose quorum"), "\(said)")
    #expect(said.contains("first give uno one vote"), "\(said)")

    // The advice also works if the node is gone already.
    try lab.crash("cuatro")
    try lab.require("until corosync-quorumtool -s | grep -q 'Nodes: *3'; do sleep 0.2; done")
    try lab.requireRefusal(of: "node remove cuatro", by: Self.spareVote)
    try lab.require("corosync-edit quorum set --votes uno=1 --force members --yes")
    try lab.require("corosync-edit node remove cuatro --yes")
  }

  @Test func trackedVotesCountUntilAllNodesHaveStopped() throws {
    let lab = try lab(nodes: 4, quorum: "expected_votes_tracking: 1")
    defer { lab.takeDown() }
    let removal = "node remove cuatro --stop --with-files"
    let check = "tracked-votes-pending"
    let said = try lab.requireRefusal(of: removal, by: check)
    try follow(said, in: lab)
    try lab.require("corosync-edit \(removal) --dry-run")
    try lab.require("corosync-edit restore last --restart --yes")

    try lab.require("corosync-edit \(removal) --yes --force \(check)")
    for command in ["verify", "doctor"] {
      try lab.require("corosync-edit \(command)", status: 1, prints: "quorum.expected_votes")
    }
    try lab.require("corosync-edit restart --if-needed --yes && corosync-edit verify")
    try lab.require("corosync-quorumtool -s | grep 'Expected votes: *3'")
  }

  @Test func aMachineThatIsNotThereTakesNoSpareVote() throws {
    let lab = try lab(nodes: 3)
    defer { lab.takeDown() }
    try lab.requireRefusalOnBothRoutes(of: "node add cuatro --addr 10.10.0.4", by: Self.spareVote)
    try lab.requireRefusal(of: "node add cuatro --addr 10.10.0.4 --here", by: Self.spareVote)
  }

  @Test(.enabled(if: LabCluster.pacemakerObstacle == nil, "needs Pacemaker"))
  func aMachineThatIsNotThereBlocksNoRecovery() throws {
    let lab = try lab(nodes: 4, options: ["--pacemaker"])
    defer { lab.takeDown() }
    try lab.requireRefusal(of: "node add cinco --addr 10.10.0.5", by: "node-blocks-recovery")
  }

  @Test func aMovePutsNotAllLinksOnOneCable() throws {
    let lab = try LabCluster.withSSH(["--links", "2", "--networks", "3"])
    defer { lab.takeDown() }
    try lab.requireOnEachNode("ip address add 10.10.5.$k/24 dev net0")
    try lab.requireRefusalOnBothRoutes(
      of: "link move 1 --network 10.10.5.0/24", by: "links-share-nic")
    try lab.require("corosync-edit link remove 1 --yes")
    try lab.require("corosync-edit link add --network 10.10.5.0/24 --yes")
    try lab.require("corosync-edit restore last --yes")
  }

  @Test func theVotesOfAHomelabNeedNoOverride() throws {
    let lab = try lab(nodes: 4)
    defer { lab.takeDown() }
    try lab.require("corosync-edit set 'nodelist.node[name=cuatro].quorum_votes' 0 --yes")
    try lab.require("corosync-edit restore last --yes")
    for node in ["cuatro", "tres"] {
      try lab.require("corosync-edit node remove \(node) --stop --yes")
    }
    try lab.require("corosync-edit quorum set two_node=0 --yes")
    try lab.require("corosync-edit set 'nodelist.node[name=uno].quorum_votes' 2 --yes")

    // The heavy node could go on alone, which it can't beside a third one.
    let said = try lab.requireRefusal(of: "node add tres --addr 10.10.0.3", by: Self.spareVote)
    #expect(said.contains("if the cable of net0 on uno fails"), "\(said)")
  }

  // MARK: Lines that don't do what they say

  @Test func aKeyFileThatAllCanReadIsNotNamed() throws {
    let lab = try lab(nodes: 3)
    defer { lab.takeDown() }
    try lab.requireOnEachNode("install -m 644 /etc/corosync/authkey /etc/corosync/newkey")
    let naming = "set totem.keyfile /etc/corosync/newkey"
    let said = try lab.requireRefusal(of: naming, by: "key-file-exposed")
    try lab.requireOnEachNode(String(try #require(said.firstMatch(of: /chmod .*/), "\(said)").0))
    try lab.require("corosync-edit \(naming) --yes")
  }

  @Test func waitForAllIsPendingOnceTwoNodeIsOff() throws {
    let lab = try lab(nodes: 2, quorum: "two_node: 1")
    defer { lab.takeDown() }
    try lab.require("corosync-edit quorum set wait_for_all=1 --yes && corosync-edit verify")
    try lab.require("corosync-edit quorum set two_node=0 --yes")
    try lab.require("corosync-edit verify", status: 1, prints: "quorum.wait_for_all")
    try lab.require("corosync-edit restart --if-needed --yes --force quorum-lost")
    try lab.require("corosync-quorumtool -s | grep WaitForAll && corosync-edit verify")
  }

  @Test(.needsPmxcfs) func doctorReportsTwoNodeOnProxmox() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--pmxcfs"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit quorum set two_node=1 --yes --force two-node-on-proxmox")
    try lab.require("corosync-edit doctor", status: 1, prints: "both write to /etc/pve")
    try lab.require("corosync-edit verify")
    try lab.require("corosync-edit restore last --yes")
    try lab.requireRefusal(of: "restore last", by: "two-node-on-proxmox")
  }
}
