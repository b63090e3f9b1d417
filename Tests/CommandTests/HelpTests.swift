import Glibc
import TestSupport
import Testing

@Suite struct HelpTests {
  private static let file = [
    "--file", "--state-dir", "--corosync", "--format", "--quiet", "--no-color",
    "--color",
  ]
  private static let change =
    file + ["--dry-run", "--yes", "--no-reload", "--output", "--force", "--timeout"]

  @Test(
    arguments: [
      ("get", file), ("set", change), ("unset", change), ("edit", change),
      ("apply", change + ["--base"]), ("status", file), ("verify", file), ("history", file),
      ("restore", change), ("recover", file + ["--timeout"]),
    ])
  func namesTheOptionsOfACommand(command: String, options: [String]) throws {
    let bench = try CommandBench()
    let result = try bench.runBare("help", command)
    #expect(result.status == 0)
    let described = result.lines.filter { $0.hasPrefix("  -") }.joined(separator: "\n")
    for option in options { #expect(described.contains(option), "\(command) \(option)") }
    let brief = try bench.runBare(command, "--help")
    #expect(options.allSatisfy { brief.output.contains($0) }, "\(brief)")
  }

  @Test(arguments: [["--help"], ["-h"], ["help"]])
  func `the overview has examples, then commands by task, on two screens`(words: [String]) throws {
    let result = try runProgram(words)
    let lines = result.output.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(result.status == 0 && lines.count <= 48 && lines.allSatisfy { $0.count < 80 })
    #expect(lines.prefix(5).count { $0.hasPrefix("  corosync-edit ") } == 3, "\(result)")
    #expect(result.output.contains("\nUndo or finish a change:\n  history "), "\(result)")
  }

  @Test func `without arguments the everyday commands fit one screen`() throws {
    let result = try runProgram([])
    let lines = result.output.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(result.status == 0 && lines.count <= 24 && lines.allSatisfy { $0.count < 80 })
    for text in ["\n  doctor ", "\n  restore ", "corosync-edit --help lists all commands"] {
      #expect(result.output.contains(text), "\(result)")
    }
  }

  @Test(arguments: [
    ("set", 64, "set totem.token 5000"), ("link move 0", 64, "link move 0 --swap 1"),
    ("history a b", 64, "history last"), ("show last", 2, "history last"),
    ("status last", 2, "doctor tres"), ("lint last", 2, "lint corosync.conf"),
  ])
  func `a wrong guess gets the examples of its command`(
    line: String, status: Int32, example: String
  ) throws {
    let result = try runProgram(line.split(separator: " ").map(String.init))
    let examples = result.errors.split(separator: "\nexamples:\n").dropFirst()
    #expect(result.status == status && examples.count == 1, "\(result)")
    #expect(examples.first?.contains("  corosync-edit \(example)") == true, "\(result)")
  }

  @Test(arguments: ["show missing.conf", "set totem.token 1 --check", "history last -f /missing"])
  func `other errors get no examples`(line: String) throws {
    let result = try runProgram(line.split(separator: " ").map(String.init))
    #expect(result.status != 0 && !result.errors.contains("examples:"), "\(result)")
  }

  @Test func `rare options stand apart, and only the command help explains them`() throws {
    let parts = try runProgram(["help", "set"]).output.split(separator: "\nRARELY NEEDED:\n")
    try #require(parts.count == 2)
    #expect(parts[0].contains("\n  --dry-run ") && !parts[0].contains("/var/lib/corosync-edit"))
    #expect(parts[1].contains("  --state-dir ") && parts[1].contains("/var/lib/corosync-edit"))
    let brief = try runProgram(["set", "--help"]).output
    #expect(brief.hasPrefix(parts[0]) && !brief.contains("/var/lib/corosync-edit"), "\(brief)")
  }

  @Test(arguments: [
    ("check", "corosync-edit lint FILE"), ("validate x.conf", "corosync-edit lint FILE"),
    ("init", "corosync-edit create "), ("undo", "corosync-edit restore last"),
    ("config", "corosync-edit show"),
    ("plan", "--dry-run"), ("--json", "status --format json"), ("--check", "lint FILE"),
    ("set totem.token 1 --check", "use --dry-run"),
    ("lint --check x.conf", "corosync-edit lint FILE"), ("fmt --check", "name a file"),
    ("fmt --json x.conf", "unknown option '--json'"),
    ("report --file a.conf -o x.html", "unknown option '-o'"),
    ("show -qv --file a.conf --out x", "unknown option '--out'"),
    ("show --file a.conf b.conf", "is a second file"),
    ("--file x.conf get totem.token", "after the command: corosync-edit get OPTIONS"),
  ]) func `the words of other tools get a hint`(line: String, hint: String) throws {
    let result = try runProgram(line.split(separator: " ").map(String.init))
    #expect(result.status == 64 && result.errors.contains(hint), "\(result)")
  }

  @Test(arguments: [
    (["sett", "totem.token", "5"], "unknown command \"sett\"\n  hint: did you mean \"set\""),
    (["node", "ad"], "unknown command \"node ad\"\n  hint: did you mean \"node add\"?"),
    (["quorum", "stat"], "did you mean \"quorum show\", \"quorum set\", \"quorum expected\" or "),
    (["remove", "tre"], "did you mean \"node remove\", \"link remove\" or \"qdevice remove\"?"),
    (["xyz"], "unknown command \"xyz\"\n  hint: to list the commands: corosync-edit --help"),
  ]) func `a mistyped command is named, with what was meant`(
    words: [String], message: String
  ) throws {
    let result = try runProgram(words)
    #expect(result.status == 64 && result.errors.contains(message), "\(result)")
  }

  /// The help is 80 columns wide.
  ///
  /// A command that continues on the next line ends in a backslash.
  @Test func breaksNoCommandOfAnExample() throws {
    let bench = try CommandBench()
    for command in ["create", "convert", "set", "link add", "node add", "qdevice add"] {
      let words = command.split(separator: " ").map(String.init)
      let help = try runProgram(words + ["--help"])
      let text = help.output.replacing("\\\n", with: " ")
      let examples = text.split(separator: "\n").filter { $0.hasPrefix("  corosync-edit ") }
      #expect(!examples.isEmpty, "\(help)")
      for example in examples {
        // After an example comes another one or a blank line, but never the rest of a broken
        // command.
        let rest = text[example.endIndex...].dropFirst().prefix { $0 != "\n" }
        #expect(rest.isEmpty || rest.hasPrefix("  corosync-edit "), "\(example)")
        let shown = try CommandProcess.run(
          ["sh", "-c", "\(example) --help"], environment: bench.environmentWithProgram)
        #expect(shown.status == 0 && shown.output.contains("USAGE: corosync-edit \(command) "))
      }
    }
  }

  private static let canMount =
    (try? CommandProcess.run(["unshare", "--mount", "true"]))?.status == 0

  /// Images are built in places without `/proc`, where a check must not pass unseen.
  @Test(.enabled(if: canMount, "only root can hide /proc"))
  func `without proc every command fails and says so`() throws {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let script = "mount -t tmpfs none /proc && exec \"$0\" lint x.conf"
    let result = try CommandProcess.run(["unshare", "--mount", "sh", "-c", script, program])
    #expect(result.status == 2 && result.errors.contains("/proc is not mounted"), "\(result)")
  }

  @Test(arguments: [["nothing"], ["get"], ["get", "totem.token", "--nothing"], ["history", "x"]])
  func endsWith64WhereTheUsageIsWrong(arguments: [String]) throws {
    let result = try runProgram(arguments)
    #expect(result.status == 64, "\(result)")
    #expect(result.output.isEmpty)
    #expect(result.errors.hasPrefix("error: ") && !result.errors.contains("Usage:"), "\(result)")
  }

  @Test func `a usage error names the help of its command`() throws {
    let result = try runProgram(["link", "remove"])
    #expect(
      result.errors == """
        error: missing expected argument '<link>'
          hint: for usage: corosync-edit link remove --help
        examples:
          corosync-edit link remove 1

        """)
  }
}

