import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// A ``FailureScenario`` on a ``Site``.
///
/// The first node makes the change with the library, and the user then types the real commands.
final class FailureSimulation: Sendable {
  /// What has happened in a run.
  struct Course {
    /// True once the user has seen the plan.
    var wasAsked = false

    /// True once the failure has begun.
    var hasFailed = false

    /// True once the user was asked to confirm the change.
    var wasWaiting = false

    /// The machines just before the failure was repaired; nil if the change ended before it began.
    var duringFailure: World.State?

    /// False if a rollback had begun before the second event, which is then left out.
    var hadSecondEvent = false

    /// The machines some minutes after that repair, before the user has cleaned up.
    var afterRepair: World.State?

    /// The exit statuses of `confirm` and `rollback`; nil if the user has not run them.
    var confirmStatus: Int32?
    var rollbackStatus: Int32?

    /// What the change was reported as; nil if the command was killed.
    var told: Simulation.Answer.Kind?
    var failures: [String] = []
  }

  let scenario: FailureScenario
  let simulation: Simulation
  let course = Mutex(Course())

  /// The program that acts as the user.
  let director = 0

  var world: World { simulation.world }
  var state: World.State { world.state.withLock { $0 } }

  /// Makes a run; the same scenario and seed always lead to the same one.
  static func run(
    _ scenario: FailureScenario, seed: UInt64, tellsStory: Bool = false,
    results: KnownResults = KnownResults()
  ) -> (result: Simulation.Result, course: Course) {
    let world = World(
      seed: seed, nodes: scenario.machines, content: [], tellsStory: tellsStory, results: results)
    let run = FailureSimulation(scenario, in: world)
    world.run("the simulation") { director in
      run.play()
      run.simulation.end(director)
    }
    let course = run.course.withLock { $0 }
    var result = Simulation.Result(failures: course.failures)
    result.failures += run.lossesAgainstKeptChange(seed: seed, results: results)
    result.addCourse(of: world)
    if !result.failures.isEmpty { result.failures.append("\(scenario)") }
    return (result, course)
  }

  private init(_ scenario: FailureScenario, in world: World) {
    self.scenario = scenario
    simulation = Simulation(world: world)
  }

  private func play() {
    startCluster()
    let command = world.start("the change", on: 0) { [self] in change(as: $0) }
    if awaitMoment(of: command) {
      let repairTime = world.now + .seconds(scenario.duration)
      world.state.withLock { strike(&$0) }
      course.withLock { $0.hasFailed = true }
      playSecondEvent()
      react(to: command)
      world.wait(director, for: .time(repairTime))
      checkDuringFailure()
      if scenario.isKept { return }
      world.state.withLock { repair(&$0) }
      if scenario.reaction == .confirmsAfterRepair {
        pause(seconds: 20)
        confirm()
      }
    }
    simulation.wait(director, most: .seconds(600))
    pause(seconds: 20)
    checkAfterRepair()
    // No guard removes a member, so this is left to the user.
    if scenario.job == nil, hasAddedMember, state.nodes[desk].hasOpenChange { confirm() }
    cleanUp()
    checkEnd()
  }

  func pause(seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }
}

// MARK: The change

extension FailureSimulation {
  private func startCluster() {
    world.state.withLock { state in
      state.tell("\(scenario)")
      state.oversleep = state.random.pick([.seconds(2), .seconds(5)])
      state.networks = Networks()
      state.site = Site(onAllNetworks: scenario.machines)
      for node in state.nodes {
        guard scenario.formerMembers.contains(node.number) else {
          try? node.files.removeFile(Node.file)
          continue
        }
        node.files.put(Node.file, scenario.formerFile)
        node.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
      }
      if scenario.isOnPmxcfs { state.installProxmox() }
      for node in scenario.formerMembers { state.startCorosync(node) }
      if scenario.work == .removeDevice { startDevices(&state) }
    }
    pause(seconds: 10)
    guard scenario.work == .removeNode else { return }
    world.state.withLock { $0.stopCorosync(scenario.machines - 1, "it is to be removed") }
    pause(seconds: 20)
    world.state.withLock { $0.restartLossJudge() }
  }

