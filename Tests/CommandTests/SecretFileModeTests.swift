import Glibc
import TestSupport
import Testing

/// The commands write a secret only to files that other users can't read.
struct SecretFileModeTests {
  private static let key = String(repeating: "Zq8Xw3Kp9Lm2Vb7R", count: 10)
  private static let withKey = CommandBench.content("token: 3000", "token: 3000\n    key: \(key)")
  private static let note = "only its owner and group keep access"

  /// The two ways to add the key; the content for `apply` is on the standard input.
  private static let changes = [["set", "totem.key", key], ["apply", "-"]]

  private func run(_ words: [String], on bench: CommandBench) throws -> CommandResult {
    try CommandProcess.run(
      ["sh", "-c", #"umask 022 && exec "$@""#, "sh"] + bench.words(words),
      environment: bench.environment, input: Array(Self.withKey.utf8))
  }

  private func bench(_ content: String = CommandBench.content) throws -> CommandBench {
    let bench = try CommandBench(content)
    try #require(chmod(bench.live, 0o644) == 0)
    return bench
  }

  private func mode(of path: String) throws -> mode_t {
    var status = stat()
    try #require(stat(path, &status) == 0)
    return status.st_mode & 0o7777
  }

  @Test(arguments: changes)
  func `the plan announces the new mode, and a dry run keeps the old one`(change: [String]) throws {
    let bench = try bench()
    let dry = try run(change + ["--dry-run"], on: bench)
    #expect((dry.output + dry.errors).contains(Self.note), "\(dry)")
    #expect(try mode(of: bench.live) == 0o644)
    let result = try run(change + ["--yes"], on: bench)
    #expect(result.status == 0 && (result.output + result.errors).contains(Self.note), "\(result)")
    #expect(try mode(of: bench.live) == 0o640)
  }

  @Test func `another change keeps the mode of a file with a secret`() throws {
    let bench = try bench(Self.withKey)
    let result = try run(["set", "totem.token", "5000", "--yes"], on: bench)
    #expect(result.status == 0 && !(result.output + result.errors).contains(Self.note), "\(result)")
    #expect(try mode(of: bench.live) == 0o644)
  }

  @Test(arguments: [
    ("set totem.token 5000 --output", true), ("convert --output", true), ("report --html", false),
    ("draw --output", false),
  ])
  func `a new file is closed if it has the secret`(command: String, hasSecret: Bool) throws {
    let words = command.split(separator: " ").map(String.init)
    let expected: mode_t = hasSecret ? 0o640 : 0o644
    let bench = try bench(Self.withKey)
    let result = try run(words + [bench.folder["new"]], on: bench)
    #expect(result.status == 0, "\(result)")
    #expect(try mode(of: bench.folder["new"]) == expected)
  }

  @Test func `printed content has no mode to announce`() throws {
    let result = try run(Self.changes[0] + ["--output", "-"], on: bench())
    #expect(result.status == 0 && !result.errors.contains(Self.note), "\(result)")
  }

  @Test(arguments: changes)
  func `on Proxmox VE a new key must be forced`(change: [String]) throws {
    let bench = try bench()
    let words = change + ["--yes", "--for", "proxmox"]
    let refused = try run(words, on: bench)
    #expect(refused.status == 1, "\(refused)")
    #expect(refused.errors.contains("--force key-exposed-on-proxmox"), "\(refused)")
    #expect(!(refused.output + refused.errors).contains(Self.key))
    #expect(try bench.text() == CommandBench.content)
    #expect(try run(words + ["--force", "key-exposed-on-proxmox"], on: bench).status == 0)
    let later = try run(["set", "totem.token", "5000", "--yes", "--for", "proxmox"], on: bench)
    #expect(later.status == 0, "\(later)")
  }
}
