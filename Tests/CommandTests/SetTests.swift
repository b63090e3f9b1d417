import TestSupport
import Testing

@Suite struct GetTests {
  @Test(arguments: [
    ("totem.tokn", "totem.token"), ("token", "totem.token"),
    ("nodelist.dos.nodeid", "nodelist.node[name=dos].nodeid"),
  ])
  func namesTheKeyThatWasMeant(wrong: String, right: String) throws {
    let bench = try CommandBench()
    for words in [["get", wrong], ["unset", wrong, "--yes"]] {
      let result = try bench.runBare(
        arguments: words + ["--file", bench.live, "--state-dir", bench.state])
      #expect(result.errors.contains("; did you mean \"\(right)\""), "\(result)")
    }
  }

  @Test func printsTheValueOfOneKeyAlone() throws {
    let result = try CommandBench().run("get", "totem.token")
    #expect(result.status == 0, "\(result)")
    #expect(result.output == "3000\n")
    #expect(result.errors.isEmpty)
  }

  @Test func printsTheKeysOfASectionWithTheirPaths() throws {
    let result = try CommandBench().run("get", "nodelist.node[name=dos]")
    #expect(result.status == 0)
    #expect(
      result.lines == [
        "nodelist.node[name=dos].name: dos", "nodelist.node[name=dos].nodeid: 2",
        "nodelist.node[name=dos].ring0_addr: 10.0.0.2",
      ])
  }

  @Test func tellsSeveralSectionsApart() throws {
    let result = try CommandBench().run("get", "nodelist.node.ring0_addr")
    #expect(result.status == 0)
    #expect(
      result.lines == [
        "nodelist.node[name=uno].ring0_addr: 10.0.0.1",
        "nodelist.node[name=dos].ring0_addr: 10.0.0.2",
      ])
  }

  @Test func printsTheLastOfEqualKeysWhichIsTheOneThatCounts() throws {
    let bench = try CommandBench(
      CommandBench.content("token: 3000", "token: 3000\n    token: 4000"))
    #expect(try bench.run("get", "totem.token").output == "4000\n")
  }

  @Test(arguments: ["totem.tokn", "quorum.device.timeout", "nodelist.node[name=tres]"])
  func endsWithOneWhereTheKeyIsMissing(path: String) throws {
    let result = try CommandBench().run("get", path)
    #expect(result.status == 1)
    #expect(result.output.isEmpty)
    #expect(result.errors.contains("has no \"\(path)\""), "\(result)")
  }

  @Test func pointsToTheDefaultOfAKeyThatIsNotWritten() throws {
    let result = try CommandBench().run("get", "totem.join")
    #expect(result.errors.hasSuffix("corosync-edit explain totem.join\n"), "\(result)")
    #expect(try runProgram(["explain", "totem.join"]).output.contains("default:"))
  }

  @Test(arguments: [
    ("totem.join", "50 ms"), ("totem.consensus", "3600 ms"), ("quorum.expected_votes", "2"),
    ("totem.interface[linknumber=0].mcastport", "5405"),
    ("totem.interface[linknumber=1].mcastport", nil), ("quorum.device.timeout", nil),
    ("nodelist.node[name=tres].quorum_votes", nil),
  ])
  func namesTheValueInEffectOfAnUnsetKey(path: String, value: String?) throws {
    let result = try CommandBench().run("get", path)
    #expect(result.status == 1 && result.output.isEmpty, "\(result)")
    let named = result.errors.firstMatch(of: /is not set; in effect: (.*)/).map { String($0.1) }
    #expect(named == value, "\(result)")
  }

  @Test func saysThatAFileIsEmpty() throws {
    let result = try CommandBench("").run("get", "totem.token")
    #expect(result.status == 1 && result.errors.hasSuffix("is empty\n"), "\(result)")
  }

  @Test func printsJSON() throws {
    let bench = try CommandBench()
    let one = try decode([FoundValue].self, try bench.run("get", "totem.token", "--format", "json"))
    #expect(one == [FoundValue(path: "totem.token", value: "3000")])
    let missing = try bench.run("get", "totem.hold", "--format", "json")
    #expect(missing.status == 1)
    #expect(try decode([FoundValue].self, missing).isEmpty)
  }

  @Test func endsWithTwoWhereTheFileCannotBeRead() throws {
    let bench = try CommandBench()
    let path = bench.folder["nothing.conf"]
    let result = try bench.runBare("get", "totem.token", "--file", path)
    #expect(result.status == 2, "\(result)")
    #expect(result.errors.contains(path), "\(result)")
    let folder = try bench.runBare("get", "totem.token", "--file", bench.folder.path)
    #expect(folder.status == 2, "\(folder)")
  }

  @Test func needsNoStateDirectory() throws {
    let bench = try CommandBench()
    _ = try bench.run("get", "totem")
    #expect(try bench.folder.names() == ["corosync.conf"])
  }
}

