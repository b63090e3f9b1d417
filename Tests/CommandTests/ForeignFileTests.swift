import TestSupport
import Testing

/// Files of other programs, which stay as they are.
@Suite struct ForeignFileTests {
  private static let files = [
    "services:\n  web:\n    image: nginx\n    ports:\n      - \"80:80\"\n",
    "server {\n    listen: 80\n    location {\n        root: /srv\n    }\n}\n",
    "[section]\nname: x\n", "name:   value\n  other:value\n",
  ]

  /// A configuration with faults that `--fix` repairs in a file of its own.
  private static let inner = CommandBench.content("token: 3000", "token = 3000")

  private static func indented(_ text: String) -> String {
    text.split(separator: "\n").map { "      \($0)\n" }.joined()
  }

  /// Files that are not only a configuration, by their names.
  static let others: KeyValuePairs = [
    "README.md": "# Cluster\n\nUse this file\n\n```\n\(inner)```\n",
    "fences.md": "```conf\n\(inner)```\n",
    "install.sh": "#!/bin/sh\nset -e\ncat >corosync.conf <<EOF\n\(inner)EOF\nsync\n",
    "snippet.sh": "NAME=demo\ncat >corosync.conf <<EOF\n\(inner)EOF\n",
    "default": "# Options.\nSTART=yes\nOPTIONS=-f\n",
    "windows.env": "START=yes\rOPTIONS=-f\rUSER=root\r",
    "cloud-init.yaml":
      "write_files:\n  - path: /etc/corosync/corosync.conf\n    content: |\n"
      + indented(CommandBench.content("token: 3000", "token: \"3000\"")),
    "corosync.conf.j2": inner.replacing("demo", with: "{{ name }}").replacing("\n", with: "\r"),
    "drbd.conf": "common {\n  net {\n    protocol: C;\n  }\n}\n",
    "named.conf": "options {\n};\nlogging { channel: main; };\n",
    "config.alloy": "logging {\n\tlevel  = \"info\"\n\tformat = \"logfmt\"\n}\n",
    "consul.hcl": "service {\n  name = \"web\"\n  port = 80\n}\n",
    "named.logging": "logging {\n  channel main {\n    file \"named.run\";\n  };\n};\n",
    "new.patch":
      "--- /dev/null\n+++ b/corosync.conf\n@@ -0,0 +1,3 @@\n+totem {\n+  version: 2\n+}\n",
    "mail.txt": "Is this right?\n" + inner.split(separator: "\n").map { "> \($0)\n" }.joined(),
    "page.html": "<h1>Cluster</h1>\n<pre>\n\(inner)</pre>\n",
    "Dockerfile":
      "FROM debian\nENV START=yes\nCOPY <<EOF /etc/corosync/corosync.conf\n\(inner)EOF\n",
  ]

  private func expectUnchanged(_ bench: CommandBench) throws {
    let before = try CommandFile.read(bench.live)
    for words in [
      ["lint", "--fix", "--unsafe"], ["lint", "--fix", "--ignore", "file-of-other-program"],
      ["fmt"],
      ["set", "totem.cluster_name", "new", "--yes", "--state-dir", bench.state],
    ] {
      let result = try bench.runBare(arguments: words + ["--file", bench.live])
      #expect(result.status == 1 || words.contains("--ignore"), "\(result)")
      #expect(try CommandFile.read(bench.live) == before, "\(words)")
    }
  }

