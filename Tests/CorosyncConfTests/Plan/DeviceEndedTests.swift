import CorosyncConf
import Testing

/// Values of heuristics that end corosync-qdevice at a reload.
struct DeviceEndedTests {
  private static func file(_ lines: [String], model: String = "net") -> PlanFile {
    PlanFile().with {
      $0.rest =
        "quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: \(model)\n"
        + "net {\nhost: q\n}\nheuristics {\n\(lines.joined(separator: "\n"))\n}\n}\n}"
    }
  }

  private static func messages(from old: PlanFile, to new: PlanFile) -> [String] {
    Plan(from: old.configuration, to: new.configuration).hazards
      .filter { $0.id == "device-ended" && $0.kind == .accepted }.map(\.message)
  }

  @Test(arguments: [
    ("mode", "always"), ("timeout", "999"), ("sync_timeout", "120001"), ("interval", "x"),
  ]) func aValueThatIsRefusedIsFound(_ key: String, _ value: String) {
    let found = Self.messages(from: Self.file([]), to: Self.file(["\(key): \(value)"]))
    #expect(
      found == [
        "corosync-qdevice refuses \"\(value)\" for quorum.device.heuristics.\(key), so it exits on "
          + "all nodes at the reload and its votes are lost"
      ])
  }

  @Test(arguments: [
    // Valid values.
    (["mode: off"], ["mode: SYNC", "timeout: 1000", "interval: 3600000"], "net"),
    // With the old value corosync-qdevice did not start.
    (["mode: always"], ["mode: always", "exec_a: /bin/true"], "net"), (["mode: always"], [], "net"),
    ([], ["mode: always"], "disk"),
  ]) func otherChangesAreNot(_ old: [String], _ new: [String], _ model: String) {
    #expect(
      Self.messages(from: Self.file(old, model: model), to: Self.file(new, model: model)).isEmpty)
  }
}

/// Votes that end a running corosync-qdevice with the algorithm ffsplit.
struct DeviceEndedByVotesTests {
  struct Case: Sendable {
    var nodes = 4
    var model = "net"
    var device: [String] = ["votes: 1"]
    var algorithm: String? = "ffsplit"
    var nodeVotes: [Int: Int] = [:]
    var quorum: [String] = []

    var file: PlanFile {
      PlanFile().with {
        $0.nodes = (1...nodes).map { number in
          "name: n\(number)\nnodeid: \(number)\nring0_addr: 10.0.0.\(number)"
            + (nodeVotes[number].map { "\nquorum_votes: \($0)" } ?? "")
        }
        let net = (["host: q"] + (algorithm.map { ["algorithm: \($0)"] } ?? [])).lines
        $0.rest =
          (["quorum {", "provider: corosync_votequorum"] + quorum
          + (["device {", "model: \(model)"] + device + ["net {", net, "}", "}", "}"])).lines
      }
    }
  }

  private static let withoutDevice = Case().file.with {
    $0.rest = "quorum {\nprovider: corosync_votequorum\n}"
  }

  private static func found(_ old: PlanFile, _ new: PlanFile) -> [Hazard] {
    Plan(from: old.configuration, to: new.configuration).hazards
      .filter { $0.id == "device-ended" && $0.kind == .accepted }
  }

  private static func message(_ whose: String, _ votes: Int) -> String {
    "corosync-qdevice exits on all nodes at the reload, and its votes are lost: with ffsplit, "
      + "\(whose) must have 1 vote, not \(votes)"
  }