@Suite struct SetTests {
  @Test func changesOneLineAndTheVersion() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "5000", "--yes")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text()
        == CommandBench.content
        .replacing("token: 3000", with: "token: 5000")
        .replacing("config_version: 7", with: "config_version: 8"))
    #expect(try bench.identity().inode != before.inode, "the file is replaced, never written into")
    #expect(try bench.folder.names() == ["corosync.conf", "state"])
    #expect(result.output.contains("config_version 8; not loaded: "))
  }

  @Test(arguments: [
    ["totem.keyfile", "/x", "totem.crypto_cipher=aes256"],
    ["totem.keyfile", "/x", "totem.token", "5"],
  ])
  func twoKeysAreNoValue(words: [String]) throws {
    let bench = try CommandBench()
    let result = try bench.runBare(arguments: ["set"] + words + ["--file", bench.live, "--yes"])
    #expect(result.status == 64 && result.errors.contains("PATH=VALUE"), "\(result)")
    #expect(try bench.text() == CommandBench.content)
  }

  @Test func listsTheChangesBeforeTheyAreMade() throws {
    let bench = try CommandBench()
    let words = try bench.words(["set", "totem.token", "5000", "--yes", "--verbose"])
    let result = try CommandProcess.run(
      ["sh", "-c", "exec \"$0\" \"$@\" 2>&1"] + words, environment: bench.environment)
    let order = ["+    token: 5000", "  totem.token: 3000 -> 5000", "written; ", "written to "]
    let places = order.map { start in result.lines.firstIndex { $0.hasPrefix(start) } ?? -1 }
    #expect(!places.contains(-1) && places == places.sorted(), "\(result)")
  }

  @Test func joinsTheWordsOfAValue() throws {
    let bench = try CommandBench()
    let result = try bench.run("set", "totem.cluster_name", "a", "long", "name", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text().contains("\n    cluster_name: a long name\n"))
  }

  @Test func writesSeveralValuesInOneChange() throws {
    let bench = try CommandBench()
    let result = try bench.run(
      "set", "totem.token=5000", "nodelist.node[name=uno].quorum_votes=2",
      "totem.interface[linknumber=0].knet_link_priority=3", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
    #expect(try bench.run("get", "nodelist.node[name=uno].quorum_votes").output == "2\n")
    #expect(
      try bench.run("get", "totem.interface[linknumber=0].knet_link_priority").output == "3\n")
    #expect(try bench.run("get", "totem.config_version").output == "8\n")
    #expect(try bench.history().count == 1)
  }

  @Test func makesAKeyThatIsMissing() throws {
    let bench = try CommandBench()
    #expect(try bench.run("set", "quorum.two_node", "1", "-y").status == 0)
    #expect(
      try bench.text().contains("    provider: corosync_votequorum\n    two_node: 1\n}\n"))
  }

  @Test func writesNothingWhereNothingChanges() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "3000", "-y")
    #expect(result.status == 0)
    #expect(result.output.contains("nothing to do"), "\(result)")
    #expect(try bench.identity() == before)
    #expect(try bench.history().isEmpty)
  }

  @Test func refusesAPathOfSeveralSectionsAndNamesTheChoices() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "nodelist.node.quorum_votes", "2", "-y")
    #expect(result.status == 1)
    #expect(
      result.errors.contains("\"nodelist.node[name=uno]\", \"nodelist.node[name=dos]\""),
      "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test(arguments: ["a{b", "two\nlines", " blank", String(repeating: "x", count: 600)])
  func refusesAValueThatCannotBeWritten(value: String) throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.cluster_name", value, "-y")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("is not a valid value"), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test(
    arguments: [
      ["totem..token", "1"], ["totem.token"], ["totem[", "1"], ["totem.token=1", "totem.hold"], [],
      ["totem.token", "1", "--timeout", "0"], ["totem.token", "1", "--format", "xml"],
      ["totem.token", "1", "--corosync", "new"],
    ])
  func endsWith64WhereTheUsageIsWrong(arguments: [String]) throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try CommandProcess.run(try bench.words(["set", "-y"] + arguments))
    #expect(result.status == 64, "\(result)")
    #expect(result.errors.hasPrefix("error: "), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test(arguments: [("totem.token", "abc"), ("totem.ip_version", "ipv5")])
  func refusesAValueThatTheDaemonDoes(path: String, value: String) throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", path, value, "-y")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains(": error: value \"\(value)\""), "\(result)")
    #expect(try bench.identity() == before)
    #expect(try bench.folder.names() == ["corosync.conf"] || bench.history().isEmpty)
  }

  @Test func canNotBeForcedToWriteWhatTheDaemonCannotRead() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run(
      "set", "totem.token", "abc", "-y", "--force", "value-out-of-range")
    #expect(result.status == 64, "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func canBeForcedWhereTheDaemonWouldReadIt() throws {
    let bench = try CommandBench()
    let arguments = ["set", "nodelist.node[name=dos].nodeid", "1", "-y"]
    let refused = try CommandProcess.run(try bench.words(arguments))
    #expect(refused.status == 1, "\(refused)")
    let forced = try CommandProcess.run(
      try bench.words(arguments + ["--force", "duplicate-node-id"]))
    #expect(forced.status == 0, "\(forced)")
    #expect(try bench.text().contains("name: dos\n\t\tnodeid: 1\n"))
  }
}

