import TestSupport
import Testing

/// What systemd does at the next start or boot counts.
@Suite(.serialized, .needsLab) struct SystemdUnitTests {
  @Test func aUnitThatWouldStartCorosyncIsDisabledOnARemovedNode() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require(
      """
      mkdir /run/dependents && cd /run/dependents && echo active | tee notifier >manual &&
      systemctl enable notifier
      """, on: "tres")
    try lab.require(
      "corosync-edit node remove tres --stop --yes",
      prints: "tres: disable notifier, which would start corosync at boot")
    try lab.require("test ! -e /run/enabled/notifier", on: "tres")
  }

  @Test func aFolderThatTheUnitMakesIsNotMissing() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require(
      "systemctl stop corosync && mount -t tmpfs tmpfs /var/log && rm -r /var/lib/corosync",
      on: "tres")
    _ = try lab.doctor(saying: "/var/lib/corosync is missing")
    try lab.require(
      """
      mkdir -p /run/units && printf 'StateDirectory=corosync\\nLogsDirectory=corosync\\n' >/run/units/corosync
      """, on: "tres")
    let report = try lab.doctor(saying: "run: corosync-edit doctor --fix")
    #expect(!report.output.contains("missing,") && !report.output.contains("refuses"), "\(report)")
  }
}
