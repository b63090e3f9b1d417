import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Guards in situations that random faults lead to only rarely.
@Suite(.slowInDebugBuild) struct GuardTests {
  private static let id = EntryID(time: UTCTime(secondsSince1970: 0), number: 1)

  private let world = World(seed: 1, nodes: 3, content: content(7), tellsStory: false)

  private static func content(_ version: Int) -> [UInt8] {
    let text = Simulation.content(nodes: 3)
    return Array(text.replacing("config_version: 7", with: "config_version: \(version)").utf8)
  }

  @Test func aGuardThatGoesBackLateMakesTheOthersFollow() throws {
    try afterLateWayBack { _ in pass(seconds: 300) }
  }

  @Test func recoverMakesTheOthersFollowIfThatGuardCannotLogIn() throws {
    try afterLateWayBack { program in
      world.state.withLock { $0.nodes[0].hasSSH = false }
      pass(seconds: 700)
      #expect(versions == [9, 7, 7])
      world.state.withLock { $0.nodes[0].hasSSH = true }
      _ = try program.live(command: "recover")
        .editor(EditOptions(reachingFrom: program), observer: SilentObserver()).recover()
    }
  }

  @Test func guardsFollowARollbackThatNoDaemonRunsYet() throws {
    try world.run("the test") { _ in
      Result {
        for node in 0..<3 { try record(on: node, at: node == 0 ? .prepared : .staged) }
        startNodes()
        world.state.withLock { $0.nodes[0].corosync.refused = Self.content(9) }
        pass(seconds: 20)
        #expect(versions == [7, 9, 9])
      }
    }.get()
  }

  @Test func aChangeThatWasReportedAsDoneIsNotOpenedAgain() throws {
    try world.run("the test") { _ in
      Result {
        for node in 0..<3 { try record(on: node, at: node == 0 ? .prepared : .verified) }
        startNodes()
        // Only at their first meeting do nodes with a lower version end.
        world.state.withLock { state in
          for node in 0..<3 { state.nodes[node].corosync.hasMet = true }
        }
        pass(seconds: 300)
        #expect(versions == [9, 8, 8])
      }
    }.get()
  }

  /// Somebody has reloaded just before the program restored the old files and died.
  @Test func nodesThatRunTheNewContentWithTheOldFileGoBack() throws {
    try world.run("the test") { _ in
      Result {
        for node in 0..<3 { try record(on: node, at: .written) }
        startNodes()
        world.state.withLock { state in
          for node in 0..<3 { state.nodes[node].corosync.loaded = Loaded(Self.content(8)) }
          state.gather()
        }
        pass(seconds: 300)
        #expect(versions == [9, 9, 9])
      }
    }.get()
  }

  @Test func aDecisionOnAReadOnlyDiskDoesNotKeepTheGuardBusy() throws {
    try world.run("the test") { number in
      Result {
        try record(on: 0, at: .staged)
        let program = SimulatedProgram(world: world, number: number, node: 0)
        try program.live(command: "rollback").store.journal.leave(.back, for: Self.id)
        world.state.withLock { $0.nodes[0].diskFault = .readOnlyFileSystem }
        startNodes()
        pass(seconds: 30)
        #expect(world.state.withLock { $0.steps } < 5000)
      }
    }.get()
  }

  @Test func aGuardStartsACorosyncThatHasExitedOverTheRollback() throws {
    try afterMissedRollback { _ in
      world.state.withLock { $0.startService(on: 2) }
      pass(seconds: 200)
      #expect(versions == [9, 9, 9] && lastDaemon.members.count == 3 && lastDaemon.start == 2)
      #expect(world.state.withLock { $0.living } == [0])
    }
  }

  @Test func aGuardStartsCorosyncOnlyOnce() throws {
    try afterMissedRollback { program in
      try program.live(command: "guard").store.journal.markDaemonStarted(for: Self.id)
      world.state.withLock { $0.startService(on: 2) }
      pass(seconds: 30)
      #expect(!lastDaemon.isRunning && !isGuardedOnLastNode)
    }
  }

  @Test func aGuardLeavesANodeAloneThatHasMissedALaterChange() throws {
    try afterMissedRollback { _ in
      world.state.withLock { state in
        state.nodes[2].corosync.mismatch = VersionMismatch(own: 8, highest: 10)
        state.startService(on: 2)
      }
      pass(seconds: 30)
      #expect(!lastDaemon.isRunning && !isGuardedOnLastNode)
      #expect(world.state.withLock { $0.nodes[2].content } == Self.content(8))
    }
  }

