import TestSupport
import Testing

@Suite struct OutputTests {
  @Test func printsAChangeAsJSON() throws {
    let bench = try CommandBench()
    let document = try decode(
      ChangeReport.self, try bench.run("set", "totem.token", "5000", "-y", "--format", "json"))
    #expect(document.result == "written")
    #expect(document.file == bench.live)
    #expect(document.entry == (try bench.history().first?.id))
    #expect([document.oldVersion, document.newVersion, document.version] == [7, 8, 8])
    #expect(
      document.changes == [
        ChangeReport.Change(path: "totem.token", old: "3000", new: "5000", effect: "live")
      ])
    #expect(document.findings.map(\.rule) == ["two-node-missing"])
    #expect(document.findings.allSatisfy { $0.isOld })
    #expect(document.reasons.isEmpty && document.members.isEmpty)
  }

  @Test func printsADryRunAndAnUnchangedFileAsJSON() throws {
    let bench = try CommandBench()
    let dry = try bench.run("set", "totem.token", "5000", "--dry-run", "--format", "json")
    #expect(try decode(ChangeReport.self, dry).result == "dry-run")
    #expect(try decode(ChangeReport.self, dry).version == 7)
    let same = try bench.run("set", "totem.token", "3000", "-y", "--format", "json")
    #expect(try decode(ChangeReport.self, same).result == "unchanged")
    #expect(try decode(ChangeReport.self, same).entry == nil)
  }

  @Test func printsARefusalAsJSON() throws {
    let bench = try CommandBench()
    let result = try bench.run(
      "set", "nodelist.node[name=dos].nodeid", "1", "-y", "--format", "json")
    #expect(result.status == 1)
    let document = try decode(ChangeReport.self, result)
    #expect(document.result == "refused")
    let finding = try #require(document.findings.first { $0.rule == "duplicate-node-id" })
    #expect([finding.line, finding.column] == [26, 11])
    #expect(finding.severity == "error" && !finding.isOld)
    #expect(document.forcible == ["duplicate-node-id"])
  }

  @Test func tellsProgramsWhatIsInAnotherFile() throws {
    let bench = try CommandBench()
    let words = ["set", "totem.token", "5000", "--format", "json", "--output"]
    let result = try CommandProcess.run(try bench.words(words + [bench.folder["new.conf"]]))
    #expect(result.status == 0, "\(result)")
    let document = try decode(ChangeReport.self, result)
    #expect(document.result == "dry-run" && document.changes.map(\.new) == ["5000"])
    #expect(try CommandFile.text(bench.folder["new.conf"]).contains("token: 5000"))
    let both = try CommandProcess.run(try bench.words(words + ["-"]))
    #expect(both.status == 64 && both.output.isEmpty, "\(both)")
    #expect(both.errors.hasPrefix("error: --output - can't be combined with --format json\n"))
  }

  /// Warnings are printed even if the result goes to another file.
  @Test(arguments: [
    ["set", "totem.consensus", "3000"], ["set", "totem.consensus=3000", "totem.token=4000"],
    ["edit"], ["apply"],
    ["quorum", "set", "last_man_standing=1"], ["convert"],
  ]) func warnsOfWhatIsInAnotherFile(_ command: [String]) throws {
    let bench = try CommandBench(
      command == ["convert"]
        ? CommandBench.content("transport: knet", "transport: udpu\n    consensus: 3000")
        : CommandBench.content)
    let candidate = try bench.folder.write(
      "candidate", CommandBench.content("token: 3000", "consensus: 3000"))
    let words = command == ["apply"] ? command + [candidate] : command
    for (name, isQuiet) in [(bench.folder["new.conf"], false), ("-", false), ("-", true)] {
      let result = try CommandProcess.run(
        try bench.words(words + ["--output", name] + (isQuiet ? ["--quiet"] : [])),
        environment: bench.environment.merging(
          ["EDITOR": "sed -i s/token/consensus/"]) { $1 })
      #expect(result.status == 0, "\(result)")
      #expect(result.errors.contains("warning: ") == !isQuiet, "\(result)")
      #expect(name == "-" || result.errors.contains("\(name):"), "the file's own line: \(result)")
    }
  }

  @Test func printsAChangeThatNobodyConfirmedAsJSON() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "5000", "--format", "json")
    #expect(result.status == 1)
    let document = try decode(ChangeReport.self, result)
    #expect(document.result == "declined" && document.version == 7)
    #expect(document.changes.map(\.new) == ["5000"], "what was to be confirmed")
    let why = "can't ask, because the standard input is not a terminal"
    #expect(document.reasons == ["not confirmed: \(why); to proceed without a prompt, add --yes"])
    #expect(try bench.identity() == before)
  }

  @Test func countsOldWarningsInWords() throws {
    let bench = try CommandBench()
    let one = try bench.run("set", "totem.token", "5000", "-y")
    #expect(one.errors.contains("note: the file already had 1 lint warning\n"), "\(one)")
  }

  @Test(arguments: [
    (
      CommandBench.content(
        "quorum {", "# corosync-edit: ignore two-node-missing soon three\nquorum {"), ""
    ),
    (CommandBench.content, "ignore: two-node-missing\n"),
    (CommandBench.content("transport: knet", "transport: udpu\nrrp_mode: none") + "amf {\n}\n", ""),
  ])
  func `the old warnings are those that lint shows`(content: String, settings: String) throws {
    let bench = try CommandBench(content)
    try bench.folder.write(".corosync-edit", settings)
    let shown = try bench.runBare("lint", bench.live).lines.count { $0.contains(": warning: ") }
    let result = try bench.run("set", "totem.token", "5000", "-y")
    let counted = result.errors.firstMatch(of: /already had (\d+) lint/).map { Int($0.1) } ?? 0
    #expect(result.status == 0 && counted == shown, "lint shows \(shown): \(result)")
  }

  @Test func tellsOldFindingsFromNewOnes() throws {
    let bench = try CommandBench(CommandBench.content("nodeid: 2", "nodeid: 1"))
    let result = try bench.run("set", "totem.token", "5000", "-y", "--format", "json")
    #expect(result.status == 0, "what the file has already is not blamed on the change")
    let document = try decode(ChangeReport.self, result)
    #expect(document.findings.first { $0.rule == "duplicate-node-id" }?.isOld == true)
  }

  @Test func printsTheStatusOfAFileWithoutADaemon() throws {
    let bench = try CommandBench()
    let text = try bench.run("status")
    #expect(text.status == 0, "\(text)")
    #expect(text.output.hasPrefix("demo: state unknown: "))
    #expect(text.output.contains("version:   7 in the file\n"))
    let document = try decode(StatusDocument.self, try bench.run("status", "--format", "json"))
    #expect(document.file == bench.live)
    #expect(document.clusterName == "demo")
    #expect(document.fileVersion == 7)
    #expect([document.transport, document.cipher, document.hash] == ["knet", "aes256", "sha256"])
    #expect(document.reason != nil)
  }

  @Test func canNotVerifyAFileWithoutADaemon() throws {
    let result = try CommandBench().run("verify")
    #expect(result.status == 3, "\(result)")
    #expect(result.errors.contains("nothing to verify"))
  }

  @Test(arguments: [["--no-color"], []])
  func doesTheSameWithoutColors(options: [String]) throws {
    let bench = try CommandBench()
    let result = try CommandProcess.run(
      try bench.words(["set", "totem.token", "5000", "--dry-run"] + options),
      environment: bench.environment.merging(["NO_COLOR": "1"]) { $1 })
    #expect(result.status == 0)
    #expect(!result.everything.contains(0x1B))
    #expect(
      result.output == (try bench.run("set", "totem.token", "5000", "--dry-run").output))
  }

  @Test func saysNothingOfTheWorkWhereThatIsAsked() throws {
    let bench = try CommandBench()
    let result = try bench.run("set", "totem.token", "5000", "-y", "--quiet")
    #expect(result.status == 0)
    #expect(result.errors.isEmpty && result.lines.count == 1, "\(result)")
    let refused = try bench.run("set", "totem.token", "abc", "-y", "--quiet")
    #expect(refused.errors.contains("error: "))
  }
}

