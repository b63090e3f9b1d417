import TestSupport
import Testing

/// A dry run does everything up to the question, and so is refused where the real command is.
@Suite(.needsLab, .serialized, .lab("--nodes", "2", "--ssh")) struct DryRunTests {
  private let lab: LabCluster
  private let set = ["set", "logging.debug", "on"]
  private let move = ["link", "move", "0", "--network", "10.10.1.0/24"]

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
  }

  private func expectSameRefusal(of command: [String], saying text: String) throws {
    let dry = try lab.edit(command + ["--dry-run"])
    let real = try lab.edit(command + ["--yes"])
    #expect(dry.status != 0 && dry.status == real.status, "\(dry) \(real)")
    #expect(dry.errors.contains(text) && real.errors.contains(text), "\(dry) \(real)")
  }

  @Test func anEditOnAnotherNodeIsFound() throws {
    let file = "/etc/corosync/corosync.conf"
    _ = try lab.run(["sed", "-i", "1i # by hand", file], on: "dos")
    defer { _ = try? lab.run(["sed", "-i", "1d", file], on: "dos") }
    try expectSameRefusal(of: set, saying: "dos has a different file")
    try expectSameRefusal(of: move, saying: "dos has a different file")
  }

  @Test func anAddressThatAnotherNodeLacksIsFound() throws {
    try expectSameRefusal(
      of: move + ["--addr", "dos=10.10.1.77"], saying: "not one of its addresses")
  }

  @Test func anUnreachableNodeIsFoundButOutputNeedsNoSSH() throws {
    try lab.ssh("stop", "dos")
    defer { try? lab.ssh("start", "dos") }
    try expectSameRefusal(of: set, saying: "dos can't be reached")
    #expect(try lab.edit(set + ["--output", "-"]).status == 0)
  }

  @Test func aDryRunShowsTheRestartAndChangesNothing() throws {
    let before = try lab.commonFile(of: ["uno", "dos"])
    let restart = try lab.edit(
      "set", "totem.netmtu", "1400", "--restart", "--dry-run", "--format", "json")
    #expect(restart.status == 0 && !restart.output.contains("no member needs"), "\(restart)")
    #expect(try lab.edit(move + ["--dry-run"]).status == 0)
    #expect(try lab.commonFile(of: ["uno", "dos"]) == before)
    #expect(try lab.reloads(of: "dos") == 0)
  }

  @Test func reloadAndRollbackOnlyLook() throws {
    let lab = try LabCluster.withSSH()
    try lab.requireOnEachNode(
      #"sed -i 's/config_version: 1/config_version: 2\njoin: 60/' /etc/corosync/corosync.conf"#)
    try lab.require("corosync-edit reload --dry-run", prints: "totem.join")
    #expect(try lab.reloads(of: "dos") == 0)
    try lab.require("corosync-edit reload --yes")
    try lab.require("corosync-edit rollback --dry-run", status: 1)
    try lab.require("corosync-edit set totem.join 70 --confirm-within 5m --yes")
    try lab.require("corosync-edit rollback --dry-run", prints: "set totem.join 70")
    try lab.require("corosync-edit confirm --yes")
    #expect(try lab.value("totem.join", on: "dos") == "70")
  }

  @Test func aRestartIsInThePlanWithAndWithoutADryRun() throws {
    for options in [["--dry-run"], []] {
      let result = try lab.edit(["set", "totem.netmtu", "1400", "--restart"] + options)
      let printed = result.output + result.errors
      #expect(printed.contains("restarts on dos and uno, one at a time"), "\(result)")
    }
  }
}