/// Completion with the Tab key.
@Suite(.slow) struct CompletionTests {
  let bench: CommandBench

  init() throws { bench = try CommandBench() }

  /// The words that the program tells a shell to offer for a command line on the bench's file.
  private func choices(_ line: String, part: String? = nil) throws -> [String] {
    let question = ["---complete", "corosync-edit \(line)"] + [part].compactMap(\.self)
    let result = try bench.runBare(arguments: question)
    #expect(result.status == 0 && result.errors.isEmpty, "\(result)")
    return result.lines.map { String($0.prefix { $0 != "\t" }) }
  }

  @Test(arguments: [
    ("lin", ["link", "lint"]), ("link mo", ["move"]), ("node add --ke", ["--keep-names"]),
    ("status --format ", ["text", "json"]), ("status --format=j", ["--format=json"]),
    ("set --file F totem.toke", ["totem.token", "totem.token_coefficient"]),
    ("set --file F totem.transport k", ["knet"]),
    ("set --file F totem.token=1 totem.transport=k", ["totem.transport=knet"]),
    ("get -f F t", ["totem."]), ("get -f F totem.tok", ["totem.token"]),
    ("get -f F 'nodelist.node[name=d", ["nodelist.node[name=dos]."]),
    ("get -f F nodelist.node[name=dos].ri", ["nodelist.node[name=dos].ring0_addr"]),
    ("node remove uno --file=F ", ["uno", "dos"]), ("link remove -f F ", ["0"]),
    ("link add 1 -f F --addr u", ["uno="]),
    ("quorum simulate -f F --fail uno,d", ["uno,dos"]),
    ("lint --ignore token-low,duplicate-node-i", ["token-low,duplicate-node-id"]),
    ("--cluster uno get totem.", []), ("nonsense ", []), ("get 'unfinished ", []),
  ])
  func `a line goes on as its command and its file say`(line: String, wanted: [String]) throws {
    let found = try choices(line.replacing("F ", with: "\(bench.live) "))
    #expect(wanted.isEmpty ? found.isEmpty : found.starts(with: wanted), "\(found)")
  }

