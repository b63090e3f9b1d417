import TestSupport
import Testing

/// Keys that nothing reads, but whose likely meaning is known.
@Suite struct MisnamedKeyTests {
  /// Wrong first guesses of a key, each with the right command, which the program must print.
  @Test(arguments: [
    (["token=5000"], ["totem.token=5000"]), (["two_node", "1"], ["quorum.two_node", "1"]),
    (["crypto_cipher", "aes128"], ["totem.crypto_cipher", "aes128"]),
    (["totem.tokne", "5000"], ["totem.token", "5000"]),
    (["tokne", "5000"], ["totem.token", "5000"]),
    (["totem.two_node", "1"], ["quorum.two_node", "1"]),
    (["totm.token", "5000"], ["totem.token", "5000"]),
    (["toten.token", "5000"], ["totem.token", "5000"]),
    (["runtime.config.totem.token", "5000"], ["totem.token", "5000"]),
    (["totem_token", "5000"], ["totem.token", "5000"]),
    (["Totem.Token", "5000"], ["totem.token", "5000"]),
    (["corosync.token", "5000"], ["totem.token", "5000"]),
    (["debug", "on"], ["logging.debug", "on"]),
    (["nodelist.node[name=uno].nodid", "7"], ["nodelist.node[name=uno].nodeid", "7"]),
    (["totem.token_timeout", "5000"], ["totem.token", "5000"]),
    (["dos.ring0_addr", "10.0.0.22"], ["nodelist.node[name=dos].ring0_addr", "10.0.0.22"]),
    (["nodelist.dos.nodeid", "7"], ["nodelist.node[name=dos].nodeid", "7"]),
  ])
  func aKeyThatNothingReadsIsRefusedWithTheCommandThatWasMeant(
    typed: [String], meant: [String]
  ) throws {
    let bench = try CommandBench()
    let options = ["--file", bench.live, "--state-dir", bench.state, "--dry-run"]
    let refused = try bench.runBare(arguments: ["set"] + typed + options)
    #expect(refused.status == 1, "\(refused)")
    #expect(refused.errors.contains("--force key-not-read"), "\(refused)")
    #expect(refused.errors.hasPrefix("error: "), "the file has no such line: \(refused)")
    #expect(refused.errors.ranges(of: "hint: ").count == 1, "\(refused)")
    let command = try #require(refused.errors.firstMatch(of: /hint: you probably meant: (.*)/)).1
    let followed = try CommandProcess.run(
      ["sh", "-c", String(command)], environment: bench.environmentWithProgram)
    let same = try bench.runBare(arguments: ["set"] + meant + options)
    #expect(followed.outputBytes == same.outputBytes && followed.status == same.status)
    #expect(try bench.text() == CommandBench.content)
    let forced = try bench.runBare(
      arguments: ["set"] + typed + ["--force", "key-not-read"] + options)
    #expect(forced.status == 0, "\(forced)")
  }

  @Test(arguments: [["totem.threads_new", "1"], ["monitor.interval", "5"]])
  func aKeyThatIsOnlyUnknownIsWrittenOnlyByForce(typed: [String]) throws {
    let bench = try CommandBench()
    let set = ["set"] + typed + ["--yes", "--file", bench.live, "--state-dir", bench.state]
    let refused = try bench.runBare(arguments: set)
    #expect(refused.status == 1 && refused.errors.contains("[key-not-read]"), "\(refused)")
    let result = try bench.runBare(arguments: set + ["--force", "key-not-read"])
    #expect(result.status == 0, "\(result)")
    #expect(result.lines.last?.contains("; corosync ignores ") == true, "\(result)")
  }

  @Test func otherProgramsKeepKeysInANodeAndInANewSectionOfAFile() throws {
    let bench = try CommandBench()
    let file = try bench.folder.write(
      "new.conf", CommandBench.content + "monitor {\n  token: 5\n}\n")
    let results = [
      try bench.run("apply", file, "--yes"),
      try bench.run("set", "nodelist.node[name=uno].site", "a", "--yes"),
    ]
    for result in results {
      #expect(result.status == 0, "\(result)")
      #expect(result.lines.last?.contains("; corosync ignores ") == true, "\(result)")
    }
  }

  @Test func aSectionOfAnotherProgramTakesNewKeysWhateverItsName() throws {
    let bench = try CommandBench(CommandBench.content + "dos {\n    rack: 4\n}\n")
    let ofOtherProgram = try bench.run("set", "dos.slot", "2", "--yes")
    #expect(ofOtherProgram.status == 0, "\(ofOtherProgram)")
    let ofCorosync = try bench.run("set", "totem.token", "5000", "--yes")
    #expect(ofCorosync.status == 0 && !ofCorosync.output.contains("ignores"), "\(ofCorosync)")
    #expect(try bench.text().hasSuffix("dos {\n    rack: 4\n    slot: 2\n}\n"))
  }

  @Test func aNodeOfProxmoxGetsANameWithADotOnlyByForce() throws {
    let bench = try CommandBench()
    let rename = ["node", "rename", "dos", "dos.example.com", "--for", "proxmox", "--yes"]
    let refused = try CommandProcess.run(bench.words(rename))
    #expect(refused.status == 1 && refused.errors.contains("use \"dos\""), "\(refused)")
    let forced = try CommandProcess.run(bench.words(rename + ["--force", "node-loses-guests"]))
    #expect(forced.status == 0, "\(forced)")
    let lint = try bench.runBare("lint", bench.live, "--for", "proxmox")
    #expect(lint.output.contains("[dotted-node-name]"), "\(lint)")
    #expect(try bench.run("set", "totem.join", "60", "--for", "proxmox", "--yes").status == 0)
  }

  @Test func anotherFileWithANewKeyThatNothingReadsIsRefused() throws {
    let bench = try CommandBench()
    let file = try bench.folder.write(
      "new.conf", CommandBench.content("token: 3000", "tokne: 3000"))
    let refused = try bench.run("apply", file, "--yes")
    #expect(refused.status == 1 && refused.errors.contains("use \"token\""), "\(refused)")
    // An unread key that the file already has is not part of the change.
    let old = try CommandBench(CommandBench.content("token: 3000", "tokne: 3000"))
    #expect(try old.run("set", "totem.join", "60", "--yes").status == 0)
  }
}
