import TestSupport
import Testing

/// The advice for diskless SBD, followed to the letter; `Tests/Lab/watchdogs` has the real sbd.
@Suite(
  .serialized,
  .enabled(if: LabCluster.obstacle == nil, Comment(rawValue: LabCluster.obstacle ?? "")),
  .lab("--ssh"))
struct SBDAdviceTests {
  @Test func threeNodesBecomeTwo() throws {
    let lab = try LabCluster.ofSuite
    try lab.install()
    try lab.enableSBD(on: ClusterTests.nodes)
    try lab.require("corosync-edit key renew --dry-run", prints: "[split-resets-nodes]")

    let removal = "corosync-edit node remove tres --stop --yes"
    let refusal = try lab.require(removal, status: 1, prints: "[sbd-needs-tie-breaker]")
    let advice = try #require(refusal.firstMatch(of: /first run: (.*)/)).1
    try lab.require(advice.replacing(" && ", with: " --yes && ") + " --yes")
    try lab.require(removal, prints: "tres is stopped and removed")
    try lab.require("corosync-quorumtool -s", prints: "AutoTieBreaker")
  }
}
