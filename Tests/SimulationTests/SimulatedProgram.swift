import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// The world as one program of the simulation sees it: its clocks, the disk and the corosync of its
/// node, its connections, and other programs.
struct SimulatedProgram: Sendable {
  let world: World
  let number: Int
  let node: Int

  /// Its process id on the node, which no other program has.
  var process: Int32 { Int32(100 + number) }

  func live(command: String, needsCluster: Bool = false) throws(StoreError) -> StoreAndDaemon {
    let (isRunning, isOnPmxcfs) = world.state.withLock {
      ($0.nodes[node].corosync.isRunning, $0.nodes[node].pmxcfs != nil)
    }
    let store = try ConfigurationStore(
      path: isOnPmxcfs && isRunning ? SimulatedPmxcfs.file : Node.file,
      state: stateDirectory(at: nil),
      process: ProcessFacts(id: process, command: command, node: "node\(node + 1)"),
      backend: isOnPmxcfs ? nil : .directory, clock: self)
    return StoreAndDaemon(store.forNextStart, isRunning || !needsCluster ? self : nil, on: self)
  }

  func guardChange(_ id: EntryID?) -> Bool {
    do {
      guard let id = try id ?? ChangeGuard.openChange(state: nil, on: self) else { return true }
      try ChangeGuard.watch(over: id, in: live(command: ChangeGuard.command))
      return true
    } catch {
      return false
    }
  }
}

// MARK: Time

extension SimulatedProgram: StoreClock {
  func now() -> UTCTime { world.state.withLock { $0.time(on: node) } }

  /// For a dead program time flies, so that whatever it waits for is over.
  func uptime() -> Duration {
    world.state.withLock { state in
      guard state.programs[number].isDead else { return state.now.duration }
      state.programs[number].calls += 1
      return (state.now + state.programs[number].calls * .seconds(3600)).duration
    }
  }

  /// Short waits take longer, as on a busy machine.
  func sleep(for duration: Duration) {
    let time = Time(duration)
    let end = world.state.withLock { state in
      state.now + time + (time < .milliseconds(300) ? state.random.number(0...4 * time) : 0)
    }
    world.wait(number, for: .time(end), isPolling: true)
  }
}

// MARK: Other programs

extension SimulatedProgram: MachineEnvironment {
  var clock: any StoreClock { self }
  var addresses: [IPAddress] {
    if let own = world.state.withLock({ $0.site?.machines[node] }) { return own.addresses }
    let hasNetworks = world.state.withLock { $0.networks != nil }
    guard hasNetworks else { return [1, 31].compactMap { IPAddress("10.0.0.\(node + $0)") } }
    return Networks.all.compactMap { IPAddress(Networks.address(of: node, in: $0)) }
  }

  var network: any MachineNetwork { SimulatedNetwork(program: self) }
  var loginFolder: FilePath? { nil }

  func probe(_ paths: [PathProbe.Ends]) -> [PathProbe.Result] {
    world.state.withLock { state in
      paths.map { path in
        if state.site?.hasDeadNIC(between: [path.local, path.remote]) == true {
          return .unresolved
        }
        let owner = state.site?.machines.firstIndex {
          $0.addresses.map(\.description).contains(path.remote)
        }
        if let owner, state.networks != nil, !state.nodes[owner].isUp { return .unresolved }
        return state.networks?.probe(path.remote, from: node) ?? .untested
      }
    }
  }

  func hasLivePath(among paths: [PathProbe.Ends]) -> Bool { probe(paths).contains { !$0.isDead } }
  func log(_ line: String) {}

  func probeMTU(_ paths: [PathProbe.Ends], size: Int) -> [PathMTUProbe.Result] {
    paths.map { _ in .fits }
  }

  /// The answer is only a hint, so it may be wrong for any machine.
  func seemDown(_ machines: [[SSHTarget]]) -> [Bool] {
    machines.indices.map { ($0 + node).isMultiple(of: 3) }
  }

  func certifiedAddresses(of node: String) -> [IPAddress] { [] }
  func hostKeys(of node: String) -> [String] { [] }
  func managementAddress(of node: String) -> String? { nil }
  func awaitPmxcfs() -> Bool { true }
  var clusterLog: ProxmoxClusterLogWriter { ProxmoxClusterLogWriter { _, _ in } }

