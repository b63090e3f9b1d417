import Glibc
import TestSupport
import Testing

extension DeviceTests {
  /// Commands that add a device, or a node beside one, leave no node without its vote.
  @Suite(.serialized) struct StartedDeviceTests {
    private static let add = "corosync-edit qdevice add 10.10.0.100 --algorithm ffsplit --yes"
    private static let addNode = "corosync-edit node add tres --addr 10.10.0.3 --start --yes"
    private static let hasVote = "corosync-quorumtool -s | grep ' A,V,.*(local)'"
    private static let pair = ["uno", "dos"]

    /// Returns a pair with `two_node` and certificates, beside a blank third machine.
    private func cluster() throws -> LabCluster {
      let file = try LabCluster.configuration(["--nodes", "2"])
        .replacing(DeviceLab.provider, with: DeviceLab.provider + "\n    two_node: 1")
      let lab = try LabCluster.withSSH(["--qnetd", "--nodes", "3", "--no-start"], file: file)
      for node in Self.pair + ["qnetd"] { try lab.startDaemon(node) }
      try lab.reinstall("tres")
      try lab.waitForMembership()
      return lab
    }

    @Test func aFileWithADeviceStartsIt() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("\(Self.add) --output /run/new.conf")
      let plan = try lab.require("corosync-edit apply /run/new.conf --dry-run")
      #expect(!plan.contains("to do") && plan.contains(/corosync-qdevice +starts/), "\(plan)")
      try lab.require("corosync-edit apply /run/new.conf --owned --yes", prints: "is voting")
      for node in Self.pair { try lab.require(Self.hasVote, on: node) }
    }

    @Test(arguments: ["recover", "apply /run/new.conf --owned --yes"])
    func aDeviceThatAKilledCommandHasAddedIsStarted(by command: String) throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("\(Self.add) --output /run/new.conf")
      let words = ["apply", "/run/new.conf", "--owned", "--yes"]
      let program = try lab.start(LabCluster.program + words, on: "uno")
      try lab.require(
        "until grep -q 'device {' /etc/corosync/corosync.conf; do sleep 0.01; done", on: "dos")
      try lab.require("until corosync-cmapctl quorum.device.model | grep net; do sleep 0.01; done")
      kill(program.id, SIGKILL)
      _ = try program.wait()
      try lab.require("corosync-edit \(command)")
      for node in Self.pair { try lab.require(Self.hasVote, on: node) }
    }

    @Test func theDeviceVotesBeforeANodeRestarts() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("\(Self.add) --output /run/new.conf")
      try lab.require("sed -i '/^totem/a netmtu: 1400' /run/new.conf")
      let output = try lab.require("corosync-edit apply /run/new.conf --restart --yes")
      let (_, afterVote) = try #require(output.firstMatch(of: /(?s)until it votes(.*)/)).output
      #expect(afterVote.contains("restart corosync on"), "\(output)")
      for node in Self.pair { try lab.require(Self.hasVote, on: node) }
    }

    @Test func aNewNodeIsRefusedIfNoMemberHasCertificatesToShare() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require(Self.add)
      for node in Self.pair { try lab.require("rm -r /etc/corosync/qdevice/net/nssdb", on: node) }
      try lab.require(Self.addNode, status: 1, prints: "[device-certificates]")
    }

    @Test func aDeviceThatCannotBeStartedIsRefused() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      let before = try lab.commonFile(of: Self.pair)
      try lab.require("\(Self.add) --confirm-within 5m", status: 1, prints: "[device-not-started]")
      try lab.require(
        "nft 'add table inet t; add chain inet t out { type filter hook output priority 0; }; "
          + "add rule inet t out tcp dport 5403 reject'", on: "dos")
      try lab.require(Self.add, status: 1, prints: "[device-not-started]")
      #expect(try lab.commonFile(of: Self.pair) == before)
    }

    @Test func aDeviceThatDoesNotVoteIsRemovedAgain() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      let before = unversioned(try lab.commonFile(of: Self.pair))
      try lab.beforeSystemctl(#"[ "$*" != "start corosync-qdevice.service" ] || exit 0"#) {
        try lab.require("\(Self.add) --timeout 3", status: 4, prints: "removed from the file again")
      }
      #expect(unversioned(try lab.commonFile(of: Self.pair)) == before)
      try lab.require("corosync-quorumtool -s | grep 'Flags:.*2Node'")
    }

    @Test func aNewNodeAndItsReplacementGetTheVoteWithoutALoginToTheHost() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require(Self.add)
      try lab.ssh("stop", "qnetd")
      let output = try lab.require(Self.addNode)
      #expect(!output.contains("qdevice setup"), "\(output)")
      try lab.require("\(Self.hasVote) && systemctl is-enabled corosync-qdevice", on: "tres")

      try lab.require("systemctl stop corosync-qdevice; systemctl stop corosync", on: "tres")
      try lab.reinstall("tres")
      try lab.waitForMembership()
      try lab.require("corosync-edit node replace tres --yes")
      try lab.require(Self.hasVote, on: "tres")
      try lab.require("corosync-edit doctor")
    }

    @Test func aNewNodeWithoutThePackageIsRefused() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require(Self.add)
      let before = try lab.commonFile(of: Self.pair)
      try lab.require(
        "mkdir -p /run/units && echo LoadState=not-found >/run/units/corosync-qdevice", on: "tres")
      try lab.require(Self.addNode, status: 1, prints: "[device-package-missing]")
      #expect(try lab.commonFile(of: Self.pair) == before)
      try lab.require("\(Self.addNode) --force device-package-missing", prints: "qdevice setup")
    }
  }
}
