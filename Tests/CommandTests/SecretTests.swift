import CorosyncConf
import TestSupport
import Testing

/// Secrets appear in no output of a command that was not asked for them.
@Suite struct SecretTests {
  /// The secret value in the test files; no eight characters of it appear in any other text.
  private static let marker = "Nq7wJx2Lr9Kc4Vt8Pz3Hs6Yd1Gm5Fb0TnUa8Ri2Eo5Xk"

  private static let pieces = {
    let bytes = Array(marker.utf8)
    return Set((0...bytes.count - 8).map { Array(bytes[$0..<$0 + 8]) })
  }()

  /// The lines of an output that contain a part of the marker.
  private static func leaks(_ result: CommandResult) -> [String] {
    result.everything.split(separator: UInt8(ascii: "\n")).filter { line in
      line.indices.dropLast(7).contains { pieces.contains(Array(line[$0..<$0 + 8])) }
    }.map { String(decoding: $0, as: UTF8.self) }
  }

  /// The template repeated for every secret key: `NAME` becomes its name, and `@` the marker.
  private static func file(_ template: String) -> String {
    Catalogue.keys.filter(\.isSecret).map {
      template.replacing("NAME", with: $0.name).replacing("@", with: marker)
    }.joined()
  }

  /// Lines that corosync reads, or takes for comments.
  private static let readable = file(
    """
    totem {
      version: 2
      cluster_name: demo
      config_version: 7
      token: 3000
      crypto_cipher: aes256
      crypto_hash: sha256
      NAME: "@"
      NAMEs: @
      x_NAME: @ # mine
      totem.NAME: @
      # NAME: @
      #NAME=@
      other: 1 # NAME: @
      interface {
        linknumber: 0
        NAME: @
      }
    }
    NAME: @
    quorum {
      provider: corosync_votequorum
      NAME: @
    }
    logging {
      NAME: @
    }
    nodelist {
      node {
        name: uno
        nodeid: 1
        ring0_addr: 10.0.0.1
        NAME: @
      }
    }

    """)

  /// Lines that corosync can't read.
  private static let broken = file(
    """
    totem {
      version: 2
      token: many
      NAME @
      NAME = @
      NAME=@
      NAME;@
      NAME => @
      "NAME" @
      'NAME': '@'
      - NAME: @
      totem.NAME=@
      \u{A0}NAME: @
      <NAME>@</NAME>
      NAME:@{@
      }
      NAME: @}@
      NAME: @{
        token: 3000
      }
      NAME=@:@
      NAME { @ }
      NAME {@
      }
      NAME @ {
      }
      NAME: @
      @
      @
      NAME:
      @==
      interface { NAME: @ }
      NAME: \(String(repeating: "@", count: 20))
      NAME: @\u{0}@
    }
    totm { NAME: @ }
    uidgid {
      NAME: @
    }

    """)

  private static let commands =
    ["text", "json"].flatMap { format in
      [
        "get totem", "get nodelist", "show", "status", "set totem.token 5000 --dry-run",
        "set totem.token 5000", "unset totem.key --dry-run", "apply CLEAN --force base",
        "node list", "quorum show",
      ].map { "\($0) --file FILE --state-dir STATE --format \(format)" }
        + [
          "cmap FILE", "diff CLEAN FILE", "diff FILE CLEAN", "convert FILE --dry-run", "draw FILE",
          "apply FILE --dry-run --file CLEAN --state-dir STATE",
        ].map { "\($0) --format \(format)" }
    }
    + ["text", "json", "sarif", "github", "gitlab", "junit"].map { "lint FILE --format \($0)" }
    + ["lint FILE --diff --unsafe", "fmt FILE --diff", "draw FILE --format svg"]

  @Test(.slow, arguments: [true, false])
  func areNotPrinted(isReadable: Bool) throws {
    let bench = try CommandBench(isReadable ? Self.readable : Self.broken)
    let clean = try bench.folder.write("clean.conf", CommandBench.content)
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    for command in TestRun.inputs(Self.commands, every: 3) {
      let names = ["FILE": bench.live, "CLEAN": clean, "STATE": bench.state]
      let words = command.split(separator: " ").map { names[String($0)] ?? String($0) }
      let result = try CommandProcess.run([program] + words, environment: bench.environment)
      #expect(result.status != nil && result.status != 64, "\(command): \(result)")
      #expect(Self.leaks(result) == [], "\(command)")
    }
    let edit = try bench.run("edit", environment: ["EDITOR": "sed -i s/token/tokn/"])
    #expect(Self.leaks(edit) == [], "edit")
  }

  @Test(
    .slow,
    arguments: [
      ["totem.key", marker], ["totem.key=\(marker)"], ["totem.key", "a", marker],
      ["totem.kay=\(marker)"], ["totem.token=5000", "totem.key=\(marker)"], ["key=\(marker)"],
      ["totem.key: \(marker)", "x"], ["totem.key:", marker], ["totem.key", "\(marker){"],
      ["totem.key", "\(marker)\n"], ["totem.key", "--", "-\(marker)"],
      ["totem.key", "-\(marker)"], ["totem.key", "--\(marker)"],
    ])
  func areNotRepeatedFromTheCommandLine(words: [String]) throws {
    let bench = try CommandBench()
    let force = ["--force", "crypto-changed", "--force", "key-too-short"]
    for options in [["--dry-run"], [], ["-y"], ["-y", "--format", "json"]] {
      let options = force + options
      let command = ["set"] + (words.contains("--") ? options + words : words + options)
      let program = try bench.words([])
      let result = try CommandProcess.run(
        [program[0], "set"] + program.dropFirst() + command.dropFirst(),
        environment: bench.environment)
      #expect(Self.leaks(result) == [], "\(options)")
    }
    for arguments in [["history"], ["history", "--format", "json"]] {
      #expect(Self.leaks(try CommandProcess.run(try bench.words(arguments))) == [])
    }
    for id in try bench.history().map(\.id) {
      #expect(Self.leaks(try bench.run("history", id)) == [])
      #expect(Self.leaks(try bench.run("restore", id, "--dry-run")) == [])
    }
    // Only the stored copies of the configuration may contain the secret.
    let found = try CommandProcess.run(["grep", "-rl", String(Self.marker.prefix(8)), bench.state])
    #expect(
      found.lines.allSatisfy { $0.hasSuffix("/old.conf") || $0.hasSuffix("/new.conf") }, "\(found)")
  }

  @Test func arePrintedWhereThatIsAsked() throws {
    let bench = try CommandBench(CommandBench.content("token: 3000", "key: \(Self.marker)"))
    let refused = try bench.run("get", "totem.key")
    #expect(refused.status == 1 && refused.output.isEmpty)
    #expect(
      refused.errors
        == "error: \"totem.key\" is a secret\n  hint: to print it, add --show-secrets\n")
    #expect(try bench.run("get", "totem.key", "--show-secrets").output == "\(Self.marker)\n")
    let section = try bench.run("get", "totem", "--show-secrets").output
    #expect(section.contains("totem.key: \(Self.marker)\n"))
    let cmap = try bench.runBare("cmap", bench.live, "--show-secrets").output
    #expect(cmap.contains("totem.key (str) = \(Self.marker)\n"))
    let values = try bench.run("get", "totem", "--format", "json").output
    #expect(values.contains("\"value\" : null"), "\(values)")
  }

  @Test func areWhatTheCatalogueSaysAndNoOtherKey() {
    for key in Catalogue.keys {
      #expect(Secrets.hides(key.cmapKey) == key.isSecret, "\(key.cmapKey)")
    }
  }
}
