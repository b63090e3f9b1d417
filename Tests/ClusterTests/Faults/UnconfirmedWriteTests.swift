import TestSupport
import Testing

/// Without ssh to tres, only the shared file is replaced, and uno's corosync dies during that write.
@Suite(.needsLab, .needsPmxcfs, .enabled(if: FaultyLibrary.isPossible, "needs a C compiler"))
struct UnconfirmedWriteTests {
  private static let hold = "/var/lib/holds/sharing-2"
  private static let pmxcfs = "$(cat /run/pve-cluster.pid)"
  private static let hasChange = "grep -q 'token: 5000' /etc/pve/corosync.conf"

  /// Lets the others get the held write, while uno's pmxcfs never hears of it.
  private func loseAnswer(in lab: LabCluster) throws {
    try lab.require("until [ -e \(Self.hold).reached ]; do sleep 0.1; done")
    try lab.freeze("uno")
    try lab.require("rm \(Self.hold) && sleep 1 && kill -STOP \(Self.pmxcfs)")
    defer { _ = try? lab.require("kill -CONT \(Self.pmxcfs)") }
    try lab.thaw("uno")
    try lab.require("until \(Self.hasChange); do sleep 0.1; done", on: "dos")
    try lab.killDaemon("uno")
  }

  @Test func theOutcomeIsUncertainUntilItIsRecovered() throws {
    let lab = try LabCluster.withSSH(["--pmxcfs"])
    defer { lab.takeDown() }
    try lab.ssh("stop", "tres")
    let library = try "\(lab.labFolder)/holds.so"
    try #require(FaultyLibrary.build("Tests/Lab/holds.c", as: library))
    try lab.require("mkdir /var/lib/holds && echo 60000 >\(Self.hold)")
    let set = ["corosync-edit", "set", "totem.token", "5000", "--yes"]
    let change = try lab.start(["env", "LD_PRELOAD=\(library)"] + set, on: "uno")
    try loseAnswer(in: lab)

    let result = try change.wait()
    let said = result.output + result.errors
    try lab.require(Self.hasChange, status: 1)
    #expect(result.status == 5 && said.contains("corosync-edit recover"), "\(result)")
    #expect(!said.contains("is in place"), "\(result)")
    try lab.require("corosync-edit recover", status: 5, prints: "corosync is not running here")

    try lab.startDaemon("uno")
    try lab.require("until \(Self.hasChange); do sleep 0.2; done; corosync-edit recover")
    for node in ClusterTests.nodes { #expect(try lab.value("totem.token", on: node) == "5000") }
    try lab.require("corosync-edit recover", prints: "no interrupted change found")
  }
}
