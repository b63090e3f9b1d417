import CorosyncConf
import TestSupport
import Testing

struct AddDeviceTests {
  @Test func theSectionIsInTheStyleOfTheFile() throws {
    let before = "quorum {\n\tprovider:  corosync_votequorum\n\ttwo_node: 1\n}\n"
    let file = DeviceFile.text().replacing(
      "quorum {\n  provider: corosync_votequorum\n}\n", with: before)
    var settings = DeviceSettings()
    settings.encryption = .off
    settings.timeout = Milliseconds(rawValue: 5000)
    settings.heuristics.commands = [DeviceHeuristics.Command("ping", "/bin/ping -c 1 10.0.0.254")]
    let operation = AddDevice(host: "q.example.org", algorithm: .ffsplit, settings)
    // The first section of the file is indented by two spaces.
    let after = """
      quorum {
      \tprovider:  corosync_votequorum
      \tdevice {
      \t  model: net
      \t  votes: 1
      \t  timeout: 5000
      \t  net {
      \t    host: q.example.org
      \t    algorithm: ffsplit
      \t    tls: off
      \t  }
      \t  heuristics {
      \t    mode: sync
      \t    exec_ping: /bin/ping -c 1 10.0.0.254
      \t  }
      \t}
      }

      """
    #expect(try operation.applied(to: file) == file.replacing(before, with: after))
  }

  @Test(arguments: [2, 3, 4, 5])
  func splitHasOneVoteAndLastManNone(nodes: Int) throws {
    let file = DeviceFile.text(nodes: nodes)
    let split = try AddDevice(host: "q", algorithm: .ffsplit).applied(to: file)
    #expect(DeviceFile.quorum(of: split).contains("    votes: 1"))
    let last = try AddDevice(host: "q", algorithm: .lms).applied(to: file)
    #expect(!last.contains("votes: "))
  }

  @Test func unevenNodesNeedTheVotesOfTheLastManWritten() throws {
    let file = DeviceFile.text(nodes: 3, votes: [1: 3])
    let after = try AddDevice(host: "q", algorithm: .lms).applied(to: file)
    #expect(DeviceFile.quorum(of: after).contains("    votes: 4"))
    var settings = DeviceSettings()
    settings.votes = 7
    let asked = try AddDevice(host: "q", algorithm: .lms, settings).applied(to: file)
    #expect(DeviceFile.quorum(of: asked).contains("    votes: 7"))
  }

