import TestSupport
import Testing

/// The machines of a lab after a `NodeLoss`.
struct LabSurvivors: SurvivingCluster {
  private static let names = ["uno", "dos", "tres", "cuatro", "cinco"]

  let lab: LabCluster
  let survivors: [String]
  private let isOnPmxcfs: Bool

  /// Starts a healthy cluster, and lets the loss happen.
  init(of loss: NodeLoss) throws {
    let nodes = Array(Self.names.prefix(loss.nodeCount))
    var options = ["--nodes", "\(loss.nodeCount)"]
    let quorum = [DeviceLab.provider] + loss.quorumLines(deviceHost: DeviceLab.host)
    let file = try LabCluster.configuration(options)
      .replacing(DeviceLab.provider, with: quorum.joined(separator: "\n"))
    if loss.device != nil { options.append("--qnetd") }
    if loss.isOnPmxcfs { options.append("--pmxcfs") }
    lab = try LabCluster.withSSH(options, file: file)
    survivors = Array(nodes.prefix(loss.survivorCount))
    isOnPmxcfs = loss.isOnPmxcfs

    let action = loss.device == nil ? "disable" : "start"
    for node in nodes { try lab.require("systemctl \(action) corosync-qdevice", on: node) }
    if loss.device != nil { try wait(on: nodes, for: "a voting device") { $0.contains("A,V,") } }
    let lost = nodes.dropFirst(loss.survivorCount) + (loss.losesDeviceHost ? ["qnetd"] : [])
    // The qnetd host goes first, so that it gives no vote to the new membership.
    for machine in lost.reversed() {
      try lab.crash(machine)
      for network in [0, 1] { try lab.cut(machine, network: network) }
    }
    try waitForMembership()
    if loss.losesDeviceHost {
      try wait(on: survivors, for: "a silent device") { !$0.contains("A,V,") }
    }
    if loss.hasRebooted { try coldStart() }
  }

  func run(_ command: TypedCommand) throws -> AdviceFollower.Reply {
    let words = command.isOurs ? ["corosync-edit"] + command.agreeingArguments : command.words
    let script = "\(words.joined(separator: " ")) 2>&1"
    let result = try lab.run(
      ["sh", "-c", script], on: command.node, within: LabCluster.commandLimit)
    return .init(to: command, status: result.status, output: result.output)
  }

  func coldStart() throws {
    let services = (isOnPmxcfs ? ["pve-cluster"] : []) + ["corosync"]
    for node in survivors {
      try lab.require("systemctl stop corosync-qdevice || true", on: node)
      for service in services.reversed() { try lab.require("systemctl stop \(service)", on: node) }
    }
    for node in survivors {
      for service in services { try lab.require("systemctl start \(service)", on: node) }
      try lab.require(
        "! systemctl is-enabled corosync-qdevice || systemctl start corosync-qdevice", on: node)
    }
    try waitForMembership()
  }

  func quorum() throws -> SurvivorQuorum {
    let votes = try survivors.map { Votes(try lab.run(["corosync-quorumtool"], on: $0).lines) }
    let records = try survivors.flatMap { try FlightRecorder(of: lab, on: $0).lines }
    return SurvivorQuorum(
      isQuorate: votes.allSatisfy { $0?.isQuorate == true },
      hasDeviceVotes: votes.contains { $0?.total ?? 0 > survivors.count },
      lossCount: records.count { $0.contains("non-primary component") })
  }

  func files() throws -> [String] { try lab.files(of: survivors) }

  private func waitForMembership() throws {
    try wait(on: survivors, for: "only the survivors") { status in
      status.firstMatch(of: /Nodes: +(\d+)/).flatMap { Int($0.1) } == survivors.count
    }
    // The device decides about its vote only after the membership has formed.
    try lab.require("sleep 5")
  }

  /// Waits until the output of `corosync-quorumtool` meets a condition on some nodes.
  private func wait(on nodes: [String], for goal: String, _ isReached: (String) -> Bool) throws {
    let isDone = try poll(within: .seconds(90)) { () -> Bool? in
      let statuses = try nodes.map { try lab.run(["corosync-quorumtool"], on: $0).output }
      return statuses.allSatisfy(isReached) ? true : nil
    }
    if isDone == nil { throw CommandFailure("corosync-quorumtool never shows \(goal)") }
  }
}