  @Test(arguments: others.map(\.key))
  func `no command writes it`(name: String) throws {
    try expectUnchanged(try CommandBench(try #require(Self.others.first { $0.key == name }).value))
  }

  /// An archive has the text of a small file as it is, between bytes that look like mistakes.
  @Test(
    arguments: [[0xFD, 0x37, 0x7A, 0x58, 0x5A, 0], [0x1F, 0x8B, 8], [0x5D, 0, 0, 0x80]] as [[UInt8]]
  )
  func `no command writes an archive`(start: [UInt8]) throws {
    let noise = Array("\u{1}a=b\r\u{2}\r\u{1B}\n".utf8)
    try expectUnchanged(try CommandBench(bytes: start + noise + Array(Self.inner.utf8) + noise))
  }

  @Test(arguments: ["install.sh", "default", "windows.env", "cloud-init.yaml", "drbd.conf"])
  func `it has one finding`(name: String) throws {
    let bench = try CommandBench(try #require(Self.others.first { $0.key == name }).value)
    let result = try bench.runBare("lint", bench.live)
    #expect(result.output.contains("[file-of-other-program]"), "\(result)")
    #expect(result.errors.contains("1 error, 0 warnings"), "\(result)")
  }

  @Test func `a file is repaired once the text around it is gone`() throws {
    let bench = try CommandBench("root@uno:~# cat corosync.conf\n" + Self.inner)
    let refused = try bench.runBare("lint", "--fix", bench.live)
    #expect(refused.errors.contains("as in line 1; remove that text first"), "\(refused)")
    try CommandFile.write(Array(Self.inner.utf8), to: bench.live)
    _ = try bench.runBare("lint", "--fix", bench.live)
    #expect(try bench.text().contains("token: 3000"))
  }

  /// corosync takes the note for a key, so a cluster can run with such a file.
  @Test func `a file that corosync can read stays changeable`() throws {
    let bench = try CommandBench("Note: the same on all nodes\n" + CommandBench.content)
    #expect(try bench.run("set", "totem.token", "5000", "--yes").status == 0)
  }

  @Test(arguments: files)
  func `fmt leaves it alone and says so`(text: String) throws {
    let bench = try CommandBench(text)
    for options in [[], ["--check"], ["--diff"]] {
      let result = try bench.runBare(arguments: ["fmt", bench.live] + options)
      #expect(result.status == 1 && result.output.isEmpty, "\(result)")
    }
    #expect(try bench.text() == text)
  }

  @Test(arguments: [
    "totm{\nversion:2\n}\n", "quorum{\nprovider:corosync_votequorum\n}\n", "uidgid{\nuid:33\n}\n",
    "node{\nname:uno\n}\n",
  ])
  func `one with mistakes is laid out`(text: String) throws {
    let bench = try CommandBench(text)
    #expect(try bench.runBare("fmt", bench.live).status == 0)
    #expect(try bench.text().contains(" {\n\t"))
  }

  /// corosync would read the tags as sections, so every value would be invented.
  @Test(arguments: [
    "show", "cmap", "draw", "get totem.version", "node list", "link list", "quorum show",
    "qdevice show",
  ])
  func `a template or a conflict has no values to show`(command: String) throws {
    let drafts = [
      "template": "{% if fast %}\ntoken: 1000\n{% endif %}",
      "unfinished-merge": "<<<<<<< ours\ntoken: 1000\n=======\ntoken: 2000\n>>>>>>> theirs",
    ]
    for (rule, lines) in drafts {
      let bench = try CommandBench(CommandBench.content("token: 3000", lines))
      let words = command.split(separator: " ").map(String.init)
      let result = try bench.runBare(arguments: words + ["--file", bench.live])
      #expect(result.status == 1 && result.output.isEmpty, "\(result)")
      #expect(result.errors.contains("[\(rule)]"), "\(result)")
    }
  }

  /// Lines that corosync can't read, and no section: there is nothing to show of them.
  @Test(arguments: ["show", "cmap", "draw", "status", "lint"])
  func aLetterIsNoConfiguration(command: String) throws {
    let bench = try CommandBench("Dear all,\nplease change the token.\n")
    let result = try bench.runBare(command, bench.live)
    #expect(result.status == 1, "\(result)")
    #expect(command == "lint" || result.output.isEmpty, "\(result)")
    #expect(
      command == "lint" || result.errors.contains("not a corosync configuration"), "\(result)")
  }

  @Test(
    arguments: [
      ["set", "totem.token", "5000"], ["unset", "web"],
      ["set", "totem.token", "5000", "--no-reload"],
    ],
    [
      "services:\n  web:\n    image: nginx\n",
      "global\n  daemon\n\ndefaults\n  mode http\n  timeout connect 5s\n",
    ])
  func aFileOfAnotherProgramIsNotChanged(words: [String], text: String) throws {
    let bench = try CommandBench(text)
    let result = try bench.runBare(
      arguments: words + ["--yes", "--file", bench.live, "--state-dir", bench.state])
    #expect(
      result.status == 1 && result.errors.contains("not a corosync configuration"), "\(result)")
    #expect(try bench.text() == text)
    let good = try CommandBench()
    #expect(
      try good.run("apply", bench.live, "--yes").errors.contains("not a corosync configuration"))
    #expect(try good.text() == CommandBench.content)
  }

  /// A change would add a second section, and a repair then opens the first one too.
  @Test(
    arguments: [
      "totem\n{\n  version: 2\n}\n", "totem {version: 2}\n", "totem [\n  version: 2\n]\n",
      "totem # main\n{\n  version: 2\n}\n",
    ],
    ["", "nodelist {\n}\n"])
  func aSectionThatIsNotOpenedIsNotAddedAgain(section: String, rest: String) throws {
    let bench = try CommandBench(rest + section)
    let result = try bench.runBare(
      arguments: ["set", "totem.token", "5000", "--yes", "--file", bench.live]
        + ["--state-dir", bench.state])
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("corosync can't parse the file"), "\(result)")
    #expect(result.errors.contains("corosync-edit lint \(bench.live)"), "\(result)")
    #expect(try bench.text() == rest + section)
  }

  /// The sections of such a file are only hidden, so the cause is named.
  @Test func aFileThatWasCopiedFromAMailIsNotOfAnotherProgram() throws {
    let bench = try CommandBench(
      CommandBench.content.split(separator: "\n").map { "> \($0)\n" }.joined())
    let result = try bench.runBare(
      arguments: ["set", "totem.token", "5000", "--yes", "--file", bench.live]
        + ["--state-dir", bench.state])
    #expect(result.status == 1, "\(result)")
    #expect((result.output + result.errors).contains("[text-before-lines]"), "\(result)")
  }
}
