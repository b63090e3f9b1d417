import CorosyncConf
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// A series goes on as soon as all nodes report their links, and at the latest after the pause.
@Suite(.slowInDebugBuild) struct PauseAfterStepTests {
  private typealias Cluster = FailedMoveTests.Cluster

  private static let pause = Time(
    Configuration(Document(Array(Simulation.content(nodes: 3).utf8))).pauseAfterStep)

  private static let addresses: [NodeID: String] = [1, 2, 3].reduce(into: [:]) {
    $0[NodeID(rawValue: $1)] = "10.0.\(Networks.new).\($1)"
  }

  @Test(arguments: [false, true]) func `a healthy move does not sleep`(onPmxcfs: Bool) {
    Cluster.run(onPmxcfs: onPmxcfs) { cluster in
      let times = Mutex<(starts: [Time], ends: [Time])>(([], []))
      let result = cluster.apply(.operations([ReaddressLink(0, addresses: Self.addresses)])) { _ in
      } on: { event, state in
        let now = state.now
        if case .step = event { times.withLock { $0.starts.append(now) } }
        if case .stepEnded = event { times.withLock { $0.ends.append(now) } }
      }
      #expect(result.file?.isSuccess == true)
      // A single answer may be slow, as in all simulations.
      let pauses = times.withLock { zip($0.starts.dropFirst(), $0.ends).map(-) }
      #expect(pauses.count == 3 && pauses.sorted()[1] < Self.pause / 2, "\(pauses)")
    }
  }

  @Test(arguments: [false, true]) func `a late link is awaited`(onPmxcfs: Bool) {
    let delay = Self.pause / 2
    let waited = timeWaited(forLinkAfter: delay, onPmxcfs: onPmxcfs)
    #expect((delay..<Self.pause).contains(waited))
  }

  @Test(arguments: [false, true]) func `a dead link costs only the pause`(onPmxcfs: Bool) {
    let waited = timeWaited(forLinkAfter: .seconds(60), onPmxcfs: onPmxcfs)
    #expect((Self.pause..<Self.pause + .milliseconds(500)).contains(waited))
  }

  @Test func `the whole pause stays if the nodes can't be asked`() {
    #expect(timeWaited(forLinkAfter: 0, onPmxcfs: true, asksNodes: false) >= Self.pause)
  }

  /// Adds link 1, takes it down on the third node for `delay`, and returns the time of the pause.
  private func timeWaited(forLinkAfter delay: Time, onPmxcfs: Bool, asksNodes: Bool = true) -> Time
  {
    var waited: Time?
    Cluster.run(onPmxcfs: onPmxcfs) { cluster in
      let world = cluster.world
      waited = cluster.call { editor in
        let step = try editor.apply(AddLink(1, addresses: Self.addresses)).single
        var options = editor.options
        if !asksNodes { options.reach = nil }
        let context = editor.context.with(options: options)
        let start = world.now
        world.state.withLock { state in
          // A single slow answer would take the whole pause.
          state.isPunctual = true
          state.nodes[2].corosync.linkStarts[1] = start + delay
        }
        PauseAfterStep(localNode: context.localNode, members: context.members).run(after: step)
        return world.now - start
      }
    }
    return waited ?? -1
  }
}
