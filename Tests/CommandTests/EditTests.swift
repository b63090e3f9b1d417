import TestSupport
import Testing

@Suite struct EditTests {
  let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func edit(_ editor: String, _ options: String...) throws -> CommandResult {
    try CommandProcess.run(
      try bench.words(["edit"] + options),
      environment: bench.environment.merging(["EDITOR": editor]) { $1 })
  }

  /// The copies of edited files that the program kept.
  private func copies() throws -> [String] {
    let parent = "\(bench.state)/candidates"
    guard try CommandFile.names(in: bench.state).contains("candidates") else { return [] }
    return try CommandFile.names(in: parent).map { "\(parent)/\($0)/corosync.conf" }
  }

  @Test func writesNothingWhereNothingWasChanged() throws {
    let before = try bench.identity()
    let result = try edit("true", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(result.output == "nothing was changed\n")
    #expect(try bench.identity() == before)
    #expect(try copies().isEmpty)
  }

  @Test func `an edit that changes nothing has a result in JSON`() throws {
    let result = try edit("true", "-y", "--format", "json")
    #expect(result.status == 0, "\(result)")
    #expect(result.output.hasPrefix("{") && result.output.contains(#""unchanged""#), "\(result)")
  }

  @Test func saysOfNoFileThatItIsKept() throws {
    let result = try edit("rm", "-y")
    #expect(result.status == 2, "\(result)")
    #expect(!result.errors.contains("is kept"), "\(result)")
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").isEmpty)
  }

  @Test func putsAGoodChangeInPlace() throws {
    let result = try edit("sed -i s/3000/5000/", "-y")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text()
        == CommandBench.content("token: 3000", "token: 5000")
        .replacing("config_version: 7", with: "config_version: 8"))
    #expect(try copies().isEmpty, "the copy has done its work")
  }

  @Test func prefersTheVisualEditor() throws {
    let result = try bench.run(
      "edit", "-y", environment: ["VISUAL": "sed -i s/3000/5000/", "EDITOR": "false"])
    #expect(result.status == 0, "\(result)")
  }

  /// A folder with only these editors, and an environment that uses it and chooses none of them.
  private func withoutAChoice(_ names: [String]) throws -> (CommandFolder, [String: String]) {
    let folder = try CommandFolder()
    for name in names {
      try folder.write(name, "#!/bin/sh\n/bin/sed -i s/demo/\(name)/ \"$1\"\n", mode: 0o755)
    }
    return (folder, ["PATH": folder.path, "EDITOR": "", "VISUAL": ""])
  }

  @Test func takesTheEditorThatIsThere() throws {
    for names in [["vi"], ["vi", "vim"], ["vi", "vim", "nano"], ["vi", "vim", "nano", "editor"]] {
      try CommandFile.write(Array(CommandBench.content.utf8), to: bench.live)
      let (folder, environment) = try withoutAChoice(names)
      let terminal = try CommandTerminal(
        try bench.words(["edit", "-y"]), environment: bench.environment.merging(environment) { $1 })
      #expect(try terminal.end() == 0, "\(folder.path): \(terminal.screen)")
      #expect(try bench.text().contains("cluster_name: \(names.last ?? "")\n"))
    }
  }

  @Test func saysThatThereIsNoTerminalForIt() throws {
    let (folder, environment) = try withoutAChoice(["nano"])
    let before = try bench.identity()
    let result = try bench.run("edit", "-y", environment: environment)
    #expect(result.status == 1, "\(folder.path): \(result)")
    #expect(result.errors.hasPrefix("error: there is no terminal for the editor \"nano\"\n"))
    #expect(try bench.identity() == before)
  }

