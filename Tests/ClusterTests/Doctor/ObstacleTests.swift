import TestSupport
import Testing

/// Faults at which the usual next step would fail, and faults that only a log explains.
@Suite(.serialized, .needsLab) struct ObstacleTests {
  @Test func noRepairIsAdvisedWhileTheLogFileCannotBeOpened() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let log = "/var/log/corosync/corosync.log"
    try lab.require(
      "systemctl stop corosync && mount --bind \(log) \(log) && mount -o remount,bind,ro \(log)",
      on: "tres")
    // The repair would replace a file that names another log.
    for edit in ["true", "sed -i s/corosync.log/other.log/ /etc/corosync/corosync.conf"] {
      try lab.require(edit, on: "tres")
      let report = try lab.doctor(saying: "tres: \(log) can't be written")
      #expect(!report.nextStep.contains("--fix"), "\(report)")
    }
    try lab.require("umount \(log)", on: "tres")
    try lab.takeStep(of: lab.doctor(saying: "doctor --fix"))
    try lab.require("corosync-edit verify")
  }

  @Test func anAddressThatARouterRewritesIsNoBlockedPort() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require(
      """
      systemctl stop corosync && nft 'add table ip nat
        add chain ip nat in { type filter hook prerouting priority -300; }
        add rule ip nat in udp dport 5405 ip saddr set 10.10.0.77' && systemctl start corosync
      """, on: "dos")
    let report = try lab.doctor(on: "dos", saying: "rejects packets from 10.10.0.77")
    #expect(report.output.contains("NAT") && !report.output.contains("is blocked"), "\(report)")
  }

  @Test func aHostNameWithAnOldAddressIsCorrectedFirst() throws {
    let file = try LabCluster.configuration().replacing("10.10.0.3", with: "tres")
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.renumber("tres", to: "10.10.0.33")
    let report = try lab.doctor(
      on: "tres", saying: #""tres" resolves to the old address 10.10.0.3"#)
    #expect(report.output.contains("hint: correct /etc/hosts"), "\(report)")

    let hosts = try "\(lab.labFolder)/hosts"
    let text = try CommandFile.text(hosts).replacing("10.10.0.3 ", with: "10.10.0.33 ")
    try CommandFile.write(Array(text.utf8), to: hosts)
    try lab.takeStep(of: lab.doctor(on: "tres", saying: "run: corosync-edit link move"), on: "tres")
    #expect(try lab.commonFile().contains("ring0_addr: tres"))
  }

  @Test(.needsPmxcfs) func aPmxcfsThatKeepsRejoiningAfterAFullDiskIsNamed() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    // A pmxcfs that is in its group at the moment shows the fault only in its log.
    let line = "[database] crit: commit transaction failed: database or disk is full"
    try lab.require("echo '\(line)' >>\(lab.labFolder)/nodes/dos/pmxcfs.out")
    let report = try lab.doctor(saying: "dos: pmxcfs has left the cluster")
    try lab.followHints(of: report)
    _ = try lab.doctor(saying: "no problems found")
  }

  @Test(.needsPmxcfs) func aFailedJoinSendsToTheFirstNode() throws {
    let lab = try LabCluster.withSSH(["--like-hosts", "--nodes", "2"])
    defer { lab.takeDown() }
    let joined = try lab.require("cat /etc/pve/corosync.conf")
    try lab.require("corosync-edit node remove dos --force member-removed --yes")
    try lab.require("systemctl stop corosync", on: "dos")
    // corosync refuses a link with both IPv4 and IPv6 addresses.
    let failed = joined.replacing(/config_version: \d+/, with: "config_version: 9")
      .replacing("10.10.0.2", with: "fd00::2")
    try lab.require("cat >/etc/corosync/corosync.conf <<'END'\n\(failed)END", on: "dos")
    try lab.require("cat >/etc/pve/corosync.conf <<'END'\n\(failed)END")

    let report = try lab.doctor(on: "dos", saying: "run on uno: corosync-edit doctor")
    #expect(!report.output.contains("cluster of its own"), "\(report)")
    let refusal = try lab.require(
      "EDITOR='sed -i s/fd00::2/10.10.0.2/' corosync-edit edit --yes", status: 1,
      prints: "[quorum-lost]")
    #expect(!refusal.contains("two_node"), "\(refusal)")
  }
}
