import TestSupport
import Testing

extension JobTests {
  /// States from `Tests/Lab/hand-edits`: after a refused edit, nothing changes that was not shown.
  @Suite struct GeneratedHandEditTests {
    private func run(_ arguments: [String]) throws -> CommandResult {
      try CommandProcess.run(
        [Repository.path("Tests/Lab/hand-edits")] + LabCluster.program + arguments,
        within: .seconds(900))
    }

    /// Six states have each command once, and some use pmxcfs, if it is installed.
    @Test func aSampleOfStatesEndsAsShown() throws {
      let seed = SplitMix64.seed(default: 1)
      let result = try run(["--count", "6", "--seed", "\(seed)"])
      #expect(result.status == 0, "\(result)")
    }
  }
}
