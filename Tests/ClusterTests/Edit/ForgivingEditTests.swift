import TestSupport
import Testing

extension MovingClusterTests {
  /// Slips in a move of link 0 to network 1.
  struct ForgivingEditTests {
    /// Moves the link with a misspelt key, and removes that key when it is called again.
    private static let editor = """
      if grep -q tokn "$1"; then sed -i /tokn/d "$1"
      elif grep -q 10.10.0 "$1"; then sed -i 's/10.10.0./10.10.1./; s/^totem {/&\\n\\ttokn: 5000/' "$1"
      fi
      """

    /// Returns the 24 rows that a terminal shows, without what was erased.
    private func visibleRows(of terminal: CommandTerminal) -> String {
      let lines = terminal.screen.replacing(/[^\r\n]*\r\u{1B}\[K|\u{1B}\[[0-9]*m/, with: "")
        .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      // A long line takes further rows.
      let rows = lines.flatMap { line -> [Substring] in
        [line] + Array(repeating: "", count: max(0, line.count - 1) / 80)
      }
      return rows.suffix(24).joined(separator: "\n")
    }

    private func expectQuestionBelowAddresses(
      on terminal: CommandTerminal, from old: Int, to new: Int
    ) throws {
      try terminal.expect("[y/N] ", within: .seconds(120))
      let rows = visibleRows(of: terminal)
      for node in 1...3 {
        #expect(rows.contains("10.10.\(old).\(node)  -> 10.10.\(new).\(node)"), "\(rows)")
      }
    }

    @Test func aSlipACorrectionANoAContinuedEditAndAnUndo() throws {
      let lab = try LabCluster(["--ssh"])
      defer { lab.takeDown() }
      let folder = try CommandFolder()
      let editor = try folder.write("editor", Self.editor)
      func start(_ words: String...) throws -> CommandTerminal {
        let environment = ["env", "TERM=xterm", "VISUAL=sh \(editor)"]
        return try lab.terminal(environment + LabCluster.program + words, on: "uno", columns: 80)
      }
      let original = try unversioned(lab.commonFile())

      let first = try start("edit")
      try first.expect("Edit the copy again")
      #expect(first.screen.ranges(of: "error:").count == 1, "\(first.screen)")
      #expect(first.screen.contains("tokn: 5000\r\n") && first.screen.contains("^^^^"))
      try first.type("y")
      try expectQuestionBelowAddresses(on: first, from: 0, to: 1)
      try first.type("n")
      #expect(try first.end() == 1, "\(first.screen)")
      #expect(try !lab.edit("status").output.contains("corosync-edit apply"))

      let second = try start("edit")
      try second.expect("[Y/n] ")
      try second.type("c")
      try expectQuestionBelowAddresses(on: second, from: 0, to: 1)
      try second.type("y")
      #expect(try second.end(within: .seconds(180)) == 0, "\(second.screen)")
      #expect(try lab.edit("history").output.contains("move link 0 (edit)"))

      let undo = try start("restore", "last")
      try expectQuestionBelowAddresses(on: undo, from: 1, to: 0)
      try undo.type("y")
      #expect(try undo.end(within: .seconds(180)) == 0, "\(undo.screen)")
      #expect(try unversioned(lab.commonFile()) == original)
      #expect(try lab.edit("history").output.contains("undo 1 (restore last)"))
      withExtendedLifetime(folder) {}
    }

    @Test func aForgottenNodeIsNamedUntilItHasMovedToo() throws {
      let lab = try LabCluster(["--ssh"])
      defer { lab.takeDown() }
      let warning = "tres: 10.10.0.3 is in another subnet than link 0 of 2 other nodes"
      let move = ["link", "move", "0", "--yes"]
      let half = try lab.edit(move + ["--addr", "uno=10.10.1.1", "--addr", "dos=10.10.1.2"])
      #expect(half.status == 0 && half.errors.ranges(of: warning).count == 1, "\(half)")
      #expect(half.output.contains("link 0 has new addresses for uno and dos"), "\(half)")
      let doctor = try lab.edit("doctor")
      #expect(doctor.status == 0 && doctor.output.contains(warning), "\(doctor)")
      let rest = try lab.edit(move + ["--addr", "tres=10.10.1.3"])
      #expect(rest.status == 0 && !rest.errors.contains("another subnet"), "\(rest)")
    }

    @Test func theFileOfAMoveCanBePrintedAndAWrongAddressHasItsLine() throws {
      let lab = try LabCluster(["--ssh"])
      defer { lab.takeDown() }
      let printed = try lab.edit("link", "move", "0", "--network", "10.10.1.0/24", "--output", "-")
      #expect(printed.status == 0 && printed.errors.contains("--in-steps"), "\(printed)")
      #expect(!printed.errors.contains("warning"), "\(printed)")
      let folder = try CommandFolder()
      let path = try folder.write("new.conf", printed.output)
      #expect(try lab.edit("apply", path, "--in-steps", "--dry-run").status == 0)

      try folder.write("new.conf", printed.output.replacing("10.10.1.2", with: "10.10.1.22"))
      let refused = try lab.edit("apply", path, "--in-steps", "--dry-run")
      #expect(refused.errors.contains(/new.conf:\d+:\d+: error: dos:/), "\(refused)")
      #expect(refused.errors.contains(/\| +ring0_addr: 10.10.1.22\n/), "\(refused)")
    }
  }
}
