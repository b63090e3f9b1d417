import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// A node loses its power between the two steps of a confirmation.
@Suite(.slowInDebugBuild) struct MissedCommitTests {
  @Test func `a node that has missed the commit does not roll back at its boot`() {
    HalfDoneWorkTests.Cluster.run { cluster in
      let world = cluster.world
      _ = cluster.typeAtOnce("set totem.token 5000 --confirm-within 10s")
      world.start("the fault", on: 0) { number in
        func isCommitDue() -> Bool {
          let journal = try? world.state.withLock { try $0.nodes[2].journal }
          guard let entry = try? journal?.list().openEntries.first else { return true }
          return journal?.decision(for: entry.id) == .stands
        }
        while !isCommitDue() { world.wait(number, for: .time(world.now + .milliseconds(1))) }
        world.state.withLock { $0.losePower(2) }
      }
      _ = cluster.type("confirm")
      cluster.pause(seconds: 60)
      // ssh works from the start, and corosync's network only later.
      world.state.withLock { state in
        state.site?.machines[2].nics[0].hasCable = false
        state.startMachine(2)
      }
      cluster.pause()
      world.state.withLock { state in
        state.site?.machines[2].nics[0].hasCable = true
        state.schedule(.gather, after: .seconds(1))
      }
      cluster.pause(seconds: 200)
      #expect((0..<3).allSatisfy { cluster.content(on: $0).contains("token: 5000") })
      #expect(world.state.withLock { $0.nodes.allSatisfy { !$0.hasOpenChange } })
    }
  }
}
