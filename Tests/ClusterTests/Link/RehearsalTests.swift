import TestSupport
import Testing

/// New links are tested on their own ports before anything is written.
@Suite(.needsLab, .serialized) struct RehearsalTests {
  private let move = "corosync-edit link move 0 --network 10.10.1.0/24"

  @Test func aDryRunPassesIfAndOnlyIfNoFaultWasPlanted() throws {
    let lab = try LabCluster.withSSH(["--networks", "3"])
    try lab.require("ip address add \(RehearsalScenario.spareAddress)/24 dev net0", on: "tres")
    let seed = SplitMix64.seed(default: 1)
    var random = SplitMix64(seed: seed)
    for scenario in RehearsalScenario.generate(TestRun.rounds(30), using: &random) {
      try scenario.plant(in: lab)
      let result = try lab.run(["sh", "-c", "corosync-edit \(scenario.change.rawValue) --dry-run"])
      let report: Comment = "seed \(seed), \(scenario): \(result)"
      #expect(result.status == (scenario.isFault ? 1 : 0), report)
      if scenario.isFault {
        let cause = scenario.obstacle == .smallMTU ? "[link-quality]" : "UDP port \(scenario.port)"
        #expect(result.errors.contains(cause) && result.errors.contains(scenario.node), report)
      } else {
        let isIncomplete = result.errors.contains("could not be tested")
        #expect(isIncomplete == (scenario.change == .moveOneNode), report)
      }
      if scenario.obstacle == .routerWithSmallMTU {
        #expect(result.output.contains("1400"), report)
      }
      try scenario.remove(from: lab)
    }
    #expect(try lab.reloads(of: "uno") == 0)
  }

  @Test func dryRunsDisturbNeitherEachOtherNorAChange() throws {
    let lab = try LabCluster.withSSH()
    let runs = try ClusterTests.nodes.map {
      try lab.start(["sh", "-c", "\(move) --dry-run"], on: $0)
    }
    for run in runs {
      let result = try run.wait(within: LabCluster.commandLimit)
      #expect(result.status == 0 && !result.errors.contains("could not be tested"), "\(result)")
    }
    let joins = try lab.joinCounts(on: "uno")
    let loop = try lab.start(
      ["sh", "-c", "until [ -e /run/done ]; do \(move) --dry-run; done >/run/log 2>&1"], on: "dos")
    try lab.require("\(move) --yes")
    try lab.require("touch /run/done", on: "dos")
    _ = try loop.wait(within: LabCluster.commandLimit)
    #expect(try lab.joinCounts(on: "uno") == joins)
    for node in ClusterTests.nodes {
      #expect(try !lab.log(of: node).contains { $0.contains("Unable to bind") })
    }
  }

  @Test func eachOverrideCoversOnlyItsOwnFault() throws {
    let lab = try LabCluster.withSSH()
    try lab.filter(["udp dport 5407 drop", "oifname tres-1 ip length gt 1400 drop"])
    try lab.require("\(move) --dry-run --force link-quality", status: 1, prints: "[links]")
    try lab.require("\(move) --dry-run --force links", status: 1, prints: "[link-quality]")
    try lab.require(
      "\(move) --dry-run --force links --force link-quality",
      prints: "warning: temporary link 2 would not connect")
  }

  @Test func jumboFramesAreMeasuredWithoutPings() throws {
    let lab = try LabCluster.withSSH()
    try lab.requireOnEachNode("ip link set net0 mtu 9000; ip link set net1 mtu 9000")
    try lab.requireOnSwitch("for node in uno dos tres; do ip link set $node-0 mtu 9000; done")
    try lab.require("corosync-edit set totem.knet_mtu 9000 --yes")
    try lab.filter(["icmp type echo-request drop"])
    let add = "corosync-edit link add --network 10.10.1.0/24 --dry-run"
    try lab.require(add, status: 1, prints: "only 1500 bytes [knet-mtu-too-high]")
    try lab.requireOnSwitch("for node in uno dos tres; do ip link set $node-1 mtu 9000; done")
    try lab.require(add)
  }

  @Test(.needsPmxcfs)
  func aFirewallThatAdmitsOnlyRepliesLeavesNothingUntested() throws {
    let lab = try LabCluster.withSSH(["--like-hosts", "--networks", "3"])
    let rules = "\(LabCluster.onlyRepliesRules); iifname net0 drop"
    for node in ClusterTests.nodes { try lab.addFirewall(rules, on: node) }
    for command in [
      move, "corosync-edit link add --network 10.10.2.0/24",
      "EDITOR='sed -i s/10.10.1./10.10.0./' corosync-edit edit --in-steps",
    ] {
      let printed = try lab.require("\(command) --yes")
      #expect(!printed.contains("could not be tested"), "\(printed)")
      #expect(printed.matches(of: /net\d +1500 +[\d.]+ ms/).count == 3, "\(printed)")
    }
  }
}
