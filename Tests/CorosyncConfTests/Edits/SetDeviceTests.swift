import CorosyncConf
import TestSupport
import Testing

struct SetDeviceTests {
  private func set(
    _ file: String, _ change: (inout DeviceSettings) -> Void
  ) throws -> [String] {
    var settings = DeviceSettings()
    change(&settings)
    return DeviceFile.quorum(of: try SetDevice(settings).applied(to: file))
  }

  @Test func eachSettingGoesWhereItBelongs() throws {
    let quorum = try set(DeviceFile.withDevice()) {
      $0.host = "other"
      $0.port = 5404
      $0.tieBreaker = .node(NodeID(rawValue: 2))
      $0.syncTimeout = Milliseconds(rawValue: 20_000)
      $0.keepsActivePartition = false
      $0.heuristics.mode = .on
    }
    #expect(
      quorum == [
        "  provider: corosync_votequorum", "  device {", "    model: net", "    votes: 1",
        "    sync_timeout: 20000", "    net {", "      host: other", "      algorithm: ffsplit",
        "      port: 5404", "      tie_breaker: 2",
        "      keep_active_partition_tie_breaker: off", "    }", "    heuristics {",
        "      mode: on", "    }", "  }",
      ])
  }

  @Test func theVotesFollowTheAlgorithm() throws {
    let last = try set(DeviceFile.withDevice(nodes: 4)) { $0.algorithm = .lms }
    #expect(!last.contains { $0.contains("votes:") })
    let split = try set(DeviceFile.withDevice(nodes: 4, algorithm: "lms", votes: nil)) {
      $0.algorithm = .ffsplit
    }
    #expect(split.contains("    votes: 1"))
  }

  @Test func otherSettingsLeaveTheVotesAlone() throws {
    let quorum = try set(DeviceFile.withDevice(nodes: 4, algorithm: "lms", votes: 9)) {
      $0.port = 5404
    }
    #expect(quorum.contains("    votes: 9"))
  }

  @Test func aCommandReplacesTheOneOfItsName() throws {
    let more = ["  heuristics {", "    mode: sync", "    exec_a: /bin/false", "  }"]
    let quorum = try set(DeviceFile.withDevice(more: more)) {
      $0.heuristics.commands = [
        DeviceHeuristics.Command("a", "/bin/true"), DeviceHeuristics.Command("b", "/bin/ls"),
      ]
    }
    #expect(
      quorum.filter { $0.contains("exec_") } == [
        "      exec_a: /bin/true", "      exec_b: /bin/ls",
      ])
    #expect(quorum.contains("      mode: sync"))
  }

  /// Without a mode corosync-qdevice would run none of the commands.
  @Test(
    arguments: [
      ([], nil, ["mode: sync"]), ([], .on, ["mode: on"]), (["  mode: off"], nil, ["mode: off"]),
      (["  mode: off"], .on, ["mode: on"]), (["  interval: 9000"], nil, ["mode: sync"]),
    ] as [([String], DeviceHeuristics.Mode?, [String])])
  func commandsComeWithAMode(
    _ section: [String], _ asked: DeviceHeuristics.Mode?, _ expected: [String]
  ) throws {
    let more = section.isEmpty ? [] : ["  heuristics {"] + section.map { "  \($0)" } + ["  }"]
    let quorum = try set(DeviceFile.withDevice(more: more)) {
      $0.heuristics.mode = asked
      $0.heuristics.commands = [DeviceHeuristics.Command("a", "/bin/true")]
    }
    let modes = quorum.map { $0.drop { $0 == " " } }.filter { $0.hasPrefix("mode:") }
    #expect(modes.map(String.init) == expected)
  }

  @Test(arguments: [
    (DeviceFile.text(), "there is no quorum device"),
    (DeviceFile.text(quorum: ["device {", "}"]), "has no \"model\""),
    (DeviceFile.withDevice().replacing("model: net", with: "model: disk"), "has model \"disk\""),
  ])
  func whatCanNotWorkIsRefused(file: String, reason: String) throws {
    var settings = DeviceSettings()
    settings.tieBreaker = .node(NodeID(rawValue: 2))
    try RefusalCase(reason, SetDevice(settings), file, reason).expectRefusal()
  }
}

