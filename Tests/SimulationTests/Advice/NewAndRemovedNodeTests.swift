import Synchronization
import TestSupport
import Testing

/// What a plan says about a new or a removed node holds at the next failure or boot.
@Suite(.slowInDebugBuild) struct NewAndRemovedNodeTests {
  private typealias Cluster = HalfDoneWorkTests.Cluster

  @Test func `a third node beside a device leads to a cluster that survives a failure`() {
    Cluster.run(machines: 3, members: 2) { cluster in
      let setup = cluster.type("qdevice setup \(Site.deviceHost)")
      #expect(setup.status == 0, "\(setup)")
      let added = cluster.type("node add node3 --addr 10.0.0.3 --start")
      #expect(added.output.contains("has joined and the device votes for it"), "\(added)")
      let task = added.output.firstMatch(of: /left to do.*\n.*: corosync-edit (.*)/)?.1 ?? ""
      #expect(task == "qdevice remove --with-service", "\(added)")
      let removal = cluster.type(String(task))
      #expect(removal.status == 0, "\(removal)")
      #expect(cluster.type("doctor").status == 0)

      cluster.world.state.withLock { $0.losePower(0) }
      cluster.pause()
      #expect(cluster.world.state.withLock { $0.hasQuorum(1) && $0.hasQuorum(2) })
    }
  }

  @Test func `no unit starts corosync on a removed node`() {
    Cluster.run { cluster in
      cluster.world.state.withLock { $0.nodes[2].isNotifierEnabled = true }
      let removal = cluster.type("node remove node3 --stop")
      #expect(removal.status == 0, "\(removal)")
      #expect(removal.output.contains("node3: disable corosync-notifyd"), "\(removal)")

      cluster.world.state.withLock { state in
        state.losePower(2)
        state.startMachine(2)
      }
      #expect(cluster.world.state.withLock { !$0.nodes[2].corosync.isRunning })
    }
  }
}
