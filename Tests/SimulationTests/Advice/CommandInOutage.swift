import Synchronization
import TestSupport

/// A change or a job during which a network or ssh fails, until the operator repairs it.
///
/// Besides following the command's advice, the operator tries `doctor` and `recover` unasked.
struct CommandInOutage: Trouble {
  static let name = "advice in outages"

  enum Outage {
    /// ssh to and from the victim fails.
    case ssh

    /// The victim's cable to a network is pulled.
    case cable(network: Int)

    /// The switch of a network fails, so that no machine has a carrier there.
    case network(Int)
  }

  /// What happens to the command when the outage begins.
  enum Fate: CaseIterable { case goesOn, interrupted, killed }

  /// A move has the most states in between, so it is listed most often.
  private static let works: [InterruptedCommand.Work] = [
    .moveLink, .moveLink, .moveLink, .moveLink, .renewKey, .renewKey, .set, .setVotes, .setCipher,
    .addLink, .restart, .setUpDevice, .addNode, .removeNode,
  ]

  let command: InterruptedCommand
  var outage: Outage
  var victim: Int
  var fate: Fate

  /// The outage begins `delay` after the user's file has been replaced this many times; with 0,
  /// after the work is on record.
  var writes: Int
  var delay: Time

  init(seed: UInt64, among works: [InterruptedCommand.Work] = Self.works) {
    command = InterruptedCommand(seed: seed, among: works)
    var random = SplitMix64(seed: ~seed)
    let usesNewNetwork = [.moveLink, .addLink].contains(command.work)
    let network = usesNewNetwork ? random.pick([0, Networks.new, Networks.new]) : 0
    outage = random.pick([.ssh, .cable(network: network), .network(network)])
    victim = random.number(0...command.machineCount - 1)
    fate = random.pick(Fate.allCases)
    writes = random.number(0...Self.writes(of: command.work))
    delay = random.pick([0, 0, .milliseconds(100), .seconds(1)])
  }

  private static func writes(of work: InterruptedCommand.Work) -> Int {
    switch work {
    case .restart, .restartAll: 0
    case .set, .setVotes, .addLink, .setUpDevice, .addNode, .removeNode: 1
    case .setCipher, .renewKey: 2
    case .moveLink, .moveRenumberedNode: 4
    }
  }

  var seed: UInt64 { command.seed }
  var machineCount: Int { command.machineCount }

  /// The outage, and the unfinished work.
  var faultCount: Int { 2 }

  var description: String {
    "\(command.setting); \(outage) fails for \(Site.name(of: victim)) after write \(writes); \(fate)"
  }

  var follower: AdviceFollower {
    let desk = Site.name(of: command.desk)
    let otherDesk = Site.name(of: command.desk == 0 ? 1 : 0)
    let ideas = [desk, otherDesk].flatMap { node in
      ["doctor", "recover"].map { TypedCommand("corosync-edit \($0)", on: node) }
    }
    return AdviceFollower(faultCount: faultCount, ownIdeas: ideas, judgesRecovery: true)
  }

  /// Returns nil if the command has ended before the outage.
  func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply? {
    let world = simulation.world
    command.setUp(in: simulation)
    let hasBegun = Mutex(false)
    world.start("outage", on: 0) { number in
      // The command is the next program to start.
      let program = number + 1
      guard awaitMoment(of: program, as: number, in: world) else { return }
      world.state.withLock { strike(&$0, program) }
      hasBegun.withLock { $0 = true }
    }
    var reply = simulation.runProgram(command.typed)
    let members = world.state.withLock { $0.nodes.map(\.corosync.members) }
    simulation.pause(seconds: 20)
    world.wait(0, for: .quiet(until: world.now + .seconds(200)))
    reply.isOutdated = world.state.withLock { $0.nodes.map(\.corosync.members) } != members
    return hasBegun.withLock { $0 } ? reply : nil
  }

  /// Waits until the outage is due; returns false if the command's program has ended by then.
  private func awaitMoment(of program: Int, as waiter: Int, in world: World) -> Bool {
    var desk: Node { world.state.withLock { $0.nodes[command.desk] } }
    var isRunning: Bool { world.state.withLock { !$0.programs[program].hasEnded } }
    var content = desk.content
    var writesSeen = 0
    var isDue: Bool {
      if writes > 0 { return writesSeen >= writes }
      return desk.hasJobRecord || desk.hasSeriesRecord || desk.hasOpenChange
    }
    repeat {
      world.wait(waiter, for: .time(world.now + .milliseconds(10)))
      if desk.content != content { writesSeen += 1 }
      content = desk.content
    } while isRunning && !isDue
    world.wait(waiter, for: .time(world.now + delay))
    return isRunning
  }

  private func strike(_ state: inout World.State, _ program: Int) {
    switch outage {
    case .ssh:
      state.site?.machines[victim].hasSSH = false
      for (index, pipe) in state.pipes.enumerated()
      where pipe.isRemote && pipe.nodes.contains(victim) {
        state.breakPipe(index)
      }
    case .cable(let network): state.site?.machines[victim].nics[network].hasCable = false
    case .network(let network):
      for node in 0..<machineCount { state.site?.machines[node].nics[network].hasCable = false }
    }
    switch fate {
    case .goesOn: break
    case .interrupted: state.isInterrupted = true
    case .killed: state.kill(program)
    }
    if fate != .goesOn { state.losses.disturbances += 1 }
    state.observeLosses()
    state.schedule(.gather, after: .seconds(5))
    state.noteChange()
  }
}