  private func change(as number: Int) {
    let request = EditRequest(.operations(scenario.operations), command: "the change", user: 0)
    let user = WaitingUser(program: number, person: Person(world: world), run: self)
    let program = SimulatedProgram(world: world, number: number, node: 0)
    var options = EditOptions(reachingFrom: program)
    // Such changes are refused by default, but their rollback has to be safe too.
    options.forced = ["no-node-can-fail", "two-node-on-proxmox"]
    options.confirmWithin = scenario.needsConfirmation ? FailureScenario.deadline : nil
    let report: SeriesCommands.Report
    do {
      if let job = scenario.job {
        report = SeriesCommands.Report(
          try JobRunner(on: program, for: request, options, user).run(job))
      } else {
        let live = try program.live(command: request.command, needsCluster: true)
        report = SeriesCommands(editor: live.editor(options, observer: user))
          .change(request, inSteps: true)
      }
    } catch {
      report = SeriesCommands.Report(kind: .notWritten, words: "\(error)")
    }
    guard !state.programs[number].isDead else { return }
    world.state.withLock { $0.tell("TOLD: \(report)") }
    course.withLock { course in
      course.told = report.kind
      if report.kind == .waiting { course.wasWaiting = true }
      let wasRefused = report.kind == .notWritten && !course.hasFailed
      if wasRefused, state.losses.writes.isEmpty { course.failures.append(report.words) }
    }
  }

  /// Waits until the failure is due; returns false if the command has ended without that moment.
  private func awaitMoment(of command: Int) -> Bool {
    func wait(every interval: Time, until isDue: () -> Bool) -> Bool {
      while !isDue() {
        if world.state.withLock({ $0.programs[command].hasEnded }) { return false }
        world.wait(director, for: .time(world.now + interval))
      }
      return true
    }
    switch scenario.moment {
    case .afterLoad(let count, let delay):
      let isLoaded = wait(every: .milliseconds(10)) {
        world.state.withLock { $0.nodes[0].contentsRun.count > count }
      }
      guard isLoaded else { return false }
      if scenario.work == .addDevice || scenario.work == .addNode { prepareTrial() }
      world.wait(director, for: .time(world.now + delay))
    case .duringQuestion:
      return wait(every: WaitingUser.timeUntilFailure / 2) { course.withLock { $0.wasAsked } }
    case .whileWaiting(let delay):
      guard wait(every: .milliseconds(500), until: { course.withLock { $0.wasWaiting } }) else {
        return false
      }
      prepareTrial()
      pause(seconds: 5)
      if scenario.isKept { confirm() }
      world.wait(director, for: .time(world.now + delay))
    }
    return true
  }

  /// Starts the device or the node that the change has added to the file.
  private func prepareTrial() {
    world.state.withLock { state in
      if scenario.work == .addDevice { startDevices(&state) }
      guard scenario.work == .addNode, let added = state.nodes.last else { return }
      added.files.put(Node.file, state.nodes[0].content)
      added.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
      state.startCorosync(added.number)
    }
  }

  private func startDevices(_ state: inout World.State) {
    for node in state.nodes.indices {
      state.nodes[node].device.isRunning = true
      state.nodes[node].device.isEnabled = true
    }
    state.observeQuorum()
    state.noteChange()
  }
}

// MARK: The failure

extension FailureSimulation {
  /// The node on which the user works after the failure.
  var desk: Int { scenario.victim == 0 ? 1 : 0 }

  private func strike(_ state: inout World.State) {
    state.tell("FAULT: \(scenario.failure)")
    let victim = scenario.victim
    switch scenario.failure {
    case .network(let network): state.begin(Networks.Outage(network: network, isRandom: true))
    case .nic(let network):
      state.begin(Networks.Outage(network: network, node: victim, isRandom: true))
    case .path(let network, let peer):
      state.begin(Networks.Outage(network: network, node: victim, peer: peer, isRandom: true))
    case .power:
      state.losses.disturbances += 1
      state.losePower(victim)
    case .split(let keepsSSH):
      state.losses.disturbances += 1
      state.setSSH(victim, works: keepsSSH)
      state.nodes[victim].side = 1
      state.schedule(.gather, after: state.random.number(World.State.timeToLoseMember))
    case .deviceHost:
      state.site?.isDeviceHostDown = true
      state.site?.deviceChoice = []
    }
    state.observeLosses()
    state.noteChange()
  }

  /// Lets the second event of the scenario begin and end, unless a rollback comes first.
  private func playSecondEvent() {
    guard let event = scenario.secondEvent else { return }
    pause(seconds: scenario.secondDelay)
    if state.hasRolledBack { return }
    course.withLock { $0.hadSecondEvent = true }
    world.state.withLock { $0.begin(event, for: .seconds(scenario.secondDuration)) }
  }

  private func repair(_ state: inout World.State) {
    state.site?.isDeviceHostDown = false
    for outage in state.networks?.outages ?? [] { state.end(outage) }
    state.tell("the failure is repaired")
    state.isInterrupted = false
    for fault in [Fault.powerLoss, .split] { state.mend(fault, node: scenario.victim) }
    state.noteChange()
  }
}

// MARK: The user

