import TestSupport
import Testing

/// `doctor --fix` on real clusters in generated states; `COROSYNC_SEED` chooses other ones.
///
/// The states are divided among several suites, which run at the same time.
@Suite(
  .serialized, .needsLab,
  .enabled(if: LabCluster.deviceObstacle == nil, Comment(rawValue: LabCluster.deviceObstacle ?? ""))
)
struct RepairTests {
  private static let seed = SplitMix64.seed(default: 1)
  private static let plain = BrokenCluster.states(18, from: seed, where: \.isPlain)
  private static let withPacemaker = BrokenCluster.states(10, from: seed, where: \.hasPacemaker)
  private static let onPmxcfs = BrokenCluster.states(10, from: seed, where: \.isOnPmxcfs)

  /// Small clusters with several mishaps, in which no timeout has to pass.
  private static let quick = BrokenCluster.states(2, from: seed + 1000) {
    $0.machines.count == 3 && $0.history.count > 1 && $0.isPlain && $0.isRepairable
      && $0.addresses == .old && $0.past == nil
  }

  struct QuickStates {
    @Test(arguments: TestRun.sample(quick.map(\.seed), every: 1))
    func theClusterEndsWhole(seed: UInt64) throws {
      try BrokenLab.expectRepair(of: BrokenCluster(seed: seed, .unfriendly))
    }
  }

  struct FirstStates {
    @Test(arguments: TestRun.sample(plain.prefix(9).map(\.seed), every: 1))
    func theClusterEndsWholeOrTheOutsideCauseIsNamed(seed: UInt64) throws {
      try BrokenLab.expectRepair(of: BrokenCluster(seed: seed, .unfriendly))
    }
  }

  struct FurtherStates {
    @Test(arguments: TestRun.sample(plain.dropFirst(9).map(\.seed), every: 1))
    func theClusterEndsWholeOrTheOutsideCauseIsNamed(seed: UInt64) throws {
      try BrokenLab.expectRepair(of: BrokenCluster(seed: seed, .unfriendly))
    }
  }

  @Suite(
    .enabled(
      if: LabCluster.pacemakerObstacle == nil, Comment(rawValue: LabCluster.pacemakerObstacle ?? "")
    ))
  struct PacemakerStates {
    @Test(arguments: TestRun.sample(withPacemaker.map(\.seed), every: 1))
    func noResourceStopsOnAWorkingNode(seed: UInt64) throws {
      try BrokenLab.expectRepair(of: BrokenCluster(seed: seed, .unfriendly))
    }
  }

  @Suite(
    .needsPmxcfs
  )
  struct ProxmoxStates {
    @Test(arguments: TestRun.sample(onPmxcfs.map(\.seed), every: 1))
    func theSharedFileIsRepairedToo(seed: UInt64) throws {
      try BrokenLab.expectRepair(of: BrokenCluster(seed: seed, .unfriendly))
    }
  }
}
