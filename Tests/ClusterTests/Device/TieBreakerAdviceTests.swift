import TestSupport
import Testing

/// A pair that replaces its tie breaker with a quorum device, by the printed advice.
@Suite(.needsLab, .serialized) struct TieBreakerAdviceTests {
  @Test(arguments: [false, true])
  func theAdviceClearsTheWayForADevice(hasSBD: Bool) throws {
    let nodes = ["uno", "dos"]
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing(DeviceLab.provider, with: DeviceLab.provider + "\n    auto_tie_breaker: 1")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"], file: file)
    defer { lab.takeDown() }
    try lab.enableSBD(on: hasSBD ? nodes : [], of: nodes)

    let setup = "corosync-edit qdevice setup \(DeviceLab.host) --dry-run"
    let refusal = try lab.require(setup, status: 1, prints: "[device-option-running]")
    let advice = try #require(refusal.firstMatch(of: /hint: .*?: (corosync-edit .*)/)).1
    try lab.require(advice.replacing(" && ", with: " --yes && ") + " --yes")
    if hasSBD {
      // The next step is a longer timeout, which `Tests/Lab/watchdogs` follows with the real sbd.
      try lab.require(setup, status: 1, prints: "[watchdog-too-short]")
    } else {
      try lab.require(setup)
    }
  }
}
