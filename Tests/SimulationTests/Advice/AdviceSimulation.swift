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

  /// The program that acts as the user.
  private let director = 0

  private var now: World.State { world.state.withLock { $0 } }

  func pause(seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }

  func canRun(_ command: TypedCommand) -> Bool {
    guard machine(of: command) != nil else { return false }
    if command.isOurs { return Self.onlyInLabs.isDisjoint(with: command.words) }
    return SimulatedSystemctl(command.words) != nil
  }

  func run(_ command: TypedCommand) -> AdviceFollower.Reply {
    world.state.withLock { $0.beginWatch() }
    let before = now
    // To finish a job or to undo it may stop nodes, which the job has announced.
    let endsJob = command.words.contains("recover") && before.nodes.contains(where: \.hasJobRecord)
    var reply = command.isOurs ? runProgram(command) : runSystemctl(command)
    // A key that a reload has changed takes effect only after the token timeout.
    if !command.isInquiry { pause(seconds: 12) }
    if !endsJob, !command.isInquiry { reply.losses = now.losses(since: before) }
    return reply
  }

  /// Runs `corosync-edit` to its end; agents and guards may still be at work then.
  func runProgram(_ command: TypedCommand) -> AdviceFollower.Reply {
    let node = machine(of: command) ?? 0
    let number = world.state.withLock { $0.programs.count }
    let shell = SimulatedShell(
      command.agreeingArguments, as: SimulatedProgram(world: world, number: number, node: node))
    world.start("\(command)", on: node) { _ in shell.run() }
    let deadline = world.now + .seconds(1800)
    while world.state.withLock({ !$0.programs[number].hasEnded }) {
      if world.state.withLock({ exchange(&$0.isInterrupted, with: false) }) { shell.interrupt() }
      if world.now > deadline { world.state.withLock { $0.kill(number) } }
      world.wait(director, for: .time(world.now + .milliseconds(200)))
    }
    return .init(to: command, status: shell.status, output: garble(shell.output))
  }

  private func runSystemctl(_ command: TypedCommand) -> AdviceFollower.Reply {
    let node = machine(of: command) ?? 0
    do {
      try world.state.withLock { try SimulatedSystemctl(command.words)?.run(on: node, &$0) }
      return .init(to: command, status: 0, output: "")
    } catch {
      return .init(to: command, status: 1, output: "\(error)")
    }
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
    return state.nodes.map { node -> [AnyHashable] in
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
    guard state.quoratePartitions.count == 1, let members = state.quoratePartitions.first,
      let file = members.min().flatMap({ state.nodes[$0].corosync.loaded })
    else { return ["\(state.quoratePartitions.count) partitions are quorate"] }
    return state.nodes.filter { file.votes[$0.number] != nil }.compactMap { node in
      let name = Site.name(of: node.number)
      if !members.contains(node.number) { return "\(name) is not a member" }
      if node.content != file.bytes { return "\(name) has another file than the cluster runs" }
      return node.hasJobRecord ? "\(name) has an unfinished job" : nil
    }
  }
}

extension World.State {
  fileprivate func losses(since before: World.State) -> [String] {
    let former = Set(before.quoratePartitions.joined())
    let members = former.subtracting(quoratePartitions.joined())
    let witness = site?.witness ?? RepairWitness()
    return members.sorted().map { "\(Site.name(of: $0)) is no longer quorate" }
      + witness.lost.map { "\($0.sorted().map(Site.name(of:))) lost quorum" }
      + witness.disrupted.sorted().map { "a resource was stopped on \(Site.name(of: $0))" }
  }
}

/// A line of `systemctl` that starts, stops or enables simulated services.
private struct SimulatedSystemctl {
  private let actions: [SystemService.Action]
  private let services: [SystemService]

  init?(_ words: [String]) {
    let known: [SystemService.Action] = [.start, .stop, .restart, .enable, .disable]
    guard let action = known.first(where: { words.starts(with: ["systemctl", "\($0)"]) }) else {
      return nil
    }
    let names = words.dropFirst(2).filter { $0 != "--now" }
    services = [.corosync, .device, .pacemaker].filter { names.contains($0.name) }
    guard services.count == names.count else { return nil }
    actions = words.contains("--now") ? [action, action == .enable ? .start : .stop] : [action]
  }

  func run(on node: Int, _ state: inout World.State) throws {
    for service in services {
      for action in actions { try state.perform(action, service, on: node) }
    }
    state.noteChange()
  }
}
