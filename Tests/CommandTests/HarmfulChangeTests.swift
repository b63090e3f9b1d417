import CorosyncConf
import TestSupport
import Testing

/// A harmful setting gets the same answer on every route, and its `--force` can be undone.
@Suite struct HarmfulChangeTests {
  struct Setting: CustomTestStringConvertible {
    let id: String
    let assignment: String
    var file = ExampleBuilder().text
    var options: [String] = []

    var testDescription: String { assignment }
  }

  private static let pair = ExampleBuilder.with { $0.nodes.removeLast() }
  private static let withDevice = ExampleBuilder.with { $0.addDevice("lms") }
  private static let twoLinks = ExampleBuilder.with { file in
    file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
    file.interfaces = [["linknumber: 0", "knet_ping_interval: 1000", "knet_ping_timeout: 2000"]]
  }

  private static let settings = [
    Setting(
      id: "value-ignored", assignment: "totem.secauth=yes",
      file: ExampleBuilder.with { $0.removeCrypto() }),
    Setting(id: "token-low", assignment: "totem.token=30"),
    Setting(id: "consensus-too-short", assignment: "totem.consensus=900"),
    Setting(id: "key-not-read", assignment: "totem.threads_new=1"),
    Setting(id: "no-node-can-fail", assignment: "quorum.expected_votes=4"),
    Setting(id: "no-node-can-fail", assignment: "nodelist.node[name=tres].quorum_votes=0"),
    Setting(
      id: "slow-failover", assignment: "totem.interface.knet_ping_timeout=10000", file: twoLinks),
    Setting(
      id: "device-value-refused", assignment: "quorum.device.net.algorithm=fsplit",
      file: withDevice),
    Setting(
      id: "device-host-in-cluster", assignment: "quorum.device.net.host=dos", file: withDevice),
    Setting(
      id: "two-node-on-proxmox", assignment: "quorum.two_node=1",
      file: ExampleBuilder.with { file in
        file.nodes.removeLast()
        file.interfaces = [["linknumber: 0"]]
      }, options: ["--for", "proxmox"]),
  ]

  private func expectRefusal(_ result: CommandResult, as id: String) throws {
    #expect(result.status == 1, "\(result)")
    let errors = result.errors.matches(of: /error: .* \[([a-z-]+)\]/).map { String($0.1) }
    #expect(errors == [id], "\(result)")
    let hint = try #require(result.errors.firstRange(of: "hint: "), "\(result)")
    let force = try #require(result.errors.firstRange(of: "--force \(id)"), "\(result)")
    #expect(hint.lowerBound < force.lowerBound, "\(result)")
  }

  @Test(arguments: TestRun.inputs(settings, every: 2))
  func `set, apply and lint --base agree, and a forced change can be undone`(_ setting: Setting)
    throws
  {
    let bench = try CommandBench(setting.file)
    func run(all words: [String]) throws -> CommandResult {
      try bench.runBare(
        arguments: words + setting.options + ["--file", bench.live, "--state-dir", bench.state])
    }
    func run(_ words: String...) throws -> CommandResult { try run(all: words) }
    try expectRefusal(run("set", setting.assignment, "--yes"), as: setting.id)

    let new = bench.folder["new.conf"]
    #expect(try run("set", setting.assignment, "--force", setting.id, "--output", new).status == 0)
    try expectRefusal(run("apply", new, "--yes"), as: setting.id)
    let lint = try bench.runBare(
      arguments: ["lint", "--base", bench.live, new, "--fail-on", "error"] + setting.options)
    #expect(lint.status == 1 && lint.output.contains("[\(setting.id)]"), "\(lint)")
    #expect(try bench.text() == setting.file)

    // The faulty file can be changed, and each of these steps can be undone.
    // Only a restore after which the cluster survives less needs the override again.
    let weakens = ["no-node-can-fail", "two-node-on-proxmox"].contains(setting.id)
    let redo = ["restore", "last", "--only-this", "--yes"]
    var steps = [
      try run("apply", new, "--force", setting.id, "--yes"), try run("restore", "last", "--yes"),
    ]
    if weakens { try expectRefusal(run(all: redo), as: setting.id) }
    steps += [
      try run(all: redo + (weakens ? ["--force", setting.id] : [])),
      try run("set", "logging.debug=on", "--yes"),
    ]
    #expect(steps.allSatisfy { $0.status == 0 }, "\(steps)")
  }

  @Test(arguments: [
    ("duplicate-key", "totem {\n  cluster_name: other\n}\n"),
    ("interface-repeated", "totem {\n  interface {\n    knet_link_priority: 20\n  }\n}\n"),
    ("dotted-key", "totem.token: 5000\n"),
  ])
  func `a line that corosync misreads is refused`(id: String, lines: String) throws {
    let bench = try CommandBench(Self.twoLinks)
    let new = try bench.folder.write("new.conf", Self.twoLinks + lines)
    try expectRefusal(bench.run("apply", new, "--yes"), as: id)
  }

  @Test func `the commands for the device refuse a host in the cluster in the same way`() throws {
    let bench = try CommandBench(Self.pair)
    let add = ["qdevice", "add", "10.0.0.2", "--algorithm", "ffsplit", "--yes"]
    try expectRefusal(CommandProcess.run(bench.words(add)), as: "device-host-in-cluster")
  }

  @Test func `a host name that resolves to a node is refused without a cluster too`() throws {
    let bench = try CommandBench(Self.pair.replacing("10.0.0.2", with: "127.0.0.1"))
    let result = try bench.run("qdevice", "add", "localhost", "--algorithm", "ffsplit", "--yes")
    try expectRefusal(result, as: "device-host-in-cluster")
  }

  @Test func `explain says which warnings refuse a change`() throws {
    let bench = try CommandBench()
    #expect(try bench.runBare("explain", "token-low").output.contains("--force"))
    #expect(try !bench.runBare("explain", "hash-weak").output.contains("--force"))
  }
}