  var copyReader: ProxmoxCopyReader {
    ProxmoxCopyReader { _, others, _ in
      others.map { other in
        let target = world.state.withLock { $0.nodes[Int(other.id?.value.rawValue ?? 1) - 1] }
        return world.state.withLock { $0.hasSSH(from: node, to: target.number) }
          ? .success(target.content)
          : .failure(UnreachableNode(label: other.label, reason: "no answer", advice: nil))
      }
    } reports: { others, reach in
      reach.reports(of: others.map { reach.destination(of: $0).ofMember })
    }
  }

  func startAgent(
    of node: NodeID?, at login: SSHTarget?, as role: AgentRole, by command: () -> AgentCommand
  ) throws -> PipedProcess {
    let hasSite = world.state.withLock { $0.site != nil }
    // Nodeid 0 is this machine, for a repair that does not know its node yet.
    let numbered = node?.rawValue == 0 ? self.node : Int(node?.rawValue ?? 1) - 1
    let found = hasSite ? machine(at: login) : numbered
    let target = found ?? self.node
    guard world.step(number, "start an agent") else { throw Errno.noSuchProcess }
    let pipe = world.state.withLock { state in
      let isReached =
        found == self.node || found != nil && state.hasSSH(from: self.node, to: target)
      let delay = state.random.number(1000...100_000)
      let agent = state.start("agent", on: target, after: delay) { [world] agent in
        let program = SimulatedProgram(world: world, number: agent, node: target)
        guard isReached, let pipe = world.state.withLock({ $0.pipe(to: agent) }) else { return }
        program.answer(SimulatedStream(program: program, pipe: pipe, side: .answering), as: role)
      }
      let pipe = state.openPipe(from: number, to: agent)
      if !isReached { state.closePipe(pipe, .answering) }
      return pipe
    }
    return PipedProcess(
      JSONLineChannel(SimulatedStream(program: self, pipe: pipe, side: .asking), on: self))
  }

  private func answer(_ stream: SimulatedStream, as role: AgentRole) {
    Agent.run(as: role, on: self, JSONLineChannel(stream, on: self))
  }

  var guardUnit: GuardUnit? { nil }

  func startGuard(of id: EntryID, state: FilePath) -> any GuardProcessHandle {
    world.state.withLock { state in
      // Only after another change has had a guard can two changes be open.
      guard state.watchers.contains(where: { $0.id != id }), !state.programs[number].isDead,
        let open = try? state.nodes[node].journal.list().openEntries, open.count > 1
      else { return }
      state.hadTwoOpenChanges = true
    }
    return SimulatedWatcher(program: self, id: id)
  }

  func rollbackSignal(_ kind: RollbackSignalKind, of id: EntryID) -> (any RollbackSignal)? {
    SimulatedSignal(program: self, kind: kind, change: id)
  }

  func stoppedHolder(of id: EntryID, in journal: Journal, isLeftBehind: (JournalEntry) -> Bool)
    -> Int32?
  {
    world.state.withLock { state in
      let stopped = state.living.filter { program in
        let facts = state.programs[program]
        return facts.isStopped && !facts.isDead && facts.node == node
      }
      if stopped.isEmpty { return nil }
      let lock = state.nodes[node].files.exclusiveLock(of: journal.path(of: id))
      let holder = stopped.first { lock.map(state.programs[$0].files.contains) ?? false }
      return holder.map { Int32($0) + 100 }
    }
  }

  func end(_ process: Int32) {
    guard world.step(number, "kill") else { return }
    world.state.withLock { $0.kill(Int(process) - 100) }
  }

  var isCorosyncStopped: Bool { world.state.withLock { !$0.nodes[node].corosync.isRunning } }

  func versionMismatch(loggedWith settings: LogSettings) -> VersionMismatch? {
    guard world.step(number, "read the log") else { return nil }
    return world.state.withLock { $0.nodes[node].corosync.mismatch }
  }

  func startCorosync() throws {
    guard world.step(number, "start corosync") else { throw Errno.noSuchProcess }
    world.state.withLock { state in
      state.startCorosync(node)
      state.noteChange()
    }
    if isCorosyncStopped { throw NodeRefusal("corosync does not start") }
  }

