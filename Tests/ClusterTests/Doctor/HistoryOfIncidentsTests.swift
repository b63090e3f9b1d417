import TestSupport
import Testing

extension JobTests {
  /// Histories from `Tests/Lab/histories`: `doctor --since` tells what happened, and nothing else.
  @Suite struct HistoryOfIncidentsTests {
    private func expectTruth(_ arguments: [String]) throws {
      let result = try CommandProcess.run(
        [Repository.path("Tests/Lab/histories")] + LabCluster.program + arguments,
        within: .seconds(900))
      #expect(result.status == 0, "\(result)")
    }

    @Test func aDropoutAfterAFlapAndAQuickRestartAreTold() throws {
      try expectTruth(["flap", "cut", "stop_and_restart_at_once"])
    }

    @Test func generatedHistoriesAreTold() throws {
      try expectTruth(["--count", "9", "--seed", "\(SplitMix64.seed(default: 1))"])
    }
  }
}
