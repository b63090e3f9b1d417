import Glibc
import TestSupport
import Testing

/// Properties of a file that stay the same when its content changes.
@Suite struct FileTests {
  @Test func keepsLineEndsOfCarriageReturns() throws {
    let bench = try CommandBench(CommandBench.content("\n", "\r\n"))
    let result = try bench.run("set", "totem.token=5000", "totem.hold=90", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text()
        == CommandBench.content
        .replacing("token: 3000", with: "token: 5000")
        .replacing("crypto_hash: sha256\n", with: "crypto_hash: sha256\n    hold: 90\n")
        .replacing("config_version: 7", with: "config_version: 8")
        .replacing("\n", with: "\r\n"))
  }

  @Test(arguments: [
    "show", "get totem.token", "status", "verify", "link list", "node list", "quorum show",
    "quorum simulate", "qdevice show", "cmap", "draw", "convert", "lint", "fmt --check",
  ]) func isNamedInEitherWay(_ command: String) throws {
    let bench = try CommandBench()
    let words = command.split(separator: " ").map(String.init)
    let named = try bench.runBare(arguments: words + ["--file", bench.live])
    let plain = try bench.runBare(arguments: words + [bench.live])
    #expect(named.status == plain.status && named.status != 64, "\(named)")
    #expect(named.output == plain.output && named.errors == plain.errors)
    let missing = try bench.runBare(arguments: words + ["/none/corosync.conf"])
    #expect(missing.status == 2, "\(missing)")
    #expect(missing.errors.lowercased().contains("no such file"), "\(missing)")
  }

  @Test func warningsNameTheLinesOfTheFileAsItIsWritten() throws {
    let bench = try CommandBench(CommandBench.content("    config_version: 7\n", ""))
    let path = "nodelist.node[name=dos].ring0_addr"
    let result = try bench.run("set", path, "10.0.0.02", "--force", "address-notation", "-y")
    #expect(result.status == 0, "\(result)")
    let lines = try bench.text().split(separator: "\n", omittingEmptySubsequences: false)
    let line = try #require(lines.firstIndex { $0.contains("10.0.0.02") }) + 1
    #expect(result.errors.contains("\(bench.live):\(line):"), "\(result)")
  }

  @Test func followsASymbolicLinkAndLeavesItThere() throws {
    let bench = try CommandBench()
    let link = bench.folder["link.conf"]
    #expect(symlink("corosync.conf", link) == 0)
    let result = try bench.runBare(
      "set", "totem.token", "5000", "-y", "--file", link, "--state-dir", bench.state)
    #expect(result.status == 0, "\(result)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
    var status = stat()
    #expect(lstat(link, &status) == 0)
    #expect(status.st_mode & S_IFMT == S_IFLNK)
    #expect(try bench.history().count == 1, "both names stand for one file")
  }

