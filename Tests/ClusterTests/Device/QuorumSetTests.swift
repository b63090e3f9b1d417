import CorosyncConf
import Glibc
import TestSupport
import Testing

extension DeviceTests {
  /// Files that `quorum set` writes without `--force`, tried in a real cluster.
  ///
  /// Its parts are never quorate at the same time, and it is never left without quorum. Each run
  /// tries a few random calls, or all of them with `COROSYNC_EDIT_ALL_CALLS`. One lab serves them
  /// all.
  struct QuorumSetTests {
    @Test func nothingIsWrittenThatLetsTwoPartsAct() throws {
      var random = SplitMix64(seed: SplitMix64.seed(default: 5))
      let all = getenv("COROSYNC_EDIT_ALL_CALLS") != nil
      let calls = all ? QuorumCall.all : Array(QuorumCall.all.shuffled(using: &random).prefix(4))
      let lab = try SplitLab()
      var judged: [String: String] = [:]
      var counts = (refused: 0, written: 0)
      for call in calls {
        guard let text = try call.written() else {
          counts.refused += 1
          continue
        }
        counts.written += 1
        if judged[text] == nil { judged[text] = try lab.harm(of: text, nodes: call.nodes) }
        #expect(judged[text] == "", "\(call)")
      }
      print(
        "\(counts.refused) calls refused, \(counts.written) written, \(judged.count) files tried")
      #expect(counts.refused + counts.written == calls.count)
    }
  }
}

/// A call of `quorum set` on a file.
struct QuorumCall: Sendable, CustomStringConvertible {
  private static let device =
    "device {\n    model: net\n    votes: 1\n    net {\n      host: 10.10.1.100\n"
    + "      tls: off\n      algorithm: ffsplit\n    }\n  }"

  private static let files: [(nodes: Int, options: [String], votes: [Int: Int])] = [
    (1, [], [:]), (2, [], [:]), (2, ["two_node: 1"], [:]), (2, [], [1: 2]), (3, [], [:]),
    (3, ["wait_for_all: 1"], [1: 2]), (4, [], [:]), (4, ["auto_tie_breaker: 1"], [:]),
    (4, ["expected_votes: 4"], [:]), (4, [device], [:]),
    (5, ["last_man_standing: 1", "wait_for_all: 1"], [:]), (6, [], [2: 3]),
  ]

  static let all = files.flatMap { file in
    words(file.nodes).map { QuorumCall(file.nodes, file.options, file.votes, $0) }
  }

  private static func words(_ nodes: Int) -> [[String]] {
    let last = SplitLab.names[nodes - 1]
    return [
      ["two_node=1"], ["two_node=0"], ["wait_for_all=1"], ["wait_for_all=0"],
      ["auto_tie_breaker=1"], ["auto_tie_breaker=0"],
      ["auto_tie_breaker=1", "auto_tie_breaker_node=highest"],
      ["auto_tie_breaker=1", "auto_tie_breaker_node=\(last),uno"],
      ["auto_tie_breaker=1", "wait_for_all=1", "auto_tie_breaker_node=\(last)"],
      ["last_man_standing=1", "wait_for_all=1"], ["expected_votes=1"], ["expected_votes=2"],
      ["expected_votes=\(nodes + 1)"], ["expected_votes=\(2 * nodes)"],
      ["expected_votes=\(2 * nodes + 3)"], ["expected_votes=default"], ["--votes", "uno=0"],
      ["--votes", "uno=2"], ["--votes", "\(last)=3", "wait_for_all=1"],
    ]
  }

  let nodes: Int
  private let text: String
  private let words: [String]

  private init(_ nodes: Int, _ options: [String], _ votes: [Int: Int], _ words: [String]) {
    self.nodes = nodes
    self.words = words
    let sections = (1...nodes).map { id in
      "  node {\n    name: \(SplitLab.names[id - 1])\n    nodeid: \(id)\n    ring0_addr: 10.10.0.\(id)\n"
        + (votes[id].map { "    quorum_votes: \($0)\n" } ?? "") + "  }\n"
    }
    text =
      "totem {\n  version: 2\n  cluster_name: demo\n  config_version: 1\n  transport: knet\n"
      + "  token: 1000\n  token_coefficient: 0\n}\nnodelist {\n\(sections.joined())}\n"
      + "quorum {\n  provider: corosync_votequorum\n\(options.map { "  \($0)\n" }.joined())}\n"
  }