  @Test func saysThatThereIsNoEditor() throws {
    let result = try bench.run("edit", "-y", environment: try withoutAChoice([]).1)
    #expect(result.status == 2)
    #expect(
      result.errors
        == "error: no editor was found (editor, nano, vim, vi)\n"
        + "  hint: install one, or put VISUAL=PROGRAM before the command\n")
    let missing = try edit("no-such-editor -x")
    #expect(missing.status == 2)
    #expect(missing.errors.contains("error: the editor \"no-such-editor -x\" was not found\n"))
    #expect(try copies().isEmpty)
  }

  @Test func keepsTheCopyWhereTheEditorFails() throws {
    let before = try bench.identity()
    let editor = try bench.folder.write(
      "editor", "#!/bin/sh\nsed -i s/3000/5000/ \"$1\"\nexit 3\n", mode: 0o755)
    let result = try edit(editor, "-y")
    #expect(result.status == 2, "\(result)")
    #expect(result.errors.contains(editor))
    #expect(try bench.identity() == before)
    let copy = try #require(try copies().first)
    #expect(result.errors.contains(copy), "\(result)")
    #expect(try CommandFile.text(copy) == CommandBench.content("token: 3000", "token: 5000"))
  }

  @Test func keepsAFaultyCopyWhichCanBeMendedAndApplied() throws {
    let before = try bench.identity()
    let result = try edit("sed -i s/3000/many/", "-y")
    #expect(result.status == 1, "\(result)")
    let copy = try #require(try copies().first)
    #expect(result.errors.contains("corosync.conf:7:12: error: value \"many\""), "\(result)")
    #expect(result.errors.contains("your edits are saved in: \(copy)"), "\(result)")
    #expect(try bench.identity() == before)
    let mended = try CommandFile.text(copy).replacing("many", with: "5000")
    try CommandFile.write(Array(mended.utf8), to: copy)
    let applied = try bench.run("apply", copy, "-y")
    #expect(applied.status == 0, "\(applied)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }

  @Test func printsACommandThatAppliesTheCopyToTheSameFile() throws {
    let result = try edit("sed -i s/3000/5000/")
    #expect(result.status == 1, "\(result)")
    let applied = try follow(result)
    #expect(applied.status == 0, "\(applied)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }

  /// Runs the printed command that puts the kept copy in place.
  private func follow(_ result: CommandResult) throws -> CommandResult {
    let line = try #require(
      result.errors.split(separator: "\n").first { $0.hasPrefix("to put it in place: ") })
    try #require(line.contains(" --file \(bench.live) "))
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let command = line.replacing(
      "to put it in place: corosync-edit", with: "exec \"$0\"")
    return try CommandProcess.run(
      ["sh", "-c", "\(command) --yes", program], environment: bench.environment)
  }

  @Test func keepsTheCopyWhereItIsNotConfirmed() throws {
    let before = try bench.identity()
    let result = try edit("sed -i s/3000/5000/")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("--yes"), "\(result)")
    #expect(try bench.identity() == before)
    #expect(
      try copies().map { try CommandFile.text($0) } == [
        CommandBench.content("token: 3000", "token: 5000")
      ]
    )
  }

  @Test func keepsTheCopyOfADryRun() throws {
    let before = try bench.identity()
    let result = try edit("sed -i s/3000/5000/", "--dry-run")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.identity() == before)
    let copy = try #require(try copies().first)
    #expect(result.errors.contains(copy))
  }

  @Test func refusesWhereTheFileIsChangedWhileTheEditorIsOpen() throws {
    let editor = try bench.folder.write(
      "editor", "#!/bin/sh\nsed -i s/3000/5000/ \"$1\"\nsed -i s/demo/other/ \"$LIVE\"\n",
      mode: 0o755)
    let result = try bench.run("edit", "-y", environment: ["EDITOR": editor, "LIVE": bench.live])
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("changed by someone else"), "\(result)")
    #expect(try bench.text() == CommandBench.content("demo", "other"))
    #expect(try copies().count == 1)
    let applied = try follow(result)
    #expect(applied.status == 0, "\(applied)")
    #expect(
      try bench.text()
        == CommandBench.content("demo", "other").replacing("token: 3000", with: "token: 5000")
        .replacing("config_version: 7", with: "config_version: 8"))
  }

  @Test func keepsTheCopyFromOthers() throws {
    let result = try edit("stat -c %a", "-y")
    #expect(result.lines.first == "600", "\(result)")
  }
}
