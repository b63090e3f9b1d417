import TestSupport
import Testing

/// A sample of the ``RenumberingScenario``s, of which the simulation plays hundreds.
@Suite(.needsLab) struct RenumberingTests {
  private static func scenarios(onPmxcfs: Bool) -> [RenumberingScenario] {
    let chosen = [
      RenumberingScenario { scenario in
        scenario.hosts = .corrected
        scenario.daemon = .restarted
        scenario.desk = 2
      },
      RenumberingScenario { scenario in
        scenario.hosts = .outdated
        scenario.moved = [0, 1]
        scenario.addresses = .otherNetwork
        scenario.dead = 2
      },
      RenumberingScenario { scenario in
        scenario.nodeCount = 2
        scenario.hasTwoNode = !onPmxcfs
        scenario.moved = [0, 1]
        scenario.addresses = .rotated
        scenario.command = .apply
        scenario.killedStep = 2
      },
      RenumberingScenario { scenario in
        scenario.daemon = .corrected
        scenario.command = .linkMove
        scenario.killedStep = 3
        scenario.repeatsCommand = true
      },
      RenumberingScenario { scenario in
        scenario.linkCount = 2
        scenario.moved = [0, 1, 2]
        scenario.addresses = .otherNetwork
      },
    ]
    return TestRun.sample(chosen, every: 1).map { scenario in
      var scenario = scenario
      scenario.isOnPmxcfs = onPmxcfs
      return scenario
    }
  }

  private static func play(_ scenario: RenumberingScenario) throws {
    var cluster = try RenumberedLab(scenario)
    defer { cluster.lab.takeDown() }
    try cluster.renumber()
    var failures = try scenario.play(on: cluster)
    if failures.isEmpty { failures = try cluster.faultsAfterColdStart() }
    #expect(failures.isEmpty, "\(failures.joined(separator: "\n"))")
  }

  /// The old address of dos now belongs to uno, and no corosync runs that could tell them apart.
  @Test func recoverDoesNotMistakeThisMachineForAnotherNode() throws {
    let scenario = RenumberingScenario { scenario in
      scenario.nodeCount = 2
      scenario.moved = [0, 1]
      scenario.addresses = .rotated
    }
    var cluster = try RenumberedLab(scenario)
    let lab = cluster.lab
    defer { lab.takeDown() }
    try cluster.renumber()
    let wanted = try cluster.offer(scenario.renumbering(cluster.formerFile, cluster.prefix))
    let apply = TypedCommand(arguments: ["apply", wanted, "--in-steps"], on: "uno")
    _ = try cluster.run(apply, killedInStep: 1)
    for node in ["uno", "dos"] { try lab.require("systemctl stop corosync", on: node) }
    let files = try cluster.contents()

    try lab.ssh("stop", "dos")
    let refusal = try lab.run(["sh", "-c", "corosync-edit recover"], on: "uno")
    #expect(refusal.status != 0 && refusal.errors.contains("[unreachable]"), "\(refusal)")
    #expect(try cluster.contents() == files)

    try lab.ssh("start", "dos")
    try lab.require("corosync-edit recover")
    #expect(try cluster.faults() + cluster.faultsOfLinks() == [])
  }

  @Suite(.serialized) struct OwnFiles {
    @Test(arguments: scenarios(onPmxcfs: false))
    func theAdviceFinishesARenumbering(scenario: RenumberingScenario) throws { try play(scenario) }
  }

  @Suite(
    .serialized,
    .needsPmxcfs)
  struct Proxmox {
    @Test(arguments: scenarios(onPmxcfs: true))
    func theAdviceFinishesARenumbering(scenario: RenumberingScenario) throws { try play(scenario) }
  }

  /// Drawn scenarios: 4, or 40 in a thorough run; `COROSYNC_SEED` chooses others.
  @Suite(
    .serialized,
    .enabled(
      if: LabCluster.pacemakerObstacle == nil && LabCluster.deviceObstacle == nil,
      "needs Pacemaker and corosync-qnetd"))
  struct Drawn {
    private static let seeds = (0..<40).map { SplitMix64.seed(default: 1) &+ $0 }

    @Test(arguments: TestRun.sample(seeds, every: 10))
    func theAdviceFinishesARenumbering(seed: UInt64) throws {
      var scenario = RenumberingScenario(forLabFrom: seed)
      if LabCluster.pmxcfsObstacle != nil { scenario.isOnPmxcfs = false }
      try play(scenario)
    }
  }
}