@Suite struct DryRunTests {
  @Test func showsThePlanAndWritesNothing() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "5000", "--dry-run")
    #expect(result.status == 0, "\(result)")
    #expect(
      result.lines == [
        "changed lines:", "@@ -3,8 +3,8 @@",
        "     version: 2", "     cluster_name: demo", "     transport: knet",
        "-    config_version: 7", "-    token: 3000", "+    config_version: 8", "+    token: 5000",
        "     crypto_cipher: aes256", "     crypto_hash: sha256", " }",
        "change of \(bench.live):", "  totem.token: 3000 -> 5000 (applies on reload)",
        "  in effect: token 3000 ms -> 5000 ms",
        "dry run: nothing was written",
      ])
    #expect(try bench.identity() == before)
    #expect(try bench.folder.names() == ["corosync.conf"])
  }

  @Test func saysWhatNeedsARestart() throws {
    let result = try CommandBench().run("set", "totem.netmtu", "1400", "--dry-run")
    #expect(result.status == 0)
    #expect(result.output.contains("unset -> 1400 (needs a restart of corosync)"), "\(result)")
    let task = """
      to do after the change, on a running cluster:
        restart corosync on one node at a time; quorum is lost while uno or dos restarts
      """
    #expect(result.errors.contains(task), "\(result)")
  }

  @Test func printsTheResultToTheStandardOutput() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "5000", "--output", "-")
    #expect(result.status == 0)
    #expect(
      result.output
        == CommandBench.content
        .replacing("token: 3000", with: "token: 5000")
        .replacing("config_version: 7", with: "config_version: 8"))
    #expect(try bench.identity() == before)
    #expect(try bench.folder.names() == ["corosync.conf"])
  }

  @Test func printsTheResultToANewFile() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let path = bench.folder["new.conf"]
    let result = try bench.run("set", "totem.token", "5000", "--output", path)
    #expect(result.status == 0, "\(result)")
    #expect(try CommandFile.text(path).contains("token: 5000"))
    #expect(try bench.identity() == before)
  }

  @Test func doesNotOverwriteAFileWithTheResult() throws {
    let bench = try CommandBench()
    let path = try bench.folder.write("there.conf", "mine")
    let result = try bench.run("set", "totem.token", "5000", "--output", path)
    #expect(result.status == 2, "\(result)")
    #expect(result.errors.contains(path))
    #expect(try CommandFile.text(path) == "mine")
  }

  @Test func refusesThereAsWell() throws {
    let result = try CommandBench().run("set", "totem.token", "abc", "--output", "-")
    #expect(result.status == 1)
    #expect(result.output.isEmpty)
  }

  @Test func wantsConfirmationBeforeItWrites() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "5000", input: "y\n")
    #expect(result.status == 1)
    #expect(result.errors.contains("--yes"), "\(result)")
    #expect(try bench.identity() == before)
    #expect(try bench.history().isEmpty)
  }
}

