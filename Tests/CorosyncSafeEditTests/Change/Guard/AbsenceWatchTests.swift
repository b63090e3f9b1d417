import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The signs that a node was out of the cluster.
struct AbsenceWatchTests {
  /// Returns the verdict on the second of two looks; each has the join counts of the members.
  private func isSuspected(
    _ first: [UInt32: UInt32], then second: [UInt32: UInt32], after seconds: Int = 1
  ) -> Bool {
    var watch = AbsenceWatch()
    let isSuspectedAtOnce = watch.isSuspected(
      seeing: members(first), at: .seconds(1000), isOverdue: false)
    #expect(!isSuspectedAtOnce)
    // A deadline that passes while the guard is looking says nothing.
    return watch.isSuspected(seeing: members(second), at: .seconds(1000 + seconds), isOverdue: true)
  }

  private func members(_ joinCounts: [UInt32: UInt32]) -> [ClusterState.Member] {
    joinCounts.map { id, count in
      .init(id: NodeID(rawValue: id), isJoined: true, configVersion: 8, joinCount: count)
    }
  }

  @Test func `a node whose clocks were stopped sees the others join again`() {
    #expect(isSuspected([1: 1, 2: 1, 3: 1], then: [1: 2, 2: 2, 3: 1]))
  }

  @Test func `a node that was alone with two_node sees its peer return`() {
    #expect(isSuspected([1: 1], then: [1: 1, 2: 2]))
  }

  @Test(arguments: [(1, false), (9, false), (10, true), (3600, true)])
  func `a long time between two looks is a pause`(seconds: Int, isPause: Bool) {
    #expect(isSuspected([1: 1, 2: 1], then: [1: 1, 2: 1], after: seconds) == isPause)
  }

  @Test(arguments: [1, 30])
  func `the loss of a member delays no rollback`(seconds: Int) {
    #expect(!isSuspected([1: 1, 2: 1, 3: 1], then: [1: 1, 2: 1], after: seconds))
  }

  @Test func `a first look after the deadline follows a pause`() {
    var watch = AbsenceWatch()
    let isSuspected = watch.isSuspected(seeing: members([1: 1, 2: 1]), at: .zero, isOverdue: true)
    #expect(isSuspected)
  }

  @Test func `the wait for an answer is no pause`() {
    var watch = AbsenceWatch()
    _ = watch.isSuspected(seeing: members([1: 1, 2: 1]), at: .zero, isOverdue: false)
    watch.excuseWait(until: .seconds(20))
    let isSuspected = watch.isSuspected(
      seeing: members([1: 1, 2: 1]), at: .seconds(21), isOverdue: false)
    #expect(!isSuspected)
  }
}
