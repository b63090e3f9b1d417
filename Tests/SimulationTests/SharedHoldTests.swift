import CorosyncConf
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// Guards that need to know what the other guards see, or have done.
@Suite(.slowInDebugBuild) struct SharedHoldTests {
  private typealias Cluster = HalfDoneWorkTests.Cluster

  private static let newNetwork = "--network 10.0.\(Networks.new).0/24"
  private static let addLink = "link add \(newNetwork) --confirm-within 60s"

  /// The first node still reaches both others on the old network.
  private static let deadPath = Networks.Outage(network: 0, node: 1, peer: 2)

  // MARK: One dead path

  @Test(arguments: [false, true])
  func `all nodes hold and say so, and roll back soon after the path works`(isOnPmxcfs: Bool) {
    Cluster.run(isOnPmxcfs: isOnPmxcfs) { cluster in
      _ = cluster.type(Self.addLink)
      cluster.begin(Self.deadPath)
      cluster.pause(seconds: 150)
      #expect(cluster.rolledBackNodes == [])
      for node in 1...3 {
        for report in ["status", "verify", "doctor"] {
          let reply = cluster.world.type(TypedCommand("corosync-edit \(report)", on: "node\(node)"))
          #expect(reply.output.contains("its rollback is held"), "\(reply)")
        }
      }
      #expect(cluster.openChange(on: 0)?.holdReasons == ["it is unsafe for node2 and node3"])

      cluster.end(Self.deadPath)
      cluster.pause(seconds: 45)
      #expect(cluster.rolledBackNodes == [])
      cluster.pause(seconds: 25)
      #expect(cluster.rolledBackNodes == [0, 1, 2])
    }
  }

  @Test func `the hold outlasts the guards that have signaled`() {
    Cluster.run { cluster in
      _ = cluster.type(Self.addLink)
      cluster.begin(Self.deadPath)
      cluster.pause(seconds: 60)
      cluster.killGuards(on: [1, 2])
      cluster.pause(seconds: 150)
      #expect(cluster.rolledBackNodes == [])

      cluster.end(Self.deadPath)
      cluster.pause(seconds: 70)
      #expect(cluster.rolledBackNodes == [0, 1, 2])
    }
  }

  /// The fourth node has lost the new network, so the rollback has a purpose, and is due at once.
  @Test func `killed guards start no immediate rollback on Proxmox VE`() {
    Cluster.run(machines: 4, isOnPmxcfs: true) { cluster in
      let command = cluster.start("link move 0 \(Self.newNetwork) --confirm-within 20m")
      cluster.wait { cluster.openChange(on: 3)?.hasWaitedForConfirmation == true }
      cluster.pause()
      cluster.world.state.withLock { $0.kill(command) }
      cluster.begin(Self.deadPath)
      cluster.pause()
      cluster.begin(Networks.Outage(network: Networks.new, node: 3))
      cluster.pause(seconds: 30)
      cluster.killGuards(on: [1, 2])
      cluster.pause(seconds: 100)
      #expect(cluster.rolledBackNodes.subtracting([3]) == [])

      cluster.end(Self.deadPath)
      cluster.pause(seconds: 12)
      #expect(cluster.rolledBackNodes.isSuperset(of: [0, 1, 2]))
    }
  }

  @Test func `the guards of a killed command give each other time to signal`() {
    Cluster.run { cluster in
      let command = cluster.start(Self.addLink)
      cluster.wait(every: .milliseconds(1)) {
        cluster.world.state.withLock { state in
          [(0, 1), (0, 2), (1, 2)].allSatisfy { node, other in
            state.links(from: node, to: other).count(where: \.isConnected) == 2
          }
        }
      }
      cluster.begin(Self.deadPath)
      cluster.world.state.withLock { state in
        state.kill(command)
        for slowGuard in state.guards(on: 1) + state.guards(on: 2) {
          state.programs[slowGuard].isStopped = true
          state.schedule(.resume(program: slowGuard), after: .seconds(3))
        }
      }
      #expect(cluster.openChange(on: 0)?.hasWaitedForConfirmation == false)
      cluster.pause(seconds: 150)
      #expect(cluster.rolledBackNodes == [])
    }
  }

