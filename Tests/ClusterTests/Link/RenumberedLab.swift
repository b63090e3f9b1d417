import TestSupport
import Testing

/// The lab of a scenario.
///
/// The names of its nodes resolve to a network that corosync does not use, and that also has the
/// quorum device. On pmxcfs, the nodes are set up like Proxmox VE hosts.
struct RenumberedLab: RenumberedCluster {
  let lab: LabCluster
  let prefix = "10.10"
  let formerFile: String

  private let scenario: RenumberingScenario
  private static let names = ["uno", "dos", "tres", "cuatro", "cinco"]

  /// The names of the living nodes.
  private let nodes: [String]
  private let folder: CommandFolder

  /// The number of times that each member of the only quorate partition had lost quorum before.
  private var losses: [String: Int] = [:]

  init(_ scenario: RenumberingScenario) throws {
    self.scenario = scenario
    nodes = scenario.living.map { Self.names[$0] }
    folder = try CommandFolder()
    var options = ["--nodes", "\(scenario.nodeCount)"]
    var text = try LabCluster.configuration(options + ["--links", "\(scenario.linkCount)"])
    if scenario.hasTwoNode { text.replace("quorum {", with: "quorum {\n\ttwo_node: 1") }
    if scenario.hasDevice { text.replace("quorum {", with: "quorum {\n\(Self.device)") }
    formerFile = scenario.formerFile(from: text, prefix)

    options += ["--networks", "4"]
    options += LabCluster.options(forHosts: scenario.hostTable(on: nil, prefix))
    if scenario.isOnPmxcfs { options.append("--like-hosts") }
    if scenario.hasPacemaker { options.append("--pacemaker") }
    if scenario.hasDevice { options.append("--qnetd") }
    if scenario.usesIPv6 { options.append("--ipv6") }
    lab = try LabCluster.withSSH(options, file: formerFile)
    for node in nodes where scenario.hasDevice { try lab.device("start", node) }
  }

  private static let device = """
    device {
      model: net
      votes: 1
      net {
        host: 10.10.3.100
        algorithm: ffsplit
      }
    }
    """

  mutating func renumber() throws {
    if let dead = scenario.dead.map({ Self.names[$0] }) {
      try lab.crash(dead)
      let script = "ip -br link | grep -o '^net[0-9]' | xargs -I NIC ip link set NIC down"
      try lab.require(script, on: dead)
    }
    for position in scenario.living { try renumberMachine(position) }
    for node in nodes { try lab.require("ip neigh flush all", on: node) }
    try waitForSplit()
    let corrected = try offer(scenario.renumbering(formerFile, prefix))
    for node in scenario.moved.map({ Self.names[$0] }) where scenario.daemon != .untouched {
      try stopCluster(on: node)
      if scenario.daemon == .corrected {
        try lab.require("cp \(corrected) /etc/corosync/corosync.conf", on: node)
      }
      if scenario.daemon != .stopped { try startCluster(on: node) }
    }
    if let node = scenario.restartedBystander.map({ Self.names[$0] }) {
      try stopCluster(on: node)
      try startCluster(on: node)
    }
    if scenario.daemon != .untouched || scenario.restartedBystander != nil {
      try lab.waitForStableMemberships(of: nodes, during: .seconds(4))
    }
    let partitions = try nodes.map(lab.partition)
    let quorate = zip(nodes, partitions).filter { $1?.isQuorate == true }
    guard Set(quorate.map(\.1)).count == 1 else { return }
    for (node, _) in quorate { losses[node] = try lossesOfQuorum(on: node) }
  }

  private func renumberMachine(_ position: Int) throws {
    let length = scenario.prefixLength
    var commands = ["ip addr flush dev net2"]
    for link in scenario.links {
      let old = scenario.oldAddress(of: position, on: link, prefix)
      let new = scenario.interface(of: position, on: link, prefix)
      if !new.contains(old) { commands.append("ip addr del \(old)/\(length) dev net\(link)") }
      for address in new where address != old {
        commands.append(
          "ip addr add \(address)/\(length) dev net\(link)" + (scenario.usesIPv6 ? " nodad" : ""))
      }
    }
    commands.append("sed '/ ring/d; s/^10.10.0./10.10.3./' /etc/hosts >/run/hosts")
    for (name, address) in scenario.hostTable(on: position, prefix) {
      commands.append("echo \(address) \(name) >>/run/hosts")
    }
    commands.append("mount --bind /run/hosts /etc/hosts")
    try lab.require(commands.joined(separator: " && "), on: Self.names[position])
  }

