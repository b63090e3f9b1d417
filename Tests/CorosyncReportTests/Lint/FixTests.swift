import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncReport
@testable import LintTestSupport

struct FixTests {
  private func fix(_ ranges: Range<Int>...) -> Diagnostic.FixIt {
    Diagnostic.FixIt("x", isSafe: true, changesMap: false, edits: ranges.map { .remove($0) })
  }

  @Test func repairsInEachOthersWayAreNotMadeTogether() {
    var selection = CompatibleFixes()
    let repairs = [
      fix(10..<20),
      fix(15..<16),
      fix(0..<5, 19..<25),
      fix(20..<20),
      fix(10..<10),
      fix(),
      fix(0..<9, 21..<30),
      fix(50..<50),
      fix(50..<50),
      fix(40..<45),
    ]
    let taken = repairs.map { selection.take($0) }
    #expect(taken == [true, false, false, false, false, false, true, true, false, true])
    #expect(selection.edits.map(\.range) == [10..<20, 0..<9, 21..<30, 50..<50, 40..<45])
  }

  @Test func repairsThatWaitForOthersAreMadeInLaterRounds() {
    let comments = String(repeating: "# corosync-edit: ignore totem-version x\n", count: 7)
    let source = LintSource(name: "-", bytes: Array((comments + goodFile).utf8))
    let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: false)
    #expect(String(decoding: run.bytes, as: UTF8.self) == goodFile)
    #expect(run.applied.count == 7)
  }

  /// A repair after which the daemon would refuse the file is left out, but the others are made.
  @Test func aRepairThatTheDaemonWouldRefuseIsNotMade() {
    let text = goodFile.replacing(
      "version: 2\n",
      with: "version: 2\n  token_coefficient: 0\n  tokne: 90\n  mrege: 200\n  Send_join: 10\n")
    let source = LintSource(name: "-", bytes: Array(text.utf8))
    let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: true)
    let names = ["merge", "send_join"]
    #expect(run.applied.map(\.title) == names.map { "rename the key to \"\($0)\"" })
    let expected = text.replacing("mrege", with: "merge").replacing("Send_join", with: "send_join")
    #expect(String(decoding: run.bytes, as: UTF8.self) == expected)
  }

  @Test func aLineThatIsRightIsNotRemovedForOneThatIsWrong() {
    for lines in ["token: 3000\n  tokne: 20", "token: 3000\n  token: abc", "Token: 20"] {
      let text = goodFile.replacing("version: 2\n", with: "version: 2\n  \(lines)\n")
      let source = LintSource(name: "-", bytes: Array(text.utf8))
      let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: true)
      #expect(run.applied.isEmpty && run.bytes == source.bytes, "\(lines)")
    }
  }

  /// If a line can't be read, nobody knows which lines belong together.
  @Test(arguments: [false, true])
  func aFileThatCannotBeReadIsLeftAsItIs(isUnsafeAllowed: Bool) {
    let text =
      LintBench.repairable.replacing("  version: 2\n", with: "  version: 2\n  tokne: 5000\n")
    for end in ["", "logging {\n", "}\n", "foo\n", "<<<<<<< HEAD\n", "{{ x }}\n"] {
      let source = LintSource(name: "-", bytes: Array((text + end).utf8))
      let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: isUnsafeAllowed)
      #expect(run.applied.isEmpty == !end.isEmpty)
      #expect((run.bytes == source.bytes) == !end.isEmpty)
    }
  }

  /// A suppression is kept if its rule did not run because it needs an option.
  @Test(arguments: [
    "read-differently", "link-without-interface", "config-version-not-raised",
    "config-version-missing", "fenced-while-forming", "differs-from-guide", "two-node-on-proxmox",
    "interface-without-link", "dotted-node-name",
  ]) func aSuppressionOfARuleThatDidNotRunStays(rule: String) throws {
    let text = "# corosync-edit: ignore \(rule) reason\n" + goodFile
    let source = LintSource(name: "-", bytes: Array(text.utf8))
    let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: true)
    #expect(run.applied.isEmpty)
  }
}