  @Test func twoNodeGoesAndItsOffValueStays() throws {
    let on = DeviceFile.text(quorum: ["two_node: 1"])
    #expect(!(try AddDevice(host: "q", algorithm: .ffsplit).applied(to: on)).contains("two_node"))
    let off = DeviceFile.text(quorum: ["two_node: 0"])
    #expect(
      try AddDevice(host: "q", algorithm: .ffsplit).applied(to: off).contains("two_node: 0"))
  }

  struct Refusal: Sendable, CustomTestStringConvertible {
    let file: String
    var host = "q.example.org"
    var algorithm = DeviceAlgorithm.ffsplit
    var settings = DeviceSettings()
    let reason: String

    var testDescription: String { reason }

    init(
      _ reason: String, _ file: String = DeviceFile.text(), host: String = "q.example.org",
      _ algorithm: DeviceAlgorithm = .ffsplit, _ change: (inout DeviceSettings) -> Void = { _ in }
    ) {
      self.reason = reason
      self.file = file
      self.host = host
      self.algorithm = algorithm
      change(&settings)
    }
  }

  static let refusals: [Refusal] = [
    Refusal("already configured, with host \"q.example.org\"; change it", DeviceFile.withDevice()),
    Refusal(
      "has no \"model\", so corosync ignores it",
      DeviceFile.text(quorum: ["device {", "  votes: 1", "}"])),
    Refusal(
      "quorum.provider is not set; set it",
      DeviceFile.text().replacing("  provider: corosync_votequorum\n", with: "")),
    Refusal(
      "quorum.provider is \"corosync_ykd\"; set it",
      DeviceFile.text().replacing("corosync_votequorum", with: "corosync_ykd")),
    Refusal("needs a nodelist", DeviceFile.text(nodes: 0)),
    Refusal("requires totem.cluster_name", DeviceFile.text(cluster: "")),
    Refusal("is empty; specify its IP address", host: ""),
    Refusal("would have 0 votes", DeviceFile.text(nodes: 3), .lms) { $0.votes = 0 },
    Refusal("would have 0 votes", DeviceFile.text(nodes: 1), .lms),
    Refusal("would have 0 votes", DeviceFile.text(votes: [1: 0, 2: 0]), .lms),
    Refusal("would have 0 votes", DeviceFile.text(votes: [1: 1, 2: 0]), .lms),
    Refusal("port \"0\" is out of range; corosync-qdevice accepts 1 to 65535") { $0.port = 0 },
    Refusal("timeout \"0\" is out of range; corosync-qdevice accepts 1 or more") {
      $0.timeout = Milliseconds(rawValue: 0)
    },
    Refusal(
      "connect_timeout \"999\" is out of range; corosync-qdevice accepts 1000 to 120000 ms"
    ) { $0.connectTimeout = Milliseconds(rawValue: 999) },
    Refusal(
      "command \"a.b\" would not work as intended: its name must not be empty or contain a dot"
    ) { $0.heuristics.commands = [DeviceHeuristics.Command("a.b", "/bin/true")] },
    Refusal(
      "command \"a\" would not work as intended: it does not start with the path of a program"
    ) { $0.heuristics.commands = [DeviceHeuristics.Command("a", "ping x")] },
    Refusal("command \"a\" would not work as intended: it is given twice") {
      $0.heuristics.commands = ["/bin/true", "/bin/ls"].map { DeviceHeuristics.Command("a", $0) }
    },
    Refusal("33 commands exceed the limit of 32") {
      $0.heuristics.commands = (1...33).map { DeviceHeuristics.Command("c\($0)", "/bin/true") }
    },
  ]

  @Test(arguments: refusals)
  func whatCanNotWorkIsRefused(_ refusal: Refusal) throws {
    let operation = AddDevice(host: refusal.host, algorithm: refusal.algorithm, refusal.settings)
    try RefusalCase(refusal.reason, operation, refusal.file, refusal.reason).expectRefusal()
  }

  @Test(arguments: [
    (DeviceAlgorithm.ffsplit, 2, 2, 3), (.ffsplit, 2, 3, 3), (.lms, 3, 3, 5), (.lms, 4, 4, 7),
  ])
  func writtenExpectedVotesCountTheDevice(
    _ algorithm: DeviceAlgorithm, _ nodes: Int, _ before: Int, _ after: Int
  ) throws {
    let file = DeviceFile.text(nodes: nodes, quorum: ["expected_votes: \(before)"])
    let with = try AddDevice(host: "q", algorithm: algorithm).applied(to: file)
    #expect(with.contains("  expected_votes: \(after)\n"))
    #expect(RuleSet.quorumOnly.check(Configuration(Document(Array(with.utf8)))).isEmpty)
    let without = try RemoveDevice().applied(to: with)
    #expect(without.contains("  expected_votes: \(nodes)\n"))
    var settings = DeviceSettings()
    settings.algorithm = .ffsplit
    let changed = try SetDevice(settings).applied(to: with)
    #expect(changed.contains("  expected_votes: \(nodes + 1)\n"))
  }

  /// Settings that exclude a device, and the rule that reports them in a file with one.
  @Test(
    arguments: [
      (["auto_tie_breaker: 1"], [:], "incompatible-with-device"),
      (["last_man_standing: 1"], [:], "incompatible-with-device"),
      (["allow_downscale: 1"], [:], "incompatible-with-device"),
      ([], [2: 2], "device-votes-and-algorithm"),
    ] as [([String], [Int: Int], RuleID)])
  func whatDoesNotGoWithItTheRulesTell(
    _ quorum: [String], _ votes: [Int: Int], _ rule: RuleID
  ) throws {
    let file = DeviceFile.text(quorum: quorum, votes: votes)
    #expect(try findings(with: DeviceSettings(), in: file) == [rule])
  }

  @Test func settingsThatDoNotFitTheRulesTell() throws {
    var settings = DeviceSettings()
    settings.votes = 2
    #expect(try findings(with: settings, in: DeviceFile.text()) == ["device-votes-and-algorithm"])
    settings = DeviceSettings()
    settings.tieBreaker = .node(NodeID(rawValue: 3))
    #expect(try findings(with: settings, in: DeviceFile.text()) == ["tie-breaker-node"])
  }

  private func findings(with settings: DeviceSettings, in file: String) throws -> [RuleID] {
    let text = try AddDevice(host: "q", algorithm: .ffsplit, settings).applied(to: file)
    return RuleSet.quorumOnly.check(Configuration(Document(Array(text.utf8)))).map(\.rule)
  }

  @Test(arguments: ["a {", " q", "a\nb", "a b", "10.0.0.300", "q..example", "-q", "q%eth0", "."])
  func aHostThatIsNoneIsRefused(_ host: String) throws {
    let operation = AddDevice(host: host, algorithm: .ffsplit)
    try RefusalCase(host, operation, DeviceFile.text(), "neither an IP address nor a host name")
      .expectRefusal()
  }

  @Test(arguments: ["Q.Example.org", "q.example.org.", "q_1", "10.0.0.9", "fd00::9", "fe80::9%e0"])
  func otherHostsAreWrittenAsTheyAreGiven(_ host: String) throws {
    let after = try AddDevice(host: host, algorithm: .ffsplit).applied(to: DeviceFile.text())
    #expect(DeviceFile.quorum(of: after).contains("      host: \(host)"))
  }
}

/// Files for the tests of the device's operations.
enum DeviceFile {
  /// A file of some nodes with one vote each.
  static func text(
    nodes: Int = 2, quorum: [String] = [], votes: [Int: Int] = [:], cluster: String = "demo"
  ) -> String {
    let totem = ["totem {", "  version: 2", "  cluster_name: \(cluster)", "}"]
    let section =
      ["quorum {", "  provider: corosync_votequorum"] + quorum.map { "  \($0)" } + ["}"]
    let list =
      ["nodelist {"]
      + (1...max(nodes, 1)).flatMap { number -> [String] in
        if nodes == 0 { return [] }
        return ["  node {", "    name: n\(number)", "    nodeid: \(number)"]
          + (votes[number].map { ["    quorum_votes: \($0)"] } ?? [])
          + ["    ring0_addr: 10.0.0.\(number)", "  }"]
      } + ["}"]
    return (totem + section + list).joined(separator: "\n") + "\n"
  }

  /// The section `quorum` of a file.
  static func quorum(of text: String) -> [String] {
    let lines = text.split(separator: "\n").map(String.init)
    guard let start = lines.firstIndex(of: "quorum {") else { return [] }
    return Array(lines[(start + 1)...].prefix { $0 != "}" })
  }

  /// A file with a device.
  static func withDevice(
    nodes: Int = 2, algorithm: String = "ffsplit", votes: Int? = 1, more: [String] = []
  ) -> String {
    text(
      nodes: nodes,
      quorum: ["device {", "  model: net"] + (votes.map { ["  votes: \($0)"] } ?? [])
        + ["  net {", "    host: q.example.org", "    algorithm: \(algorithm)", "  }"] + more + [
          "}"
        ])
  }
}