extension FailureSimulation {
  private func react(to command: Int) {
    if scenario.needsConfirmation { pause(seconds: 15) }
    switch scenario.reaction {
    case .nothing, .confirmsAfterRepair: break
    case .killsCommand, .interruptsCommand:
      world.state.withLock { state in
        if state.programs[command].hasEnded { return }
        state.losses.disturbances += 1
        if scenario.reaction == .killsCommand { state.kill(command) }
        state.isInterrupted = scenario.reaction == .interruptsCommand
        state.noteChange()
      }
    case .rollsBack:
      let status = type("rollback", on: desk)
      course.withLock { $0.rollbackStatus = status }
    case .forcesConfirmation:
      // Only a machine without power is known to be in no other partition.
      confirm("--force members" + (scenario.failure == .power ? " --force other-partition" : ""))
    }
  }

  private func confirm(_ options: String = "") {
    let status = type("confirm \(options)", on: desk)
    course.withLock { $0.confirmStatus = status }
  }

  /// Ends the work that is on record, and has `doctor --fix` bring back the nodes that are outside.
  private func cleanUp() {
    let isWanted = course.withLock { $0.told == .verified || $0.confirmStatus == 0 }
    let goesBack = scenario.needsConfirmation || world.state.withLock { $0.random.chance(50) }
    for round in 1...3 {
      if !differences().isEmpty, !state.nodes.contains(where: \.hasJobRecord) || round > 1 {
        type("doctor --fix", on: desk)
        simulation.wait(director, most: .seconds(300))
      }
      for node in 0..<scenario.machines where state.nodes[node].hasUnfinishedWork {
        // A job that is past its point of no return can only be finished.
        let isBack = !isWanted && goesBack && (round == 1 || scenario.job == nil)
        type(isBack ? "recover --back" : "recover", on: node)
        simulation.wait(director, most: .seconds(300))
      }
    }
  }

  /// Runs a command; returns its exit status.
  @discardableResult
  private func type(_ arguments: String, on node: Int) -> Int32? {
    world.type(TypedCommand("corosync-edit \(arguments)", on: Site.name(of: node))).status
  }
}

extension World.State {
  fileprivate mutating func begin(_ event: FailureScenario.SecondEvent, for length: Time) {
    tell("SECOND EVENT: \(event)")
    switch event {
    case .reboot(let node): reset([node], for: length)
    case .fencing:
      guard let survivors = quoratePartitions.first else { break }
      reset(nodes.indices.filter { runsCluster($0) && !survivors.contains($0) }, for: length)
    case .outage(let network):
      // It differs from a failure of the same network, which must outlast it.
      let outage = Networks.Outage(network: network, isRandom: false)
      begin(outage)
      schedule(.endOfOutage(outage), after: length)
    case .restartOfDeviceHost:
      guard site?.isDeviceHostDown == false else { break }
      site?.isDeviceHostDown = true
      site?.deviceChoice = []
      schedule(.startOfDeviceHost, after: length)
    }
    observeLosses()
    noteChange()
  }

  private mutating func reset(_ machines: [Int], for length: Time) {
    for node in machines where nodes[node].isUp {
      losses.disturbances += 1
      losePower(node)
      schedule(.mend(.powerLoss, node: node), after: length)
    }
  }
}

/// A user who may take long to read a plan, and who notes the request to confirm a change.
private struct WaitingUser: EditObserver {
  /// The longest time from a question to the failure that strikes during it.
  static let timeUntilFailure = Time.milliseconds(200)

  /// The program that asks.
  let program: Int
  let person: Person
  let run: FailureSimulation

  var interruption: String? { person.interruption }

  /// Only the first question takes time; a plan with a new warning is accepted at once.
  func confirm(_ plan: ChangePreview) -> Bool {
    let answer = person.confirm(plan)
    let isFirst = run.course.withLock { course in
      defer { course.wasAsked = true }
      return !course.wasAsked
    }
    guard isFirst, case .duringQuestion(let delay) = run.scenario.moment else { return answer }
    run.world.wait(program, for: .time(run.world.now + Self.timeUntilFailure + delay))
    run.world.state.withLock { state in
      if state.programs[program].isDead { return }
      state.tell("the user answers")
      state.observeAnswer()
    }
    return answer
  }

  func goOn(with step: SeriesStep) -> Bool { true }

  func report(_ event: EditEvent) {
    person.report(event)
    if case .waitingForConfirmation = event { run.course.withLock { $0.wasWaiting = true } }
  }
}

extension SeriesCommands.Report {
  fileprivate init(_ outcome: JobOutcome) {
    let kind: Simulation.Answer.Kind =
      switch outcome.result {
      case .done: .verified
      case .rolledBack: .rolledBack
      default: .uncertain
      }
    self.init(kind: kind, words: "\(outcome.result) \(outcome.reasons)")
  }
}

extension Node {
  var hasUnfinishedWork: Bool { hasOpenChange || hasSeriesRecord || hasJobRecord }
}