  @Test func refusesAFileWithOtherHardLinksUnlessForced() throws {
    let bench = try CommandBench()
    let other = bench.folder["other.conf"]
    #expect(link(bench.live, other) == 0)
    let before = try bench.identity()
    let refused = try bench.run("set", "totem.token", "5000", "-y")
    #expect(refused.status == 1, "\(refused)")
    #expect(refused.errors.contains("hard links"), "\(refused)")
    #expect(refused.errors.hasSuffix("  to override: --force hard-links\n"), "\(refused)")
    #expect(try bench.identity() == before)
    #expect(try bench.history().isEmpty)
    let forced = try bench.run("set", "totem.token", "5000", "-y", "--force", "hard-links")
    #expect(forced.status == 0, "\(forced)")
    #expect(try CommandFile.identity(of: other) == before, "the other name keeps the old content")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }

  @Test func keepsTheMode() throws {
    let bench = try CommandBench()
    #expect(chmod(bench.live, 0o640) == 0)
    #expect(try bench.run("set", "totem.token", "5000", "-y").status == 0)
    var status = stat()
    #expect(stat(bench.live, &status) == 0)
    #expect(status.st_mode & 0o7777 == 0o640)
  }

  @Test func keepsItsRecordsFromOthers() throws {
    let bench = try CommandBench()
    #expect(try bench.run("set", "totem.token", "5000", "-y").status == 0)
    var status = stat()
    #expect(stat(bench.state, &status) == 0)
    #expect(status.st_mode & 0o7777 == 0o700)
  }

  @Test(arguments: [
    "get totem.token", "lint", "lint --fix", "fmt", "set totem.token 5000", "show", "cmap",
    "status",
    "draw", "convert", "node list", "quorum simulate", "report --html -", "verify",
  ])
  func aConfigurationHasALimitOfLinesAndBytes(command: String) throws {
    for filler in [String(repeating: "\n", count: 20_000), String(repeating: "#", count: 1 << 20)] {
      let bench = try CommandBench(CommandBench.content + filler)
      let words = command.split(separator: " ").map(String.init)
      let result = try bench.runBare(arguments: words + ["--file", bench.live])
      #expect(result.status == 2 && result.errors.contains("more than 20000 lines"), "\(result)")
    }
  }

  /// Each of these characters could become an edit with a line and a column.
  @Test(arguments: ["\u{1}", "a: 1\r"])
  func aLongLineOfWrongCharactersGetsAShortAnswer(part: String) throws {
    let bench = try CommandBench("totem {\r" + String(repeating: part, count: 25_000))
    let result = try bench.runBare("lint", bench.live, "--format", "json")
    #expect(result.status == 1 && result.outputBytes.count < 10_000)
  }

  @Test(arguments: ["get totem.token", "lint", "fmt", "set totem.token 5000"])
  func theLimitIsNamedWhereItIsTooLong(command: String) throws {
    let bench = try CommandBench()
    #expect(truncate(bench.live, (16 << 20) + 1) == 0)
    let words = command.split(separator: " ").map(String.init)
    let result = try bench.runBare(arguments: words + ["--file", bench.live])
    #expect(result.status == 2 && result.errors.contains("16 MiB"), "\(result)")
  }

  @Test func endsWithTwoWhereTheStateDirectoryCannotBeMade() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    let state = try bench.folder.write("file", "no folder") + "/state"
    let result = try bench.runBare(
      "set", "totem.token", "5000", "-y", "--file", bench.live, "--state-dir", state)
    #expect(result.status == 2, "\(result)")
    #expect(result.errors.contains(state), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func endsWithTwoWhereOthersCanChangeTheStateDirectory() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    #expect(mkdir(bench.state, 0o700) == 0)
    #expect(chmod(bench.state, 0o777) == 0)
    let result = try bench.run("set", "totem.token", "5000", "-y")
    #expect(result.status == 2, "\(result)")
    #expect(result.errors.contains("0777"), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test(.enabled(if: geteuid() != 0, "root can write everywhere"))
  func endsWithTwoWhereTheFolderCannotBeWrittenTo() throws {
    let bench = try CommandBench()
    let before = try bench.identity()
    #expect(mkdir(bench.state, 0o700) == 0)
    #expect(chmod(bench.folder.path, 0o500) == 0)
    defer { chmod(bench.folder.path, 0o700) }
    let result = try bench.run("set", "totem.token", "5000", "-y")
    #expect(result.status == 2, "\(result)")
    #expect(try bench.identity() == before)
  }

}

/// Users without special rights, and the files that they may change.
@Suite(.enabled(if: OtherUser.canRun, "only root can act as another user"))
struct OtherUserTests {
  private static func checked(_ arguments: String...) throws {
    let result = try CommandProcess.run(arguments)
    try #require(result.status == 0, "\(result)")
  }

  @Test(arguments: [
    ["fmt", "--indent", "3"], ["lint", "--fix"], ["set", "totem.token", "5000", "-y", "--file"],
  ])
  func aFileOfAGroupThatIsNotHisCanBeChanged(command: [String]) throws {
    // Each command finds something to change in this content.
    let content = "# corosync-edit: ignore duplicate-node-id was 2\n" + CommandBench.content
    let bench = try CommandBench(content)
    try Self.checked("chown", OtherUser.id, bench.folder.path)
    try Self.checked("chown", "\(OtherUser.id):\(OtherUser.foreignGroup)", bench.live)
    try Self.checked("chmod", "0664", bench.live)
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let result = try CommandProcess.run(
      OtherUser.command([program] + command + [bench.live]), environment: bench.environment)
    #expect(
      result.errors.contains("its group changed from \(OtherUser.foreignGroup) to \(OtherUser.id)"),
      "\(result)")
    let listed = try CommandProcess.run(["stat", "-c", "%u %g %a", bench.live])
    #expect(listed.output == "\(OtherUser.id) \(OtherUser.id) 644\n")
    #expect(try bench.text() != content)
  }
}

/// A user without an account and without special rights.
private enum OtherUser {
  /// User and group ids that no account has.
  static let id = "54321"
  static let foreignGroup = "54322"

  static func command(_ arguments: [String]) -> [String] {
    ["setpriv", "--reuid", id, "--regid", id, "--clear-groups"] + arguments
  }

  /// True if this user can start the program in its build folder.
  static var canRun: Bool {
    guard geteuid() == 0, let program = try? CommandProcess.path(ofProduct: "corosync-edit") else {
      return false
    }
    return (try? CommandProcess.run(command([program, "--version"])))?.status == 0
  }
}

/// Commands whose output can't be written.
@Suite struct FullDiskTests {
  let bench: CommandBench

  init() throws { bench = try CommandBench() }

