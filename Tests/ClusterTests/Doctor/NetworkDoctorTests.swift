import TestSupport
import Testing

extension MovingClusterTests {
  /// Faults of the switch in network 1, which no node can see in its own settings.
  ///
  /// `make test-all` tries every third fault, and `COROSYNC_LABS=all` tries all of them.
  @Suite(.lab("--ssh")) struct NetworkDoctorTests {
    /// Rules of nftables for the switch, and a part of the first fault of `doctor` on tres.
    private static let faults = [
      (["oifname dos-1 numgen random mod 100 lt 10 drop"], "link 1 of dos loses packets"),
      (["oifname dos-1 meta length gt 1400 drop"], "link 1 of dos has an MTU mismatch"),
      (["oifname tres-1 udp dport 5406 drop"], "UDP port 5406 is blocked to this machine"),
      (
        ["iifname uno-1 oifname dos-1 drop", "iifname dos-1 oifname uno-1 drop"],
        "uno and dos can't reach each other on link 1"
      ),
      (["iifname tres-1 drop"], "nothing that this machine sends on link 1 arrives"),
    ]

    private let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @Test func aBadNetworkIsRefusedAndNamed() throws {
      let add = ["link", "add", "1", "--network", "10.10.1.0/24", "--yes"]
      // The test before the write sends only UDP, so this loss shows only after the reload.
      try lab.filter(["oifname dos-1 meta l4proto icmp numgen random mod 100 lt 10 drop"])
      let refused = try lab.edit(add)
      #expect(refused.status == 4 && refused.errors.contains(/link 1 .*dos.* loses/), "\(refused)")
      let option = try #require(refused.errors.firstMatch(of: /add --force ([a-z-]+)/))
      try lab.filter(Self.faults[0].0)
      let forced = try lab.edit(add + ["--force", String(option.1)])
      try #require(forced.status == 0, "\(forced)")

      for (rules, words) in TestRun.sample(Self.faults, every: 3) {
        try lab.filter(rules)
        try expectFirstLine(of: ["doctor"], on: "tres", words)
      }
      try lab.filter([])
      try expectFirstLine(
        of: ["doctor", "--since", "10m"], on: "uno", " went down while the nodes were running")
    }

    private func expectFirstLine(
      of command: [String], on node: String, _ words: String,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
      var last: CommandResult?
      // A link that went down before counts as flapping for a minute.
      let isSaid = try poll(within: .seconds(90)) {
        last = try lab.edit(command, on: node)
        return last?.lines.dropFirst().first?.contains(words) == true ? true : nil
      }
      #expect(
        isSaid == true, "\(words): \(String(describing: last))", sourceLocation: sourceLocation)
    }
  }
}
