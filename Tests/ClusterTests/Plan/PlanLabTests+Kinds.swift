import TestSupport
import Testing

extension PlanLabTests {
  /// Changes that the daemons accept, all in one lab.
  @Suite(.lab("--shared", "--links", "2")) struct AcceptedTests {
    @Test(
      arguments: TestRun.sample(ChangeKind.live + ChangeKind.waiting + ChangeKind.idle, every: 6))
    func thePlanSaysWhatTheDaemonsDo(_ kind: ChangeKind) throws {
      try expectEffect(kind, in: LabCluster.ofSuite).undo(kind)
    }
  }

  /// Changes that leave the daemons damaged, each in its own lab.
  @Suite struct SpoilingTests {
    @Test(arguments: TestRun.sample(ChangeKind.refused + ChangeKind.harmful, every: 6))
    func thePlanSaysWhatTheDaemonsDo(_ kind: ChangeKind) throws {
      let lab = try LabCluster(["--shared", "--links", "2"])
      defer { lab.takeDown() }
      _ = try expectEffect(kind, in: lab)
    }
  }

  /// Files that the daemons can't read; a good file repairs the damage.
  @Suite(.lab("--shared", "--links", "2")) struct UnreadableTests {
    @Test(arguments: TestRun.sample(ChangeKind.unreadable, every: 6))
    func thePlanSaysWhatTheDaemonsDo(_ kind: ChangeKind) throws {
      try expectEffect(kind, in: LabCluster.ofSuite).undo(kind)
    }
  }
}

/// Expects that a change has its expected effect on the daemons; returns the change, so that it can
/// be undone.
func expectEffect(_ kind: ChangeKind, in lab: LabCluster) throws -> Observation {
  let observation = try Observation(kind, in: lab)
  #expect(try observation.word(for: kind) == kind.word)
  return observation
}
