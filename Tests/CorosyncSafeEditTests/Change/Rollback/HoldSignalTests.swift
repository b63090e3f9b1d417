import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Synchronization
import Testing

@testable import CorosyncSafeEdit

/// The signal of the guard on node 1, and what that guard makes of the others' signals.
struct HoldSignalTests {
  private final class Group: RollbackSignal {
    let nodes = Mutex<Set<NodeID>>([])
    let isSilent = Mutex(false)

    func raise(within limit: Duration) throws(RuntimeError) {
      nodes.withLock { _ = $0.insert(NodeID(rawValue: 1)) }
      try answer()
    }

    func withdraw(within limit: Duration) throws(RuntimeError) {
      try answer()
      nodes.withLock { _ = $0.remove(NodeID(rawValue: 1)) }
    }

    func signalingNodes(within limit: Duration) throws(RuntimeError) -> Set<NodeID> {
      try answer()
      return nodes.withLock { $0 }
    }

    private func answer() throws(RuntimeError) {
      if isSilent.withLock({ $0 }) { throw .deadlinePassed(site: nil, wasSent: true) }
    }
  }

  private let group = Group()
  private let clock = SteppedClock()

  private func ids(_ numbers: [UInt32]) -> Set<NodeID> { Set(numbers.map { NodeID(rawValue: $0) }) }

  private func state(members: [UInt32] = [1, 2, 3]) -> ClusterState {
    ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: 8,
      members: ids(members).map { .init(id: $0, isJoined: true, configVersion: 8) }, links: [],
      quorum: nil)
  }

  @Test func `only the signals of other members count`() {
    let signal = HoldSignal(group, clock: clock)
    group.nodes.withLock { $0 = ids([1, 2, 3]) }
    #expect(signal.objectingMembers(in: state(members: [1, 2])) == ids([2]))
  }

  @Test func `a signal is withdrawn even if corosync has answered late`() {
    let signal = HoldSignal(group, clock: clock)
    group.isSilent.withLock { $0 = true }
    signal.raise()
    signal.withdraw()
    #expect(group.nodes.withLock { $0 } == ids([1]))

    group.isSilent.withLock { $0 = false }
    signal.withdraw()
    #expect(group.nodes.withLock { $0 } == [])
  }

  @Test func `a signal that has ended may return for a time, while its node is a member`() {
    let signal = HoldSignal(group, clock: clock)
    #expect(!signal.mayReturn(in: state()))
    group.nodes.withLock { $0 = ids([2]) }
    _ = signal.objectingMembers(in: state())
    group.nodes.withLock { $0 = [] }

    clock.sleep(for: .seconds(14))
    #expect(signal.objectingMembers(in: state()) == [])
    #expect(signal.mayReturn(in: state()))
    #expect(!signal.mayReturn(in: state(members: [1, 3])))
    clock.sleep(for: .seconds(1))
    #expect(!signal.mayReturn(in: state()))
  }
}
