import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// A node of Proxmox VE is made to stand alone, on the stand-in for pmxcfs.
@Suite(.slowInDebugBuild) struct SeparationTests {
  @Test(arguments: [2, 3]) func aMemberIsSeparated(count: Int) {
    SeparationBench.run(nodes: count) { bench in
      let before = bench.sharedFiles(on: 0)
      #expect(bench.separate(count - 1, on: 0) == .result(.done))
      bench.expectAlone(count - 1)
      bench.expectCluster(0..<count - 1, keeping: before)
      let hadTwoMajorities = bench.world.state.withLock { $0.hadTwoMajorities }
      #expect(!hadTwoMajorities)
    }
  }

  @Test func theLastNodeDissolvesTheCluster() {
    SeparationBench.run(nodes: 2) { bench in
      #expect(bench.separate(1, on: 0) == .result(.done))
      #expect(bench.separate(0, on: 0) == .result(.done))
      for node in 0...1 {
        bench.expectAlone(node, wasLast: node == 0)
        #expect(bench.separate(node, on: node) == .result(.unchanged))
      }
    }
  }

  @Test func theSurvivorOfADeadPairStandsAlone() {
    SeparationBench.run(nodes: 2) { bench in
      bench.world.state.withLock { $0.losePower(1) }
      bench.pause(20)
      #expect(bench.separate(0, on: 0) == .refused(["still-counted"]))
      #expect(bench.separate(0, on: 0, forcing: ["still-counted"]) == .result(.done))
      bench.expectAlone(0)
    }
  }

  @Test func aNodeThatOthersCountDoesNotSeparateItself() {
    SeparationBench.run(nodes: 3) { bench in
      #expect(bench.separate(2, on: 2, forcing: ["still-counted"]) == .refused([""]))
      bench.world.state.withLock { $0.stopCorosync(2, "stopped") }
      bench.pause(20)
      #expect(bench.separate(2, on: 2) == .refused(["still-counted", "still-counted"]))
    }
  }

  @Test func eachDangerNeedsItsOwnForce() {
    SeparationBench.run(nodes: 3) { bench in
      bench.world.state.withLock { state in
        state.nodes[2].pmxcfs?.facts = SeparationFacts(
          sharedStorages: [.init(id: "nas", type: "nfs", nodes: [])],
          guests: [.init(guest: .init(kind: .virtualMachine, id: 102), shared: ["nas:disk"])],
          cephDaemons: ["osd.1"], haGuests: ["vm:103"], isWatchdogOpen: true)
      }
      let ids = ["guest-volumes", "shared-storage", "ceph-daemon", "ha-guests", "ha-watchdog"]
      for id in ids {
        #expect(bench.separate(2, on: 0, forcing: Set(ids).subtracting([id])) == .refused([id]))
      }
      #expect(bench.separate(2, on: 0, forcing: Set(ids)) == .result(.done))
    }
  }

  @Test func aPmxcfsThatStaysStoppedIsLeftToTheConsole() {
    SeparationBench.run(nodes: 3) { bench in
      bench.world.state.withLock { $0.nodes[2].pmxcfs?.facts.strayFiles = ["probe"] }
      let outcome = bench.outcome(ofSeparating: 2)
      #expect(outcome?.steps.map(\.isDone) == [true, true, true, false, false])
      let advice = outcome?.reasons.last?.advice ?? ""
      #expect(advice.hasPrefix("run as root on the console of node3: "), "\(advice)")
      #expect(advice.contains("mv /etc/pve/probe ") && advice.hasSuffix("start pve-cluster"))
    }
  }

  /// A step of the job in a cluster of some size.
  struct Place: Sendable {
    let nodes: Int
    let step: Int
  }

  /// All steps that have work to do; there are no HA services to start in the last one.
  static let steps: [Place] =
    (1...5).map { Place(nodes: 2, step: $0) } + (1...4).map { Place(nodes: 3, step: $0) }

  @Test(arguments: TestRun.inputs(steps, every: 3), [false, true])
  func aKilledJobIsFinished(at place: Place, byRecover: Bool) {
    SeparationBench.run(nodes: place.nodes) { bench in
      let node = place.nodes - 1
      let before = bench.sharedFiles(on: 0)
      #expect(bench.separate(node, on: 0, killedAt: place.step) == .killed)
      let answer = byRecover ? bench.recover(.onward, on: 0) : bench.separate(node, on: 0)
      #expect(answer == .result(.done))
      bench.expectAlone(node)
      bench.expectCluster(0..<node, keeping: before)
    }
  }

  @Test(arguments: steps) func aKilledJobIsRolledBackUntilItsLastStep(
    at place: Place
  ) {
    SeparationBench.run(nodes: place.nodes) { bench in
      let before = bench.sharedFiles(on: 0)
      #expect(bench.separate(place.nodes - 1, on: 0, killedAt: place.step) == .killed)
      let answer = bench.recover(.back, on: 0)
      guard place.step < (place.nodes == 2 ? 5 : 4) else {
        #expect(answer == .refused([""]))
        return
      }
      #expect(answer == .result(.rolledBack))
      bench.expectCluster(0..<place.nodes, keeping: before)
    }
  }

  /// At its boot the node starts corosync again, with whatever files it still has.
  @Test(arguments: 1...5, [false, true])
  func aNodeThatLosesPowerIsFinished(atOperation operation: Int, isLocal: Bool) {
    SeparationBench.run(nodes: isLocal ? 1 : 3) { bench in
      let node = isLocal ? 0 : 2
      let before = bench.sharedFiles(on: 0)
      bench.world.state.withLock { $0.nodes[node].pmxcfs?.operationsUntilCrash = operation }
      if bench.separate(node, on: 0) != .result(.done) {
        bench.pause(60)
        #expect(bench.separate(node, on: 0) == .result(.done))
      }
      let crashes = bench.world.state.withLock { $0.nodes[node].kills }
      #expect(crashes == 1)
      bench.expectAlone(node, wasLast: isLocal)
      if !isLocal { bench.expectCluster(0..<2, keeping: before) }
    }
  }
}
