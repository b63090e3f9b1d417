import TestSupport
import Testing

/// What scripts see of a change in steps that is refused before its first step.
@Suite(.needsLab, .serialized, .lab("--nodes", "2", "--ssh")) struct RefusedSeriesTests {
  private let lab: LabCluster
  private let move = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
  }

  @Test func anUnreachableNodeIsExitCode3WithoutAdviceToCopyTheFile() throws {
    try lab.ssh("stop", "dos")
    defer { try? lab.ssh("start", "dos") }
    let result = try lab.edit(move, on: "uno")
    #expect(result.status == 3 && !result.errors.contains("paste this"), "\(result)")
  }

  @Test func theJSONHasTheObjectionOfAnotherNode() throws {
    let result = try lab.edit(move + ["--addr", "dos=10.10.1.77", "--format", "json"], on: "uno")
    #expect(result.status == 1 && result.output.contains("not one of its addresses"), "\(result)")
  }
}
