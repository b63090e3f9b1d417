import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

/// Something that happens at its time, whoever has the turn.
enum Event {
  case gather
  /// Daemons get a reload; `reload` is its number for the ``LossJudge``.
  case load([Int], from: Int, reload: Int)
  /// pmxcfs replaces the own copy of a node, or asks its corosync for a reload.
  case updateCopy(Int)
  case reload(Int)
  /// Totem delivers the request of a program to join a process group.
  case joinGroup(member: Int)
  /// ssh notices that the other machine does not answer.
  case giveUp(pipe: Int)
  /// A new link has had enough answers to its pings.
  case linkStart
  case endOfOutage(Networks.Outage)
  case startOfDeviceHost
  /// The end of a fault.
  case mend(Fault, node: Int)
  case resume(program: Int)
  /// The fault of a schedule, while a request to this agent is held back.
  case strike(FaultSchedule.Fault, agent: Int)
}

/// Something that goes wrong; it strikes a node, which is often that of the program that makes the call.
enum Fault: String, CaseIterable {
  case killedProgram = "a program is killed"
  case stoppedProgram = "a program is stopped for a while"
  case powerLoss = "a node loses its power"
  case blackout = "all nodes lose their power"
  case fullDisk = "a disk is full"
  case readOnlyDisk = "a disk becomes read-only"
  case slowDisk = "a disk is slow"
  case wrongClock = "a clock jumps"
  case split = "a node is cut off"
  case lostSSH = "ssh is gone, corosync goes on"
  case lostRing = "corosync is cut off, ssh goes on"
  case brokenConnection = "a connection breaks"
  case deadDaemon = "corosync dies"
  case restartedDaemon = "corosync is started again"
  case refusingDaemon = "corosync refuses the file"
  case busyDaemon = "corosync answers late"
  case strayReload = "somebody reloads"
  case interruption = "the person types Ctrl-C"
  case lostMachine = "a machine never returns"
  case deadNetwork = "a network fails"
  case deadNIC = "a NIC fails"

  fileprivate static let ofNetworks: [Fault] = [.deadNetwork, .deadNIC]

  /// The faults that end by themselves, and need no ``Networks``.
  static let temporary = allCases.filter { $0 != .lostMachine && !ofNetworks.contains($0) }

  /// The faults of a change in steps; those that matter most to it are listed twice.
  static let ofSeries = temporary + ofNetworks + ofNetworks + [.killedProgram]

  /// A fault with the number of the call that it precedes.
  struct Planned {
    let step: Int
    let fault: Fault
  }
}

extension World.State {
  mutating func begin(_ fault: Fault, caller: Int) {
    let node = random.chance(50) ? programs[caller].node : random.number(0...(nodes.count - 1))
    tell("FAULT on \(node + 1): \(fault.rawValue)")
    // The judge counts the failures of networks by itself.
    if !Fault.ofNetworks.contains(fault) { losses.disturbances += 1 }
    let length = random.pick([Time.milliseconds(300), .seconds(3), .seconds(20), .seconds(90)])
    switch fault {
    case .killedProgram:
      guard let program = program(on: node, caller) else { return }
      nodes[programs[program].node].kills += 1
      kill(program)
      return
    case .stoppedProgram:
      guard let program = program(on: node, caller) else { return }
      tell("\(programs[program].name) is stopped")
      programs[program].isStopped = true
      schedule(.resume(program: program), after: length)
      return
    case .powerLoss:
      losePower(node)
      schedule(.mend(fault, node: node), after: max(length, .seconds(4)))
      return
    case .lostMachine:
      losePower(node)
      nodes[node].isGone = true
      return
    case .blackout:
      for node in nodes.indices {
        losePower(node)
        schedule(.mend(.powerLoss, node: node), after: random.number(.seconds(4)...(.seconds(60))))
      }
      return
    case .fullDisk: nodes[node].diskFault = .noSpace
    case .readOnlyDisk: nodes[node].diskFault = .readOnlyFileSystem
    case .slowDisk:
      nodes[node].diskDelay = random.pick([.milliseconds(30), .milliseconds(300), .seconds(3)])
    case .wrongClock:
      nodes[node].clockError += random.pick([-3600, -20, -2, 2, 20, 3600])
      return
    case .split, .lostRing:
      if fault == .split { setSSH(node, works: false) }
      nodes[node].side = node + 1
      schedule(.gather, after: random.number(.seconds(1)...(.seconds(8))))
    case .deadNetwork, .deadNIC:
      let outage = Networks.Outage(
        network: random.pick(Networks.all), node: fault == .deadNIC ? node : nil, isRandom: true)
      begin(outage)
      schedule(.endOfOutage(outage), after: length)
      return
    case .lostSSH: setSSH(node, works: false)
    case .brokenConnection:
      let open = pipes.indices.filter { pipes[$0].isRemote && pipes[$0].nodes.contains(node) }
      if !open.isEmpty { breakPipe(random.pick(open)) }
      return
    case .deadDaemon, .restartedDaemon:
      stopCorosync(node, "killed")
      if fault == .restartedDaemon {
        schedule(.mend(fault, node: node), after: random.number(.milliseconds(50)...(.seconds(5))))
      }
      return
    case .refusingDaemon:
      nodes[node].corosync.refuses = true
      return
    case .busyDaemon:
      nodes[node].corosync.busyUntil = now + length
      return
    case .strayReload:
      if nodes[node].corosync.isRunning { reload(from: node) }
      return
    case .interruption:
      isInterrupted = true
      return
    }
    schedule(.mend(fault, node: node), after: length)
  }

