import TestSupport
import Testing

extension JobTests {
  /// Changes that can't be completed; each test has its own lab.
  @Suite struct UncompletableChangeTests {
    private static let hasSCTP =
      (try? CommandFile.text("/proc/net/protocols").contains("SCTP")) ?? true

    @Test(.enabled(if: !hasSCTP, "this kernel has SCTP"))
    func aFailedStepNamesEachReasonOnce() throws {
      let lab = try LabCluster(["--ssh", "--links", "2"])
      defer { lab.takeDown() }
      try lab.install()
      let result = try lab.edit("link", "set", "1", "--transport", "sctp", "--yes")
      #expect(result.status == 4, "\(result)")
      #expect(result.errors.ranges(of: "uno: its corosync reports").count == 1, "\(result)")
    }

    @Test func aGuardEndsIfCorosyncIsStartedWithAnotherFile() throws {
      let lab = try LabCluster(["--ssh"])
      defer { lab.takeDown() }
      try lab.install()
      let change = try lab.edit("set", "totem.join", "60", "--confirm-within", "5m", "--yes")
      try #require(change.status == 0, "\(change)")
      try lab.stopDaemon("tres")
      let live = "/etc/corosync/corosync.conf"
      let start = "cp \(live) /run/other.conf && corosync -c /run/other.conf >/dev/null 2>&1"
      try #require(try lab.run(["sh", "-c", start], on: "tres").status == 0)
      let note = try poll(within: .seconds(30)) {
        try lab.edit("history", "--file", live, "--format", "json", on: "tres").lines
          .first { $0.contains("corosync was started with another file") }
      }
      #expect(note != nil)
    }
  }
}
