import TestSupport
import Testing

/// The main job on real clusters of many shapes; `COROSYNC_SEED` chooses other ones.
@Suite(.needsLab, .serialized) struct ShapeTests {
  private static let seed = SplitMix64.seed(default: 1)
  private static let shapes = ClusterShape.covering(40, seed: seed)

  @Test func theShapesCoverEveryPairOfValues() {
    let possible = Set(ClusterShape.candidates(seed: Self.seed + 1).flatMap(\.pairs))
    #expect(possible.subtracting(Self.shapes.flatMap(\.pairs)) == [])
  }

  @Test func aClusterWithHostNamesAndNoNodeIDsIsChangedAndRolledBack() throws {
    let shape = ClusterShape.candidates(seed: 1).first {
      [$0[.transport], $0[.addresses], $0[.nodeIDs], $0[.nodes]] == [
        "udpu", "host-names", "none", "2",
      ]
    }
    try ShapedLab(try #require(shape)).tryAllChanges()
  }

  @Test(arguments: TestRun.sample(Array(0..<40), every: 8))
  func everyChangeSucceedsOrIsRefusedBeforeTheFirstWrite(shape: Int) throws {
    try ShapedLab(Self.shapes[shape]).tryAllChanges()
  }
}
