import Glibc
import TestSupport
import Testing

@Suite struct ApplyTests {
  let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func candidate(_ old: String, _ new: String) throws -> String {
    try bench.folder.write("candidate.conf", CommandBench.content(old, new))
  }

  private func changedCandidate(version: Int) throws -> String {
    try candidate("7\n    token: 3000", "\(version)\n    token: 5000")
  }

  @Test(arguments: ["", "    config_version: 1\n", "    config_version: 40\n"], ["-y", "--owned"])
  func anotherVersionAloneIsNoChange(line: String, option: String) throws {
    let path = try candidate("    config_version: 7\n", line)
    let before = try bench.identity()
    let result = try bench.run("apply", path, option, "--format", "json")
    #expect(result.status == 0 && result.output.contains("\"unchanged\""), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func aFileForOneNodeBringsItsHigherVersion() throws {
    let path = try candidate("config_version: 7", "config_version: 40")
    #expect(try bench.run("apply", path, "-y", "--here").status == 0)
    #expect(try bench.run("get", "totem.config_version").output == "40\n")
  }

  @Test(arguments: [1, 7, 40]) func ownedContentGetsTheNextVersionOnce(version: Int) throws {
    let path = try changedCandidate(version: version)
    try bench.folder.write("candidate.conf.base", "something else")
    for _ in 1...2 {
      let result = try bench.run("apply", path, "-y", "--owned")
      #expect(result.status == 0, "\(result)")
      #expect(try bench.text() == CommandBench.content("7\n    token: 3000", "8\n    token: 5000"))
    }
    #expect(try bench.history().count == 1)
  }

  @Test func aDanglingLinkIsNoBase() throws {
    let path = try candidate("token: 3000", "token: 5000")
    try #require(symlink("gone", "\(path).base") == 0)
    let result = try bench.run("apply", path, "-y")
    #expect(result.status == 0, "\(result)")
  }

