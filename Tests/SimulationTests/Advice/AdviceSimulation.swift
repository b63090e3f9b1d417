import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// The machines of a ``Site``, on which an ``AdviceFollower`` runs the real command.
struct AdviceSimulation: AdvisedCluster {
  /// The commands that need an editor, or parts of a machine that a ``Site`` lacks.
  private static let onlyInLabs: Set = [
    "edit", "quorum", "show", "status", "lint", "--with-key", "--with-files",
  ]

  let world: World

  /// Changes what the program prints, to test the follower.
  var garble: (String) -> String = { $0 }

  /// Does harm on behalf of each repair, to test the judge.
  var sabotage: (inout World.State) -> Void = { _ in }

  /// The program that acts as the user.
  private let director = 0

  private var now: World.State { world.state.withLock { $0 } }

  func pause(seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }

  func canRun(_ command: TypedCommand) -> Bool {
    guard machine(of: command) != nil else { return false }
    // `--force quorum` is not the command `quorum`.
    let names = command.words.prefix(3) + command.words.filter { $0.hasPrefix("--") }
    if command.isOurs, Self.onlyInLabs.isDisjoint(with: names) { return true }
    return command.words.starts(with: ["pvecm", "delnode"]) || otherProgram(command) != nil
  }

  func run(_ command: TypedCommand) -> AdviceFollower.Reply {
    world.state.withLock { $0.beginWatch() }
    let before = now
    let hadJob = before.nodes.contains(where: \.hasJobRecord)
    let hadOpenChange = before.nodes[machine(named: command.node)].hasOpenChange
    var reply = reply(to: command)
    if command.isInquiry { return reply }
    let isRepair = command.words.contains(["doctor", "--fix"])
    if isRepair { world.state.withLock { sabotage(&$0) } }
    // A key that a reload has changed takes effect only after the token timeout.
    pause(seconds: 12)
    reply.endsJob = command.words.contains("recover") && hadJob
    let desk = now.nodes[machine(named: command.node)]
    reply.leavesRecord = desk.hasJobRecord || desk.hasSeriesRecord
    reply.closesChange = hadOpenChange && !desk.hasOpenChange
    reply.losses = now.losses(since: before)
    reply.hasStartedInVain = now.hasStartedDaemonBehindFilter(since: before)
    if isRepair { reply.losses += now.needlessRestarts(since: before) }
    return reply
  }

  /// Runs `corosync-edit` to its end; agents and guards may still be at work then.
  func runProgram(_ command: TypedCommand) -> AdviceFollower.Reply {
    let reply = world.type(command)
    return .init(to: command, status: reply.status, output: garble(reply.output))
  }

  private func reply(to command: TypedCommand) -> AdviceFollower.Reply {
    if command.words.starts(with: ["pvecm", "delnode"]) {
      // Both make the same change of the shared file.
      let removal = "corosync-edit node remove \(command.words[2])"
      return runProgram(TypedCommand(removal, on: command.node))
    }
    guard let program = otherProgram(command) else { return runProgram(command) }
    do {
      try world.state.withLock { state in
        try program.run(&state)
        state.noteChange()
      }
      return .init(to: command, status: 0, output: "")
    } catch {
      return .init(to: command, status: 1, output: "\(error)")
    }
  }

  private func otherProgram(_ command: TypedCommand) -> OtherProgram? {
    machine(of: command).flatMap { OtherProgram(command.words, on: $0, in: now) }
  }

  private func machine(named name: String) -> Int {
    now.nodes.indices.first { Site.name(of: $0) == name } ?? 0
  }

  /// Returns the machine with a host name; that is a clone if only the clone answers.
  private func machine(of command: TypedCommand) -> Int? {
    let state = now
    guard let site = state.site,
      let node = state.nodes.firstIndex(where: {
        Site.name(of: $0.number) == command.node && $0.isUp
      })
    else { return nil }
    if command.isOurs || site.machines[node].hasSSH { return node }
    return site.machines.firstIndex { $0.cloneOf == node } ?? node
  }

