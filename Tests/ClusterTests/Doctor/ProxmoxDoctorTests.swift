import TestSupport
import Testing

/// States of Proxmox VE nodes that look harmless, or look like something else.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct ProxmoxDoctorTests {
  @Test(arguments: [false, true])
  func aStaleLocalCopyIsReplaced(hasForcedQuorum: Bool) throws {
    let lab = try LabCluster.withSSH(["--like-hosts", "--nodes", "2"])
    defer { lab.takeDown() }
    let shared = try lab.require("cat /etc/pve/corosync.conf")
    try lab.require(
      """
      systemctl stop corosync
      sed -i 's/config_version: .*/config_version: 8/; s/name: uno/name: viejo/; s/10.10.0.1$/10.10.0.9/' \
        /etc/corosync/corosync.conf
      systemctl start corosync
      """, on: "dos")
    if hasForcedQuorum { try lab.require("corosync-quorumtool -e 1", on: "dos") }
    let words = "lists other nodes than /etc/pve/corosync.conf"
    let alone = try lab.require(
      "corosync-edit doctor --ssh uno=10.10.8.99", on: "dos", status: 1, prints: words)
    #expect(!alone.contains(/quorum expected|--fix/), "\(alone)")
    let reports = try ["uno", "dos"].map { try lab.doctor(on: $0, saying: words) }
    for report in reports {
      #expect(!report.output.contains(/quorum expected|reinstall|another cluster/), "\(report)")
      #expect(report.nextStep.contains("--force quorum") == hasForcedQuorum, "\(report)")
    }
    try lab.takeStep(of: reports[1], on: "dos")
    try lab.expectOneCluster(["uno", "dos"], "after the repair")
    #expect(try lab.require("cat /etc/pve/corosync.conf", on: "dos") == shared)
  }

  @Test func newAddressesInTheFileAreNoReasonToRestart() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let file = "/etc/pve/corosync.conf"
    try lab.require(
      "sed 's/10.10.0./10.10.1./; s/config_version: .*/config_version: 9/' \(file) >\(file).new")
    #expect(try !lab.edit("lint", file).errors.contains("--dry-run"))
    let lint = try lab.edit("lint", "\(file).new")
    let dryRun = try #require(lint.errors.firstMatch(of: /corosync-edit apply .*/), "\(lint)")
    try lab.require(String(dryRun.0), status: 1, prints: "--in-steps")

    try lab.require("mv \(file).new \(file)")
    let warning = "don't restart corosync or reboot"
    let report = try lab.doctor(saying: warning)
    try lab.require("corosync-edit status", prints: warning)
    try lab.takeStep(of: report)
    try lab.expectOneCluster(ClusterTests.nodes, "after the move")
    #expect(try !lab.require("corosync-edit status").contains(warning))
  }

  @Test func aPendingRestartDoesNotHideTheWarningAboutNewAddresses() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit set totem.ip_version ipv4 --yes")
    try lab.require("corosync-edit status", prints: "needs a restart")
    try lab.require("sed -i s/10.10.0./10.10.1./ /etc/corosync/corosync.conf")
    let status = try lab.require("corosync-edit status", prints: "don't restart corosync")
    #expect(!status.contains("needs a restart"), "\(status)")
  }

  @Test(arguments: ["link move 0 --network 10.10.1.0/24", "set totem.max_messages 14"])
  func aChangeThatWaitsForConfirmationShowsItsDeadline(change: String) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let script = "corosync-edit \(change) --confirm-within 5m --yes && echo the command has ended"
    let command = try lab.start(["sh", "-c", "{ \(script); } >/run/out 2>&1"], on: "uno")
    // A single change is left to its guards; a move keeps running.
    let sign = change.hasPrefix("set") ? "the command has ended" : "unless you run"
    try lab.require("until grep -q '\(sign)' /run/out; do sleep 1; done")
    let report = try lab.doctor(on: "dos", saying: "will be rolled back in")
    #expect(report.status == (change.hasPrefix("set") ? 0 : 1), "\(report)")
    for text in [report.output, try lab.require("corosync-edit status", on: "dos")] {
      #expect(text.contains("corosync-edit rollback") && !text.contains(/recover|try again/))
    }
    let step = try #require(report.output.firstMatch(of: /to keep the change: (.*)/), "\(report)")
    try lab.require(String(step.1), on: "dos")
    #expect(try command.wait().status == 0)
    try lab.require("corosync-edit verify")
  }

  /// In pmxcfs 9.1.6, the next write of pve-ha-lrm then hangs, and so do lookups.
  ///
  /// The versions that make a cluster ID fail that write at once.
  @Test(arguments: [false, true])
  func aPmxcfsThatHasLeftAfterAFullDiskIsRestarted(hasStatusWriter: Bool) throws {
    let lab = try LabCluster.withSSH([hasStatusWriter ? "--like-hosts" : "--pmxcfs"])
    defer { lab.takeDown() }
    let failsWrites = try poll(within: .seconds(20)) {
      try lab.run(["test", "-s", "/etc/pve/cluster-id"]).status == 0 ? true : nil
    }
    let isHung = hasStatusWriter && failsWrites == nil
    let disk = "/var/lib/pve-cluster"
    try lab.require(
      """
      systemctl stop pve-cluster && cp -a \(disk) /run/saved &&
      mount -t tmpfs -o size=8m tmpfs \(disk) && cp -a /run/saved/. \(disk) &&
      systemctl start pve-cluster && until touch /etc/pve/before; do sleep 1; done &&
      ! cat /dev/zero >\(disk)/filler
      """)
    try lab.require("head -c 90000 /dev/zero >/etc/pve/during", on: "dos")
    let hasLeft = "uno: pmxcfs has left the cluster"
    let hangs = "uno: pmxcfs does not respond"
    let report = try lab.doctor(on: "dos", saying: isHung ? hangs : hasLeft)
    try lab.require("rm \(disk)/filler")
    try lab.require("corosync-edit verify", on: "dos", status: 1, prints: hasLeft)
    try lab.followHints(of: report, on: "dos")
    try lab.require("until [ -s /etc/pve/during ]; do sleep 1; done; corosync-edit verify")
  }
}
