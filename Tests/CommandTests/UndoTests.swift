import TestSupport
import Testing

/// What `history`, `restore` and `apply` say about changes that undo others.
@Suite struct UndoTests {
  private let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func change(_ words: String..., editor: String = "") throws {
    let result = try CommandProcess.run(
      try bench.words(words + ["--yes"]),
      environment: bench.environment.merging(["EDITOR": "sed -i \(editor)"]) { $1 })
    try #require(result.status == 0, "\(result)")
  }

  /// Runs the command that follows a text in the messages of another.
  private func follow(_ advice: String, in result: CommandResult) throws {
    let rest = try #require(result.errors.split(separator: advice).dropFirst().first, "\(result)")
    let command = rest.prefix { $0 != "\n" }
    let options =
      command.contains("--file") ? "" : "--file \(bench.live) --state-dir \(bench.state)"
    let followed = try CommandProcess.run(
      ["sh", "-c", "\(command) \(options) --yes"], environment: bench.environmentWithProgram)
    #expect(followed.status == 0, "\(followed)")
  }

  private func token() throws -> String { try bench.run("get", "totem.token").output }

  @Test func `history says what edit, apply and restore have changed`() throws {
    try change("edit", editor: "s/10.0.0/10.0.1/")
    let path = try bench.folder.write("new.conf", bench.text().replacing("3000", with: "4000"))
    try change("apply", path)
    try change("restore", "last")
    try change("restore", "1", "--only-this")
    try change("edit", editor: "'1s/Two/2/'")
    try change("restore", "2")
    let commands = try bench.run("history").lines.dropFirst().map { line in
      line.replacing(#/.*completed  /#, with: "")
    }
    #expect(
      commands == [
        "undo 2 and later (restore 2)", "change comments (edit)", "undo 1 (restore 1 --only-this)",
        "undo 2 (restore last)", "set totem.token (apply \(path))", "move link 0 (edit)",
      ])
    #expect(try bench.run("history", "last").output == bench.run("history", "6").output)
  }

  @Test func `a second restore last says that it redoes, and how to go further back`() throws {
    try change("set", "totem.token", "4000")
    try change("set", "totem.token", "5000")
    #expect(try !bench.run("restore", "last", "--yes").errors.contains("redoes"))
    let second = try bench.run("restore", "last", "--yes")
    #expect(second.errors.contains("warning: this redoes change 2, which change 3"), "\(second)")
    #expect(try token() == "5000\n")
    #expect(try !bench.run("restore", "last", "--yes").errors.contains("redoes"))
    try follow("to go further back instead: ", in: bench.run("restore", "last", "--dry-run"))
    #expect(try token() == "3000\n")
  }

  @Test(arguments: ["restore", "apply"])
  func `an old backup gets the command that restores it`(command: String) throws {
    let backup = try bench.folder.write("corosync.conf.bak", CommandBench.content)
    try bench.folder.write(
      "corosync.conf", CommandBench.content("7\n    token: 3", "8\n    token: 4"))
    let refused = try bench.run(command, backup)
    #expect(refused.status == (command == "restore" ? 64 : 1), "\(refused)")
    try follow("and undo all changes since: ", in: refused)
    #expect(try token() == "3000\n")
  }

  @Test func `apply refuses an older copy that undoes the last change`() throws {
    let copy = try bench.folder.write("repository.conf", CommandBench.content)
    try change("set", "totem.token", "10000")
    let owned = try bench.run("apply", copy, "--owned", "--dry-run")
    #expect(owned.status == 0 && !owned.errors.contains("undoes"), "\(owned)")
    let refused = try bench.run("apply", copy, "--yes")
    #expect(refused.status == 1, "\(refused)")
    #expect(refused.errors.contains(/undoes it: .*set totem.token 10000/), "\(refused)")
    #expect(try token() == "10000\n")
    try follow("and undo all changes since: ", in: refused)
    #expect(try token() == "3000\n")
  }

  @Test func `apply refuses a copy that lacks the version of the live file`() throws {
    let unversioned = CommandBench.content.replacing(/(?m)^ *config_version: \d+\n/, with: "")
    let copy = try bench.folder.write(
      "repository.conf", unversioned.replacing("token: 3000", with: "token: 5000"))
    let refused = try bench.run("apply", copy, "--yes")
    #expect(refused.status == 1 && refused.errors.contains("no config_version"), "\(refused)")
    try change("apply", copy, "--owned")
    // The same settings again are no change.
    try change("apply", copy)
    #expect(try token() == "5000\n")
  }
}
