import TestSupport
import Testing

/// Clusters with Pacemaker whose link addresses are names from a real name server.
@Suite(
  .serialized,
  .enabled(if: LabCluster.dnsObstacle == nil, Comment(rawValue: LabCluster.dnsObstacle ?? "")))
final class NameServerTests: Sendable {
  private static let changes = [
    #"VISUAL="sed -i 's/-0.lab.test/-1.lab.test/'" corosync-edit edit --in-steps"#,
    "corosync-edit link add 1 --network 10.10.2.0/24",
    "corosync-edit link move 1 --network 10.10.0.0/24",
    "corosync-edit key renew",
  ]

  private let lab: LabCluster

  init() throws { lab = try LabCluster.withSSH(["--dns", "--pacemaker", "--networks", "3"]) }
  deinit { lab.takeDown() }

  private func expectUndisturbedCluster(after printed: String) throws {
    try lab.commonFile()
    for node in ClusterTests.nodes {
      #expect(try Set(lab.joinCounts(on: node)) == ["1"], "\(printed)")
      try lab.require("! grep -s . /var/log/fence.log", on: node)
      try lab.require("! grep 'Result of stop' /var/log/pacemaker/pacemaker.log", on: node)
    }
  }

  /// Requires that a command is refused without a reload; returns what it printed.
  private func refusal(of command: String, on desk: String = "uno") throws -> String {
    let before = (files: try lab.files(), reloads: try lab.reloads(of: "tres"))
    let printed = try lab.require(
      "\(command) --yes", on: desk, status: 1, prints: "[slow-name-lookup]")
    #expect(try lab.files() == before.files)
    #expect(try lab.reloads(of: "tres") == before.reloads)
    return printed
  }

  private func followAdvice(in printed: String) throws {
    for advice in printed.matches(of: /run on (\w+): (.*)/) {
      try lab.require(String(advice.2), on: String(advice.1))
    }
  }

  @Test func aSlowNodeIsNamedAndTheAdviceWorks() throws {
    let command = "corosync-edit set totem.max_messages 14"
    try lab.dns(["slow", "tres"])
    let printed = try refusal(of: command)
    #expect(printed.contains(/error: tres: .*10.10.0.54, 10.10.0.53/), "\(printed)")
    try followAdvice(in: printed)
    try expectUndisturbedCluster(after: lab.require("\(command) --yes"))
  }

  @Test func changesLoseNoMember() throws {
    for command in Self.changes {
      try expectUndisturbedCluster(after: lab.require("\(command) --yes"))
    }
  }

  @Test func eachChangeIsRefusedAndSucceedsAfterTheAdvice() throws {
    try lab.dns(["slow", "tres"])
    for command in Self.changes {
      try lab.require("echo 127.0.0.1 localhost >/etc/hosts", on: "tres")
      try followAdvice(in: refusal(of: command))
      try expectUndisturbedCluster(after: lab.require("\(command) --yes"))
    }
  }

  @Test(arguments: [("stop", "key renew"), ("freeze", "set totem.max_messages 14")])
  func withoutANameServerTheHostsFilesAreTheWayOut(verb: String, change: String) throws {
    try lab.dns([verb])
    try followAdvice(in: refusal(of: "corosync-edit \(change)", on: "dos"))
    try expectUndisturbedCluster(after: lab.require("corosync-edit \(change) --yes", on: "dos"))
  }

  @Test(arguments: [["slow", "tres"], ["stop"]])
  func theNamesCanBeReplacedWithTheirAddresses(fault: [String]) throws {
    try lab.dns(fault)
    let values = (1...3).map { "'nodelist.node[nodeid=\($0)].ring0_addr=10.10.0.\($0)'" }
    let printed = try lab.require(
      "corosync-edit set \(values.joined(separator: " ")) --yes", prints: "tres is at risk")
    try expectUndisturbedCluster(after: printed)
  }

  @Test func aPauseWellWithinTheTokenTimeoutIsAccepted() throws {
    try lab.require("corosync-edit set totem.token 30000 --yes")
    try slowDownOtherNames(on: "tres")
    try expectUndisturbedCluster(after: lab.require("corosync-edit set totem.join 60 --yes"))
  }

  /// A pause of 10 s is too long for the check, but short of this token timeout.
  @Test func recoverIsNotRefused() throws {
    try lab.require("corosync-edit set totem.token 11500 --yes")
    try lab.require("corosync-edit link add 1 --network 10.10.2.0/24 --yes")
    try lab.killJob("link move 1 --network 10.10.1.0/24", atStep: 1)
    try slowDownOtherNames(on: "tres")
    try lab.require("corosync-edit recover")
    #expect(try lab.commonFile().contains("10.10.1.3"))
  }

  /// Makes two lookups of a reload take 5 s each.
  private func slowDownOtherNames(on node: String) throws {
    try lab.dns(["slow", node])
    try lab.require("grep \(node)-0 \(try lab.labFolder)/zone >>/etc/hosts", on: node)
  }
}
