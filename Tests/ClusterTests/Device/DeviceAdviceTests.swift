import TestSupport
import Testing

extension DeviceTests {
  /// The advice of `doctor` after one of the device's daemons has died.
  @Suite(.lab("--ssh", "--qnetd", "--nodes", "2"), .serialized) struct DeviceAdviceTests {
    private static let setup = "corosync-edit qdevice setup qnetd --yes"

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
      try lab.require(Self.setup)
    }

    @Test func aQnetdThatCannotReadItsCertificatesIsNotJustStartedAgain() throws {
      try lab.stopDaemon("qnetd")
      try lab.require(
        #"mkdir -p /run/units; printf 'Result=exit-code\nUser=nobody\n' >/run/units/corosync-qnetd"#,
        on: "qnetd")
      let cause = "nobody can't read /etc/corosync/qnetd/nssdb, which belongs to root:root"
      let output = try lab.doctor(saying: cause).output
      try lab.require(Self.setup, status: 1, prints: cause)
      let command = try #require(output.firstMatch(of: /run on qnetd: (.*)/)).1
      try lab.require(String(command), on: "qnetd")
      try lab.doctor(saying: "no problems found")
    }

    @Test func aQnetdThatHasJustStartedIsNotBlamedOnCertificates() throws {
      try lab.stopDaemon("qnetd")
      try lab.doctor(saying: "corosync-qnetd is not running")
      try lab.startDaemon("qnetd")
      let report = try lab.edit("doctor")
      #expect(!report.output.contains("certificates"), "\(report)")
    }

    @Test(arguments: ["", "--with-service"])
    func aDeviceThatDiedIsUnregisteredOnAnotherNode(option: String) throws {
      try lab.device("stop", "uno")
      try lab.device("kill", "dos")
      try lab.require("corosync-edit qdevice remove --yes")
      try lab.require("until corosync-quorumtool -s | grep -q NA,NV; do sleep 1; done", on: "dos")
      try lab.doctor(saying: "dos: a quorum device is still registered")
      try lab.require("corosync-edit qdevice remove --yes \(option)", prints: "unregistered: dos")
      try lab.require("! corosync-quorumtool -s | grep Qdevice", on: "dos")
    }
  }
}
