import TestSupport
import Testing

/// `corosync-edit diff`: differences in the meaning of two files.
@Suite struct DiffTests {
  private func run(
    _ new: String, _ arguments: String..., old: String = CommandBench.content, input: String = ""
  ) throws -> CommandResult {
    let folder = try CommandFolder()
    let names = [try folder.write("old.conf", old), try folder.write("new.conf", new)]
    return try CommandProcess.run(
      try LabCluster.program + ["diff"] + names + arguments, input: Array(input.utf8))
  }

  @Test func equalFilesDontDiffer() throws {
    let result = try run(CommandBench.content)
    #expect(result.status == 0)
    #expect(result.lines == ["no difference"])
  }

  @Test func commentsAndLayoutAreNoDifference() throws {
    let result = try run(CommandBench.content("    token: 3000", "  # a comment\n  token:3000"))
    #expect(result.status == 0)
    #expect(result.lines == ["no difference in meaning: only comments, layout or order differ"])
  }

  @Test func aDifferenceIsToldWithItsEffect() throws {
    let result = try run(
      CommandBench.content("token: 3000", "token: 5000").replacing("version: 7", with: "version: 8")
    )
    #expect(result.status == 1)
    #expect(
      result.lines == [
        "config_version: 7 -> 8", "totem.token: 3000 -> 5000 (applies on reload)",
        "in effect: token 3000 ms -> 5000 ms",
      ])
  }

  @Test(arguments: [("gid: haclient", "gid.haclient"), ("uid: ana@example", "uid.ana_example")])
  func accessByNameIsADifference(line: String, key: String) throws {
    let granted = CommandBench.content + "uidgid {\n\(line)\n}\n"
    let result = try run(granted)
    #expect(result.status == 1, "\(result)")
    #expect(result.lines.last == "uidgid.config.\(key): unset -> 1 (applies on reload)")
    #expect(try run(CommandBench.content, old: granted).output.contains("\(key): 1 -> unset"))
    #expect(try run("# comment\n\(granted)", old: granted).status == 0)
  }

  @Test func aVersionThatWasForgottenIsTold() throws {
    let result = try run(CommandBench.content("token: 3000", "token: 5000"))
    #expect(result.lines.first?.hasPrefix("config_version: 7 in both files; increment it") == true)
  }

  @Test func aVersionThatFallsIsTold() throws {
    let result = try run(CommandBench.content("config_version: 7", "config_version: 6"))
    #expect(result.lines.first?.hasPrefix("config_version: 7 -> 6; it must increase") == true)
  }

  @Test func theVersionAloneIsADifference() throws {
    let result = try run(CommandBench.content("config_version: 7", "config_version: 8"))
    #expect(result.status == 1)
    #expect(result.lines == ["config_version: 7 -> 8; nothing else differs in meaning"])
  }

  @Test func whatAReloadRefusesComesFirstAndTheWayLast() throws {
    let result = try run(
      CommandBench.content("10.0.0.2", "10.0.0.9").replacing("version: 7", with: "version: 8"))
    #expect(result.status == 1)
    #expect(result.lines.first?.hasPrefix("refused: the address of node 'dos' on link 0") == true)
    #expect(
      result.lines.suffix(5) == [
        "possible in 4 steps, each verified on all nodes:",
        "  1. add temporary links 1 and 2", "  2. remove link 0",
        "  3. add link 0 with its new settings", "  4. remove links 1 and 2",
      ])
    #expect(result.lines.allSatisfy { $0.count <= 80 })
  }

  @Test func withoutAWayInStepsTheAdviceIsLast() throws {
    let result = try run(
      CommandBench.content("transport: knet", "transport: udpu")
        .replacing("10.0.0.2", with: "10.0.0.9"))
    #expect(result.output.contains("\nhint: add a link with the new addresses"), "\(result)")
    #expect(!result.output.contains("possible in"))
  }

  /// A change that could be live does not take effect if another one has the reload refused.
  @Test func aRefusedReloadTakesNothing() throws {
    let none = "the reload is refused as a whole: none of these changes takes effect"
    let moved = CommandBench.content("10.0.0.2", "10.0.0.9")
    #expect(!(try run(moved).lines.contains(none)))
    let both = try run(moved.replacing("token: 3000", with: "token: 5000"))
    let live = try #require(
      both.lines.firstIndex(of: "totem.token: 3000 -> 5000 (applies on reload)"))
    let end = try #require(both.lines.firstIndex(of: none), "\(both)")
    #expect(live < end)
    #expect(both.lines.contains { $0.hasPrefix("possible in 4 steps") })
    let twice = try run(
      CommandBench.content("nodeid: 2", "nodeid: 1").replacing("token: 3000", with: "token: 5000"))
    #expect(!twice.output.contains("possible in"), "\(twice)")
  }

  @Test func aFileThatCantBeReadByCorosyncIsRefused() throws {
    let result = try run(CommandBench.content("token: 3000", "token: abc"))
    #expect(result.status == 1)
    #expect(result.output.contains("new.conf:7:12: error: "), "\(result)")
    #expect(result.lines.last == "a reload of the new file is refused")
  }

  @Test func aFileThatNothingStartsWithIsTold() throws {
    let result = try run(
      CommandBench.content("    token: 3000", "    token: 3000\n    link_mode: both"))
    #expect(result.output.contains("[link-mode-unknown]"), "\(result)")
    #expect(result.lines.last == "corosync does not start with the new file")
  }

  private struct Document: Decodable {
    let old: String
    let difference: String
    let oldVersion: UInt64
    let plan: Plan

    struct Plan: Decodable {
      let refused: Bool
      let differences: [Difference]
      let quorum: Quorum
    }

    struct Difference: Decodable {
      let kind: String
      let effect: String
      let node: Node?
      let changes: [Change]
    }

    struct Node: Decodable {
      let nodeid: UInt32
      let name: String
      let addresses: [String: String]
    }

    struct Change: Decodable { let path: String }
    struct Quorum: Decodable { let after: Votes }
    struct Votes: Decodable { let needed: UInt64 }
  }

  @Test func jsonHasTheNodeOnce() throws {
    let node = "    node {\n name: tres\n nodeid: 3\n ring0_addr: 10.0.0.3\n }\n}\n"
    let new = CommandBench.content.dropLast(2) + node
    let result = try run(String(new), "--format", "json")
    #expect(result.status == 1, "\(result)")
    let document = try decode(Document.self, result)
    #expect(document.difference == "meaning" && document.oldVersion == 7)
    #expect(document.plan.differences.map(\.kind) == ["node-added"])
    let difference = try #require(document.plan.differences.first)
    #expect(difference.effect == "live" && difference.changes.count == 3)
    #expect(difference.node?.name == "tres" && difference.node?.addresses == ["0": "10.0.0.3"])
    #expect(!document.plan.refused && document.plan.quorum.after.needed == 2)
  }

  @Test func whatCantBeReadIsAnError() throws {
    let folder = try CommandFolder()
    let file = try folder.write("old.conf", CommandBench.content)
    let missing = try CommandProcess.run(
      try LabCluster.program + ["diff", file, folder["none.conf"]])
    #expect(missing.status == 2 && missing.errors.contains("none.conf"), "\(missing)")
    let directory = try CommandProcess.run(try LabCluster.program + ["diff", file, folder["."]])
    #expect(directory.status == 2 && directory.errors.contains("is a directory"), "\(directory)")
    let twice = try CommandProcess.run(try LabCluster.program + ["diff", "-", "-"])
    #expect(twice.status == 64)
  }

  @Test func theStandardInputIsASide() throws {
    let folder = try CommandFolder()
    let file = try folder.write("old.conf", CommandBench.content)
    let result = try CommandProcess.run(
      try LabCluster.program + ["diff", file, "-"],
      input: Array(CommandBench.content("config_version: 7", "config_version: 9").utf8))
    #expect(result.status == 1)
    #expect(result.lines == ["config_version: 7 -> 9; nothing else differs in meaning"])
  }

  @Test func aWrongWordThatOnlyAStartRefusesIsADifference() throws {
    let bench = try CommandBench(CommandBench.content("token: 3000", "ip_version: ipv4"))
    let new = try bench.folder.write(
      "new.conf", CommandBench.content("token: 3000", "ip_version: foo"))
    let result = try bench.runBare("diff", bench.live, new)
    #expect(result.status == 1)
    #expect(result.output.contains("totem.ip_version") && result.output.contains("\"foo\""))
    #expect(result.output.contains("corosync does not start with the new file"), "\(result)")
  }
}
