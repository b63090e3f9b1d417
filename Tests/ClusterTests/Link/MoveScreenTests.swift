import TestSupport
import Testing

extension MovingClusterTests {
  /// What a user sees of changes of links, on a terminal of 80 columns.
  struct MoveScreenTests {
    private static let move = ["link", "move", "0", "--network", "10.10.1.0/24"]

    /// With the rehearsal overridden, a closed port stops the move only after a reload.
    private static let forcedMove = move + ["--force", "links"]

    /// The lines below the table of the addresses.
    private static let plan = [
      "effect:",
      "  corosync  reloads; nothing restarts",
      "  traffic   on temporary link 1 meanwhile, then on link 0",
      "  ports     UDP 5406 for temporary link 1 on the new addresses",
      "            UDP 5407 for temporary link 2 on the old addresses",
      "  token     timeout drops from 3650 ms to 3000 ms while link 0 is absent",
      "steps, each verified on all nodes:",
    ]

    private func terminal(_ words: [String], in lab: LabCluster) throws -> CommandTerminal {
      try lab.terminal(["env", "TERM=xterm"] + LabCluster.program + words, on: "uno", columns: 80)
    }

    /// Returns the lines that stay on the screen: each has only what came after it was last erased.
    private func lines(of terminal: CommandTerminal) -> [String] {
      terminal.screen.replacing(/[^\r\n]*\r\u{1B}\[K|\u{1B}\[[0-9]*m/, with: "")
        .split(whereSeparator: \.isNewline).map(String.init)
    }

    @Test(arguments: ["--ssh", "--shared"])
    func aBlockedPortIsNamedWhileTheMoveWaits(kind: String) throws {
      let lab = try LabCluster([kind])
      defer { lab.takeDown() }
      try lab.filter(["udp dport 5406 drop"])
      let terminal = try terminal(Self.forcedMove, in: lab)
      try terminal.expect("Move link 0? [y/N]")
      #expect(lines(of: terminal).contains(Self.plan), "\(terminal.screen)")
      try terminal.type("y")
      try terminal.expect(
        "  1/4 add temporary links 1 a...: waiting for link 1 to connect (UDP 5406), ")
      terminal.interrupt()
      #expect(try terminal.end() == 4, "\(terminal.screen)")
      // A slow reload is a true reason to wait for this node; the blocked port is not.
      let waits = terminal.screen.split(whereSeparator: \.isNewline)
        .filter { $0.contains("waiting for uno") }
      #expect(waits.allSatisfy { $0.contains("to load config_version") }, "\(terminal.screen)")
      #expect(lines(of: terminal).count { $0.contains("roll") } == 1, "\(terminal.screen)")
    }

    @Test func afterCtrlCTheStateIsToldOnceAndTheAdviceWorks() throws {
      let lab = try LabCluster(["--ssh"])
      defer { lab.takeDown() }
      // The port of link 0 is closed only on the new network, so the third step waits.
      try lab.filter(["ip daddr 10.10.1.0/24 udp dport 5405 drop"])
      let terminal = try terminal(Self.forcedMove + ["--yes"], in: lab)
      try terminal.expect("waiting for link 0 to connect (UDP 5405)", within: .seconds(120))
      terminal.interrupt()
      #expect(try terminal.end() == 4, "\(terminal.screen)")
      let state = [
        "SIGINT: stopping at the last verified step; a second signal aborts immediately",
        "stopped: 2 of 4 steps applied on all 3 nodes, config_version 5",
        "the cluster is quorate; temporary links 1 and 2 remain",
      ]
      #expect(lines(of: terminal).contains(state), "\(terminal.screen)")
      #expect(
        lines(of: terminal).suffix(3) == [
          "when the cause is fixed, to continue: corosync-edit recover",
          "to roll back: corosync-edit recover --back",
          "to keep the current state: corosync-edit recover --keep",
        ], "\(terminal.screen)")
      // No link runs on the closed port, so only a rehearsal shows it.
      let blocked = try lab.edit("doctor")
      #expect(blocked.output.contains("5405"), "\(blocked)")
      #expect(blocked.nextStep.hasSuffix("corosync-edit recover --back"), "\(blocked)")
      try lab.filter([])
      #expect(try lab.edit("doctor").nextStep.hasSuffix("run: corosync-edit recover"))
      let recovered = try lab.edit("recover")
      #expect(recovered.status == 0 && !recovered.errors.contains("remain"), "\(recovered)")
    }

    @Test func plansNameTheLinkThatCarriesTheTraffic() throws {
      let lab = try LabCluster(["--ssh", "--networks", "3"])
      defer { lab.takeDown() }
      let alone = try lab.edit(Self.move + ["--dry-run"])
      let table = [
        "change on uno, dos and tres:",
        "  move link 0 (UDP port 5405)",
        "    node  address                  interface  MTU   latency",
        "    uno   10.10.0.1  -> 10.10.1.1  net1       1500  N ms",
        "    dos   10.10.0.2  -> 10.10.1.2  net1       1500  N ms",
        "    tres  10.10.0.3  -> 10.10.1.3  net1       1500  N ms",
      ]
      let shown = alone.lines.filter { !$0.isEmpty }.map {
        $0.replacing(/[\d.]+ ms$/, with: "N ms")
      }
      #expect(shown.starts(with: table + Self.plan), "\(alone)")

      let added = try lab.edit("link", "add", "--network", "10.10.2.0/24", "--yes")
      let done = "done: link 1 is connected on uno, dos and tres, config_version 2"
      #expect(added.lines.contains("  add link 1 (UDP port 5406)"), "\(added)")
      #expect(added.lines.last == done, "\(added)")

      let port = try lab.edit("link", "set", "1", "--port", "5500", "--dry-run")
      #expect(port.lines.contains("  totem.interface.1.mcastport: unset -> 5500"), "\(port)")
      #expect(port.output.contains("traffic   on link 0 meanwhile, then"), "\(port)")
    }
  }
}