  @Test func `the hold goes on if a confirmation has reached only the nodes that signal`() {
    Cluster.run { cluster in
      _ = cluster.type(Self.addLink)
      cluster.begin(Self.deadPath)
      for node in [1, 2] {
        let journal = try? cluster.world.state.withLock { try $0.nodes[node].journal }
        guard let change = cluster.openChange(on: node) else { continue }
        try? journal?.leave(.confirmed, for: change.id)
      }
      cluster.pause(seconds: 400)
      #expect(
        (0...2).map { cluster.openChange(on: $0)?.stage == .confirmed } == [false, true, true])
      #expect(cluster.rolledBackNodes == [])

      let reply = cluster.type("confirm")
      #expect(reply.status == 0, "\(reply)")
      #expect((0...2).allSatisfy { cluster.openChange(on: $0) == nil })
    }
  }

  @Test func `a forced rollback is not held`() {
    Cluster.run { cluster in
      _ = cluster.type(Self.addLink)
      cluster.begin(Self.deadPath)
      cluster.pause()
      _ = cluster.type("rollback --force last-link-of-node-removed")
      #expect(cluster.rolledBackNodes == [0, 1, 2])
    }
  }

  @Test func `a lock-out of a healthy cluster is rolled back at its deadline`() {
    Cluster.run { cluster in
      _ = cluster.typeAtOnce(Self.addLink)
      cluster.world.state.withLock { state in
        for node in state.nodes.indices { state.setSSH(node, works: false) }
      }
      cluster.pause(seconds: 55)
      #expect(cluster.rolledBackNodes == [])
      cluster.pause(seconds: 8)
      #expect(cluster.rolledBackNodes == [0, 1, 2])
    }
  }

  // MARK: A paused machine

  @Test(arguments: [false, true])
  func `a paused node keeps a change that was confirmed without it`(isOnPmxcfs: Bool) {
    Cluster.run(isOnPmxcfs: isOnPmxcfs) { cluster in
      _ = cluster.type(Self.addLink)
      expectConfirmationToOutlastPause(in: cluster)
    }
  }

  @Test func `so does one that was paused before its guard took over`() {
    Cluster.run { cluster in
      _ = cluster.start(Self.addLink)
      cluster.wait(every: .milliseconds(1)) {
        cluster.openChange(on: 2)?.hasWaitedForConfirmation == true
      }
      cluster.world.state.withLock { state in
        for program in state.guards(on: 2) { state.programs[program].isStopped = true }
      }
      cluster.pause(seconds: 10)
      expectConfirmationToOutlastPause(in: cluster)
    }
  }

  /// Pauses the third machine until after its deadline, and confirms the change meanwhile.
  private func expectConfirmationToOutlastPause(in cluster: Cluster) {
    cluster.world.state.withLock { $0.setPaused(true, machine: 2) }
    cluster.pause(seconds: 15)
    let reply = cluster.type("confirm --force members")
    #expect(reply.status == 0, "\(reply)")
    cluster.pause(seconds: 60)

    cluster.world.state.withLock { $0.setPaused(false, machine: 2) }
    cluster.pause()
    #expect(cluster.rolledBackNodes == [])
    #expect(cluster.openChange(on: 2) == nil)
    #expect(cluster.content(on: 2) == cluster.content(on: 0))
  }
}

extension HalfDoneWorkTests.Cluster {
  /// The nodes that have written a rollback file.
  fileprivate var rolledBackNodes: Set<Int> {
    world.state.withLock { Set($0.losses.writes.filter(\.isRollback).map(\.node)) }
  }

  fileprivate func openChange(on node: Int) -> JournalEntry? {
    try? world.state.withLock { try $0.nodes[node].journal }.list().openEntries.first
  }

  fileprivate func begin(_ outage: Networks.Outage) { world.state.withLock { $0.begin(outage) } }
  fileprivate func end(_ outage: Networks.Outage) { world.state.withLock { $0.end(outage) } }

  /// Starts a command on the first node; returns the number of its program.
  fileprivate func start(_ line: String) -> Int {
    let command = TypedCommand("corosync-edit \(line)", on: "node1")
    return world.start("\(command)", on: 0) { [world] number in
      let program = SimulatedProgram(world: world, number: number, node: 0)
      SimulatedShell(command.agreeingArguments, as: program) { _ in }.run()
    }
  }

  fileprivate func wait(every interval: Time = .seconds(1), until condition: () -> Bool) {
    let deadline = world.now + .seconds(300)
    while !condition(), world.now < deadline {
      world.wait(director, for: .time(world.now + interval))
    }
    #expect(condition())
  }

  /// Kills the guards that are at work, and leaves their successors.
  fileprivate func killGuards(on nodes: [Int]) {
    world.state.withLock { state in
      let working = nodes.compactMap { state.guards(on: $0).first }
      #expect(working.count == nodes.count)
      for program in working { state.kill(program) }
    }
  }
}

extension World.State {
  /// The living guards of a node, the oldest first.
  fileprivate func guards(on node: Int) -> [Int] {
    living.filter { number in
      let program = programs[number]
      return program.node == node && !program.isDead && program.name.hasPrefix("guard")
    }
  }

  /// Stops or continues all programs of a machine; its corosync keeps its view for some seconds.
  fileprivate mutating func setPaused(_ isPaused: Bool, machine: Int) {
    for program in living where programs[program].node == machine {
      programs[program].isStopped = isPaused
    }
    nodes[machine].corosync.isRunning = !isPaused
    setSSH(machine, works: !isPaused)
    schedule(.gather, after: .seconds(4))
  }
}
