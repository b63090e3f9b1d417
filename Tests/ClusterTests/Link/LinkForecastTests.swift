import TestSupport
import Testing

/// What a dry run finds out about lossy networks, routes, and the links that remain.
@Suite(.needsLab, .serialized) struct LinkForecastTests {
  private let add = "corosync-edit link add --network 10.10.1.0/24 --dry-run"

  private func loss(_ percentage: Int, network: Int) -> String {
    let ports = ClusterTests.nodes.map { "\($0)-\(network)" }.joined(separator: ", ")
    return "oifname { \(ports) } meta l4proto udp numgen random mod 100 lt \(percentage) drop"
  }

  @Test func aLossyNetworkIsRefusedButCanBeLeft() throws {
    let lab = try LabCluster.withSSH()
    for percentage in [5, 20] {
      try lab.filter([loss(percentage, network: 1)])
      for _ in 0..<TestRun.rounds(10) {
        try lab.require(add, status: 1, prints: "loses packets")
      }
    }
    try lab.require("\(add) --force link-quality", prints: "loses packets")
    try lab.filter([loss(5, network: 0)])
    try lab.require("corosync-edit link move 0 --network 10.10.1.0/24 --dry-run")
  }

  @Test func aRouteThroughAnotherNICIsNamedInPlaceOfAFirewall() throws {
    let lab = try LabCluster.withSSH()
    try lab.require("ip route add 10.10.1.0/25 via 10.10.0.1 dev net0", on: "tres")
    try lab.requireOnEachNode("echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter")
    try lab.require(
      add, status: 1, prints: "on tres, link 1 has its address on net1, but is routed through")
  }

  @Test func aRemovalWarnsIfTheOtherLinksShareANIC() throws {
    let lab = try LabCluster.withSSH()
    try lab.requireOnEachNode("ip address add 10.20.0.$k/24 dev net0")
    for network in ["10.20.0.0/24", "10.10.1.0/24"] {
      try lab.require("corosync-edit link add --network \(network) --yes")
    }
    try lab.require("corosync-edit link remove 2 --dry-run", prints: "links 0 and 1 both use net0")
    #expect(try !lab.require("corosync-edit link remove 1 --dry-run").contains("both use"))
  }
}
