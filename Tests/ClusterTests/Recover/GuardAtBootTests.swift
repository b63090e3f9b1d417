import TestSupport
import Testing

/// Nodes without the package start a guard at boot while a change is open.
///
/// A lab has no systemd, so these tests run the unit's command; `Tests/Lab/power-cuts` boots.
@Suite(.needsLab, .serialized) struct GuardAtBootTests {
  private static let units = "/etc/systemd/system"
  private static let name = "corosync-edit-open-change.service"
  private static let link = "\(units)/corosync.service.wants/\(name)"

  /// A cluster whose nodes get the program as a copy; each has an empty directory for units.
  private let lab: LabCluster
  private let program: String

  init() throws {
    lab = try LabCluster(["--ssh"])
    program = try LabCluster.program[0]
    try lab.requireOnEachNode("mount -t tmpfs tmpfs \(Self.units)")
  }

  private func filesOfUnits() throws -> [String] {
    try ClusterTests.nodes.map { try lab.require("ls -A \(Self.units)", on: $0) }
  }

  private func awaitRemoval() throws {
    _ = try poll(within: .seconds(180)) { try filesOfUnits() == ["", "", ""] ? true : nil }
  }

  @Test func `the unit lasts as long as the change, however that ends`() throws {
    defer { lab.takeDown() }
    let printed = try lab.require("\(program) set totem.token 4000 --yes")
    #expect(try filesOfUnits() == ["", "", ""] && !printed.contains("on dos and tres, because"))
    for (token, ending) in [(5000, "confirm"), (6000, "rollback")] {
      _ = try lab.edit("set", "totem.token", "\(token)", "--confirm-within", "600", "--yes")
      try lab.requireOnEachNode("test -f \(Self.link)")
      try lab.require("\(program) \(ending)")
      try awaitRemoval()
    }
  }

  @Test func `a node that loses power during a move comes back by itself`() throws {
    defer { lab.takeDown() }
    let words = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
    let move = try lab.start([program] + words, on: "uno")
    // The agent of tres is suspended as soon as it has written the first step.
    try lab.require(
      """
      until grep -q ring1_addr /etc/corosync/corosync.conf; do :; done
      kill -STOP $(sed -n 's/^pid: //p' /var/lib/corosync-edit/entries/*/entry)
      """, on: "tres")
    try lab.crash("tres")
    #expect(try move.wait(within: LabCluster.commandLimit).status != 0)

    try lab.boot("tres")
    let command = try lab.require("sed -n 's/^ExecStart=//p' \(Self.link)", on: "tres")
    #expect(command.contains("'/var/lib/corosync-edit/program/corosync-edit'"), "\(command)")
    try lab.require(command.replacing("$$", with: "$"), on: "tres")
    try lab.waitForMembership()
    #expect(try !lab.commonFile().contains("ring1_addr"))
    try awaitRemoval()
  }

  @Test func `a change goes on where the unit can't be written`() throws {
    defer { lab.takeDown() }
    try lab.require("rm -r /run/systemd", on: "dos")
    try lab.require("mount -o remount,ro \(Self.units)", on: "tres")
    try lab.require("touch \(Self.units)/corosync.service.wants")
    let printed = try lab.require("\(program) set totem.token 4000 --yes")
    for text in [
      "note: no guard starts at boot on dos, because systemd is not running",
      "note: no guard starts at boot on tres, because \(Self.units) is not writable",
      "a reboot during this change starts no guard",
    ] {
      #expect(printed.contains(text), "\(printed)")
    }
    #expect(try lab.commonFile().contains("token: 4000"))
  }
}
