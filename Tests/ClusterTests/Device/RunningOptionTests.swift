import TestSupport
import Testing

extension DeviceTests {
  /// One node that was started with an option that excludes a device.
  @Suite(
    .deviceLab(
      nodes: 1,
      (DeviceLab.provider, DeviceLab.provider + "\n    last_man_standing: 1\n    wait_for_all: 1")))
  struct RunningOptionTests {
    @Test func anOptionThatTheDaemonKeepsIsSeen() throws {
      let lab = try currentLab()
      let inFile = try lab.add("ffsplit")
      #expect(inFile.status == 1, "\(inFile)")
      #expect(inFile.errors.contains("incompatible-with-device"), "\(inFile)")
      let unset = try lab.edit(["unset", "quorum.last_man_standing", "--yes"])
      #expect(unset.status == 0, "\(unset)")
      // The node would have one of two votes until the device casts its own, and if that fails.
      let refused = try lab.add("ffsplit")
      #expect(refused.status == 1 && refused.errors.contains("[quorum-lost]"), "\(refused)")
      // Once that is accepted, a device without a vote costs nothing more, and gets only a warning.
      let forced = ["--dry-run", "--force", "quorum-lost", "--force", "no-node-can-fail"]
      let kept = try lab.add("ffsplit", forced)
      #expect(kept.errors.contains("last_man_standing is incompatible"), "\(kept)")
      #expect(kept.errors.contains("device-option-running"), "\(kept)")
      try lab.cluster.stopDaemon("uno")
      try lab.cluster.startDaemon("uno")
      let added = try lab.add("ffsplit", forced)
      #expect(added.status == 0 && !added.errors.contains("device-option-running"), "\(added)")
    }
  }

  /// Two such nodes, for which a device without a vote would cost the spare one.
  @Suite(
    .deviceLab(nodes: 2, (DeviceLab.provider, DeviceLab.provider + "\n    last_man_standing: 1")))
  struct RunningOptionOfPairTests {
    @Test func anOptionThatTheDaemonsKeepRefusesADevice() throws {
      let lab = try currentLab()
      let unset = try lab.edit(["unset", "quorum.last_man_standing", "--yes"])
      #expect(unset.status == 0, "\(unset)")
      let before = try lab.file()
      let refused = try lab.add("ffsplit")
      #expect(refused.status == 1, "\(refused)")
      #expect(refused.errors.contains("[device-option-running]"), "\(refused)")
      #expect(try lab.file() == before)
    }
  }
}