  @Test(arguments: [
    (Case(), Case(device: [], algorithm: "lms"), ["the device": 3]),
    (Case(), Case(device: ["votes: 3"], algorithm: "lms"), ["the device": 3]),
    (Case(), Case(device: ["votes: 2"]), ["the device": 2]),
    (Case(), Case(device: ["votes: 0"]), ["the device": 0]),
    (Case(), Case(device: []), ["the device": 3]),
    (Case(algorithm: nil), Case(device: [], algorithm: nil), ["the device": 3]),
    // Without written votes the device gets a second vote with the third node.
    (Case(nodes: 2, device: []), Case(nodes: 3, device: []), ["the device": 2]),
    (Case(), Case(nodeVotes: [1: 2]), ["node 'n1'": 2]),
    (Case(), Case(algorithm: "lms", nodeVotes: [2: 0, 3: 5]), ["node 'n2'": 0, "node 'n3'": 5]),
    (Case(), Case(device: ["votes: 2"], nodeVotes: [1: 2]), ["the device": 2, "node 'n1'": 2]),
  ]) func otherVotesThanOneAreFound(_ old: Case, _ new: Case, _ votes: [String: Int]) {
    #expect(
      Set(Self.found(old.file, new.file).map(\.message))
        == Set(votes.map { Self.message($0.key, $0.value) }))
  }

  @Test(arguments: [
    (Case(), Case(nodeVotes: [1: 1])), (Case(), Case(algorithm: "lms")),
    // With two nodes lms also gives the device one vote.
    (Case(nodes: 2), Case(nodes: 2, device: [], algorithm: "lms")),
    (Case(nodes: 2), Case(nodes: 2, device: [])), (Case(), Case(nodes: 6)),
    // A running lms accepts any votes.
    (Case(device: [], algorithm: "lms"), Case()),
    (Case(device: [], algorithm: "lms"), Case(device: ["votes: 2"], nodeVotes: [1: 3])),
    // With the old votes corosync-qdevice did not start, or had already ended.
    (Case(device: ["votes: 2"]), Case(device: ["votes: 3"])), (Case(device: []), Case()),
    (Case(nodeVotes: [1: 2]), Case(device: ["votes: 2"], nodeVotes: [1: 2])),
    // Nothing is known about other models and algorithms.
    (Case(model: "disk"), Case(model: "disk", device: ["votes: 2"])),
    (Case(algorithm: "test"), Case(device: ["votes: 2"], algorithm: "test")),
    // The daemon refuses to compute the votes, and keeps the old ones.
    (Case(), Case(device: [], quorum: ["expected_votes: 5"])),
  ]) func otherChangesAreNot(_ old: Case, _ new: Case) {
    #expect(Self.found(old.file, new.file).isEmpty)
  }

  @Test func theDeviceComesAndGoes() {
    #expect(Self.found(Case().file, Self.withoutDevice).isEmpty)
    #expect(Self.found(Self.withoutDevice, Case(device: [], algorithm: "lms").file).isEmpty)
    #expect(Self.found(Case().file, Case(model: "disk", device: []).file).isEmpty)
  }

  @Test func theAdviceFitsTheChange() throws {
    let algorithm = Self.found(Case().file, Case(device: [], algorithm: "lms").file)
    #expect(
      algorithm.map(\.advice) == [
        "run \"corosync-edit qdevice remove --with-service\", then "
          + "\"corosync-edit qdevice setup q --algorithm lms\""
      ])
    let votes = try #require(Self.found(Case().file, Case(device: ["votes: 2"]).file).first)
    #expect(votes.advice.hasPrefix("keep 1 vote for the device and every node; or run"))
  }

  @Test(arguments: [
    (Case(device: ["votes: 3"], algorithm: "lms"), "3"),
    (Case(device: [], algorithm: "lms"), "lms"), (Case(device: []), "net"),
    (Case(nodeVotes: [4: 7]), "7"),
  ]) func thePlaceIsThatOfTheCause(_ new: Case, _ text: String) {
    let document = new.file.configuration.document
    let found = Self.found(Case().file, new.file)
    #expect(found.map { $0.range.map { document.text($0) } } == [text])
  }
}

extension [String] { fileprivate var lines: String { joined(separator: "\n") } }

/// The notice about added and removed nodes in a cluster with a quorum device.
struct DeviceNodesTests {
  private static func file(_ ids: [Int], model: String? = "net") -> PlanFile {
    PlanFile().with {
      $0.nodes = ids.map { "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)" }
      let device = model.map { "device {\nmodel: \($0)\nnet {\nhost: q\n}\n}" } ?? ""
      $0.rest = "quorum {\nprovider: corosync_votequorum\n\(device)\n}"
    }
  }

  private static func messages(from old: PlanFile, to new: PlanFile) -> [String] {
    Plan(from: old.configuration, to: new.configuration).hazards
      .filter { $0.id == "device-nodes-changed" && $0.kind == .notice }.map(\.message)
  }

  @Test func eachNodeThatComesOrGoesIsNamed() {
    #expect(
      Self.messages(from: Self.file([1, 2]), to: Self.file([1, 2, 3])) == [
        "'n3' has no vote from the quorum device until corosync-qdevice has certificates and is running there"
      ])
    #expect(
      Self.messages(from: Self.file([1, 2, 3, 4]), to: Self.file([1, 2])) == [
        "stop and disable corosync-qdevice on 'n3' and 'n4'"
      ])
  }

  private static let otherChanges: [([Int], String?, [Int], String?)] = [
    ([1, 2], "net", [1, 2], "net"), ([1, 2], nil, [1, 2, 3], nil),
    ([1, 2], "net", [1, 2, 3], nil), ([1, 2], nil, [1, 2, 3], "net"),
    ([1, 2], "disk", [1, 2, 3], "disk"),
  ]

  @Test(arguments: otherChanges) func otherChangesHaveNone(
    _ old: [Int], _ oldModel: String?, _ new: [Int], _ newModel: String?
  ) {
    #expect(
      Self.messages(from: Self.file(old, model: oldModel), to: Self.file(new, model: newModel))
        .isEmpty)
  }
}