  /// The caller, or another program that runs on a node.
  private mutating func program(on node: Int, _ caller: Int) -> Int? {
    if caller != 0, random.chance(50) { return caller }
    let own = living.filter { $0 != 0 && programs[$0].node == node && !programs[$0].isDead }
    return own.isEmpty ? nil : random.pick(own)
  }

  mutating func mend(_ fault: Fault, node: Int) {
    switch fault {
    case .powerLoss: startMachine(node)
    case .fullDisk, .readOnlyDisk: nodes[node].diskFault = nil
    case .slowDisk: nodes[node].diskDelay = 0
    case .split, .lostRing, .lostSSH:
      if fault != .lostRing { setSSH(node, works: true) }
      guard fault != .lostSSH else { return }
      nodes[node].side = 0
      schedule(.gather, after: random.number(.milliseconds(200)...(.seconds(3))))
    case .restartedDaemon: if !nodes[node].wasDisabled { startCorosync(node) }
    default: break
    }
  }

  mutating func happen(_ event: Event) {
    switch event {
    case .gather: gather()
    case .load(let members, let source, let reload):
      for member in members {
        load(member, from: source, in: reload)
        if site?.votequorums == nil { observeQuorum() }
      }
      // The messages of votequorum go around only after all members have read their files.
      if site?.votequorums != nil { observeQuorum() }
      observeLosses(after: reload)
    case .updateCopy(let node): updateCopy(node)
    case .reload(let node): if nodes[node].corosync.isRunning { reload(from: node) }
    case .joinGroup(let member): joinGroup(member)
    case .linkStart: noticeLinks(after: Self.timeToJoin)
    case .endOfOutage(let outage): end(outage)
    case .startOfDeviceHost: site?.isDeviceHostDown = false
    case .giveUp(let pipe): giveUp(pipe)
    case .mend(let fault, let node): mend(fault, node: node)
    case .strike(let fault, let agent): strike(fault, agent: agent)
    case .resume(let program): programs[program].isStopped = false
    }
  }
}

// MARK: Programs and machines

extension World.State {
  /// Ends a program at once: what it had open is closed, and nothing that it does has an effect any more.
  mutating func kill(_ program: Int) {
    guard !programs[program].hasEnded, !programs[program].isDead else { return }
    tell("\(programs[program].name) is killed")
    observeKill(of: program)
    programs[program].isDead = true
    release(program)
  }

  /// Records that a program has ended.
  mutating func end(_ program: Int) {
    if !programs[program].isDead {
      tell("\(programs[program].name) ends")
      release(program)
    }
    programs[program].hasEnded = true
    living.removeAll { $0 == program }
  }

  private mutating func release(_ program: Int) {
    noteChange()
    let files = programs[program].files
    let node = nodes[programs[program].node]
    for disk in [node.files, node.pmxcfs?.files] {
      disk?.state.withLock { state in for file in files { state.disk.open[file] = nil } }
    }
    for pipe in pipes.indices {
      for side in [Pipe.Side.asking, .answering]
      where pipes[pipe].programs[side.rawValue] == program {
        closePipe(pipe, side)
      }
    }
  }

  mutating func losePower(_ node: Int) {
    guard nodes[node].isUp else { return }
    nodes[node].isUp = false
    nodes[node].kills += 1
    nodes[node].corosync.isRunning = false
    nodes[node].corosync.mismatch = nil
    nodes[node].pacemaker?.isRunning = false
    for pipe in pipes.indices where pipes[pipe].nodes.contains(node) {
      holdPipe(pipe)
      pipes[pipe].isForgotten = true
    }
    for program in programs.indices where program != 0 && programs[program].node == node {
      kill(program)
    }
    nodes[node].files.losePower(keepingNames: random.chance(50))
    nodes[node].diskFault = nil
    schedule(.gather, after: random.number(.seconds(1)...(.seconds(8))))
  }

  mutating func startMachine(_ node: Int) {
    guard !nodes[node].isUp, !nodes[node].isGone else { return }
    nodes[node].isUp = true
    tell("node \(node + 1) starts")
    startPmxcfs(on: node)
    // pve-cluster starts corosync even if a job has disabled that.
    let isWanted = nodes[node].pmxcfs != nil && nodes[node].wasDisabled
    let isRequired = nodes[node].isNotifierEnabled == true
    if nodes[node].isEnabled || isWanted || isRequired { startCorosync(node) }
    nodes[node].device.isRunning = nodes[node].device.isEnabled
    if nodes[node].pacemaker?.isEnabled == true { startPacemaker(node) }
    if site != nil, !nodes[node].corosync.isRunning { stopDependents(of: node) }
    if nodes[node].hasService { startService(on: node) }
  }

  mutating func setSSH(_ node: Int, works: Bool) {
    if nodes[node].hasSSH != works { tell("ssh \(works ? "works" : "fails") on \(node + 1)") }
    nodes[node].hasSSH = works
    for pipe in pipes.indices where pipes[pipe].isRemote && pipes[pipe].nodes.contains(node) {
      if works { releasePipe(pipe) } else { holdPipe(pipe) }
    }
  }
}
