import ArgumentParser
import TestSupport
import Testing

@testable import corosync_edit

/// Timers that are given with a unit.
@Suite struct DurationTests {
  @Test(arguments: [
    ("set totem.token 10s", "token: 10000"), ("set totem.token=4.5s", "token: 4500"),
    ("set totem.token 4000 ms", "token: 4000"), ("set totem.token 1min", "token: 60000"),
    ("set totem.knet_pmtud_interval 2m", "knet_pmtud_interval: 120"),
    ("set totem.cluster_name 10s", "cluster_name: 10s"),
    ("set totem.token 5000 --timeout 2m", "token: 5000"),
    ("link set 0 --ping-interval 500ms --ping-timeout 2s", "knet_ping_timeout: 2000"),
    ("quorum set last_man_standing_window=20s", "last_man_standing_window: 20000"),
  ])
  func `the file gets a number in the unit of the key`(command: String, line: String) throws {
    let bench = try CommandBench()
    let result = try run(command, on: bench)
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text().contains("\(line)\n"))
  }

  @Test(arguments: [
    "totem.token 1.5ms", "totem.token 4294968s", "totem.token 1.2.3s", "totem.token s",
    "totem.token 5h", "totem.knet_pmtud_interval 500ms", "totem.window_size 10s",
  ])
  func `what the key can't hold is refused`(assignment: String) throws {
    let bench = try CommandBench()
    #expect(try run("set \(assignment)", on: bench).status == 1)
    #expect(try bench.text() == CommandBench.content)
  }

  @Test(arguments: ["totem.token 1", "totem.token=10", "totem.join=60 totem.token=99"])
  func `a token that must be meant as seconds is refused`(assignment: String) throws {
    let bench = try CommandBench()
    let result = try run("set \(assignment)", on: bench)
    #expect(
      result.status == 1 && result.errors.contains(/for \d+ seconds? use \d+000/), "\(result)")
    #expect(try bench.text() == CommandBench.content)
  }

  @Test(arguments: ["totem.token 100", "totem.join 60"])
  func `other short times are left to the rules`(assignment: String) throws {
    #expect(try !run("set \(assignment)", on: CommandBench()).errors.contains("seconds use"))
  }

  @Test(arguments: [("90", 90), ("90s", 90), ("5m", 300), ("5min", 300), ("1.5m", 90)])
  func `--confirm-within takes the same units as --timeout`(text: String, count: Int) throws {
    #expect(try ChangeOptions.parse(["--confirm-within", text]).confirmWithin == count)
    #expect(try TimeoutOptions.parse(["--timeout", text]).timeout?.count == count)
  }

  @Test(arguments: ["4s", "61m", "5500ms", "1h", "m"])
  func `--confirm-within takes whole seconds from 5s to 60m`(text: String) {
    #expect(throws: (any Error).self) { try ChangeOptions.parse(["--confirm-within", text]) }
  }

  private func run(_ command: String, on bench: CommandBench) throws -> CommandResult {
    let words = command.split(separator: " ").map(String.init)
    return try CommandProcess.run(
      try bench.words(words + ["--yes"]), environment: bench.environment)
  }
}
