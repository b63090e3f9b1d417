import Glibc
import TestSupport
import Testing

/// A quorum device that could not vote, or would take the vote of another cluster.
@Suite(
  .needsLab, .enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"), .serialized)
struct DeviceRefusalTests {
  private static let nodes = ["uno", "dos"]
  private static let adding = "qdevice add 10.10.0.100 --algorithm ffsplit"
  private static let setup = "qdevice setup 10.10.0.100"

  private func pair() throws -> LabCluster { try .withSSH(["--nodes", "2", "--qnetd"]) }

  /// The checksums of the certificates that the qnetd host has signed.
  private func signed(in lab: LabCluster) throws -> String {
    try lab.require("cksum /etc/corosync/qnetd/nssdb/cluster-* 2>/dev/null; :", on: "qnetd")
  }

  @Test func aHostThatDoesNotAnswerReplacesNoVotingDevice() throws {
    let lab = try pair()
    defer { lab.takeDown() }
    try lab.require("corosync-edit \(Self.setup) --yes")
    let check = "device-host-unreachable"
    let typo = "set quorum.device.net.host 10.10.0.99 --force device-setting-pending"
    try lab.requireRefusal(of: typo, by: check)
    try lab.require("corosync-edit \(typo) --output \(LabCluster.candidate)")
    try lab.requireRefusal(of: "apply \(LabCluster.candidate) --owned --restart", by: check)
    try lab.requireRefusal(of: "qdevice set --port 5999 --force device-setting-pending", by: check)
    try lab.requireRestores(afterForcing: check, typo, weakens: true)

    // A pair needs the vote, so a wrong host is refused during an outage of the device too.
    for node in Self.nodes { try lab.require("systemctl stop corosync-qdevice", on: node) }
    try lab.require("corosync-edit \(typo) --dry-run", status: 1, prints: "[\(check)]")
  }

  @Test func anUnfinishedSetupDoesNotReplaceTwoNode() throws {
    let lab = try pair()
    defer { lab.takeDown() }
    try lab.require("corosync-edit quorum set two_node=1 --yes")
    try lab.require("corosync-edit \(Self.adding) --dry-run")
    try lab.requireRefusalOnBothRoutes(
      of: "qdevice add 10.10.0.99 --algorithm ffsplit", by: "device-host-unreachable")
    try lab.requireRefusalOnBothRoutes(
      of: "\(Self.adding) --exec check=/no/such/program", by: "device-program-missing")

    try lab.require("echo LoadState=not-found >/run/units/corosync-qdevice", on: "dos")
    try lab.requireRefusalOnBothRoutes(of: Self.adding, by: "device-package-missing")
    try lab.require("rm -r /run/units/corosync-qdevice /etc/corosync/qdevice", on: "dos")
    try lab.requireRefusalOnBothRoutes(of: Self.adding, by: "device-certificates")
    try lab.requireRestores(afterForcing: "device-certificates", Self.adding, weakens: true)

    let said = try lab.requireRefusal(of: Self.adding, by: "device-certificates")
    let advice = try #require(said.firstMatch(of: /corosync-edit qdevice setup.*/), "\(said)").0
    try lab.require("\(advice) --yes", prints: "is voting")
  }

  @Test func aClusterThatCanDoWithoutTheVoteMayGetTheFileFirst() throws {
    let lab = try LabCluster.withSSH(["--nodes", "4", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("rm -r /etc/corosync/qdevice")
    try lab.requireRefusal(of: "qdevice add 10.10.0.100 --algorithm lms", by: "device-certificates")
    try lab.require("corosync-edit \(Self.adding) --yes", prints: "[device-certificates]")
  }

  @Test func aSetupTakesNoVoteFromANamesake() throws {
    let lab = try pair()
    defer { lab.takeDown() }
    // The certificate on the host is now that of a cluster whose nodes are elsewhere.
    for node in Self.nodes { try lab.require("rm -r /etc/corosync/qdevice", on: node) }
    let ofNamesake = try signed(in: lab)
    let said = try lab.requireRefusal(of: Self.setup, by: "device-name-taken")
    #expect(said.contains("pvecm qdevice remove"), "\(said)")
    #expect(try signed(in: lab) == ofNamesake)

    try rollBack("\(Self.setup) --force device-name-taken", in: lab)
    #expect(try signed(in: lab) == ofNamesake)
    try lab.require("corosync-edit \(Self.setup) --yes --force device-name-taken")

    // The removal leaves a certificate that the namesake has got since.
    try lab.require(
      "for c in /etc/corosync/qnetd/nssdb/cluster-*; do echo other >$c; done", on: "qnetd")
    let later = try signed(in: lab)
    try lab.require("corosync-edit \(Self.setup) --dry-run")
    try lab.require("corosync-edit qdevice remove --with-service --yes")
    #expect(try signed(in: lab) == later)
  }

  @Test func aRemovalAndARollbackLeaveNothingOnTheHost() throws {
    let lab = try pair()
    defer { lab.takeDown() }
    try lab.require("corosync-edit \(Self.setup) --yes")
    try lab.require("corosync-edit qdevice remove --with-service --yes")
    #expect(try signed(in: lab) == "")
    try rollBack(Self.setup, in: lab)
    #expect(try signed(in: lab) == "")

    try lab.require("corosync-edit \(Self.setup) --yes && corosync-edit qdevice remove --yes")
    try lab.require("corosync-edit qdevice remove --with-service --yes")
    #expect(try signed(in: lab) == "")

    try lab.require("corosync-edit \(Self.setup) --yes")
    try lab.ssh("stop", "qnetd")
    try lab.require(
      "corosync-edit qdevice remove --with-service --yes", prints: "--force device-name-taken")
  }

  /// Interrupts a setup after it has made its certificates.
  private func rollBack(_ command: String, in lab: LabCluster) throws {
    let words = command.split(separator: " ").map(String.init) + ["--yes", "--verbose"]
    let program = try lab.start(LabCluster.program + words, on: "uno")
    try program.waitForMessage("step 2 of")
    kill(program.id, SIGINT)
    let result = try program.wait()
    try #require(result.status == 4, "\(result)")
  }
}
