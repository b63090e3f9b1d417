import TestSupport
import Testing

/// A made-up key appears in no output, wherever the file has it and however its lines are damaged.
@Suite struct SecretPlacementTests {
  /// Ways to write a key in a file; `@` stands for its value.
  private static let spellings = [
    "key: @", " key: @", "\tkey:@", "key: @\r", "key = @", "key @", "key:\n@", "key:\n\n@",
    "key:\n# mine\n\t@", "key:\n\n# mine\n\n  @", "# key: @", "# key @", "Key: \"@\"", "kay: @",
    "totem.key: @", "token: 3000 key: @", "cluster_name: example key: @", "cluster_name: xkey: @",
    "name: uno key: @", "ring0_addr: 10.0.0.1 key @", "token: 3000\rkey: @\rtransport: knet",
    "key: @ crypto_hash: sha256", "key: @ {", "interface { key: @ }", "} key: @",
  ]

  private static let commands = [
    "lint FILE", "lint FILE --format json", "lint FILE --format sarif", "lint FILE --format junit",
    "lint FILE --format github", "lint FILE --diff --unsafe", "lint FILE CLEAN", "fmt FILE --diff",
    "convert FILE --dry-run", "convert FILE --dry-run --format json", "show FILE",
    "show FILE --format json", "cmap FILE", "cmap FILE --format json", "draw FILE",
    "draw FILE --format svg", "draw FILE --format json", "report FILE --html -",
    "report CLEAN --candidate FILE --html -", "link list --file FILE",
    "link list --format json --file FILE", "node list --file FILE",
    "node list --format json --file FILE", "quorum show --file FILE", "quorum simulate --file FILE",
    "quorum show --format json --file FILE", "status --file FILE",
    "status --format json --file FILE", "diff CLEAN FILE", "diff FILE CLEAN",
    "diff FILE CLEAN --format json", "get totem --file FILE", "get nodelist --file FILE",
    "get totem.token --file FILE", "get totem --format json --file FILE",
    "set totem.token 5000 --dry-run --file FILE", "link set 0 --port 5500 --dry-run --file FILE",
    "set totem.cluster_name new --dry-run --format json --file FILE",
    "unset totem.token --dry-run --file FILE", "node rename uno eins --dry-run --file FILE",
    "apply FILE --dry-run --file CLEAN", "apply FILE --dry-run --format json --file CLEAN",
    "verify --file FILE", "qdevice show --file FILE",
  ]

  private static let letters = Array("ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789+")