/// The output for monitoring systems if no corosync can be asked.
struct MonitoringTests {
  @Test func `Nagios gets UNKNOWN`() throws {
    for file in ["corosync.conf", "a|b"] {
      let bench = try CommandBench()
      let result = try bench.runBare("verify", "--format", "nagios", "-f", bench.folder[file])
      #expect(result.status == 3, "\(result)")
      #expect(result.lines.count == 1 && result.output.hasPrefix("COROSYNC UNKNOWN - "))
      #expect(!result.output.contains("|"), "\(result)")
    }
  }

  /// Nagios would take status 1 or 2 for an alarm about the cluster.
  @Test(arguments: [
    ["verify", "--format", "nagios", "--nonsense"],
    ["verify", "--format=nagios", "--color", "red"],
    ["verify", "a", "b", "--format", "nagios"], ["verify", "--format", "nagios", "--no-color=1"],
  ]) func `Nagios gets UNKNOWN for wrong arguments`(_ arguments: [String]) throws {
    let result = try runProgram(arguments)
    #expect(result.status == 3, "\(result)")
    #expect(result.lines.count == 1 && result.output.hasPrefix("COROSYNC UNKNOWN - "), "\(result)")
    let usual = try runProgram(arguments.map { $0.replacing("nagios", with: "json") })
    #expect(usual.status == 64 && usual.output.isEmpty, "\(usual)")
  }

  @Test func `Prometheus gets a metric that says so`() throws {
    let result = try CommandBench().run("verify", "--format", "prometheus")
    #expect(result.status == 0 && result.lines.last == "corosync_up 0", "\(result)")
    #expect(result.lines.filter { !$0.hasPrefix("#") }.count == 1)
  }
}
