import TestSupport
import Testing

@Suite struct HistoryTests {
  let bench: CommandBench

  init() throws {
    bench = try CommandBench()
    for value in ["4000", "5000"] {
      let result = try bench.run("set", "totem.token", value, "-y")
      guard result.status == 0 else { throw CommandFailure("\(result)") }
    }
  }

  @Test func listsTheNewestChangeFirst() throws {
    let result = try bench.run("history")
    #expect(result.status == 0)
    try #require(result.lines.count == 3)
    #expect(result.lines[0].wholeMatch(of: /id  date +user +version  result +command/) != nil)
    let newest = #/ 2  \w{3} [ \d]\d \d\d:\d\d  \w+ +8 -> 9   completed  set totem.token 5000/#
    #expect(result.lines[1].wholeMatch(of: newest) != nil, "\(result)")
  }

  @Test func listsWhatSomethingElseHasChanged() throws {
    func editByHand(_ old: String, _ new: String) throws {
      try CommandFile.write(Array(try bench.text().replacing(old, with: new).utf8), to: bench.live)
    }
    try editByHand("token: 5000", "token: 7000")
    try #require(try bench.run("set", "totem.token", "8000", "-y").status == 0)
    try editByHand("token: 8000", "token: 8000\njoin: 60")
    let commands = try bench.run("history").lines.dropFirst().map { $0.drop { $0 != "s" } }
    #expect(
      commands == [
        "set totem.join (changed by something else)", "set totem.token 8000",
        "set totem.token (changed by something else)", "set totem.token 5000",
        "set totem.token 4000",
      ])
  }

  @Test func keepsWordsWithSpacesTogether() throws {
    try #require(try bench.run("set", "logging.logfile", "/tmp/a -f b", "-y").status == 0)
    #expect(try bench.run("history").output.contains("set logging.logfile '/tmp/a -f b'\n"))
  }

  @Test func fitsATerminal() throws {
    let long = try bench.run("set", "totem.token=6000", "totem.join=60", "totem.merge=300", "-y")
    try #require(long.status == 0)
    let terminal = try CommandTerminal(
      try bench.words(["history"]),
      environment: bench.environment.merging(["TERM": "xterm"]) { $1 },
      columns: 80, rows: 24)
    _ = try terminal.end()
    let lines = terminal.screen.split(separator: "\r\n")
    try #require(lines.count == 4, "\(lines)")
    #expect(
      lines.allSatisfy { $0.count <= 80 } && lines[1].hasSuffix("=6000 totem.join..."), "\(lines)")
    #expect(try bench.run("history").output.contains("totem.merge=300\n"))
  }

  @Test func aChangeIsNamedByItsNumber() throws {
    let id = try #require(try bench.history().last?.id)
    #expect(try bench.run("history", "1").output == bench.run("history", id).output)
    #expect(try bench.run("restore", "3", "-y").status == 1)
    #expect(try bench.run("restore", "2", "-y").status == 0)
    #expect(try bench.text().contains("token: 4000"))
  }

  @Test func listsTheChangesAsJSON() throws {
    let entries = try bench.history()
    #expect(entries.map(\.newVersion) == [9, 8])
    #expect(entries.map(\.oldVersion) == [8, 7])
    #expect(entries.allSatisfy { $0.stage == "completed" && $0.file == bench.live })
  }

  @Test func showsOneChangeLineByLine() throws {
    let id = try #require(try bench.history().last?.id)
    let result = try bench.run("history", id)
    #expect(result.status == 0)
    #expect(
      Array(result.lines.suffix(4)) == [
        "- 6:     config_version: 7", "- 7:     token: 3000", "+ 6:     config_version: 8",
        "+ 7:     token: 4000",
      ])
    let document = try decode(
      HistoryEntry.self, try bench.run("history", id, "--format", "json"))
    #expect(document.id == id)
  }

  @Test func listsOnlyTheChangesOfTheFile() throws {
    let other = try bench.folder.write("other.conf", CommandBench.content)
    let result = try bench.runBare("history", "--file", other, "--state-dir", bench.state)
    #expect(result.status == 0)
    #expect(result.output.isEmpty)
  }

  @Test(arguments: [false, true]) func showsNoSecret(asAssignment: Bool) throws {
    let values = ["s", "t"].map { String(repeating: $0, count: 150) }
    var results: [CommandResult] = []
    for value in values {
      let words = asAssignment ? ["totem.key=\(value)"] : ["totem.key", value]
      let command = ["set"] + words + ["--force", "crypto-changed"]
      for options in [["--dry-run"], ["--dry-run", "--format", "json"], ["-y"]] {
        let result = try CommandProcess.run(
          try bench.words(command + options), environment: bench.environment)
        #expect(result.status == 0, "\(result)")
        results.append(result)
      }
      #expect(try bench.text().contains(value))
    }
    let id = try #require(try bench.history().first?.id)
    results.append(try bench.run("history"))
    #expect(results.last?.output.contains("(secret)") == true)
    results += [
      try bench.run("history", "--format", "json"), try bench.run("history", id),
      try bench.run("history", id, "--format", "json"),
    ]
    for result in results {
      let text = result.output + result.errors
      #expect(!text.contains("ssss") && !text.contains("tttt"), "\(result)")
    }
  }

  @Test func restoresTheContentFromBeforeWithAHigherVersion() throws {
    let id = try #require(try bench.history().last?.id)
    let result = try bench.run("restore", id, "-y")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text() == CommandBench.content("config_version: 7", "config_version: 10"))
    #expect(try bench.history().count == 3)
  }

  @Test func saysWhatElseIsTakenBack() throws {
    let ids = try bench.history().map(\.id)
    let first = try bench.run("restore", ids[1], "--dry-run")
    #expect(first.errors.contains("this also undoes 1 later change:\n  2  "))
    #expect(first.errors.contains("\n    totem.token: 4000 -> 5000\n"), "\(first)")
    #expect(first.errors.contains("corosync-edit restore 1 --only-this\n"), "\(first)")
    let last = try bench.run("restore", "last", "--dry-run")
    #expect(!last.errors.contains("also"), "\(last)")
    try CommandFile.write(
      Array(try bench.text().replacing("version: 2", with: "version: 2\n    join: 60").utf8),
      to: bench.live)
    let byHand = try bench.run("restore", "last", "--dry-run")
    #expect(byHand.errors.contains("  made without this program\n    totem.join: unset -> 60"))
  }

  private func screen(of words: String...) throws -> CommandTerminal {
    try CommandTerminal(bench.words(words), environment: bench.environment, columns: 80, rows: 24)
  }

  @Test func theQuestionOfARestoreCountsTheLaterChanges() throws {
    try screen(of: "restore", "1").expect("Undo change 1 and 1 later change? [y/N]")
    try screen(of: "restore", "2").expect("Undo change 2? [y/N]")
  }

  @Test func aLongPathInASummaryIsCutAtTheMargin() throws {
    let editor = "sed -i 's/^    version: 2/&\\n    token_retransmits_before_loss_const: 9/'"
    #expect(try bench.run("edit", "--yes", environment: ["EDITOR": editor]).status == 0)
    let terminal = try screen(of: "history")
    #expect(try terminal.end() == 0)
    let newest = try #require(terminal.screen.split(whereSeparator: \.isNewline).dropFirst().first)
    #expect(newest.count == 80 && newest.contains(/set totem.token_\w+\.\.\.$/), "\(newest)")
  }

  @Test func aRestoreShowsItsKeysAndItsLines() throws {
    let plain = try bench.run("restore", "last", "--yes")
    #expect(plain.errors.hasPrefix("undoing change 2: "), "\(plain)")
    #expect(plain.output.contains("\n  totem.token: 5000 -> 4000"), "\(plain)")
    try CommandFile.write(Array("\(try bench.text())# mine\n".utf8), to: bench.live)
    let commented = try bench.run("restore", "last", "--yes")
    #expect(commented.output.contains("# mine"), "\(commented)")
  }

  @Test func takesOneChangeBackAloneAndKeepsLaterOnes() throws {
    #expect(try bench.run("set", "totem.join", "60", "-y").status == 0)
    let ids = try bench.history().map(\.id)
    let before = try bench.identity()
    let refused = try bench.run("restore", ids[2], "--only-this", "-y")
    #expect(refused.status == 1, "\(refused)")
    #expect(refused.errors.contains("\"totem.token\" was changed again since"), "\(refused)")
    #expect(try bench.identity() == before)
    let result = try bench.run("restore", ids[1], "--only-this", "-y")
    #expect(result.status == 0, "\(result)")
    let text = try bench.text()
    #expect(text.contains("token: 4000") && text.contains("join: 60"), "\(text)")
  }

  @Test func restoresNothingOnADryRun() throws {
    let id = try #require(try bench.history().last?.id)
    let before = try bench.identity()
    let result = try bench.run("restore", id, "--dry-run")
    #expect(result.status == 0, "\(result)")
    #expect(result.output.contains("totem.token: 5000 -> 3000"))
    #expect(try bench.identity() == before)
  }

  @Test(arguments: ["history", "restore"])
  func refusesAChangeThatIsNotOnRecord(command: String) throws {
    let before = try bench.identity()
    let result = try bench.run(command, "20200101T000000Z-000001")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("20200101T000000Z-000001"))
    #expect(try bench.identity() == before)
    #expect(try bench.run(command, "yesterday").status == 64)
  }

  @Test func refusesToRestoreAChangeOfAnotherFile() throws {
    let other = try bench.folder.write("other.conf", CommandBench.content)
    let id = try #require(try bench.history().last?.id)
    let result = try bench.runBare(
      "restore", id, "-y", "--file", other, "--state-dir", bench.state)
    #expect(result.status == 1, "\(result)")
    #expect(try CommandFile.text(other) == CommandBench.content)
  }

  @Test(arguments: [(["rollback"], Int32(1)), (["recover", "--back"], Int32(0))])
  func theOtherCommandsThatUndoNameRestore(command: [String], status: Int32) throws {
    let result = try CommandProcess.run(try bench.words(command), environment: bench.environment)
    #expect(result.status == status, "\(result)")
    let hint = "hint: to undo the last change: corosync-edit restore last\n"
    #expect(result.errors.hasSuffix(hint), "\(result)")
  }

  @Test func recoversNothingWhereNothingWasLeftUnfinished() throws {
    let before = try bench.identity()
    let result = try bench.run("recover")
    #expect(result.status == 0)
    #expect(result.output == "no interrupted change found\n")
    let document = try decode(
      RecoverDocument.self, try bench.run("recover", "--format", "json"))
    #expect(document.changes.isEmpty)
    #expect(document.series == nil)
    #expect(try bench.identity() == before)
  }
}