  private func stopCluster(on node: String) throws {
    try lab.require("systemctl stop corosync", on: node)
  }

  private func startCluster(on node: String, withPacemaker: Bool = true) throws {
    try lab.require("systemctl start corosync", on: node)
    if scenario.hasDevice { try lab.require("systemctl start corosync-qdevice", on: node) }
    if scenario.hasPacemaker, withPacemaker {
      try lab.require("systemctl start pacemaker", on: node)
    }
  }

  /// Waits until the daemons have noticed that the old addresses are gone.
  private func waitForSplit() throws {
    let isSplit = scenario.links.count == scenario.linkCount
    let hasNoticed = try poll(within: .seconds(60)) { () -> Bool? in
      let hasNoticed = try nodes.allSatisfy { node in
        guard let size = try lab.partition(of: node)?.size, size <= nodes.count else {
          return false
        }
        if nodes.count == 1 { return true }
        return isSplit ? size < nodes.count : try !isConnectedOnAllLinks(node)
      }
      return hasNoticed ? true : nil
    }
    try #require(hasNoticed == true)
  }

  private func isConnectedOnAllLinks(_ node: String) throws -> Bool {
    let lines = try lab.run(["corosync-cfgtool", "-s"], on: node).lines
    return lines.count { $0.hasSuffix("\tconnected") } == (nodes.count - 1) * scenario.linkCount
  }

  private func lossesOfQuorum(on node: String) throws -> Int {
    try lab.log(of: node).count { $0.contains("non-primary") }
  }

  var machineNames: [String] { Self.names }

  func offer(_ text: String) throws -> String { try folder.write("wanted.conf", text) }

  func run(_ command: TypedCommand, killedInStep step: Int?) throws -> AdviceFollower.Reply {
    let program = [
      "env", "VISUAL=cp \(folder["wanted.conf"])", try "\(lab.labFolder)/bin/corosync-edit",
    ]
    let process = try lab.start(program + command.agreeingArguments, on: command.node)
    let isKilled = step.flatMap { step in
      poll(within: .seconds(120)) { () -> Bool? in
        let text = process.errorsSoFar + process.linesSoFar.joined(separator: "\n")
        if text.contains("step \(step) of") { return true }
        return text.contains("error: ") || text.contains("done: ") ? false : nil
      }
    }
    if isKilled == true { process.kill() }
    let result = try process.wait(within: .seconds(300))
    let status = isKilled == true ? nil : result.status
    return .init(to: command, status: status, output: result.output + result.errors)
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
      // The record says that Pacemaker was not started, because it would fence the dead node.
      if scenario.hasPacemaker, scenario.dead != nil { return nil }
      return record.status == 0 ? "\(node) has a record left" : nil
    }
  }

  func faultsOfLinks() throws -> [String] {
    let areConnected = try poll(within: .seconds(5)) {
      try nodes.allSatisfy(isConnectedOnAllLinks) ? true : nil
    }
    guard areConnected == true else { return ["a link is down"] }
    return try nodes.flatMap { node in
      try (0..<scenario.nodeCount).compactMap { peer in
        let used = try lab.run(["corosync-cfgtool", "-a", "\(peer + 1)"], on: node).lines.first
        let new = (0..<scenario.linkCount).map { scenario.newAddress(of: peer, on: $0, prefix) }
        return used == new.joined(separator: " ") ? nil : "\(node) uses \(used ?? "") for \(new)"
      }
    }
  }

  func faultsAfterColdStart() throws -> [String] {
    // The last of two nodes need not get quorum.
    guard nodes.count > 1 else { return [] }
    for node in nodes { try stopCluster(on: node) }
    for node in nodes { try startCluster(on: node, withPacemaker: false) }
    try lab.waitForMembership()
    return try faultsOfLinks().map { "\(scenario): after a cold start, \($0)" }
  }

  func hasLostQuorum() throws -> Bool {
    try losses.contains { node, count in try lossesOfQuorum(on: node) > count }
  }
}
