import TestSupport
import Testing

extension DeviceTests {
  /// A quorum device that runs in a container, moves, or is replaced.
  @Suite(.serialized) struct MovedDeviceTests {
    private static let hasVote = "corosync-quorumtool -s | grep 'Total votes: *3'"

    private func cluster() throws -> LabCluster {
      try LabCluster.withSSH(["--qnetd", "--nodes", "2"])
    }

    private func moveHost(from old: Int, to new: Int, in lab: LabCluster) throws {
      try lab.stopDaemon("qnetd")
      try lab.require(
        "ip address del 10.10.0.\(old)/24 dev net0 && ip address add 10.10.0.\(new)/24 dev net0",
        on: "qnetd")
      try lab.require("while \(Self.hasVote); do sleep 1; done")
      try lab.startDaemon("qnetd")
    }

    @Test func aHostWithoutTheStatusToolIsEnough() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("rm -r /etc/corosync/qdevice")
      try lab.require("mount --bind /dev/null $(command -v corosync-qnetd-tool)", on: "qnetd")
      try lab.require(
        "corosync-edit qdevice setup 10.10.0.100 --yes", prints: "only its port was checked")
      try lab.require(Self.hasVote)
    }

    @Test func theDeviceMovesWithOneCommand() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
      let file = try lab.commonFile(of: ["uno", "dos"])
      try lab.require(
        "corosync-edit qdevice set --port 5999 --restart --yes", status: 1, prints: "can't reach")
      #expect(try lab.commonFile(of: ["uno", "dos"]) == file)

      try moveHost(from: 100, to: 99, in: lab)
      try lab.require("corosync-edit status; :", prints: "no node may fail")
      let move = "corosync-edit qdevice set --host 10.10.0.99 --yes"
      try lab.require(move, status: 1, prints: "restart of corosync-qdevice, add --restart")
      try lab.require("\(move) --force device-setting-pending", prints: "restart --if-needed")
      let report = try lab.require(
        "corosync-edit doctor", status: 1, prints: "host 10.10.0.100 instead of 10.10.0.99")
      #expect(!report.contains("certificates"), "\(report)")
      try lab.require("corosync-edit restart --if-needed --yes && \(Self.hasVote)")

      try moveHost(from: 99, to: 98, in: lab)
      try lab.require("corosync-edit qdevice set --host 10.10.0.98 --restart --yes")
      try lab.requireKeepsToPlan(
        "corosync-edit qdevice set --tie-breaker highest --restart --yes", among: ["uno", "dos"])
      for node in ["uno", "dos"] {
        try lab.require("\(Self.hasVote) && corosync-qdevice-tool -s | grep highest", on: node)
      }
      #expect(try Set(lab.joinCounts(on: "uno")) == ["1"])
    }

    @Test func everySettingOfTheConnectionIsAppliedByARestart() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
      let settings = [
        ("keep_active_partition_tie_breaker", "no", "KAP.*Disabled"),
        ("connect_timeout", "7000", "Connect timeout.*7000"),
        ("force_ip_version", "4", "Force IP version.*4"),
      ]
      for (key, value, line) in settings {
        let isInUse = "corosync-qdevice-tool -sv | grep '\(line)'"
        try lab.require("corosync-edit set quorum.device.net.\(key) \(value) --restart --yes")
        for node in ["uno", "dos"] { try lab.require(isInUse, on: node) }

        try lab.require("corosync-edit unset quorum.device.net.\(key) --yes")
        let report = try lab.require("corosync-edit doctor", status: 1, prints: key)
        let advice = try #require(report.firstMatch(of: /corosync-edit restart.*/), "\(report)").0
        try lab.require("\(advice) --yes && \(Self.hasVote)")
        for node in ["uno", "dos"] { try lab.require(isInUse, on: node, status: 1) }
      }
    }

    @Test func aDeadDeviceIsReplaced() throws {
      let lab = try cluster()
      defer { lab.takeDown() }
      try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
      try lab.require("rm -r /etc/corosync/qnetd/nssdb && corosync-qnetd-certutil -i", on: "qnetd")
      try moveHost(from: 100, to: 99, in: lab)
      try lab.require(
        "corosync-edit qdevice setup 10.10.0.99 --yes", prints: "no node can fail")
      for node in ["uno", "dos"] { try lab.require(Self.hasVote, on: node) }
    }
  }
}
