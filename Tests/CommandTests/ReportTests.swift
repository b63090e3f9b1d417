import TestSupport
import Testing

@Suite struct ReportTests {
  private static let hasXMLLint = (try? CommandProcess.run(["xmllint", "--version"]))?.status == 0

  private func report(_ bench: CommandBench, _ arguments: String...) throws -> CommandResult {
    try runProgram(["report", bench.live, "--offline"] + arguments)
  }

  /// The page predicts no survival for a file with which corosync does not start.
  @Test(arguments: ["two_node: 1\n  device {\n    model: net\n    votes: 1\n  }", "two_node: x"])
  func tellsNoSurvivalOfAFileThatIsRefused(_ lines: String) throws {
    let bench = try CommandBench(
      CommandBench.content(
        "provider: corosync_votequorum", "provider: corosync_votequorum\n  \(lines)"))
    let page = try report(bench, "--html", "-")
    #expect(page.output.contains("<p>Corosync refuses this file; see "), "\(page)")
    #expect(
      !page.output.contains(">quorate</td>") && !page.output.contains(" can fail<"), "\(page)")
  }

  @Test func tellsOfNodesQuorumTimersAndFindings() throws {
    let bench = try CommandBench(
      CommandBench.content(
        "provider: corosync_votequorum", "provider: corosync_votequorum\n  two_node: 1")
    )
    let page = try report(bench, "--html", "-")
    #expect(page.status == 0 && page.errors.isEmpty, "\(page)")
    for part in [
      "<html lang=\"en\">", "<title>demo: corosync cluster</title>", ">10.0.0.1</text>",
      "<th scope=\"row\">dos <small>nodeid 2</small></th><td>1</td><td>10.0.0.2</td>",
      // If two nodes with two_node lose contact, both stay quorate.
      "<th scope=\"row\">link 0</th><td></td><td class=\"bad\">2 partitions quorate: split brain</td>",
      "<code>token</code></th><td>3000 ms</td>",
      "<code>knet_ping_timeout</code></th><td>1500 ms</td>",
      "<p class=\"good\">Nothing found.</p>",
    ] {
      #expect(page.output.contains(part), "no \(part) in \(page.output)")
    }
    #expect(!page.output.contains("<script") && !page.output.contains("src="))
  }

  @Test func tellsFindingsWithTheirLinesAndWhatToDo() throws {
    let page = try report(
      CommandBench(CommandBench.content("token: 3000", "token: soon")), "--html", "-")
    #expect(page.status == 1 && page.errors.contains("soon"))
    #expect(
      page.output.contains("<span class=\"muted\">line 7</span>      token: <mark>soon</mark>"))
    #expect(page.output.contains("<strong>To do:</strong>"))
  }

  @Test func tellsWhatACandidateWouldChange() throws {
    let bench = try CommandBench()
    let candidate = try bench.folder.write(
      "new.conf",
      CommandBench.content("token: 3000", "token: 5000\n    token_coeficient: 1")
        .replacing("config_version: 7", with: "config_version: 8"))
    let page = try report(bench, "--candidate", candidate, "--html", "-")
    #expect(page.output.contains("totem.token: 3000 -&gt; 5000 (applies on reload)"), "\(page)")
    #expect(page.output.contains("config_version: 7 -&gt; 8"))
    #expect(page.output.contains("<mark>token_coeficient</mark>"))
    #expect(!(try report(bench, "--html", "-").output.contains("id=\"change\"")))
  }

  @Test func aPageIsWrittenOnceAndHasNoSecrets() throws {
    let bench = try CommandBench(CommandBench.content("token: 3000", "key: c2VjcmV0"))
    let path = bench.folder["page.html"]
    // The key is too short for corosync.
    #expect(try report(bench, "--html", path).status == 1)
    let page = try CommandFile.text(path)
    #expect(page.contains("<mark>(secret)</mark>") && !page.contains("c2VjcmV0"))
    #expect(try report(bench, "--html", path).status == 2)
  }

  @Test(
    .enabled(if: hasXMLLint, "xmllint is not installed"),
    arguments: [
      "", "totem {", "totem {\n}\n\u{0}\u{1B}]0;x\u{7}{\n}\n}", CommandBench.content,
      CommandBench.content(
        "name: uno", "name: </svg></style><script>alert(1)</script>&\"\u{202E}\u{9B}"
      )
      .replacing("demo", with: "</title><script>\u{1B}[2J&amp;"),
    ])
  func isWellFormedWhateverTheFileHas(_ content: String) throws {
    let bench = try CommandBench(content)
    let path = bench.folder["page.html"]
    _ = try report(bench, "--html", path)
    let check = try CommandProcess.run(["xmllint", "--noout", "--nonet", path])
    #expect(check.status == 0 && check.everything.isEmpty, "\(check)")
    let page = try CommandFile.text(path)
    #expect(!page.contains("<script") && !page.contains("\u{1B}") && !page.contains("&#8238;"))
  }

  @Test(arguments: [[], ["--html"], ["--html", "-", "--candidate", "new.conf"]])
  func wrongUsageIsSaid(arguments: [String]) throws {
    #expect(try runProgram(["report", "-"] + arguments).status == 64)
  }
}

