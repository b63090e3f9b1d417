import TestSupport
import Testing

/// A sample of the ``RenumberingScenario``s, of which the simulation plays hundreds.
@Suite(.needsLab) struct RenumberingTests {
  private static func scenarios(onPmxcfs: Bool) -> [RenumberingScenario] {
    let chosen = [
      RenumberingScenario { $0.desk = 2 },
      RenumberingScenario { scenario in
        scenario.nodeCount = 2
        scenario.hasTwoNode = !onPmxcfs
        scenario.moved = [0, 1]
        scenario.addresses = .rotated
        scenario.command = .apply
        scenario.killedStep = 2
      },
      RenumberingScenario { scenario in
        scenario.daemon = .corrected
        scenario.command = .linkMove
        scenario.killedStep = 3
        scenario.repeatsCommand = true
      },
      RenumberingScenario { scenario in
        scenario.linkCount = 2
        scenario.moved = [0, 1, 2]
        scenario.addresses = .otherNetwork
      },
    ]
    let first: UInt64 = onPmxcfs ? 100 : 0
    let generated = (first..<first + (TestRun.isThorough ? 12 : 0)).map(RenumberingScenario.init)
    return TestRun.sample(chosen + generated, every: 1).map { scenario in
      var scenario = scenario
      scenario.isOnPmxcfs = onPmxcfs
      return scenario
    }
  }

  private static func play(_ scenario: RenumberingScenario) throws {
    var cluster = try RenumberedLab(scenario)
    defer { cluster.lab.takeDown() }
    try cluster.renumber()
    let failures = try scenario.play(on: cluster)
    #expect(failures.isEmpty, "\(failures.joined(separator: "\n"))")
  }

  @Suite(.serialized) struct OwnFiles {
    @Test(arguments: scenarios(onPmxcfs: false))
    func theAdviceFinishesARenumbering(scenario: RenumberingScenario) throws { try play(scenario) }
  }

  @Suite(
    .serialized,
    .enabled(
      if: LabCluster.pmxcfsObstacle == nil, Comment(rawValue: LabCluster.pmxcfsObstacle ?? "")))
  struct Proxmox {
    @Test(arguments: scenarios(onPmxcfs: true))
    func theAdviceFinishesARenumbering(scenario: RenumberingScenario) throws { try play(scenario) }
  }
}

/// The lab of a scenario; the names of its nodes resolve to a network that corosync does not use.
private struct RenumberedLab: RenumberedCluster {
  let lab: LabCluster
  let prefix = "10.10"
  let formerFile: String

  private let scenario: RenumberingScenario
  private let nodes: [String]
  private let folder: CommandFolder

  /// The number of times that each member of the only quorate partition had lost quorum before.
  private var losses: [String: Int] = [:]

  init(_ scenario: RenumberingScenario) throws {
    self.scenario = scenario
    nodes = Array(["uno", "dos", "tres", "cuatro", "cinco"].prefix(scenario.nodeCount))
    folder = try CommandFolder()
    let count = ["--nodes", "\(scenario.nodeCount)"]
    let text = try LabCluster.configuration(count + ["--links", "\(scenario.linkCount)"])
    formerFile =
      scenario.hasTwoNode ? text.replacing("quorum {", with: "quorum {\n\ttwo_node: 1") : text
    lab = try LabCluster.withSSH(
      count + ["--networks", "4"] + (scenario.isOnPmxcfs ? ["--pmxcfs"] : []), file: formerFile)
  }