  /// The log shows no exit since the boot, so somebody may want corosync to stay off.
  @Test func recoverFollowsTheRollbackWhereTheGuardMayNotStartCorosync() throws {
    try afterMissedRollback { program in
      world.state.withLock { state in
        state.nodes[2].corosync.mismatch = nil
        state.startService(on: 2)
      }
      pass(seconds: 200)
      #expect(!lastDaemon.isRunning)
      func recover() throws -> [Recovery.Result] {
        try program.live(command: "recover", needsCluster: true)
          .editor(EditOptions(reachingFrom: program), observer: SilentObserver()).recover()
          .map(\.result)
      }
      world.state.withLock { $0.setSSH(2, works: false) }
      let withoutSSH = try recover()
      #expect(withoutSSH == [.waitingForOthers])
      world.state.withLock { $0.setSSH(2, works: true) }
      let withSSH = try recover()
      #expect(withSSH == [.waiting(.old, unseenVersion: nil)])
      world.state.withLock { $0.startCorosync(2) }
      pass(seconds: 200)
      #expect(versions == [9, 9, 9] && lastDaemon.members.count == 3)
      #expect(world.state.withLock { $0.living } == [0])
    }
  }

  private var lastDaemon: Corosync { world.state.withLock { $0.nodes[2].corosync } }

  private var isGuardedOnLastNode: Bool {
    world.state.withLock { state in state.living.contains { state.programs[$0].node == 2 } }
  }

  /// Lets the last node start with the new content, and exit, after the others have rolled back.
  ///
  /// `body` gets a program on that node, which has no guard yet.
  private func afterMissedRollback(_ body: (SimulatedProgram) throws -> Void) throws {
    try world.run("the test") { number in
      Result {
        defer { Simulation(world: world).end(number) }
        for node in 0..<3 { try record(on: node, at: .written) }
        world.state.withLock { state in
          state.nodes[2].files.put(Node.file, Self.content(8))
          for node in 0..<2 { state.startCorosync(node) }
          for node in 0..<2 { state.startService(on: node) }
        }
        pass(seconds: 30)
        world.state.withLock { $0.startCorosync(2) }
        pass(seconds: 10)
        #expect(lastDaemon.mismatch == VersionMismatch(own: 8, highest: 9))
        try body(SimulatedProgram(world: world, number: number, node: 2))
      }
    }.get()
  }

  private func startNodes() {
    world.state.withLock { state in
      for node in 0..<3 { state.startCorosync(node) }
      for node in 0..<3 { state.startService(on: node) }
    }
  }

  private var versions: [UInt64] { world.state.withLock { $0.nodes.map(\.corosync.version) } }

  private func pass(seconds: Int) { world.wait(0, for: .time(world.now + .seconds(seconds))) }

  /// Lets one node write its rollback file only after the others have closed the change.
  ///
  /// Expects that all nodes run the way back after `body`, and that all guards end.
  private func afterLateWayBack(_ body: (SimulatedProgram) throws -> Void) throws {
    try world.run("the test") { number in
      Result {
        for node in 0..<3 { try record(on: node, at: node == 0 ? .prepared : .staged) }
        startNodes()
        world.state.withLock { $0.nodes[0].diskFault = .noSpace }
        pass(seconds: 200)
        #expect(versions == [7, 7, 7])
        world.state.withLock { $0.nodes[0].diskFault = nil }
        try body(SimulatedProgram(world: world, number: number, node: 0))
        #expect(versions == [9, 9, 9])
        pass(seconds: 100)
        #expect(world.state.withLock { $0.living } == [number])
      }
    }.get()
  }

  /// Leaves the record of a change whose program has died.
  private func record(on node: Int, at stage: Stage) throws {
    let program = SimulatedProgram(world: world, number: 0, node: node)
    let store = try program.live(command: "set").store
    let lock = try store.lock(waiting: .zero)
    defer { lock.release() }
    let change = Change(
      command: "set", oldVersion: "7", newVersion: "8", rollbackVersion: "9", user: 0,
      members: [1, 2, 3])
    let held = try store.stage(
      Self.content(8), rollback: Self.content(9), over: store.read(), as: change,
      id: Self.id, under: lock)
    defer { held.release() }
    if stage == .verified { _ = try store.place(.new, of: held, under: lock) }
    try held.advance(to: stage)
  }
}
