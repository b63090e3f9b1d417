import CorosyncConf
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// The rollback of a change of the encryption, which splits nodes that load different files.
@Suite(.slowInDebugBuild) struct RollbackTests {
  /// The `config_version` of the rollback file; the cluster starts with 7.
  private static let rollbackVersion: UInt64 = 9

  private static let cipher = SetKey("totem.crypto_cipher", to: "aes128")
  private static let hash = SetKey("totem.crypto_hash", to: "sha512")

  private let simulation: Simulation
  private var world: World { simulation.world }
  private var versions: [UInt64] { world.state.withLock { $0.nodes.map(\.corosync.version) } }
  private var losses: LossJudge { world.state.withLock { $0.losses } }

  init() {
    let content = Simulation.content(nodes: 3)
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    simulation = Simulation(
      world: World(seed: 1, nodes: 3, content: Array(content.utf8), tellsStory: false))
  }

  @Test func theDeadlineOfOneNodeCostsNoMember() {
    whileWaitingForConfirmation { director in
      world.state.withLock { $0.endTimeToConfirm(on: 1) }
      pass(seconds: 5, director)
      #expect(versions == [9, 9, 9])
      pass(seconds: 20, director)
    }
    #expect(losses.failures == [])
    #expect(losses.excuses == [])
  }

  /// Totem delivers no signal until it has given up the dead node, which can outlast the time limit.
  @Test(arguments: [1, 15])
  func theSurvivorsOfADeadNodeStayTogether(secondsUntilNoticed: Int) {
    whileWaitingForConfirmation { director in
      world.state.withLock { state in
        state.losePower(2)
        state.events = []
        state.schedule(.gather, after: .seconds(secondsUntilNoticed))
        state.endTimeToConfirm(on: 1)
      }
      pass(seconds: 40, director)
    }
    #expect(versions.prefix(2) == [9, 9])
    #expect(losses.failures == [])
    #expect(losses.excuses == [.failedMachine])
  }

  @Test func theOthersReloadIfAMemberNeverWrites() {
    whileWaitingForConfirmation { director in
      world.state.withLock { state in
        state.nodes[2].diskFault = .readOnlyFileSystem
        state.endTimeToConfirm(on: 1)
      }
      pass(seconds: 9, director)
      #expect(versions == [8, 8, 8])
      pass(seconds: 6, director)
      #expect(versions == [9, 9, 8])
      pass(seconds: 20, director)
    }
    #expect(losses.failures == [])
    #expect(losses.excuses == [.slowWriter])
  }

  /// The disk of one survivor needs longer than a node without quorum would wait.
  @Test func aQuoratePartitionWaitsTheWholeTimeAfterALostMember() {
    whileWaitingForConfirmation(of: Self.hash) { director in
      world.state.withLock { $0.losePower(2) }
      pass(seconds: 15, director)
      world.state.withLock { state in
        state.nodes[1].diskFault = .readOnlyFileSystem
        state.schedule(.mend(.readOnlyDisk, node: 1), after: .seconds(6))
        state.endTimeToConfirm(on: 0)
      }
      pass(seconds: 40, director)
    }
    #expect(versions.prefix(2) == [9, 9])
    #expect(losses.failures == [])
    #expect(losses.excuses == [.failedMachine])
  }

  /// With another hash the node hears nobody, and its own deadline is minutes away.
  @Test func aBootingNodeLearnsOfARollbackBeforeItsDeadline() {
    whileWaitingForConfirmation(of: Self.hash) { director in
      world.state.withLock { $0.losePower(2) }
      pass(seconds: 15, director)
      world.state.withLock { $0.endTimeToConfirm(on: 0) }
      pass(seconds: 20, director)
      #expect(versions == [9, 9, 8])
      world.state.withLock { $0.mend(.powerLoss, node: 2) }
      pass(seconds: 90, director)
      #expect(versions == [9, 9, 9])
      #expect(world.state.withLock { $0.nodes[2].corosync.members } == [0, 1, 2])
    }
    #expect(losses.failures == [])
  }