  mutating func renumber() throws {
    let hosts = try "\(lab.labFolder)/hosts"
    let names = try CommandFile.text(hosts).replacing("10.10.0.", with: "10.10.3.")
    try CommandFile.write(Array(names.utf8), to: hosts)
    for (position, node) in nodes.enumerated() {
      let commands = scenario.links.flatMap { link -> [String] in
        let old = scenario.oldAddress(of: position, on: link, prefix)
        let new = scenario.interface(of: position, on: link, prefix)
        return (new.contains(old) ? [] : ["ip addr del \(old)/24 dev net\(link)"])
          + new.filter { $0 != old }.map { "ip addr add \($0)/24 dev net\(link)" }
      }
      try lab.require((["ip addr flush dev net2"] + commands).joined(separator: " && "), on: node)
    }
    for node in nodes { try lab.require("ip neigh flush all", on: node) }
    try waitForSplit()
    let corrected = try offer(scenario.renumbering(formerFile, prefix))
    for node in scenario.moved.map({ nodes[$0] }) where scenario.daemon != .untouched {
      try lab.stopDaemon(node)
      guard scenario.daemon == .corrected else { continue }
      try lab.require("cp \(corrected) /etc/corosync/corosync.conf", on: node)
      try lab.startDaemon(node)
    }
    let partitions = try nodes.map(lab.partition)
    let quorate = zip(nodes, partitions).filter { $1?.isQuorate == true }
    guard Set(quorate.map(\.1)).count == 1 else { return }
    for (node, _) in quorate { losses[node] = try lossesOfQuorum(on: node) }
  }

  /// Waits until the daemons have noticed that the old addresses are gone.
  private func waitForSplit() throws {
    let isSplit = scenario.links.count == scenario.linkCount
    let hasNoticed = try poll(within: .seconds(60)) { () -> Bool? in
      let hasNoticed = try nodes.allSatisfy { node in
        guard isSplit else {
          return try lab.run(["corosync-cfgtool", "-s"], on: node).output.contains("disconnected")
        }
        return try lab.partition(of: node).map { $0.size < nodes.count } ?? false
      }
      return hasNoticed ? true : nil
    }
    try #require(hasNoticed == true)
  }

  private func lossesOfQuorum(on node: String) throws -> Int {
    try lab.log(of: node).count { $0.contains("non-primary") }
  }

  func offer(_ text: String) throws -> String { try folder.write("wanted.conf", text) }

  func run(_ words: [String], on node: Int, killedInStep step: Int?) throws -> (
    isSuccess: Bool?, output: String
  ) {
    let asks = !["doctor", "recover"].contains(words[0]) || words.contains("--fix")
    let program = [
      "env", "VISUAL=cp \(folder["wanted.conf"])", try "\(lab.labFolder)/bin/corosync-edit",
    ]
    let process = try lab.start(program + words + (asks ? ["--yes"] : []), on: nodes[node])
    let isKilled = step.flatMap { step in
      poll(within: .seconds(120)) { () -> Bool? in
        let text = process.errorsSoFar + process.linesSoFar.joined(separator: "\n")
        if text.contains("step \(step) of") { return true }
        return text.contains("error: ") || text.contains("done: ") ? false : nil
      }
    }
    if isKilled == true { process.kill() }
    let result = try process.wait(within: .seconds(300))
    return (isKilled == true ? nil : result.status == 0, result.output + result.errors)
  }

  func contents() throws -> [String] {
    try nodes.flatMap { node in
      let shared = scenario.isOnPmxcfs ? [["cat", "/etc/pve/corosync.conf"]] : []
      return try (shared + [["cat", "/etc/corosync/corosync.conf"]]).map {
        try lab.run($0, on: node).output
      }
    }
  }

  func faults() throws -> [String] {
    try nodes.compactMap { node in
      let partition = try lab.partition(of: node)
      guard partition?.size == nodes.count, partition?.isQuorate == true else {
        return "\(node) is not with all nodes"
      }
      guard try lab.runsItsFile(node) else { return "\(node) does not run its file" }
      let record = try lab.run(["test", "-e", "/var/lib/corosync-edit/job/record"], on: node)
      return record.status == 0 ? "\(node) has a record left" : nil
    }
  }

  func hasLostQuorum() throws -> Bool {
    try losses.contains { node, count in try lossesOfQuorum(on: node) > count }
  }
}