  func state() -> AnyHashable {
    let state = now
    let site = state.site.map { "\($0.machines) \($0.filters) \($0.isDeviceHostDown)" }
    return [[site]]
      + state.nodes.map { node -> [AnyHashable] in
        let daemon = node.corosync
        let files = [node.content, node.pmxcfs?.content, node.files.bytes(at: Node.key)]
        let running = daemon.isRunning ? [daemon.loaded?.bytes, daemon.key] : []
        let services = [
          node.isEnabled, node.device.isRunning, node.device.isEnabled, node.pacemaker?.isRunning,
          node.pacemaker?.isEnabled, node.pacemaker?.isInMaintenance,
        ]
        return [
          files, running, daemon.members, daemon.deletedKeys, daemon.pings?.pings, services,
          state.hasQuorum(node.number), node.hasJobRecord, node.hasOpenChange, node.hasSeriesRecord,
        ]
      }
  }

  func faults() -> [String] {
    let state = now
    let partitions = state.livingQuoratePartitions
    guard partitions.count == 1, let members = partitions.first,
      let file = members.min().flatMap({ state.nodes[$0].corosync.loaded })
    else { return ["\(partitions.count) partitions are quorate"] }
    return state.nodes.filter { file.votes[$0.number] != nil }.compactMap { node in
      let name = Site.name(of: node.number)
      if !members.contains(node.number) { return "\(name) is not a member" }
      // If no copy of the running file was left, a repair has rebuilt it with another layout.
      let isCommon = members.allSatisfy { state.nodes[$0].content == node.content }
      guard isCommon, state.load(node.content, on: node.number)?.map == file.map else {
        return "\(name) has another file than the cluster runs"
      }
      return node.hasJobRecord ? "\(name) has an unfinished job" : nil
    }
  }

  func shortfalls() -> [String] { now.shortfallsOfLivingNodes }

  func presence(of cause: NamedCause, seenFrom desk: String) -> CausePresence {
    now.presence(of: cause, seenFrom: machine(named: desk))
  }

  func fix(_ causes: [NamedCause], seenFrom desk: String) {
    let desk = machine(named: desk)
    world.state.withLock { $0.fix(causes, seenFrom: desk) }
    pause(seconds: causes.contains { $0.kind == .guardsAtWork } ? 300 : 15)
  }

  func runningPeers(outsidePartitionOf desk: String) -> [String] {
    let state = now
    let desk = machine(named: desk)
    let own = state.nodes[desk].corosync
    let running = state.nodes.indices.filter { node in
      state.runsCluster(node) && state.hasSSH(from: desk, to: node)
        && own.loaded?.votes[node] != nil
    }
    return running.filter { !own.members.contains($0) }.map(Site.name(of:))
  }

  func reconnectUnpluggedNode(stopsFirst: (String) -> Bool) -> [Loss]? {
    let before = now
    guard
      let node = before.nodes.indices.first(where: { before.isDead($0) && before.runsCluster($0) })
    else { return nil }
    let name = Site.name(of: node)
    let stops = stopsFirst(name)
    world.state.withLock { state in
      if stops { state.stopCorosync(node, "as advised") }
      state.beginWatch()
      state.reconnect(node)
    }
    pause(seconds: 20)
    return now.losses(since: before) + (now.stallsMembers(node) ? [.stall(by: name)] : [])
  }

  /// The operator knows the names of the nodes, and logs in on one that has a file of the cluster.
  func fillingPlaceholders(in output: String, on desk: String) -> String {
    let state = now
    let informed = state.nodes.indices.first { node in
      Site.name(of: node) != desk && !state.isDead(node) && state.knowsCluster(node)
        && state.site?.machines[node].isRemoved == false
    }
    guard let informed else { return output }
    return output.replacing("--from NODE", with: "--from \(Site.name(of: informed))")
  }
}