  /// A node loses ssh just after it has written the new file, and before it can report that.
  @Test func anAgentWithoutSSHFollowsTheRollback() {
    run { director in
      change()
      while world.state.withLock({ !$0.nodes[1].content.contains("aes128".utf8) }) {
        world.wait(director, for: .time(world.now + .milliseconds(1) / 5))
      }
      world.state.withLock { $0.setSSH(1, works: false) }
      pass(seconds: 30, director)
    }
    let cipher = "crypto_cipher: aes256"
    let contents = world.state.withLock { $0.nodes.flatMap(\.contentsRun) }
    #expect(contents.allSatisfy { $0.lines.contains(cipher) })
    #expect(versions.allSatisfy { $0 >= Self.rollbackVersion })
    #expect(losses.failures == [])
    #expect(losses.excuses == [])
  }

  @Test func theResultNamesAMemberAndAQuorumThatAreBack() {
    let warnings = Mutex<[String]>([])
    run { director in
      world.state.withLock { $0.nodes[2].corosync.refuses = true }
      change { outcome in warnings.withLock { $0 = outcome.warnings } }
      simulation.wait(director, most: .seconds(600))
    }
    let printed = warnings.withLock { $0 }
    #expect(printed.contains("node3 left the cluster meanwhile, and has rejoined"), "\(printed)")
    #expect(printed.contains("node3 lost quorum meanwhile"), "\(printed)")
    #expect(losses.excuses == [.refusedOrLate])
  }

  /// The judge itself: a program that reloads over different files has no excuse.
  @Test(arguments: [cipher, hash], [0, Time.milliseconds(30)])
  func aReloadBeforeTheOthersHaveWrittenIsNotExcused(operation: SetKey, diskDelay: Time) {
    whileWaitingForConfirmation(of: operation) { director in
      world.state.withLock { state in
        for node in state.nodes.indices { state.nodes[node].diskDelay = diskDelay }
        let old = state.nodes[0].contentsRun[0].bytes
        let text = String(decoding: old, as: UTF8.self).replacing("version: 7", with: "version: 9")
        state.nodes[0].files.put(Node.file, Array(text.utf8))
        state.recordWrite(of: Array(text.utf8), on: 0)
        state.reload(from: 0, .program(since: state.now))
      }
      pass(seconds: 20, director)
    }
    #expect(losses.failures.contains("nodes 1 and 2 are split without an excuse"))
  }

  // MARK: The run

  private func run(_ body: (_ director: Int) -> Void) {
    world.run("the test") { director in
      defer { simulation.end(director) }
      world.state.withLock { state in
        state.isPunctual = true
        for node in state.nodes.indices {
          state.nodes[node].files.put(Node.key, [UInt8](repeating: 0xAA, count: 256))
          state.startCorosync(node)
        }
      }
      pass(seconds: 10, director)
      body(director)
    }
  }

  private func whileWaitingForConfirmation(
    of operation: SetKey = Self.cipher, _ body: (_ director: Int) -> Void
  ) {
    run { director in
      change(operation, confirmWithin: 300)
      pass(seconds: 20, director)
      #expect(versions == [8, 8, 8])
      body(director)
    }
  }

  private func change(
    _ operation: SetKey = Self.cipher, confirmWithin seconds: Int? = nil,
    then end: @escaping @Sendable (EditOutcome) -> Void = { _ in }
  ) {
    world.start("set", on: 0) { [simulation] number in
      let request = EditRequest(.operations([operation]), command: "set", user: 0)
      let editor = try? simulation.editor(of: number, on: 0, "set", confirmWithin: seconds)
      if let outcome = try? editor?.apply(request).single { end(outcome) }
    }
  }

  private func pass(seconds: Int, _ director: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }
}

extension World.State {
  /// Lets the deadline of one node pass now, long before those of the others.
  fileprivate mutating func endTimeToConfirm(on node: Int) {
    let journal = try? nodes[node].journal
    guard let journal, let entry = try? journal.list().openEntries.first else {
      Issue.record("no change is open on node \(node + 1)")
      return
    }
    // The guard takes a time in this file as its new deadline.
    let decision = journal.path(of: entry.id).appending(JournalEntryFileNames.decision)
    nodes[node].files.put(decision, Array("\(time(on: node))\n".utf8))
    noteChange()
  }
}
