import CorosyncStore
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// All commands tell the same of work that has not ended, and of how it has ended.
@Suite(.slowInDebugBuild) struct UnfinishedWorkTests {
  private typealias Cluster = HalfDoneWorkTests.Cluster

  private static let move = "link move 0 --network 10.0.\(Networks.new).0/24"
  private static let readers = ["status", "verify", "doctor"]

  @Test func `steps that the guards roll back are waited for`() {
    Cluster.run { cluster in
      let votes =
        "set nodelist.node[name=node2].quorum_votes 3 --force no-node-can-fail --confirm-within 10s"
      #expect(cluster.typeAtOnce(votes).status == 0)
      cluster.pause(seconds: 13)
      for command in Self.readers {
        let reply = cluster.typeAtOnce(command)
        #expect(reply.output.contains("its steps are being rolled back"), "\(reply)")
        #expect(reply.output.contains("wait for it to finish"), "\(reply)")
        #expect(!reply.output.contains(/recover\n|stopped after|fix the causes/), "\(reply)")
      }
      let recovery = cluster.typeAtOnce("recover")
      #expect(!recovery.output.contains("to continue"), "\(recovery)")
      cluster.pause(seconds: 180)
      #expect(!cluster.content(on: 0).contains("quorum_votes"))
      #expect(cluster.type("doctor").status == 0)
    }
  }

  @Test func `a change that waits has the same ways out everywhere`() {
    Cluster.run { cluster in
      #expect(cluster.type("set totem.token 5000 --confirm-within 10m").status == 0)
      for command in Self.readers + ["set totem.token 6000"] {
        let reply = cluster.typeAtOnce(command)
        #expect(reply.output.contains("to keep the change: corosync-edit confirm"), "\(reply)")
        #expect(reply.output.contains("to roll it back now: corosync-edit rollback"), "\(reply)")
      }
      for command in Self.readers {
        let reply = cluster.typeAtOnce("\(command) --json")
        #expect(reply.output.contains(/"state" ?: ?"waiting"/), "\(reply)")
      }
    }
  }

  /// Without the new vote of node1, the loss of node2 would cost quorum.
  @Test func `a hold is shown everywhere, and the advised confirmation works`() {
    Cluster.run(machines: 2) { cluster in
      let vote =
        "set nodelist.node[name=node1].quorum_votes 2 --force no-node-can-fail --confirm-within 60s"
      let change = cluster.type(vote)
      #expect(change.status == 0, "\(change)")
      cluster.world.state.withLock { $0.losePower(1) }
      cluster.pause(seconds: 120)
      let confirm = "confirm --force members"
      for command in Self.readers + ["set totem.token 6000"] {
        let reply = cluster.typeAtOnce(command)
        #expect(reply.output.contains("to keep the change: corosync-edit \(confirm)\n"), "\(reply)")
        #expect(reply.output.contains("a minute after that is over, the change is"), "\(reply)")
        #expect(!reply.output.contains(/corosync-edit (rollback|recover)/), "\(reply)")
      }
      for command in Self.readers {
        let reply = cluster.typeAtOnce("\(command) --json")
        #expect(reply.output.contains(/"state" ?: ?"held"/), "\(reply)")
        #expect(reply.output.contains("node1 would lose quorum"), "\(reply)")
      }
      let confirmed = cluster.type(confirm)
      #expect(confirmed.status == 0, "\(confirmed)")
      #expect(!cluster.type("status").output.contains("held"))
    }
  }

  /// The new link has nothing to do with the loss of node2, so it stays although quorum is gone.
  @Test func `the survivor of a pair is led out of a hold`() {
    Cluster.run(machines: 2) { cluster in
      let add = "link add 1 --network 10.0.\(Networks.new).0/24 --confirm-within 60s"
      #expect(cluster.type(add).status == 0)
      cluster.world.state.withLock { $0.losePower(1) }
      cluster.pause(seconds: 120)
      for command in ["status", "confirm"] {
        let reply = cluster.typeAtOnce(command)
        #expect(reply.output.contains(": corosync-edit doctor\n"), "\(reply)")
      }
      let doctor = cluster.typeAtOnce("doctor")
      #expect(doctor.output.contains("it would not bring back node2"), "\(doctor)")
      #expect(doctor.output.contains("corosync-edit quorum expected 1"), "\(doctor)")
    }
  }

  @Test(.verySlow, arguments: [true, false])
  func `the result of a move tells a requested rollback from the deadline`(isRequested: Bool) {
    Cluster.run { cluster in
      let world = cluster.world
      let reply = cluster.type(Self.move + " --confirm-within 2m", atStep: 4) { state in
        guard isRequested else { return }
        _ = state.start("rollback", on: 1) { number in
          world.wait(number, for: .time(world.now + .seconds(40)))
          let editor = try? Simulation(world: world).editor(of: number, on: 1, "rollback")
          _ = try? editor?.decide(.back)
        }
      }
      let cause =
        isRequested ? "somebody requested the rollback" : "the change was not confirmed in"
      #expect(reply.status == 4 && reply.output.contains("rolled back: \(cause)"), "\(reply)")
    }
  }

  @Test func `a step fails before its rollback, which has a result of its own`() {
    Cluster.run { cluster in
      let world = cluster.world
      let reply = cluster.type(Self.move + " --timeout 20", atStep: 3) { state in
        let content = state.nodes[2].content
        _ = state.start("fault", on: 2) { number in
          // The cable is pulled after the checks, when the step has written its file.
          for _ in 0..<6000 where world.state.withLock({ $0.nodes[2].content }) == content {
            world.wait(number, for: .time(world.now + .milliseconds(5)))
          }
          world.state.withLock { state in
            state.site?.machines[2].nics[Networks.new].hasCable = false
            state.noteChange()
          }
        }
      }
      let order = /step 3 of 4.*\n  failed, \d+ s\n(error: .*\n)+rolling back\n  ok, \d+ s\n/
      #expect(reply.status == 4 && reply.output.contains(order), "\(reply)")
    }
  }

  @Test func `a rollback beside an offline node says what the members run`() {
    Cluster.run { cluster in
      #expect(cluster.type("set totem.token 5000 --confirm-within 10m").status == 0)
      cluster.world.state.withLock { $0.losePower(2) }
      cluster.pause()
      let reply = cluster.type("rollback")
      #expect(reply.output.contains("done: rolled back, 2 members run config_version"), "\(reply)")
      #expect(reply.status == 0 && reply.output.contains("node3 is not a member"), "\(reply)")
    }
  }
}

extension HalfDoneWorkTests.Cluster {
  /// Runs a command on the first node, and lets no time pass after it.
  func typeAtOnce(_ line: String) -> AdviceFollower.Reply {
    world.type(TypedCommand("corosync-edit \(line)", on: "node1"))
  }
}
