import TestSupport
import Testing

/// The questions of `edit` on a terminal of 80 columns and 24 rows.
@Suite struct EditLoopTests {
  private let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func terminal(_ command: [String], editor: String) throws -> CommandTerminal {
    try CommandTerminal(
      command, environment: bench.environment.merging(["EDITOR": editor]) { $1 }, columns: 80,
      rows: 24)
  }

  /// Runs `edit` to its end, and types one of the `answers` at each of its questions.
  @discardableResult
  private func edit(
    with editor: String, options: [String] = [], answering answers: String..., status: Int32
  ) throws -> String {
    let terminal = try terminal(bench.words(["edit"] + options), editor: editor)
    for answer in answers {
      try terminal.expect("? [")
      try terminal.type(answer)
    }
    #expect(try terminal.end() == status, "\(terminal.screen)")
    let questions = terminal.screen.split(whereSeparator: \.isNewline).filter { $0.contains("? [") }
    #expect(questions.count == answers.count, "\(terminal.screen)")
    #expect(questions.allSatisfy { $0.count <= 80 }, "\(terminal.screen)")
    return terminal.screen
  }

  private func copies() throws -> [String] {
    try CommandFile.names(in: "\(bench.state)/candidates")
  }
  private func value(_ key: String) throws -> String { try bench.run("get", key).output }

  @Test func `the question reopens the editor, and asks again after other text`() throws {
    let editor = "sed -i -e s/4000/5000/ -e s/3000/4000/"
    let screen = try edit(with: editor, answering: "yep", "E", "Yes", status: 0)
    #expect(screen.contains("please answer y, n or e") && !screen.contains("nothing was written"))
    #expect(try value("totem.token") == "5000\n" && copies().isEmpty)
  }

  @Test func `a declined edit is continued with what others have changed since`() throws {
    let declined = try edit(with: "sed -i s/3000/5000/", answering: "NO", status: 1)
    let status = try bench.run("status").output
    #expect(status.contains("declined; to continue or discard it: corosync-edit edit"), "\(status)")
    for text in [declined, status] {
      #expect(!text.contains("corosync-edit apply") && !text.contains("rm -r"), "\(text)")
    }
    #expect(try bench.run("set", "totem.join", "60", "--yes").status == 0)
    // The editor sees both changes.
    try edit(with: "sed -i -e s/60/70/ -e s/5000/5500/", answering: "c", "y", status: 0)
    #expect(try value("totem.token") == "5500\n" && value("totem.join") == "70\n")
    #expect(try copies().isEmpty)
  }

  @Test func `a copy with a lost brace is merged once it is corrected`() throws {
    try edit(with: "sed -i -e s/3000/5000/ -e '10s/}/#!/'", answering: "n", status: 1)
    #expect(try bench.run("set", "totem.join", "60", "--yes").status == 0)
    try edit(with: "sed -i 's/#!/}/'", answering: "c", "y", "y", status: 0)
    #expect(try value("totem.token") == "5000\n" && value("totem.join") == "60\n")
  }

  @Test func `only r removes a saved edit`() throws {
    try edit(with: "sed -i s/3000/5000/", answering: "", status: 1)
    try edit(with: "true", answering: "nope", "n", status: 1)
    try edit(with: "true", answering: "\u{04}", status: 1)
    try edit(with: "true", answering: "", status: 0)
    let screen = try edit(with: "true", answering: "d", "n", status: 1)
    #expect(screen.contains(/seconds? old: set totem.token\r\n/), "\(screen)")
    #expect(screen.contains("+    token: 5000"), "\(screen)")
    #expect(try copies().count == 1)
    try edit(with: "true", answering: "r", status: 0)
    #expect(try copies().isEmpty && value("totem.token") == "3000\n")
  }

  @Test func `a dry run removes no saved edit`() throws {
    try edit(with: "sed -i s/token/tokn/", answering: "n", status: 1)
    let screen = try edit(
      with: "true", options: ["--dry-run"], answering: "r", "c", "r", "n", status: 1)
    #expect(!screen.contains("r to remove"), "\(screen)")
    #expect(try copies().count == 1)
  }

  /// Moves the line with the name of each node below its nodeid.
  private static let reordering = "sed -i -e '/\\tname:/{h;d}' -e '/nodeid:/G'"
  private static let reordered = "\t\tnodeid: 2\n\t\tname: dos\n"

  private func savedTexts() throws -> [String] {
    try copies().map { try CommandFile.text("\(bench.state)/candidates/\($0)/corosync.conf") }
  }

  @Test func `a continued edit keeps its order of lines`() throws {
    try edit(with: Self.reordering, answering: "n", status: 1)
    #expect(try bench.run("set", "totem.join", "60", "--yes").status == 0)
    try edit(with: "true", answering: "c", "y", status: 0)
    #expect(try bench.text().contains(Self.reordered) && value("totem.join") == "60\n")
    #expect(try copies().isEmpty)
  }

  @Test func `if both sides have changed the layout, the former copy stays`() throws {
    try edit(with: Self.reordering, answering: "n", status: 1)
    let theirs = CommandBench.content("    provider", "  provider")
    try CommandFile.write(Array(theirs.utf8), to: bench.live)
    let screen = try edit(with: "true", answering: "c", status: 0)
    #expect(screen.contains("that edit stays saved in:"), "\(screen)")
    #expect(try savedTexts().map { $0.contains(Self.reordered) } == [true])
    #expect(try bench.text() == theirs)
  }

  @Test func `a copy outlasts a merge by apply that drops its order of lines`() throws {
    try edit(with: "\(Self.reordering) -e s/3000/5000/", answering: "n", status: 1)
    #expect(try bench.run("set", "totem.join", "60", "--yes").status == 0)
    let copy = try "\(bench.state)/candidates/\(#require(copies().first))/corosync.conf"
    let applied = try bench.run("apply", copy, "--merge", "--yes")
    #expect(applied.errors.contains("that edit stays saved in: \(copy)"), "\(applied)")
    try edit(with: "true", answering: "c", "y", status: 0)
    #expect(try bench.text().contains(Self.reordered) && value("totem.token") == "5000\n")
    #expect(try copies().isEmpty)
  }

  @Test func `unsaved text of an earlier editor outlasts the continued edit`() throws {
    try edit(with: "sed -i s/3000/5000/", answering: "n", status: 1)
    let rescue = try "\(bench.state)/candidates/\(#require(copies().first))/corosync.conf.save"
    try CommandFile.write(Array("typed".utf8), to: rescue)
    try edit(with: "true", answering: "c", "y", status: 0)
    #expect(try value("totem.token") == "5000\n" && CommandFile.text(rescue) == "typed")
  }

  @Test func `a long question is broken`() throws {
    let key = "totem.interface[linknumber=0].knet_ping_precision"
    let terminal = try CommandTerminal(
      bench.words(["set", key, "100"]), environment: bench.environment, columns: 50, rows: 24)
    try terminal.expect("?\r\n  [y/N] ")
  }

  @Test func `a command that can't ask says why`() throws {
    let set = try bench.words(["set", "totem.token", "5000"])
    let terminal = try terminal(["sh", "-c", #""$@" 2>&1 | cat"#, "sh"] + set, editor: "true")
    try terminal.expect("can't ask, because the standard error is not a terminal")
    try terminal.expect("script(1)")
    let piped = try bench.run("set", "totem.token", "5000")
    #expect(piped.errors.contains("the standard input is not a terminal"), "\(piped)")
  }
}