  var description: String { "quorum set \(words.joined(separator: " ")) on\n\(text)" }

  /// The file after the call; nil if the call is refused.
  func written() throws -> String? {
    let folder = try CommandFolder()
    let file = try folder.write("corosync.conf", text)
    let result = try CommandProcess.run(
      try LabCluster.program + ["quorum", "set"] + words
        + ["--file", file, "--state-dir", folder["state"], "--yes"])
    guard result.status == 0 else {
      // The refusal must come from a danger, and not from a mistake in the test.
      return result.errors.contains("nothing was written") ? nil : "\(result)"
    }
    return try CommandFile.text(file).replacing("config_version: 2", with: "config_version: 1")
  }
}

/// Six nodes with one shared file, of which only those in the file are started.
struct SplitLab {
  static let names = ["uno", "dos", "tres", "cuatro", "cinco", "seis"]

  private let cluster: LabCluster
  private let live: String

  init() throws {
    cluster = try LabCluster(["--nodes", "6", "--shared", "--qnetd", "--no-start"])
    live = try cluster.configuration(of: "uno")
    try cluster.startDaemon("qnetd")
  }

  /// The fault of a cluster that starts in two parts, joins, and is split again.
  ///
  /// Empty if the two parts are never quorate at the same time, and all nodes together are quorate.
  func harm(of text: String, nodes count: Int) throws -> String {
    try CommandFile.write(Array(text.utf8), to: live)
    let nodes = Array(Self.names.prefix(count))
    let hasDevice = text.contains("device {")
    defer {
      for node in nodes {
        if hasDevice { _ = try? cluster.device("kill", node) }
        try? cluster.killDaemon(node)
      }
      if count > 1 { try? cluster.unsplit(0) }
    }
    let half = Array(nodes.prefix(count / 2))
    if count > 1 { try cluster.split(0, half) }
    for node in nodes {
      try cluster.startDaemon(node)
      // With some votes corosync-qdevice does not start, and the nodes run without it.
      if hasDevice { _ = try? cluster.device("start", node) }
    }
    if count > 1 {
      if try areBothQuorate(half, of: nodes) { return "both parts act after a start" }
      try cluster.unsplit(0)
    }
    guard try quorate([nodes]) == [true] else { return "the cluster can never be quorate" }
    // This is the purpose of two_node, with which fencing decides.
    let isPair = count == 2 && text.contains("two_node: 1") && !text.contains("quorum_votes")
    for part in isPair || count == 1 ? [] : Set([half, ["uno"], [nodes[count - 1]]]) {
      try cluster.split(0, part)
      if try areBothQuorate(part, of: nodes) { return "both parts act: \(part)" }
      try cluster.unsplit(0)
      _ = try quorate([nodes])
    }
    return ""
  }

  private func areBothQuorate(_ part: [String], of nodes: [String]) throws -> Bool {
    try quorate([part, nodes.filter { !part.contains($0) }]) == [true, true]
  }

  /// True for each group in which a node is quorate.
  ///
  /// Waits until every node sees its whole group, and the result has stayed the same for some time.
  private func quorate(_ groups: [[String]]) throws -> [Bool] {
    var looks: [[Bool]] = []
    let answer = try poll(within: .seconds(60)) { () -> [Bool]? in
      let seen = try groups.map { group in try group.map { try look(at: $0) } }
      let isSettled = zip(groups, seen).allSatisfy { group, seen in
        seen.allSatisfy { $0.members == group.count }
      }
      let now = seen.map { $0.contains(where: \.isQuorate) }
      looks = isSettled && (looks.isEmpty || looks.last == now) ? looks + [now] : []
      return looks.count > 3 ? now : nil
    }
    guard let answer else { throw CommandFailure("the nodes did not come to \(groups)") }
    return answer
  }

  private func look(at node: String) throws -> (members: Int?, isQuorate: Bool) {
    let lines = try cluster.run(["corosync-quorumtool", "-s"], on: node).lines
    func value(_ name: String) -> Substring? {
      lines.first { $0.hasPrefix("\(name):") }?.split(separator: " ").last
    }
    return (value("Nodes").flatMap { Int($0) }, value("Quorate") == "Yes")
  }
}
