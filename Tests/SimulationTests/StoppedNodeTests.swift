import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncStore

/// Changes beside a node whose corosync is stopped, and which ssh reaches.
@Suite(.slowInDebugBuild) struct StoppedNodeTests {
  private typealias Cluster = HalfDoneWorkTests.Cluster

  /// The commands, with roughly the calls that they lead to.
  private static let commands = [
    ("set totem.join 70", 900), ("set totem.token 30000", 2500),
    ("set totem.crypto_cipher aes128", 2000), ("key renew", 2500),
  ]

  private static let faults: [Fault?] = [
    nil, .interruption, .refusingDaemon, .killedProgram, .killedProgram,
  ]

  @Test(arguments: SimulatedRuns.starts)
  func `it joins at its next start, whatever becomes of a change`(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted("stopped node")
    let seeds = SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(160))
    defer {
      if SimulatedRuns.wanted != nil {
        print("stopped node: \(seeds.count) runs from seed \(start)")
      }
    }
    for seed in seeds {
      var random = SplitMix64(seed: seed)
      let (command, calls) = random.pick(Self.commands)
      let fault = random.pick(Self.faults)
      Cluster.run(isOnPmxcfs: random.chance(30)) { cluster in
        cluster.stopLastNode()
        cluster.world.state.withLock { state in
          state.random = SplitMix64(seed: seed)
          if let fault { state.plan(1, within: calls, among: [fault]) }
        }
        let reply = cluster.type(command)
        var story = "seed \(seed), \(fault?.rawValue ?? "no fault"): \(reply)"
        #expect(fault != nil || reply.status == 0, "\(story)")
        cluster.world.state.withLock { state in
          state.faults = []
          state.endFaults()
        }
        // Only these results are final; any other one leaves the work to the guards and the user.
        let isFinal = [0, 1, 4].contains(reply.status) && !reply.output.contains("did not get")
        if !isFinal {
          cluster.pause(seconds: 300)
          story += "\n\(cluster.type("recover"))"
        }
        #expect(cluster.lastNodeJoins(), "\(story)")
      }
    }
  }

  @Test(arguments: [
    "set nodelist.node[name=node1].quorum_votes 2", "link add 1 --network 10.0.1.0/24",
    "set totem.join 70 --confirm-within 5m",
  ])
  func `a change that can't be tried without it needs an override`(command: String) {
    Cluster.run { cluster in
      cluster.stopLastNode()
      let reply = cluster.type(command)
      #expect(reply.status == 1 && reply.output.contains("--force members"), "\(reply)")
      #expect(cluster.content(on: 0) == cluster.file)
    }
  }

  @Test func `it gets the file of an overridden change too`() {
    Cluster.run(machines: 4) { cluster in
      cluster.stopLastNode()
      let reply = cluster.type("link add 1 --network 10.0.1.0/24 --force members")
      #expect(reply.status == 0 && !reply.output.contains("keeps the old file"), "\(reply)")
      #expect(cluster.lastNodeJoins())
    }
  }

  @Test(arguments: ["set totem.join 70", "key renew"])
  func `a file that the cluster never ran stays`(command: String) {
    Cluster.run { cluster in
      cluster.stopLastNode()
      let edit = cluster.file.replacing("token: 3000", with: "token: 4000")
      cluster.world.state.withLock { $0.nodes[2].files.put(Node.file, Array(edit.utf8)) }
      let refusal = cluster.type(command)
      #expect(refusal.status == 1 && refusal.output.contains("the cluster has run"), "\(refusal)")

      let forced = cluster.type("\(command) --force members")
      #expect(forced.status == 0, "\(forced)")
      #expect((1...2).contains(forced.output.ranges(of: "keeps the old file").count), "\(forced)")
      _ = cluster.type("recover")
      #expect(cluster.content(on: 2) == edit)
    }
  }

  @Test(arguments: ["set totem.join 70", "key renew"])
  func `a node that ssh does not reach refuses the change`(command: String) {
    Cluster.run { cluster in
      cluster.stopLastNode()
      cluster.world.state.withLock { $0.setSSH(2, works: false) }
      let reply = cluster.type(command)
      #expect(reply.status == 1 && reply.output.contains("--force members"), "\(reply)")
      #expect(cluster.content(on: 0) == cluster.file)
    }
  }

  @Test func `a node that is lost during the change gets the advice for a missed one`() {
    Cluster.run { cluster in
      cluster.stopLastNode()
      let reply = cluster.type("key renew", atStep: 2) { $0.setSSH(2, works: false) }
      #expect(reply.status == 0 && reply.output.contains("node3 keeps the old file"), "\(reply)")
      let recovery = cluster.type("recover")
      #expect(recovery.output.contains("node3: it did not get"), "\(recovery)")
    }
  }

  @Test(arguments: [false, true], ["", " --force members"])
  func `a node that joins just before the reload leaves no change open`(
    isOnPmxcfs: Bool, option: String
  ) {
    Cluster.run(isOnPmxcfs: isOnPmxcfs) { cluster in
      cluster.stopLastNode()
      cluster.joinLastNodeOnceFileIsWritten()
      let reply = cluster.type("set totem.join 70\(option)")
      #expect(reply.status == 4 && !reply.output.contains("did not get"), "\(reply)")
      #expect(reply.output.contains("doctor --fix") == !isOnPmxcfs, "\(reply)")
      if !isOnPmxcfs {
        let repair = cluster.type("doctor --fix")
        #expect(repair.status == 0, "\(repair)")
      }
      let next = cluster.type("set totem.join 70")
      #expect(next.status == 0 && cluster.lastNodeJoins(), "\(next)")
    }
  }

  /// corosync is restarted during the command, and is no member yet when the change is planned anew.
  @Test(arguments: [(1_500_000_105, false), (1_000_000_033, false), (1_000_000_031, true)])
  func `a daemon that is starting does not count as stopped`(seed: UInt64, isOnPmxcfs: Bool) {
    let run = Simulation.run(
      seed: seed, onPmxcfs: isOnPmxcfs, tellsStory: false, results: KnownResults())
    #expect(run.failures == [])
  }

  /// It is a member for a moment, just when it would get the file.
  @Test func `a node that starts after the reload is said to lack the file`() {
    let run = Simulation.run(
      seed: 1_500_000_168, onPmxcfs: false, tellsStory: false, results: KnownResults())
    #expect(run.failures == [])
  }

  @Test func `an edit of one member is not passed on`() {
    Cluster.run { cluster in
      cluster.stopLastNode()
      cluster.world.state.withLock { $0.setSSH(2, works: false) }
      _ = cluster.type("set totem.join 70 --force members")
      let edit = cluster.content(on: 0).replacing("join: 70", with: "join: 99")
      cluster.world.state.withLock { state in
        state.setSSH(2, works: true)
        state.nodes[0].files.put(Node.file, Array(edit.utf8))
        state.stopCorosync(0, "to load the edit")
        state.startCorosync(0)
      }
      cluster.pause()
      _ = cluster.type("recover")
      #expect(cluster.content(on: 2) == cluster.file)
    }
  }

  @Test func `it gets a file that the members have only reloaded`() {
    Cluster.run { cluster in
      #expect(cluster.type("set totem.join 70").status == 0)
      cluster.stopLastNode()
      let edit = cluster.content(on: 0).replacing("config_version: 8", with: "config_version: 20")
      cluster.world.state.withLock { state in
        for node in state.nodes.prefix(2) { node.files.put(Node.file, Array(edit.utf8)) }
      }
      let reply = cluster.type("reload --force members")
      #expect(reply.status == 0 && cluster.lastNodeJoins(), "\(reply)")
    }
  }

  @Test(arguments: ["set totem.join 70", "key renew"])
  func `a node that would not start with the new file refuses the change`(command: String) {
    Cluster.run { cluster in
      cluster.stopLastNode()
      cluster.world.state.withLock { $0.nodes[2].testModeRefusal = "parse error" }
      let reply = cluster.type(command)
      #expect(reply.status == 1 && reply.output.contains("parse error"), "\(reply)")
    }
  }
}

extension HalfDoneWorkTests.Cluster {
  fileprivate func stopLastNode() {
    world.state.withLock { state in
      state.stopCorosync(state.nodes.count - 1, "for patching")
      // Otherwise the end of the faults would start it.
      state.nodes[state.nodes.count - 1].wasDisabled = true
    }
    pause()
  }

  fileprivate func joinLastNodeOnceFileIsWritten() {
    world.start("the operator", on: 2) { [world, file] number in
      while world.state.withLock({ $0.nodes[0].content == Array(file.utf8) }) {
        world.wait(number, for: .time(world.now + .milliseconds(1)))
      }
      world.state.withLock { state in
        state.startCorosync(2)
        state.gather()
      }
    }
  }

  fileprivate func lastNodeJoins() -> Bool {
    world.state.withLock { $0.startCorosync($0.nodes.count - 1) }
    pause(seconds: 90)
    return world.state.withLock { state in
      state.nodes.allSatisfy { node in
        node.corosync.isRunning && node.corosync.members.count == state.nodes.count
          && node.content == state.nodes[0].content
      }
    }
  }
}
