import TestSupport
import Testing

/// Behaviour that needs a terminal.
@Suite struct TerminalTests {
  let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func terminal(
    _ arguments: String..., editor: String = "true"
  ) throws -> CommandTerminal {
    try CommandTerminal(
      try bench.words(arguments),
      environment: bench.environment.merging(["EDITOR": editor, "TERM": "xterm"]) { $1 })
  }

  /// An editor that makes a mistake, and corrects it when it is called again.
  private func editorInTwoSteps() throws -> String {
    try bench.folder.write(
      "editor",
      """
      #!/bin/sh
      if grep -q many "$1"; then
        sed -i s/many/5000/ "$1"
      else
        sed -i s/3000/many/ "$1"
      fi

      """, mode: 0o755)
  }

  @Test func `a stage is a line that is overwritten, and is left out in a pipe`() throws {
    let terminal = try terminal("set", "totem.token", "5000", "--yes")
    #expect(try terminal.end() == 0)
    let screen = terminal.screen
    #expect(screen.contains("written; the old content is saved\r\u{1B}[K"), "\(screen)")
    let piped = try bench.run("set", "totem.token", "6000", "--yes")
    #expect(piped.status == 0 && !piped.errors.contains("written; "), "\(piped)")
  }

  @Test func `a change and its warnings are shown once`() throws {
    let terminal = try terminal("edit", editor: "sed -i s/3000/5000/")
    try terminal.expect("[y/N]")
    try terminal.type("y")
    #expect(try terminal.end() == 0)
    for words in ["token: 3000 -> 5000", "changed lines", "lint warning"] {
      #expect(terminal.screen.ranges(of: words).count == 1, "\(terminal.screen)")
    }
  }

  /// As on Debian, the editor is started through a link with a neutral name.
  @Test(arguments: [("vim.basic", "+7 "), ("nano", "+7 "), ("other", "")])
  func `the editor reopens at the first error if it can`(name: String, option: String) throws {
    let script = """
      #!/bin/sh
      echo "arguments: $*"
      for file; do :; done
      sed -i s/3000/many/ "$file"

      """
    let editor = try bench.folder.write(name, script, mode: 0o755)
    let link = bench.folder["chosen"]
    try #require(try CommandProcess.run(["ln", "-s", editor, link]).status == 0)
    let terminal = try terminal("edit", editor: link)
    for start in ["arguments: /", "arguments: \(option)/"] {
      try terminal.expect(start)
      try terminal.expect("Edit the copy again")
      try terminal.type("y")
    }
    try terminal.expect("Edit the copy again")
    try terminal.type("n")
    #expect(try terminal.end() == 1)
  }

  @Test func letsAFaultyCopyBeEditedAgainAndAsksBeforeItWrites() throws {
    let before = try bench.identity()
    let terminal = try terminal("edit", editor: try editorInTwoSteps())
    try terminal.expect("error: value \"many\"")
    try terminal.expect("Edit the copy again")
    try terminal.type("d")
    try terminal.expect("-    token: 3000")
    try terminal.expect("+    token: many")
    try terminal.expect("Edit the copy again")
    try terminal.type("what?")
    try terminal.expect("Edit the copy again")
    #expect(try bench.identity() == before)
    try terminal.type("y")
    try terminal.expect("totem.token: 3000 -> 5000")
    try terminal.expect("[y/N]")
    #expect(try bench.identity() == before)
    try terminal.type("y")
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").isEmpty)
  }

  @Test func removesAFaultyCopyOnRequest() throws {
    let terminal = try terminal("edit", editor: try editorInTwoSteps())
    try terminal.expect("Edit the copy again")
    try terminal.type("r")
    #expect(try terminal.end() == 1 && !terminal.screen.contains("saved"), "\(terminal.screen)")
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").isEmpty)
  }

  @Test func keepsAFaultyCopyOnRequest() throws {
    let before = try bench.identity()
    let terminal = try terminal("edit", editor: try editorInTwoSteps())
    try terminal.expect("Edit the copy again")
    try terminal.type("n")
    try terminal.expect("your edits are saved in: \(bench.state)/candidates/")
    #expect(try terminal.end() == 1, "\(terminal.screen)")
    #expect(try bench.identity() == before)
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").count == 1)
  }

  /// An editor that saves after somebody else has changed the same file.
  private func slowEditor(_ theirs: String) throws -> String {
    try bench.folder.write(
      "editor",
      """
      #!/bin/sh
      grep -q 'token: 5000' "$1" && exit 0
      sed -i s/3000/5000/ "$1"
      [ -e "$0.done" ] || sed -i '\(theirs)' \(bench.live)
      touch "$0.done"

      """, mode: 0o755)
  }

  @Test func mergesWhatTwoPersonsChanged() throws {
    let terminal = try terminal("edit", editor: try slowEditor("s/demo/other/"))
    try terminal.expect("+ 4:     cluster_name: other")
    try terminal.expect("Merge both")
    try terminal.type("y")
    try terminal.expect("totem.token: 3000 -> 5000")
    try terminal.expect("[y/N]")
    try terminal.type("y")
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(
      try bench.text()
        == CommandBench.content("demo", "other").replacing("token: 3000", with: "token: 5000")
        .replacing("config_version: 7", with: "config_version: 8"))
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").isEmpty)
  }