  @Test func `a shell that replaces a part of a word gets that part`() throws {
    let line = "get -f \(bench.live) nodelist.node[name=d"
    #expect(try choices(line, part: "d") == ["dos]."])
  }

  @Test func `names of files are left to the shell`() throws {
    let answer = { (line: String) in
      try bench.runBare("---complete", "corosync-edit \(line)").output
    }
    #expect(try answer("lint ") == "\tfiles\n")
    #expect(try answer("status --state-dir ") == "\tfolders\n")
  }

  @Test func `changes on record are completed, with what was done`() throws {
    #expect(try bench.run("set", "totem.token", "4000", "-y").status == 0)
    let id = try #require(try bench.history().first?.id)
    let line = "corosync-edit restore --file \(bench.live) --state-dir \(bench.state) 2"
    let answer = try bench.runBare("---complete", line)
    #expect(answer.output.hasPrefix("\(id)\tcorosync-edit set totem.token 4000"), "\(answer)")
  }

  @Test func `no secret is completed, and no control character`() throws {
    let bench = try CommandBench(
      CommandBench.content("token: 3000", "key: hunter2").replacing(
        "name: dos", with: "name: d\u{1B}c"))
    for line in ["get -f F totem.", "set -f F totem.", "set -f F totem.key ", "node remove -f F "] {
      let question = "corosync-edit \(line)".replacing("F", with: bench.live)
      let answer = try bench.runBare("---complete", question)
      #expect(answer.status == 0 && !answer.output.contains("hunter2"), "\(answer)")
      #expect(!answer.output.contains("totem.key\t") && !answer.output.contains("\u{1B}"))
    }
  }

  @Test(arguments: ["missing", "folder", "noise"])
  func `a file that can't be read completes what it can`(name: String) throws {
    try bench.folder.makeFolder("folder")
    try bench.folder.write("noise", (0...255).map { UInt8($0) } + Array("}}{\n".utf8))
    let file = bench.folder[name]
    #expect(try choices("get -f \(file) totem.tok") == [])
    #expect(try choices("node remove -f \(file) ") == [])
    #expect(try choices("set -f \(file) totem.toke").first == "totem.token")
  }

  @Test(.slow) func `a file that hangs ends the question`() throws {
    let pipe = bench.folder["pipe"]
    #expect(mkfifo(pipe, 0o600) == 0)
    let answer = try bench.runBare("---complete", "corosync-edit get -f \(pipe) totem.")
    #expect(answer.signal == SIGALRM && answer.everything.isEmpty, "\(answer)")
  }

  // MARK: In real shells

  private static func has(_ shell: String) -> Bool { access("/usr/bin/\(shell)", X_OK) == 0 }

  /// Types a command in a shell, mostly with the Tab key, and waits for its result.
  private func complete(in shell: [String], after preparation: String) throws {
    let environment = try bench.environmentWithProgram.merging(["TERM": "xterm"]) { $1 }
    let terminal = try CommandTerminal(shell, environment: environment)
    try terminal.type("\(preparation); echo rea''dy")
    try terminal.expect("ready")
    try terminal.type("corosync-edit get --file \(bench.live) nodel\tnode\\[name=d\tring\t")
    try terminal.expect("10.0.0.2")
    try terminal.type("corosync-edit verify --file \(bench.folder.path)/coro\t --form\tnag\t")
    try terminal.expect("COROSYNC UNKNOWN")
  }

  @Test func `bash completes`() throws {
    try complete(
      in: ["bash", "--norc", "--noprofile", "-i"],
      after: "source <(corosync-edit --generate-completion-script bash)")
  }

  @Test(.enabled(if: has("zsh"), "zsh is not installed")) func `zsh completes`() throws {
    try complete(
      in: ["zsh", "-f", "-i"],
      after: "autoload -U compinit; compinit -u -D; "
        + "source <(corosync-edit --generate-completion-script zsh)")
  }

  @Test(.enabled(if: has("fish"), "fish is not installed")) func `fish completes`() throws {
    try complete(
      in: ["fish", "--no-config", "-i"],
      after: "corosync-edit --generate-completion-script fish | source")
  }

  @Test func `an unknown shell is said`() throws {
    let result = try bench.runBare("--generate-completion-script", "tcsh")
    #expect(result.status != 0 && result.errors.contains("tcsh"), "\(result)")
  }
}
