import CorosyncConf
import Testing

/// Plans for daemons whose quorum options differ from the file, or from each other.
struct RunningOptionsTests {
  /// Returns the state of a quorate cluster as node 1 sees it, with the options that it runs.
  private func state(_ count: UInt32, twoNode: Bool = false, tieBreaker: Bool = false)
    -> ClusterState
  {
    var quorum = ClusterState.QuorumState(
      isQuorate: true, totalVotes: count, expectedVotes: count, quorum: twoNode ? 1 : count / 2 + 1)
    quorum.hasTwoNode = twoNode
    quorum.hasWaitForAll = twoNode
    quorum.hasTieBreaker = tieBreaker
    return SeenCluster(joined: Set(1...count), quorum: quorum).state
  }

  private func pair(_ lines: String...) -> Configuration { quorumFile(2, lines).configuration }

  @Test func `the quorum before a change is that of the daemons`() {
    let file = pair("two_node: 1")
    let effect = Plan(from: file, to: file, cluster: state(2)).quorum
    #expect(effect.before.description == "2 of 2 votes needed, no node can fail")
    #expect(effect.after.description == "1 of 2 votes needed, 1 node can fail")
    #expect(Plan(from: file, to: file, cluster: state(2, twoNode: true)).quorum.isEmpty)
  }

  @Test func `a tie breaker that waits for a restart counts neither before nor after`() {
    let file = pair("auto_tie_breaker: 1")
    let effect = Plan(from: file, to: file, cluster: state(2)).quorum
    #expect(effect.isEmpty && !effect.before.survivesSomeNode)
  }

  @Test(arguments: [("lowest", ["n1", "n2"]), ("highest", ["n2", "n1"])])
  func `the node that will break ties restarts first`(node: String, order: [String]) throws {
    let new = pair("two_node: 1", "auto_tie_breaker: 1", "auto_tie_breaker_node: \(node)")
    let plan = Plan(from: pair("two_node: 1"), to: new, cluster: state(2, twoNode: true))
    let restart = try #require(plan.restart)
    #expect(restart.nodes.map(\.label) == order)
    #expect(restart.losingQuorum.isEmpty)
  }

  @Test func `the node that broke ties restarts last`() throws {
    let old = pair("two_node: 1", "auto_tie_breaker: 1")
    let restart = try #require(Plan(from: old, to: pair("two_node: 1")).restart)
    #expect(restart.nodes.map(\.label) == ["n2", "n1"])
    #expect(restart.losingQuorum.isEmpty)
  }

  @Test func `a loss that no order avoids is named`() throws {
    let plan = Plan(from: pair(), to: pair("auto_tie_breaker: 1"), cluster: state(2))
    let restart = try #require(plan.restart)
    #expect(restart.nodes.map(\.label) == ["n1", "n2"])
    #expect(restart.losingQuorum.map(\.label) == ["n1"])
  }

  @Test func `a node that has restarted already runs the new options`() {
    let quorum = RollingRestartQuorum(
      from: pair("two_node: 1"), to: pair("two_node: 1", "auto_tie_breaker: 1"),
      reloadsFirst: false, restarted: [2], seen: state(2, twoNode: true))
    #expect(quorum.losers(in: [1]) == [1])
  }

  @Test func `a two_node that was never loaded does not help the first restart`() {
    let file = pair("two_node: 1")
    let quorum = RollingRestartQuorum(from: file, to: file, reloadsFirst: false, seen: state(2))
    #expect(quorum.losers(in: [2, 1]) == [2])
  }
}