@Suite struct UnsetTests {
  @Test func removesAKey() throws {
    let bench = try CommandBench()
    let result = try bench.run("unset", "totem.token", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text()
        == CommandBench.content
        .replacing("    token: 3000\n", with: "")
        .replacing("config_version: 7", with: "config_version: 8"))
  }

  @Test func setRemovesKeysInTheSameChange() throws {
    let bench = try CommandBench()
    let result = try bench.run("set", "totem.join=60", "--unset", "totem.token", "-y")
    let text = try bench.text()
    #expect(result.status == 0 && text.contains("config_version: 8"), "\(result)")
    #expect(text.contains("join: 60") && !text.contains("token"), "\(text)")
  }

  @Test func removesSeveralThingsInOneChange() throws {
    let bench = try CommandBench()
    let result = try bench.run("unset", "totem.token", "nodelist.node[name=dos]", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.run("get", "nodelist.node[name=uno].name").output == "uno\n")
    #expect(try bench.run("get", "nodelist.node[name=dos]").status == 1)
    #expect(try bench.history().count == 1)
  }

  @Test func whatIsNotThereIsSaidAndTheRestIsDone() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let nothing = try bench.run("unset", "totem.hold", "-y")
    #expect(nothing.status == 0, "\(nothing)")
    #expect(nothing.errors.contains("note: there is no \"totem.hold\""), "\(nothing)")
    #expect(try bench.identity() == before)
    let rest = try bench.run("unset", "totem.hold", "totem.token", "system", "-y")
    #expect(rest.status == 0 && rest.errors.contains("\"system\""), "\(rest)")
    #expect(try bench.run("get", "totem.token").status == 1)
  }

  @Test func givesTheFileAVersionAgain() throws {
    let bench = try CommandBench()
    #expect(try bench.run("unset", "totem.config_version", "-y").status == 0)
    #expect(try bench.run("get", "totem.config_version").output == "8\n")
  }
}

@Suite struct ConcurrencyTests {
  /// Two changes of different keys at the same time; neither may be lost.
  @Test func keepsBothOfTwoChangesAtOnce() throws {
    for round in 1...TestRun.rounds(20, few: 4) {
      let bench = try CommandBench()
      let first = try bench.start("set", "totem.token", "5000", "-y")
      let second = try bench.start("set", "totem.join", "60", "-y")
      let results = [try first.wait(), try second.wait()]
      #expect(results.map(\.status) == [0, 0], "round \(round): \(results)")
      #expect(
        try bench.text()
          == CommandBench.content
          .replacing("token: 3000", with: "token: 5000")
          .replacing("crypto_hash: sha256\n", with: "crypto_hash: sha256\n    join: 60\n")
          .replacing("config_version: 7", with: "config_version: 9"), "round \(round)")
      #expect(try bench.folder.names() == ["corosync.conf", "state"], "round \(round)")
      #expect(
        try bench.history().map { $0.stage } == ["completed", "completed"], "round \(round)")
    }
  }
}