  @Test(arguments: [("f", "4000"), ("y", "5000")])
  func asksWhereTwoPersonsChangedTheSame(answer: String, token: String) throws {
    let terminal = try terminal("edit", "-y", editor: try slowEditor("s/3000/4000/;s/demo/other/"))
    try terminal.expect("Merge both")
    try terminal.type("y")
    try terminal.expect(#""totem.token" is "4000" in the file and "5000" in yours"#)
    try terminal.expect("Use your value")
    try terminal.type(answer)
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try bench.run("get", "totem.token").output == "\(token)\n")
    #expect(try bench.run("get", "totem.cluster_name").output == "other\n")
  }

  @Test func editsAgainFromTheNewContentAndKeepsWhatWasTyped() throws {
    let terminal = try terminal("edit", "-y", editor: try slowEditor("s/demo/other/"))
    try terminal.expect("Merge both")
    try terminal.type("s")
    try terminal.expect("your edits are saved in: ")
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
    #expect(try bench.run("get", "totem.cluster_name").output == "other\n")
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").count == 1)
  }

  @Test(arguments: ["", "n", "no", "No"])
  func writesNothingWithoutAYes(answer: String) throws {
    let before = try bench.identity()
    let terminal = try terminal("set", "totem.token", "5000")
    try terminal.expect("totem.token: 3000 -> 5000")
    try terminal.expect("[y/N]")
    try terminal.type(answer)
    #expect(try terminal.end() == 1, "\(terminal.screen)")
    #expect(try bench.identity() == before)
    #expect(try bench.history().isEmpty)
  }

  @Test func writesNothingAtTheEndOfTheInput() throws {
    let before = try bench.identity()
    let terminal = try terminal("set", "totem.token", "5000")
    try terminal.expect("[y/N]")
    try terminal.type("\u{04}")
    #expect(try terminal.end() == 1, "\(terminal.screen)")
    #expect(try bench.identity() == before)
  }

  /// An editor that runs a command; Ctrl-C ends the command, and the editor goes on.
  private func editorWithACommand() throws -> String {
    try bench.folder.write(
      "editor",
      """
      #!/bin/sh
      trap 'echo interrupted' INT
      sh -c 'echo running; exec sleep 1000'
      read answer
      sed -i "s/3000/$answer/" "$1"

      """, mode: 0o755)
  }

  @Test func leavesCtrlCToTheEditor() throws {
    let terminal = try terminal("edit", "-y", editor: try editorWithACommand())
    try terminal.expect("running")
    try terminal.press(control: "c")
    try terminal.expect("interrupted")
    try terminal.type("5000")
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }

  /// The program gets no CPU time when the signal arrives, so it could see it after the editor ends.
  @Test func keepsNoCtrlCFromTheEditorForLater() throws {
    let editor = try bench.folder.write(
      "editor",
      """
      #!/bin/sh
      read -r _ _ _ _ _ program _ </proc/$$/stat
      kill -STOP $program
      while grep -q '^State:.[^T]' /proc/$program/task/*/status; do sleep 0.1; done
      kill -INT $program
      grep ShdPnd /proc/$program/status
      sed -i s/3000/5000/ "$1"
      kill -CONT $program

      """, mode: 0o755)
    let terminal = try terminal("edit", "-y", editor: editor)
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(terminal.screen.contains(/ShdPnd:\s+0{16}/), "\(terminal.screen)")
  }

  @Test func takesANoForAnAnswer() throws {
    let terminal = try terminal("set", "totem.token", "5000")
    try terminal.expect("[y/N]")
    try terminal.type("n")
    try terminal.expect("nothing was written")
    #expect(try terminal.end() == 1, "\(terminal.screen)")
    #expect(!terminal.screen.contains("error:"), "\(terminal.screen)")
  }

  @Test func namesTheCopyWhereCtrlCEndsItAtAQuestion() throws {
    let before = try bench.identity()
    let terminal = try terminal("edit", editor: try editorInTwoSteps())
    try terminal.expect("Edit the copy again")
    try terminal.press(control: "c")
    try terminal.expect("nothing was written")
    try terminal.expect("your edits are saved in: \(bench.state)/candidates/")
    #expect(try terminal.end() == 1, "\(terminal.screen)")
    #expect(try bench.identity() == before)
  }

