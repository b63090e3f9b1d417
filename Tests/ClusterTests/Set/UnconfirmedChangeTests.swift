import TestSupport
import Testing

/// Nothing that a rollback can't undo happens while a change waits for confirmation.
@Suite(.needsLab, .serialized) struct UnconfirmedChangeTests {
  private static let unconfirmed = "--confirm-within 5m --yes"
  private static let copies = "/var/lib/corosync-edit/candidates"

  @Test func aSavedEditStaysUntilItsChangeIsConfirmed() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let editor = "VISUAL='sed -i \"/^totem/a join: 60\"'"
    let apply = "corosync-edit apply --merge \(Self.copies)/*/corosync.conf"
    for change in ["\(editor) corosync-edit edit", apply] {
      try lab.require("\(change) \(Self.unconfirmed)")
      try lab.require("corosync-edit rollback")
      try lab.require("corosync-edit status", prints: "an earlier edit is saved")
    }
    try lab.require("\(apply) \(Self.unconfirmed)")
    try lab.require("corosync-edit confirm")
    #expect(try lab.require("ls \(Self.copies)").isEmpty)
  }

  /// The guards take up to a second to notice that the command has ended.
  @Test func aScriptCanAskDoctorBeforeItConfirms() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for value in 12...14 {
      try lab.require(
        """
        corosync-edit set totem.max_messages \(value) \(Self.unconfirmed) &&
        corosync-edit doctor && corosync-edit confirm
        """, prints: "will be rolled back in")
    }
  }

  @Test func aTestOfTheFailoverKeepsTheCountdownAndIsLogged() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit link add --network 10.10.1.0/24 \(Self.unconfirmed)")
    try lab.cut("dos", network: 0)
    try lab.require("until journalctl -t corosync-edit | grep -q held; do sleep 1; done")
    let status = try lab.edit("status").errors
    #expect(status.contains(/rolled back in \d{3} s unless you confirm it; at the moment its/))
    #expect(!status.contains("rolled back automatically"), "\(status)")

    try lab.mend("dos", network: 0)
    try lab.require("until corosync-edit rollback; do sleep 1; done")
    try lab.require("corosync-edit set totem.max_messages 12 \(Self.unconfirmed)")
    try lab.require("corosync-edit confirm")
    let log = try lab.require("journalctl -t corosync-edit")
    let events = log.matches(of: /\): (wrote|rolled back|confirmed|the rollback is held)/).map(\.1)
    #expect(events == ["wrote", "the rollback is held", "rolled back", "wrote", "confirmed"])
  }

  @Test func theLogHasNoSecret() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let key = String(repeating: "hush", count: 45)
    try lab.require("corosync-edit set totem.key \(key) --yes")
    let log = try lab.require("journalctl -t corosync-edit", on: "dos", prints: "wrote")
    #expect(!log.contains("hush"), "\(log)")
  }

  @Test func aNewMachineGetsNoFile() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit node remove tres --stop --with-files --yes")
    try lab.require(
      "corosync-edit node add tres --addr 10.10.0.3 \(Self.unconfirmed)", prints: "gets no file")
    try lab.require("test ! -e /etc/corosync/corosync.conf", on: "tres")
    try lab.require("corosync-edit rollback")
  }
}
