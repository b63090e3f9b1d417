import TestSupport
import Testing

/// A machine with 512 MiB, whose peer lacks the package and so gets a copy of the program.
@Suite(.serialized, .needsLab) struct SmallMachineTests {
  @Test func theProgramIsUploadedWithLittleMemory() throws {
    let lab = try LabCluster(["--ssh", "--nodes", "2"])
    defer { lab.takeDown() }
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let limited = ["prlimit", "--data=\(512 << 20)", program]
    let result = try lab.run(limited + ["set", "totem.token", "4000", "--yes"])
    #expect(result.status == 0, "\(result)")
  }
}
