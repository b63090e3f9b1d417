import TestSupport
import Testing

/// The options for scripts that run the same command again and again.
struct RepeatedCommandTests {
  private let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func run(_ line: String) throws -> CommandResult {
    let words = line.split(separator: " ").map(String.init) + ["--yes"]
    return try CommandProcess.run(try bench.words(words), environment: bench.environment)
  }

  @Test func `with --if-needed only the first run makes a change`() throws {
    #expect(try run("qdevice add 10.0.0.254 --algorithm ffsplit").status == 0)
    for line in [
      "qdevice remove", "link add 1 --network 10.1.0.0/24 --priority 5", "link remove 1",
      "node add tres --addr 10.0.0.3", "node remove tres",
    ] {
      let before = try bench.text()
      #expect(try run("\(line) --if-needed").status == 0, "\(line)")
      #expect(try bench.text() != before, "\(line)")
      let made = try bench.identity()
      let second = try run("\(line) --if-needed")
      #expect(second.status == 0 && second.output.hasPrefix("nothing to do"), "\(second)")
      #expect(second.errors == "", "\(line)")
      #expect(try run(line).status == 1, "\(line)")
      #expect(try bench.identity() == made, "\(line)")
    }
  }

  @Test(arguments: [
    "link add 0 --network 10.1.0.0/24", "link add 0 --network 10.0.0.0/24 --port 6000",
    "node add dos --addr 10.0.0.9", "node add dos --addr 10.0.0.2 --nodeid 5",
    "node add dos --addr 10.0.0.2 --votes 2",
  ]) func `a link or node with other values is still refused`(_ line: String) throws {
    #expect(try run("\(line) --if-needed").status == 1)
    #expect(try bench.text() == CommandBench.content)
  }

  @Test func `of several nodes those that are there are removed`() throws {
    #expect(try run("node add tres --addr 10.0.0.3").status == 0)
    #expect(try run("node remove tres cuatro --if-needed").status == 0)
    #expect(try !bench.text().contains("tres") && bench.text().contains("two_node: 1"))
  }

  @Test func `booleans get the words of their keys`() throws {
    let result = try run(
      "set --booleans logging.debug=false logging.to_syslog=true quorum.two_node=true --format json"
    )
    #expect(result.status == 0 && result.output.contains(/"\+ \d+: +debug: off"/), "\(result)")
    for line in ["debug: off\n", "to_syslog: yes\n", "two_node: 1\n"] {
      #expect(try bench.text().contains(line))
    }
    #expect(try run("set --booleans totem.cluster_name=false").errors.contains("quote strings"))
  }
}