  @Test(.slow) func `a key is hidden wherever it stands`() throws {
    let seed = SplitMix64.seed(default: 20)
    var random = SplitMix64(seed: seed)
    for spelling in Self.spellings {
      let key = String((0..<40).map { _ in random.pick(Self.letters) })
      var lines = CommandBench.content.split(separator: "\n", omittingEmptySubsequences: false)
      let added = spelling.replacing("@", with: key)
      lines.insert(added[...], at: random.number(0...lines.count - 1))
      let bench = try CommandBench(lines.joined(separator: "\n"))
      let clean = try bench.folder.write("clean.conf", CommandBench.content)
      for _ in 0..<5 {
        let command = random.pick(Self.commands)
        let words = command.split(separator: " ").map {
          $0 == "FILE" ? bench.live : $0 == "CLEAN" ? clean : String($0)
        }
        let result = try bench.runBare(arguments: words)
        #expect(result.status != nil && result.status != 64, "\(command): \(result)")
        #expect(
          Self.leaks(of: key, in: result) == [],
          "\(command), seed \(seed), \(spelling.debugDescription)")
      }
    }
  }

  @Test(arguments: ["example key: @", "example key: @ more"])
  func `the picture and the page have no part of a value with a key`(name: String) throws {
    let key = "Nq7wJx2Lr9Kc4Vt8Pz3Hs6Yd1Gm5Fb0"
    let value = name.replacing("@", with: key)
    let bench = try CommandBench(
      CommandBench.content("cluster_name: demo", "cluster_name: \(value)"))
    for command in ["draw", "draw --format svg", "status", "report --html -"] {
      let words = command.split(separator: " ").map(String.init) + ["--file", bench.live]
      let result = try bench.runBare(arguments: words)
      #expect(result.status == 0, "\(result)")
      #expect(Self.leaks(of: key, in: result) == [], "\(command)")
      #expect(result.output.contains("example key: (secret)"), "\(command): \(result)")
    }
  }

  @Test(arguments: [
    "lint totem.key=@", "status totem.key=@", "node replace totem.key=@", "show key=@",
    "node remove key=@ --dry-run --file FILE",
  ])
  func `a key in place of a name or a file is not repeated`(command: String) throws {
    let (bench, key) = (try CommandBench(), "Nq7wJx2Lr9Kc4Vt8Pz3Hs6Yd1Gm5Fb0")
    let words = command.split(separator: " ").map {
      $0 == "FILE" ? bench.live : String($0).replacing("@", with: key)
    }
    let result = try bench.runBare(arguments: words)
    #expect(result.status != 0 && Self.leaks(of: key, in: result) == [], "\(result)")
  }

  @Test func `words that are no secret stay whole`() throws {
    let bench = try CommandBench(
      CommandBench.content(
        "# Two nodes and a comment.",
        "# The key: file is missing, value unknown, see /etc/corosync/authkey and corosync.conf(5)")
    )
    let file = try bench.folder.write(
      "key-joined.conf", CommandBench.content("token: 3000", "token: many"))
    let refused = try bench.runBare("convert", file)
    #expect(refused.errors.contains("key-joined.conf"), "\(refused)")
    let lint = try bench.run("lint")
    #expect(!lint.errors.contains("(secret)") && !lint.output.contains("(secret)"), "\(lint)")
    let explained = try bench.runBare(
      "explain", "critical: encryption is on, and this node's key file is missing")
    #expect(!"\(explained)".contains("(secret)"), "\(explained)")
  }

  /// A value that is taken for a secret, and has the words of many messages.
  private static let decoy =
    "/etc/corosync/authkey corosync-edit convert totem.token transport vsftype cluster_name"

  @Test(arguments: [
    "lint FILE", "lint FILE --format json", "lint FILE --format sarif", "convert FILE --dry-run",
    "get totem.tokn --file FILE", "set totem.token many --dry-run --file FILE",
    "set totem.token 5000 --dry-run --format json --file FILE",
    "unset totem.cluster_nam --dry-run --file FILE", "status --format json --file FILE",
    "diff FILE CLEAN --format json",
  ])
  func `the words of a secret change no message`(command: String) throws {
    let bench = try CommandBench()
    let clean = try bench.folder.write("clean.conf", CommandBench.content)
    let words = command.split(separator: " ").map {
      $0 == "FILE" ? bench.live : $0 == "CLEAN" ? clean : String($0)
    }
    let outputs = try [Self.decoy, "x"].map { value in
      let lines = "transport: udpu\n    vsftype: none\n    authkey: \(value)"
      try CommandFile.write(
        Array(CommandBench.content("transport: knet", lines).utf8), to: bench.live)
      let result = try bench.runBare(arguments: words)
      // A fingerprint is a hash of the line.
      return (result.output + result.errors).split(separator: "\n").filter {
        !$0.lowercased().contains("fingerprint") && !$0.contains("/v1")
      }
    }
    #expect(outputs[0] == outputs[1])
  }

  @Test(arguments: [
    "Could not open /etc/corosync/authkey: Too many open files",
    "Nobody knows /etc/corosync/authkey: it is not a known file",
  ]) func `a line about the key file is explained in whole words`(line: String) throws {
    let result = try CommandBench().runBare("explain", line)
    #expect(!"\(result)".contains("(secret)"), "\(result)")
  }

  @Test(arguments: [
    "show", "cmap", "get totem", "lint", "qdevice remove --dry-run", "status --format json",
    "set totem.cluster_name new --dry-run", "convert --dry-run",
  ]) func `a key is hidden in names and in advice`(command: String) throws {
    let key = "Nq7wJx2Lr9Kc4Vt8Pz3Hs6Yd1Gm5Fb0"
    let device = "\ndevice {\nmodel: net\nvotes: 1\nnet {\nhost: qnetd key: @\n}\n}"
    let text = CommandBench.content("token: 3000", "key: @\n@: @\n@ {\na: b\n}\nkey=@:@")
      .replacing("votequorum", with: "votequorum" + device).replacing("demo", with: "demo key: @")
    let bench = try CommandBench(text.replacing("@", with: key))
    let words = command.split(separator: " ").map(String.init) + ["--file", bench.live]
    let result = try bench.runBare(arguments: words)
    #expect(result.status != 64 && Self.leaks(of: key, in: result) == [], "\(result)")
  }

  /// The lines of an output that contain eight or more consecutive characters of the key.
  private static func leaks(of key: String, in result: CommandResult) -> [String] {
    let key = Array(key.utf8)
    let pieces = Set((0...key.count - 8).map { Array(key[$0..<$0 + 8]) })
    return result.everything.split(separator: UInt8(ascii: "\n")).filter { line in
      line.indices.dropLast(7).contains { pieces.contains(Array(line[$0..<$0 + 8])) }
    }.map { String(decoding: $0, as: UTF8.self) }
  }
}