  @Test func putsAGoodCandidateInPlaceAndRaisesItsVersion() throws {
    let path = try candidate("token: 3000", "token: 5000")
    let before = try CommandFile.identity(of: path)
    let result = try bench.run("apply", path, "-y")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text()
        == CommandBench.content("token: 3000", "token: 5000")
        .replacing("config_version: 7", with: "config_version: 8"))
    #expect(try CommandFile.identity(of: path) == before, "the candidate stays as it is")
  }

  @Test func readsTheStandardInput() throws {
    let result = try bench.run(
      "apply", "-", "-y", input: CommandBench.content("token: 3000", "token: 5000"))
    #expect(result.status == 0, "\(result)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }

  @Test func keepsAVersionThatThePersonRaisedFurther() throws {
    let path = try changedCandidate(version: 40)
    #expect(try bench.run("apply", path, "-y").status == 0)
    #expect(try bench.run("get", "totem.config_version").output == "40\n")
  }

  @Test(arguments: ["18446744073709551615", "-1"])
  func refusesWhereTheVersionCannotBeRaised(version: String) throws {
    let bench = try CommandBench(
      CommandBench.content("config_version: 7", "config_version: \(version)"))
    let before = try bench.identity()
    let result = try bench.run("set", "totem.token", "5000", "-y")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("is the maximum"), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test(
    arguments: [
      ("nodeid: 2", "nodeid: 1", "26:11", "use a nodeid", "duplicate-node-id"),
      ("token: 3000", "token: abc", "7:12", "not an integer from", "value-out-of-range"),
      (
        "_votequorum\n}", "_votequorum\n", "12:1", "is never closed; add \"}\" where it ends",
        "section-not-closed"
      ),
    ])
  func refusesABadCandidate(
    old: String, new: String, place: String, advice: String, rule: String
  ) throws {
    let path = try candidate(old, new)
    let before = try bench.identity()
    let result = try bench.run("apply", path, "-y")
    #expect(result.status == 1, "\(result)")
    let line = result.errors.split(separator: "\n").first { $0.hasSuffix("[\(rule)]") } ?? ""
    #expect(line.hasPrefix("\(path):\(place): error: "), "\(result)")
    #expect(line.contains(advice), "\(result)")
    #expect(try bench.identity() == before)
    #expect(try CommandFile.text(path) == CommandBench.content(old, new))
  }

  @Test func refusesACandidateWhoseBaseBesideItIsNotTheFile() throws {
    let path = try candidate("token: 3000", "token: 5000")
    try bench.folder.write("candidate.conf.base", CommandBench.content)
    try CommandFile.write(Array(CommandBench.content("demo", "other").utf8), to: bench.live)
    try expectStale(try bench.run("apply", path, "-y"), showing: "+ 4:     cluster_name: other")
    #expect(try CommandFile.text(path) == CommandBench.content("token: 3000", "token: 5000"))
  }

  @Test func refusesACandidateWhoseNamedBaseIsNotTheFile() throws {
    let path = try candidate("token: 3000", "token: 5000")
    let base = try bench.folder.write("base", CommandBench.content("demo", "former"))
    try expectStale(
      try bench.run("apply", path, "-y", "--base", base), showing: "- 4:     cluster_name: former")
  }

  @Test func takesTheNamedBaseInsteadOfTheOneBesideTheCandidate() throws {
    let path = try candidate("token: 3000", "token: 5000")
    try bench.folder.write("candidate.conf.base", "something else")
    let base = try bench.folder.write("base", CommandBench.content)
    #expect(try bench.run("apply", path, "-y", "--base", base).status == 0)
  }

  @Test func refusesACandidateOfALowerVersion() throws {
    let path = try changedCandidate(version: 6)
    try expectStale(try bench.run("apply", path, "-y"), showing: "--base")
    try expectStale(try bench.run("apply", path, "-y"), showing: "add --owned")
  }

  /// The content from before the last change, with the version of then and with that of now.
  @Test(arguments: [7, 8]) func takesTheLastChangeBackByHand(version: Int) throws {
    #expect(try bench.run("set", "totem.token", "5000", "-y").status == 0)
    let path = try candidate("config_version: 7", "config_version: \(version)")
    #expect(try bench.run("apply", path, "-y").status == 1)
    let result = try bench.run("apply", path, "-y", "--force", "base")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text() == CommandBench.content("config_version: 7", "config_version: 9"))
  }

  @Test func aCandidateFromBeforeTheLastChangeWithChangesOfItsOwnIsStale() throws {
    #expect(try bench.run("set", "totem.token", "5000", "-y").status == 0)
    let path = try candidate("cluster_name: demo\n", "cluster_name: demo\n    join: 60\n")
    let result = try bench.run("apply", path, "-y")
    #expect(result.status == 1 && result.errors.contains("nothing was written"), "\(result)")
  }

  @Test func writesAStaleCandidateWhereThatIsForced() throws {
    let path = try changedCandidate(version: 6)
    let result = try bench.run("apply", path, "-y", "--force", "base")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.run("get", "totem.config_version").output == "8\n")
  }

  /// Runs the command that a refusal printed after `prefix`, exactly as printed.
  private func follow(_ result: CommandResult, _ prefix: String) throws -> CommandResult {
    let line = try #require(
      result.errors.split(separator: "\n").first { $0.hasPrefix(prefix) }, "\(result)")
    let command = String(line.dropFirst(prefix.count)).replacing(
      "corosync-edit", with: "exec \"$0\"", maxReplacements: 1)
    return try CommandProcess.run(
      ["sh", "-c", command, try CommandProcess.path(ofProduct: "corosync-edit")],
      environment: bench.environment)
  }

  /// The base is either a file beside the candidate, or known only from the change that replaced
  /// it.
  @Test(arguments: [true, false])
  func aRefusalSaysHowToKeepBothChanges(hasBase: Bool) throws {
    let path = try candidate("token: 3000", "token: 5000")
    if hasBase { try bench.folder.write("candidate.conf.base", CommandBench.content) }
    #expect(try bench.run("set", "totem.cluster_name", "other", "-y").status == 0)
    let refused = try bench.run("apply", path, "-y")
    #expect(refused.status == 1, "\(refused)")
    let merged = try follow(refused, "to keep both changes: ")
    #expect(merged.status == 0, "\(merged)")
    #expect(
      try bench.text()
        == CommandBench.content("token: 3000", "token: 5000").replacing("demo", with: "other")
        .replacing("config_version: 7", with: "config_version: 9"))
  }

  @Test func whatBothChangedDifferentlyIsForAPersonToChoose() throws {
    let path = try candidate("token: 3000", "token: 5000")
    try bench.folder.write("candidate.conf.base", CommandBench.content)
    #expect(try bench.run("set", "totem.token", "4000", "-y").status == 0)
    let before = try bench.identity()
    let refused = try bench.run("apply", path, "-y", "--merge")
    #expect(refused.status == 1, "\(refused)")
    #expect(
      refused.errors.contains(#""totem.token" is "4000" in the file and "5000" in yours"#),
      "\(refused)")
    #expect(refused.errors.contains("--mine totem.token"), "\(refused)")
    #expect(refused.errors.contains("--theirs totem.token"), "\(refused)")
    #expect(try bench.identity() == before)
    let theirs = try bench.run("apply", path, "-y", "--merge", "--theirs", "totem.token")
    #expect(theirs.status == 0, "\(theirs)")
    #expect(try bench.identity() == before)
    let mine = try bench.run("apply", path, "-y", "--merge", "--mine", "totem.token")
    #expect(mine.status == 0, "\(mine)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }

  @Test func endsWithTwoWhereTheCandidateCannotBeRead() throws {
    let path = bench.folder["nothing.conf"]
    let result = try bench.run("apply", path, "-y")
    #expect(result.status == 2, "\(result)")
    #expect(result.errors.contains(path))
  }

  private func expectStale(_ result: CommandResult, showing line: String) throws {
    let before = try bench.identity()
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("nothing was written"), "\(result)")
    #expect(result.errors.contains(line), "\(result)")
    #expect(try bench.identity() == before)
    #expect(try bench.history().isEmpty)
  }

  @Test func accessByNameIsShownAndNotLostToAnOlderCopy() throws {
    let bench = try CommandBench()
    func apply(_ text: String) throws -> CommandResult {
      try bench.run("apply", try bench.folder.write("new.conf", text), "-y")
    }
    let granted = try apply(CommandBench.content + "uidgid {\ngid: daemon\n}\n")
    #expect(granted.output.contains("uidgid.config.gid.daemon: unset -> 1"), "\(granted)")
    let older = try apply(
      CommandBench.content("3000", "5000").replacing("version: 7", with: "version: 8"))
    #expect(older.status == 1 && older.errors.contains("lacks the last change"), "\(older)")
    let newer = try apply(try bench.text().replacing("3000", with: "5000"))
    #expect(newer.status == 0, "\(newer)")
  }

  @Test(arguments: [12, 13]) func theLinesShowWhatALongListLeavesOut(count: Int) throws {
    let bench = try CommandBench()
    let sections = (1...count).map { "uidgid {\nuid: \($0)\n}\n" }.joined()
    let file = try bench.folder.write("new.conf", CommandBench.content + sections)
    let result = try bench.run("apply", file, "-y")
    #expect(result.status == 0 && result.lines.contains("+uid: 9"), "\(result)")
    #expect(result.output.contains("uid.9: unset -> 1") == (count <= 12), "\(result)")
  }
}
