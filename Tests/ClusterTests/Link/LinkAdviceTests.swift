import TestSupport
import Testing

/// What the commands for links say about addresses; the tests follow the advice.
@Suite(.needsLab, .serialized) struct LinkAdviceTests {
  private let move = "corosync-edit link move 0 --network 10.10.1.0/24"

  private func follow(_ printed: String, in lab: LabCluster) throws -> String {
    let command = try #require(printed.firstMatch(of: /: (corosync-edit .+)/), "\(printed)").1
    return try lab.require("\(command) --yes")
  }

  @Test func addressesThatMayNotLastAreNamed() throws {
    let lab = try LabCluster.withSSH()
    try lab.requireOnEachNode(
      "mkdir -p /etc/network; echo address 10.10.0.$k/24 >/etc/network/interfaces")
    try lab.require("ip address change 10.10.1.1/24 dev net1 valid_lft 3600 preferred_lft 3600")
    try lab.require("echo address 10.10.1.2/24 >>/etc/network/interfaces", on: "dos")
    let unlisted = "tres: 10.10.1.3 is not in /etc/network/interfaces"
    let plan = try lab.require("\(move) --yes --force address-not-persistent", prints: unlisted)
    #expect(plan.contains("uno: 10.10.1.1 is leased") && !plan.contains("dos:"), "\(plan)")
    try lab.requireOnEachNode("ip address add 10.10.7.$k/24 dev net1")
    try lab.require("corosync-edit link add --network 10.10.7.0/24 --yes")
    let notes = try lab.require("corosync-edit doctor", prints: "links 0 and 1 both use net1")
    #expect(
      notes.contains(unlisted) && notes.matches(of: /note: .*reboot.*/).count == 1, "\(notes)")
    #expect(try !lab.require("corosync-edit verify").contains("net1"))

    try lab.require("corosync-edit link remove 1 --yes")
    try lab.require("corosync-edit node remove tres --stop --with-files --yes")
    for command in ["node add tres --addr 0=10.10.1.3", "create other --node tres=10.10.1.3"] {
      try lab.require(
        "corosync-edit \(command) --start --dry-run --force address-not-persistent",
        prints: unlisted)
    }
  }

  @Test func aReloadNamesThePortAndTheNICOfALinkThatWasAddedByHand() throws {
    let lab = try LabCluster.withSSH()
    try lab.requireOnEachNode(
      #"""
      ip address add 10.10.7.$k/24 dev net0
      sed -i -e '/ring0_addr/ { p; s/ring0/ring1/; s/10.10.0/10.10.7/ }' \
        -e 's/config_version: 1/config_version: 2/' /etc/corosync/corosync.conf
      """#)
    let plan = try lab.require(
      "corosync-edit reload --dry-run", prints: "port 5406 could not be tested")
    #expect(plan.contains("links 0 and 1 both use net0"), "\(plan)")
  }

  @Test func aSecondAddressIsSkippedNamedOrAskedAbout() throws {
    let lab = try LabCluster.withSSH()
    try lab.require(
      "ip -4 address flush dev net1; ip address add 10.10.1.2/32 dev net1; "
        + "ip address add 10.10.1.12/24 dev net1", on: "dos")
    try lab.require("\(move) --dry-run", prints: "-> 10.10.1.12")
    try lab.require("ip address add 10.10.1.22/24 dev net1", on: "dos")
    try lab.require("\(move) --dry-run", status: 1, prints: "dos has 10.10.1.12 and 10.10.1.22")

    try lab.require("ip address add 10.10.0.53/24 dev net0", on: "tres")
    let stay = "corosync-edit link move 0 --network 10.10.0.0/24 --dry-run"
    let option = try #require(try lab.require(stay).firstMatch(of: /--addr \S+/)).0
    try lab.require("\(stay) \(option)", prints: "-> 10.10.0.53")
  }

  @Test func aMemberIsMovedInsteadOfReplaced() throws {
    let lab = try LabCluster.withSSH()
    try lab.require("ip address add 10.10.0.22/24 dev net0", on: "dos")
    _ = try follow(
      lab.require("corosync-edit node replace dos --addr 10.10.0.22", status: 1), in: lab)
    #expect(try lab.commonFile().contains("10.10.0.22"))
  }

  @Test func anIPv6LinkWaitsForTheRestartWithAnotherIPVersion() throws {
    let file = try LabCluster.configuration().replacing(
      "totem {", with: "totem {\nip_version: ipv4")
    let lab = try LabCluster.withSSH(["--ipv6"], file: file)
    let add = "corosync-edit link add --network fd00:10:1::/64 --yes"
    try lab.require(add, status: 1, prints: "set totem.ip_version ipv4-6 --restart")
    try lab.require("corosync-edit set totem.ip_version ipv4-6 --yes")
    _ = try follow(lab.require(add, status: 1), in: lab)
    let preferred = try follow(lab.require(add, prints: "with link 1 on standby"), in: lab)
    #expect(preferred.contains("traffic   afterwards on link 1"), "\(preferred)")
  }

  @Test func everyFinishedMoveListsWhatIsLeftToDo() throws {
    let lab = try LabCluster.withSSH()
    let task = "update the hosts file"
    try lab.filter(["ip daddr 10.10.1.0/24 udp dport 5405 drop"])
    let failed = try lab.require("\(move) --yes --force links --timeout 8", status: 4)
    #expect(
      failed.contains("to do after the change") && !failed.contains("left to do"), "\(failed)")
    try lab.filter([])

    let halfway = try lab.commonFile()
    try lab.require("corosync-edit recover --dry-run", prints: "nodes:\n  3. add link 0")
    try lab.require("corosync-edit recover --back --dry-run", prints: "back:\n  2. remove link 0")
    #expect(try lab.commonFile() == halfway)
    try lab.require("corosync-edit recover --yes", prints: task)
    try lab.require(
      "EDITOR='sed -i s/10.10.1./10.10.0./' corosync-edit edit --in-steps --yes", prints: task)
  }

  @Test func hostNamesHideNeitherAnOfflineNodeNorAMissingRoute() throws {
    let file = try LabCluster.configuration().replacing(/10\.10\.0\.(\d)/) { match in
      ClusterTests.nodes[(Int(match.1) ?? 1) - 1]
    }
    let lab = try LabCluster.withSSH(file: file)
    try lab.crash("tres")
    try lab.waitForMembership()
    try lab.require("\(move) --dry-run", status: 1, prints: "tres is offline")
    try lab.require(
      "corosync-edit link add --network 10.10.1.0/24", status: 1, prints: "tres is offline")

    try lab.require("ip route delete default")
    let unrouted = "corosync-edit link move 0 --addr tres=10.10.20.3 --force members --dry-run"
    try lab.require(unrouted, status: 1, prints: "no route from 10.10.0.1 to 10.10.20.3")
    let hosts = try "\(lab.labFolder)/hosts"
    let corrected = try CommandFile.text(hosts).replacing("10.10.0.3", with: "10.10.20.3")
    try CommandFile.write(Array(corrected.utf8), to: hosts)
    try lab.require(unrouted, status: 1, prints: "no route from 10.10.0.1 to 10.10.20.3")
  }
}