  @Test func namesACopyWhoseEditWasKilled() throws {
    let editor = try bench.folder.write(
      "editor", "#!/bin/sh\nsed -i s/3000/5000/ \"$1\"\necho typed\nread answer\n", mode: 0o755)
    do {
      let killed = try terminal("edit", editor: editor)
      try killed.expect("typed")
      #expect(try bench.run("status").output.contains("someone is editing the file: "))
      killed.kill()
      _ = try killed.end()
    }
    let kept = "an earlier edit is saved in: \(bench.state)/candidates/"
    #expect(try bench.run("recover").output.contains(kept))
    let status = try bench.run("status").output
    #expect(status.contains("an earlier edit is saved; to put it in place: "), "\(status)")
    let next = try terminal("edit")
    try next.expect(kept)
    try next.expect("[Y/n]")
    try next.type("n")
    #expect(try next.end() == 1)
    try follow("to put it in place: ", with: "--yes")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").isEmpty)
    #expect(try bench.run("edit", environment: ["EDITOR": "sed -i s/5000/6000/"]).status == 1)
    #expect(try bench.run("recover").output.contains("to continue or discard it: "))
    let last = try terminal("edit")
    try last.expect("[Y/n]")
    try last.type("r")
    #expect(try last.end() == 0, "\(last.screen)")
    #expect(try CommandFile.names(in: "\(bench.state)/candidates").isEmpty)
  }

  /// Runs the command that `status` advises.
  private func follow(_ advice: String, with option: String) throws {
    let output = try bench.run("status").output
    let command = try #require(output.split(separator: advice).dropFirst().first)
    let result = try CommandProcess.run(
      ["sh", "-c", "\(command.prefix { $0 != "\n" }) \(option)"],
      environment: bench.environmentWithProgram)
    #expect(result.status == 0, "\(result)")
  }

  @Test(arguments: [
    ([:], [], true), (["TERM": "dumb"], [], false), (["NO_COLOR": ""], [], true),
    (["NO_COLOR": "1"], [], false), ([:], ["--no-color"], false),
    (["NO_COLOR": "1"], ["--color", "always"], true), ([:], ["--color", "never"], false),
    (["TERM": "dumb"], ["--color", "auto"], false),
  ])
  func colorsLinesWhereThatIsWanted(
    environment: [String: String], options: [String], isColored: Bool
  ) throws {
    let terminal = try CommandTerminal(
      try bench.words(["get", "totem.nothing"] + options),
      environment: bench.environment.merging(["TERM": "xterm"]) { $1 }.merging(environment) { $1 })
    #expect(try terminal.end() == 1)
    #expect(terminal.screen.contains("\u{1B}") == isColored, "\(terminal.screen)")
  }

  @Test func takesAYesInAnyCase() throws {
    let terminal = try terminal("set", "totem.token", "5000", "--quiet")
    try terminal.expect("[y/N]")
    try terminal.type("YES")
    #expect(try terminal.end() == 0, "\(terminal.screen)")
    #expect(try bench.run("get", "totem.token").output == "5000\n")
  }
}

/// Output on a terminal with 80 columns and 24 rows.
@Suite struct ScreenTests {
  private static let nodes = (1...40).map { number in
    """
    node {
      name: pve\(number)
      nodeid: \(number)
      ring0_addr: 10.9.0.\(number)
      quorum_votes: \(number == 33 ? 2 : 1)
    }
    """
  }

  private let bench: CommandBench

  init() throws {
    bench = try CommandBench(
      """
      totem {
        version: 2
        config_version: 1
        cluster_name: big
        transport: knet
        crypto_cipher: aes256
        crypto_hash: sha256
      }
      quorum {
        provider: corosync_votequorum
      }
      nodelist {
      \(Self.nodes.joined(separator: "\n"))
      }

      """)
  }

  private func screen(_ arguments: [String]) throws -> [Substring] {
    let terminal = try CommandTerminal(
      [try CommandProcess.path(ofProduct: "corosync-edit")] + arguments,
      environment: bench.environment.merging(["TERM": "xterm", "NO_COLOR": "1"]) { $1 },
      columns: 80, rows: 24)
    _ = try terminal.end()
    return terminal.screen.replacing("\r\n", with: "\n")
      .split(separator: "\n", omittingEmptySubsequences: false).dropLast()
  }

  @Test(arguments: [["node", "list"], ["link", "list"], ["quorum", "show"], ["draw"]])
  func longListsAreFoldedThereAndNowhereElse(_ command: [String]) throws {
    let lines = try screen(command + [bench.live])
    #expect(lines.count < 24 && lines.contains { $0.contains("and ") && $0.contains(" more") })
    let all = try bench.runBare(arguments: command + [bench.live])
    #expect(all.lines.count > 40 && !all.output.contains(" more"), "\(all)")
  }

  @Test func whatDiffersFromTheOthersIsNotFolded() throws {
    #expect(try screen(["quorum", "show", bench.live]).contains("  33  pve33  2 votes"))
  }

  @Test func noWordIsDivided() throws {
    let lines = try screen(["lint", bench.live])
    #expect(lines.allSatisfy { $0.count <= 80 }, "\(lines)")
    let whole = try bench.runBare("lint", bench.live)
    let words = { (text: String) in text.split { $0 == " " || $0 == "\n" } }
    #expect(words(lines.joined(separator: "\n")) == words(whole.output + whole.errors))
  }
}
