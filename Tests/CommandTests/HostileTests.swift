import TestSupport
import Testing

/// Files whose bytes would do harm if they reached a terminal.
@Suite(.slow) struct HostileTests {
  /// Escape sequences, a bell, bytes that are not UTF-8, a control character of two bytes, and a
  /// character that reverses the direction of the text.
  private static let evil: [UInt8] =
    Array("a\u{1B}[2J\u{07}\u{08}\u{9B}2J\u{202E}\u{7F}".utf8) + [0xFF, 0xC0, 0x80]

  private static func file(_ template: String) -> [UInt8] {
    Array(template.utf8).split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
      .map(Array.init).reduce(into: [UInt8]()) { bytes, part in
        bytes += bytes.isEmpty ? part : evil + part
      }
  }

  /// True if the bytes have characters that a terminal acts on and does not show, or are not UTF-8.
  private static func isRaw(_ bytes: [UInt8]) -> Bool {
    guard let text = String(validating: bytes, as: UTF8.self) else { return true }
    return text.unicodeScalars.contains { scalar in
      switch scalar.properties.generalCategory {
      case .control: scalar != "\n" && scalar != "\r" && scalar != "\t"
      case .format, .lineSeparator, .paragraphSeparator: true
      default: false
      }
    }
  }

  private static let templates = [
    CommandBench.content("cluster_name: demo", "cluster_name: @"),
    CommandBench.content("name: uno", "name: @"),
    CommandBench.content("ring0_addr: 10.0.0.1", "ring0_addr: @"),
    CommandBench.content("token: 3000", "token: @"),
    CommandBench.content("token: 3000", "to@ken: 3000"),
    CommandBench.content("quorum {", "quo@rum {"),
    CommandBench.content("transport: knet", "transport: @"),
    CommandBench.content("crypto_cipher: aes256", "crypto_cipher: @"),
    CommandBench.content("config_version: 7", "config_version: @"),
    CommandBench.content("nodeid: 2", "nodeid: @"),
    CommandBench.content("quorum {", "@\nquorum {"),
    CommandBench.content("quorum {", "quorum { @"),
    CommandBench.content("}\n", "} @\n"),
    CommandBench.content("# Two nodes", "# @"),
  ]

  @Test(arguments: TestRun.inputs(templates, every: 4))
  func neverReachThePlainOutput(template: String) throws {
    let bench = try CommandBench(bytes: Self.file(template))
    let good = try bench.folder.write("good.conf", CommandBench.content)
    let commands = [
      ["get", "totem"], ["get", "nodelist"], ["get", "totem.token"], ["status"], ["verify"],
      ["get", "quorum"], ["set", "totem.token", "5000", "--dry-run"],
      ["set", "nodelist.node.ring0_addr", "x", "--dry-run"],
      ["unset", "nodelist.node", "--dry-run"], ["unset", "totem.hold", "--dry-run"],
      ["apply", good, "--dry-run"], ["apply", good, "-y"], ["history"],
      ["apply", bench.live, "-y"],
    ]
    for command in commands {
      let result = try CommandProcess.run(try bench.words(command), environment: bench.environment)
      #expect(result.status != nil, "\(command) crashed")
      #expect(!Self.isRaw(result.everything), "\(command): \(result.everything)")
    }
    let id = try #require(try bench.history().first?.id)
    #expect(!Self.isRaw(try bench.run("history", id).everything))
    #expect(!Self.isRaw(try bench.run("restore", id, "--dry-run").everything))
  }

  @Test(arguments: templates)
  func neverReachTheMessagesAboutACandidate(template: String) throws {
    let bench = try CommandBench()
    let candidate = try bench.folder.write("candidate.conf", Self.file(template))
    for options in [["--dry-run"], ["-y"]] {
      let result = try CommandProcess.run(try bench.words(["apply", candidate] + options))
      #expect(result.status == 0 || result.status == 1, "\(result)")
      #expect(!Self.isRaw(result.everything), "\(result.everything)")
    }
  }

  @Test(arguments: templates)
  func areTakenApartByEveryReaderOfJSON(template: String) throws {
    let bench = try CommandBench(bytes: Self.file(template))
    _ = try decode([FoundValue].self, try bench.run("get", "totem", "--format", "json"))
    _ = try decode(StatusDocument.self, try bench.run("status", "--format", "json"))
  }

  /// A file that corosync accepts, with these bytes in the names of the cluster and of a node.
  private static let names = file(
    CommandBench.content("cluster_name: demo", "cluster_name: @").replacing(
      "name: uno", with: "name: @"))

  @Test(arguments: [
    "get nodelist", "show", "status", "link list", "node list", "quorum show",
    "set totem.token 5000 --dry-run",
  ]) func areEscapedInTheJSONOfACommand(words: String) throws {
    let bench = try CommandBench(bytes: Self.names)
    let command = words.split(separator: " ").map(String.init) + ["--format", "json"]
    let result = try CommandProcess.run(try bench.words(command))
    #expect(!Self.isRaw(result.everything), "\(result)")
  }

  @Test(arguments: [
    "cmap json", "draw json", "draw svg", "convert json", "lint json", "lint sarif", "lint gitlab",
    "lint junit", "lint github",
  ]) func areEscapedInEveryFormat(words: String) throws {
    let bench = try CommandBench(bytes: Self.names)
    let words = words.split(separator: " ").map(String.init)
    var files = [bench.live]
    if words[0] == "lint" {
      files += try Self.templates.enumerated().map {
        try bench.folder.write("\($0).conf", Self.file($1))
      }
    }
    let result = try bench.runBare(arguments: [words[0]] + files + ["--format", words[1]])
    #expect(!Self.isRaw(result.everything), "\(result)")
  }

  @Test func inJSONSayWhatTheySaidBefore() throws {
    let name = "a\u{9B}31m\u{202E}\u{7F}\u{E0041}é\u{1F600}"
    let bench = try CommandBench(
      CommandBench.content("cluster_name: demo", "cluster_name: \(name)"))
    let result = try bench.run("get", "totem.cluster_name", "--format", "json")
    #expect(try decode([FoundValue].self, result).map(\.value) == [name])
    #expect(result.output.contains(#"a\u009b31m\u202e\u007f\udb40\udc41é"#))
  }

  @Test func withNULBytesAreShownAndRefused() throws {
    let bench = try CommandBench()
    let bytes = Array(CommandBench.content("demo", "de\u{00}mo").utf8)
    let candidate = try bench.folder.write("candidate.conf", bytes)
    let before = try bench.identity()
    let result = try bench.run("apply", candidate, "-y")
    #expect(result.status == 1, "\(result)")
    #expect(!result.everything.contains(0))
    #expect(try bench.identity() == before)
  }

  @Test func inTheArgumentsAreShownByTheirCodes() throws {
    let bench = try CommandBench()
    let result = try bench.run("set", "totem.cluster_name", "a\u{1B}[2Jb", "-y")
    #expect(!Self.isRaw(result.everything), "\(result.everything)")
    #expect(!Self.isRaw(try bench.run("history").everything))
    #expect(!Self.isRaw(try bench.run("set", "totem.token", "\u{1B}[2J\n").everything))
  }
}