  func isUnwritable(_ path: String) -> Bool { false }

  func objection(
    to bytes: [UInt8], in state: StateDirectory, advice: (_ message: String) -> String?
  ) -> Objection? {
    world.state.withLock { $0.nodes[node].testModeRefusal ?? $0.refusal(of: bytes, on: node) }
      .map { Objection(message: $0) }
  }

  func faultLog(_ settings: LogSettings) -> @Sendable () -> [String] { { [] } }
}

/// The guard of a change, started again when it is killed, as long as the program that started it lives.
private struct SimulatedWatcher: GuardProcessHandle {
  let program: SimulatedProgram
  let index: Int

  init(program: SimulatedProgram, id: EntryID) {
    self.program = program
    let world = program.world
    let node = program.node
    index = world.state.withLock { state in
      state.watchers.append(World.Watcher(parent: program.number, id: id))
      let index = state.watchers.count - 1
      guard !state.programs[program.number].isDead else { return index }
      state.startGuard(index, on: node, after: state.random.number(1000...50_000))
      return index
    }
  }

  func isRunning(within limit: Duration) -> Bool {
    program.poll(every: .milliseconds(5), within: limit) {
      program.world.state.withLock { $0.watchers[index].isRunning ? true : nil }
    } ?? false
  }

  func dismiss() {
    program.world.state.withLock { $0.watchers[index].isWanted = false }
  }
}

extension World {
  struct Watcher {
    let parent: Int
    let id: EntryID
    var isRunning = false
    var isWanted = true
    var failures = 0
  }
}

extension World.State {
  mutating func startGuard(_ index: Int, on node: Int, after delay: Time) {
    let id = watchers[index].id
    start("guard", on: node, after: delay) { [world] number in
      guard let world else { return }
      let isStarted = world.state.withLock { state in
        state.noteChange()
        // The pause before a restart is made by the program that started the guard.
        state.watchers[index].isRunning =
          state.watchers[index].failures == 0 || state.isRestarted(index)
        return state.watchers[index].isRunning
      }
      guard isStarted else { return }
      let hasEndedWell = SimulatedProgram(world: world, number: number, node: node).guardChange(id)
      world.state.withLock { state in
        let watcher = state.watchers[index]
        state.watchers[index].isRunning = false
        guard !hasEndedWell || state.programs[number].isDead, state.isRestarted(index),
          watcher.failures < GuardProcess.attempts
        else { return }
        state.watchers[index].failures += 1
        state.startGuard(index, on: node, after: .milliseconds(25 << watcher.failures))
      }
    }
  }

  /// True if the program that started a guard still lives and wants it.
  private func isRestarted(_ index: Int) -> Bool {
    let parent = programs[watchers[index].parent]
    return watchers[index].isWanted && !parent.isDead && !parent.hasEnded
  }

  /// Starts the guard that systemd starts at boot.
  mutating func startService(on node: Int) {
    start("service", on: node, after: random.number(.milliseconds(100)...(.seconds(5)))) {
      [world] number in
      guard let world else { return }
      _ = SimulatedProgram(world: world, number: number, node: node).guardChange(nil)
    }
  }

  func pipe(to program: Int) -> Int? { pipes.firstIndex { $0.programs[1] == program } }
}

// MARK: Connections

/// One end of a pipe.
struct SimulatedStream: ByteStream {
  let program: SimulatedProgram
  let pipe: Int
  let side: Pipe.Side

  func hasInput(within limit: Duration) throws(JSONLineChannel.ConnectionLost) -> Bool {
    guard program.world.step(program.number, "poll") else { throw JSONLineChannel.ConnectionLost() }
    if limit > .zero {
      let until = program.world.now + Time(limit)
      program.world.wait(
        program.number, for: .input(pipe: pipe, side: side, until: until), isPolling: true)
    }
    return program.world.state.withLock { state in
      (state.pipes[pipe].arrival(at: side) ?? .max) <= state.now
    }
  }

  func read() -> [UInt8] {
    guard program.world.step(program.number, "read") else { return [] }
    return program.world.state.withLock { $0.read(pipe, side) }
  }