  /// Runs a shell script that gets the command as `"$@"`.
  private func shell(_ script: String, _ command: [String]) throws -> CommandResult {
    try CommandProcess.run(
      ["sh", "-c", script, "sh"] + command, environment: bench.environment)
  }

  /// Commands that print; `FILE` stands for the configuration.
  ///
  /// The commands of the first list take `--file`.
  private static let printing =
    [
      "get totem.token", "get totem --format json", "show", "status", "status --format json",
      "set totem.token 5000 --output -", "set totem.token 5000 --dry-run",
      "unset totem.token --dry-run --format json", "link list", "node list", "quorum show",
      "recover", "apply FILE --dry-run",
    ].map { "\($0) --file FILE --state-dir STATE" }
    + [
      "cmap FILE", "draw FILE", "draw FILE --format svg", "schema", "explain", "explain token",
      "lint FILE", "lint FILE --format sarif", "fmt - --indent 2",
      "fmt FILE --diff --indent 2", "convert FILE", "diff FILE /dev/null",
      "quorum simulate FILE --fail uno", "create demo --node uno=10.0.0.1",
      "create demo --node uno=10.0.0.1 --format json", "--help", "--version", "help set", "link",
    ]

  @Test(arguments: printing)
  func endWithAnErrorOfFiles(command: String) throws {
    let words = command.split(separator: " ").map {
      $0 == "FILE" ? bench.live : $0 == "STATE" ? bench.state : String($0)
    }
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let before = try bench.identity()
    let result = try shell("exec \"$@\" <\(bench.live) >/dev/full", [program] + words)
    #expect(result.status == 2, "\(result)")
    let message = "cannot write the results to the standard output: No space left on device"
    #expect(result.errors.hasSuffix("error: \(message)\n"), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func doNotStopAChange() throws {
    let command = try bench.words(["set", "totem.token", "5000", "-y"])
    let result = try shell("exec \"$@\" >/dev/full", command)
    #expect(result.status == 2, "\(result)")
    #expect(try bench.history().map(\.stage) == ["completed"])
    #expect(try bench.text().contains("token: 5000"))
  }

  @Test func areNoFailureWhereTheReaderHasLeft() throws {
    let pipe = bench.folder["pipe"]
    let command = try bench.words(["set", "totem.token", "5000", "-y"])
    let result = try shell(
      "mkfifo \(pipe) && { : <\(pipe) & } && exec 3>\(pipe) && wait && exec \"$@\" >&3", command)
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text().contains("token: 5000"))
  }

  @Test func areNotWrittenToFilesThatTakeTheNumberOfAClosedOutput() throws {
    let command = try bench.words(["set", "totem.token", "5000", "-y"])
    let result = try shell("exec \"$@\" >&-", command)
    #expect(result.status == 2 && result.errors.hasSuffix("Bad file descriptor\n"), "\(result)")
    #expect(try bench.text().contains("token: 5000"))
    let found = try shell("grep -r \"done: \\|written to\" \"$@\"", [bench.state])
    #expect(found.output.isEmpty, "\(found)")
  }

  /// A script in which files can be created, but not written to.
  private static let noRoom = "trap '' XFSZ; ulimit -f 0; \"$@\" >/dev/null 2>&1"

  @Test(arguments: [
    ["--key", "key"], ["--key", "key", "--output", "new.conf"], ["--output", "new.conf"],
  ])
  func leaveNoPartOfANewCluster(options: [String]) throws {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let folder = try CommandFolder()
    let paths = options.map { $0.hasPrefix("-") ? $0 : folder[$0] }
    let create = [program, "create", "demo", "--node", "uno=10.0.0.1"] + paths
    #expect(try shell(Self.noRoom, create).status == 2)
    #expect(try folder.names() == [])
    for format in ["text", "json"] {
      let result = try shell("exec \"$@\" >/dev/full", create + ["--format", format])
      let isWhole = format == "text" && options.contains("--output")
      #expect(result.status == (isWhole ? 0 : 2), "\(result)")
      if !isWhole { #expect(try folder.names() == [], "\(format)") }
      for name in try folder.names() { try CommandFile.remove(folder[name]) }
    }
  }

  @Test func leaveNoPartOfOtherFiles() throws {
    let words = ["set", "totem.token", "5000", "--output", bench.folder["new.conf"]]
    #expect(try shell(Self.noRoom, try bench.words(words)).status == 2)
    #expect(try bench.folder.names().contains("new.conf") == false)
    let baseline = try bench.folder.write("baseline", "# corosync-edit baseline 1\n")
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let lint = [program, "lint", bench.live, "--baseline", baseline, "--update-baseline"]
    #expect(try shell(Self.noRoom, lint).status == 2)
    #expect(try CommandFile.text(baseline) == "# corosync-edit baseline 1\n")
    #expect(try bench.folder.names().filter { $0.hasPrefix(".") } == [])
  }
}