@Suite struct DrawTests {
  private func draw(_ bench: CommandBench, _ arguments: String...) throws -> CommandResult {
    try runProgram(["draw", bench.live, "--offline"] + arguments)
  }

  @Test func drawsTextOfTheWantedWidth() throws {
    let bench = try CommandBench()
    let result = try draw(bench)
    #expect(result.status == 0 && result.errors.isEmpty, "\(result)")
    #expect(result.lines.first == "demo")
    #expect(result.lines.contains { $0.hasPrefix("dos (2)") && $0.contains("●─ 10.0.0.2") })
    let narrow = try draw(bench, "--width", "30", "--ascii")
    #expect(narrow.lines.allSatisfy { $0.count <= 30 })
    #expect(narrow.outputBytes.allSatisfy { $0 < 0x7F })
  }

  @Test func writesAPictureOnce() throws {
    let bench = try CommandBench()
    let path = bench.folder["picture.svg"]
    #expect(try draw(bench, "--format", "svg", "--output", path).status == 0)
    let svg = try CommandFile.text(path)
    #expect(svg.hasPrefix("<svg ") && svg.contains(">10.0.0.2</text>"))
    #expect(try draw(bench, "--format", "svg", "--output", path).status == 2)
    #expect(try draw(bench, "--format", "svg").output == svg)
  }

  @Test func tellsPrograms() throws {
    struct Picture: Decodable {
      let cluster: String
      let live: Bool
      let nodes: [Node]

      struct Node: Decodable {
        let name: String
        let links: [Link]
      }

      struct Link: Decodable {
        let address: String
        let state: String
      }
    }
    let picture = try decode(Picture.self, try draw(CommandBench(), "--format", "json"))
    #expect(picture.cluster == "demo" && !picture.live)
    #expect(picture.nodes.map(\.name) == ["uno", "dos"])
    #expect(picture.nodes.flatMap { $0.links.map(\.state) } == ["first", "first"])
  }

  @Test func drawsAFileThatCorosyncRefusesAndSaysSo() throws {
    let result = try draw(CommandBench(CommandBench.content("token: 3000", "token: soon")))
    #expect(result.status == 1 && result.output.hasPrefix("demo\n"))
    #expect(result.errors.contains("soon"))
  }

  @Test func readsTheStandardInput() throws {
    let result = try runProgram(["draw", "-"], input: Array(CommandBench.content.utf8))
    #expect(result.status == 0 && result.lines.first == "demo")
  }

  @Test(arguments: [["--width", "29"], ["--width", "10001"], ["--format", "png"]])
  func wrongUsageIsSaid(arguments: [String]) throws {
    #expect(try runProgram(["draw", "-"] + arguments).status == 64)
  }
}