  func write(_ bytes: [UInt8]) throws(JSONLineChannel.ConnectionLost) {
    guard program.world.step(program.number, "send"),
      program.world.state.withLock({ $0.write(bytes, to: pipe, from: side) })
    else { throw JSONLineChannel.ConnectionLost() }
  }

  func close() {
    program.world.state.withLock { state in
      if !state.programs[program.number].isDead { state.closePipe(pipe, side) }
    }
  }
}

// MARK: Corosync

extension SimulatedProgram: ClusterRuntime {
  /// The daemon as it is now; throws if it does not answer in time.
  func corosync(
    _ call: DaemonCall, within limit: Duration, wasSent: Bool = false
  ) throws(RuntimeError) -> Corosync {
    guard world.step(number, call.rawValue) else { throw .callFailed(CallSite(call), .library) }
    let (busy, deadline) = world.state.withLock { state in
      (state.nodes[node].corosync.busyUntil, state.now + Time(limit))
    }
    if busy > world.now { world.wait(number, for: .time(Swift.min(busy, deadline))) }
    if busy > deadline { throw .deadlinePassed(site: CallSite(call), wasSent: wasSent) }
    let (corosync, isDead) = world.state.withLock { state in
      (state.nodes[node].corosync, state.programs[number].isDead)
    }
    guard corosync.isRunning, !isDead else { throw .callFailed(CallSite(call), .library) }
    return corosync
  }

  func state(within limit: Duration) throws(RuntimeError) -> ClusterState {
    _ = try corosync(.cmapInitialize, within: limit)
    return world.state.withLock { $0.clusterState(seenBy: node) }
  }

  func configuration(within limit: Duration) throws(RuntimeError) -> [CmapKey: CmapValue] {
    let corosync = try corosync(.cmapIterate, within: limit)
    var map = corosync.loaded?.map ?? [:]
    map["nodelist.local_node_pos"] = .uint32(UInt32(corosync.place))
    for key in corosync.deletedKeys { map[key] = nil }
    let votes = world.state.withLock { $0.votequorum(of: node) }
    if votes?.isDeviceSilenced == true { map["quorum.device.votes"] = .uint32(0) }
    return map
  }

  func reloadErrorMessage(within limit: Duration) throws(RuntimeError) -> String? { nil }

  func value(of key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue? {
    let corosync = try corosync(.cmapGet, within: limit)
    if corosync.deletedKeys.contains(key) { return nil }
    if let value = world.state.withLock({ $0.votequorumValue(of: key, on: node) }) { return value }
    return corosync.pings?.pings[key]
      ?? corosync.loaded.flatMap { $0.map[key] ?? $0.settingsInUse[key] }
  }

  /// Waits until the members agree on who they are, has all of them read their files, and returns the
  /// verdict of this one.
  func reload(within limit: Duration) throws(RuntimeError) -> ReloadVerdict {
    let start = world.now
    let deadline = uptime() + limit
    _ = try corosync(.cfgReload, within: limit)
    while !world.state.withLock({ $0.isWhole(node) }) {
      guard uptime() < deadline else {
        throw .deadlinePassed(site: CallSite(.cfgReload), wasSent: false)
      }
      sleep(for: .milliseconds(300))
      _ = try corosync(.cfgReload, within: limit)
    }
    let count = world.state.withLock { state in
      defer { state.reload(from: node, .program(since: start)) }
      return state.nodes[node].corosync.reloads
    }
    while true {
      let corosync = try corosync(.cfgReload, within: limit, wasSent: true)
      if corosync.reloads > count { return corosync.wasRefused ? .refused : .accepted }
      guard uptime() < deadline else {
        throw .deadlinePassed(site: CallSite(.cfgReload), wasSent: true)
      }
      sleep(for: .milliseconds(2))
    }
  }

  func wait(
    within limit: Duration, until condition: (ClusterState) throws(RuntimeError) -> Bool
  ) throws(RuntimeError) -> Bool {
    let deadline = uptime() + limit
    while true {
      if try condition(try state(within: .seconds(1))) { return true }
      let left = remaining(until: deadline)
      guard left > .zero else { return false }
      sleep(for: Swift.min(left, .milliseconds(500)))
    }
  }

  func rest(for time: Duration) { sleep(for: time) }
}