struct RemoveDeviceTests {
  @Test(arguments: [DeviceAlgorithm.ffsplit, .lms], [2, 3, 4])
  func removingWhatWasAddedGivesTheFileBack(algorithm: DeviceAlgorithm, nodes: Int) throws {
    let file = DeviceFile.text(nodes: nodes, quorum: nodes == 2 ? ["two_node: 1"] : [])
    let added = try AddDevice(host: "q", algorithm: algorithm).applied(to: file)
    #expect(added != file)
    #expect(try RemoveDevice().applied(to: added) == file)
  }

  @Test func twoNodeComesBackWhereItIsWanted() throws {
    let file = DeviceFile.text(quorum: ["two_node: 1"])
    let added = try AddDevice(host: "q", algorithm: .ffsplit).applied(to: file)
    #expect(try RemoveDevice(restoringTwoNode: true).applied(to: added) == file)
  }

  @Test func everySectionOfTheDeviceGoes() throws {
    let file = DeviceFile.withDevice() + "quorum {\n  device {\n    votes: 3\n  }\n}\n"
    let after = try RemoveDevice().applied(to: file)
    #expect(!after.contains("device"))
    #expect(!after.contains("votes: "))
  }

  @Test func aSectionThatCorosyncIgnoresCanGoToo() throws {
    let file = DeviceFile.text(quorum: ["device {", "  votes: 1", "}"])
    #expect(try RemoveDevice().applied(to: file) == DeviceFile.text(quorum: ["two_node: 1"]))
  }

  /// Each node would have quorum alone after a start.
  @Test func twoNodeStaysOffWithoutWaitForAll() throws {
    let file = DeviceFile.text(quorum: ["wait_for_all: 0"])
    let added = try AddDevice(host: "q", algorithm: .ffsplit).applied(to: file)
    #expect(try RemoveDevice().applied(to: added) == file)
  }

  @Test func twoNodeStaysOffInAFileThatProxmoxWrote() throws {
    let nodes = (1...3).map { "node {\nname: p\($0)\nnodeid: \($0)\nquorum_votes: 1\n}\n" }
    let file =
      "nodelist {\n\(nodes.joined())}\nquorum {\nprovider: corosync_votequorum\n}\n"
      + "totem {\ncluster_name: pve\n}\n"
    let two = try RemoveNode(3).applied(to: file)
    let added = try AddDevice(host: "q", algorithm: .ffsplit).applied(to: two)
    #expect(!two.contains("two_node"))
    #expect(try RemoveDevice().applied(to: added) == two)
  }

  @Test func whatCanNotWorkIsRefused() throws {
    try RefusalCase("none", RemoveDevice(), DeviceFile.text(), "there is no quorum device")
      .expectRefusal()
  }
}

/// The votes of the device after nodes were added or removed.
struct DeviceVotesTests {
  private func adding(to file: String) throws -> [String] {
    let operation = AddNode(
      name: "n9", id: NodeID(rawValue: 9), addresses: [.lowest: "10.0.0.9"], votes: 2)
    return DeviceFile.quorum(of: try operation.applied(to: file))
  }

  private func removing(from file: String) throws -> [String] {
    DeviceFile.quorum(of: try RemoveNode(NodeID(rawValue: 3)).applied(to: file))
  }

  @Test func thoseOfTheLastManFollow() throws {
    let file = DeviceFile.withDevice(nodes: 3, algorithm: "lms", votes: 2)
    #expect(try adding(to: file).contains("    votes: 4"))
    #expect(try removing(from: file).contains("    votes: 1"))
  }

  @Test func expectedVotesCountBoth() throws {
    let file = DeviceFile.withDevice(nodes: 3, algorithm: "lms", votes: 2)
      .replacing("  device {", with: "  expected_votes: 5\n  device {")
    #expect(try adding(to: file).contains("  expected_votes: 9"))
    #expect(try removing(from: file).contains("  expected_votes: 3"))
  }

  @Test(arguments: [("ffsplit", 1), ("lms", 7), ("lms", nil)] as [(String, Int?)])
  func othersStay(_ algorithm: String, _ votes: Int?) throws {
    let file = DeviceFile.withDevice(nodes: 3, algorithm: algorithm, votes: votes)
    #expect(try adding(to: file) == DeviceFile.quorum(of: file))
    #expect(try removing(from: file) == DeviceFile.quorum(of: file))
  }
}
