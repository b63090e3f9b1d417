import TestSupport
import Testing

/// The example program that needs a running cluster.
@Suite(.needsLab) struct ExampleProgramTests {
  @Test func setTokenChangesAllNodes() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    let program = try CommandProcess.path(ofProduct: "set-token")
    try lab.require(
      "PATH=\(try lab.labFolder)/bin:$PATH \(program) 4000", prints: "the token is set")
    #expect(try lab.value("totem.token", on: "dos") == "4000")
  }
}
