import Glibc
import TestSupport
import Testing

/// The lookups of a machine's own name and addresses, while DNS is slow or down.
@Suite(
  .serialized,
  .enabled(if: LabCluster.dnsObstacle == nil, Comment(rawValue: LabCluster.dnsObstacle ?? "")))
struct OwnNameLookupTests {
  private static let change = "corosync-edit set totem.max_messages 14 --yes"

  /// Only tres has another name than its host, and its first address is not that of the link.
  private func clusterWithSlowSearch() throws -> LabCluster {
    let file = try LabCluster.configuration([])
      .replacing("name: tres", with: "name: tres-hb").replacing("10.10.0.", with: "10.10.1.")
    let lab = try LabCluster.withSSH(["--dns", "--host", "10.10.1.3 tres-hb"], file: file)
    for node in ["dos", "tres"] { try lab.dns(["slow", node]) }
    return lab
  }

  private func addition(in printed: String) throws -> String {
    String(try #require(printed.firstMatch(of: /printf .* >>\/etc\/hosts/), "\(printed)").0)
  }

  @Test func aSlowReverseLookupIsNamedAndTheAdviceWorks() throws {
    let lab = try clusterWithSlowSearch()
    defer { lab.takeDown() }
    let before = try lab.files()
    let refusal = try lab.require(Self.change, status: 1, prints: "[slow-name-lookup]")
    #expect(refusal.contains(/error: tres-hb: .*10.10.0.3 .*10.10.0.54/), "\(refusal)")
    #expect(!refusal.contains("error: dos"), "\(refusal)")
    #expect(try lab.files() == before)
    try lab.require("corosync-edit doctor", status: 1, prints: addition(in: refusal))

    try lab.require(addition(in: refusal), on: "tres")
    try lab.require(Self.change)
    #expect(try Set(lab.joinCounts(on: "uno")) == ["1"])
  }

  @Test func aSlowNodeCanBeNamedAfterItsHost() throws {
    let lab = try clusterWithSlowSearch()
    defer { lab.takeDown() }
    try lab.require("corosync-edit node rename tres-hb tres --yes", prints: "tres-hb is at risk")
    try lab.require(Self.change)
    #expect(try Set(lab.joinCounts(on: "uno")) == ["1"])
  }

  /// `Tests/Lab/install` leaves that package out, because it changes the machine's `nsswitch.conf`.
  @Test(.enabled(if: dlopen("libnss_myhostname.so.2", RTLD_LAZY) != nil, "needs libnss-myhostname"))
  func aDeadNameServerIsSeenBehindMyhostname() throws {
    let file = try LabCluster.configuration(["--dns"]).replacing("-0.lab.test", with: "")
    let lab = try LabCluster.withSSH(["--dns"], file: file)
    defer { lab.takeDown() }
    for (id, node) in zip(1..., ClusterTests.nodes) {
      try lab.require(
        """
        set -e
        ip address add fe80::\(id)/64 dev net0 nodad
        sed -i 's/^hosts:.*/hosts: files dns myhostname/' /etc/nsswitch.conf
        """, on: node)
    }
    try lab.dns(["stop"])
    try lab.require("getent ahosts uno", prints: "fe80::")
    let report = try lab.require(
      "corosync-edit doctor", status: 1, prints: "name server 10.10.0.53 does not answer")
    #expect(!report.contains("fe80"), "\(report)")

    for node in ClusterTests.nodes { try lab.require(addition(in: report), on: node) }
    try lab.require(Self.change)
    try lab.require("corosync-edit restart --yes && corosync-edit verify")
  }
}
