import TestSupport
import Testing

/// A program's own observer and its confirmations, on the calls that need real machines.
@Suite(.needsLab, .serialized) struct OwnObserverTests {
  private func call(_ words: String, in lab: LabCluster, prints text: String) throws {
    let program = try CommandProcess.path(ofProduct: "async-call")
    try lab.require("PATH=\(try lab.labFolder)/bin:$PATH \(program) \(words)", prints: text)
  }

  /// Expects that a call with an observer that says no is declined, and changes no machine.
  private func expectDeclined(_ name: String, in lab: LabCluster) throws {
    func state() throws -> [String] {
      try lab.files() + lab.marks() + lab.joinCounts(on: "uno") + ["\(lab.reloads(of: "dos"))"]
    }
    let before = try state()
    try call("refuse \(name)", in: lab, prints: "declined")
    #expect(try state() == before, "\(name)")
  }

  @Test func anObserverThatSaysNoIsObeyed() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for name in ["remove", "reload", "steps", "full-stop"] { try expectDeclined(name, in: lab) }
    try lab.require("corosync-edit set totem.netmtu 1400 --yes")
    try expectDeclined("restart", in: lab)

    try lab.stopDaemon("tres")
    try lab.leavingOut("tres") {
      try lab.require("corosync-edit set totem.token 4000 --force members --yes")
    }
    try expectDeclined("repair", in: lab)
    try lab.require("corosync-edit doctor --fix --yes")

    try lab.killJob("restart", atSystemctl: "stop corosync.service")
    try expectDeclined("recover", in: lab)
  }

  @Test func anOutcomeSaysIfItAwaitsConfirmation() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    try call("set-unconfirmed", in: lab, prints: "succeeded: true, waits: true")
    try call("confirm", in: lab, prints: "confirmed")
    try call("set-unconfirmed", in: lab, prints: "succeeded: true, waits: false")
  }
}
