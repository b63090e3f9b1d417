import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The lines for what eight nodes report during the move of link 0 from network 0 to network 9.
struct ProblemSummaryTests {
  private static let nodes = (1...8).map { NodeID(rawValue: $0) }
  private static let steps = [[0: 0], [0: 0, 1: 9, 2: 0], [0: 9, 1: 9, 2: 0], [0: 9]]
    .map { configuration(nodes: 8, networks: $0) }

  private func lines(
    atStep step: Int, _ failures: (_ node: UInt32, _ peer: NodeID) -> [Verification.Failure]
  ) -> [String] {
    let content = Self.steps[step]
    let reports = Self.nodes.flatMap { node in
      Self.nodes.filter { $0 != node }.flatMap { failures(node.rawValue, $0) }.map {
        ReportedProblem(node: node, label: "n\(node)", problem: LoadProblem($0, in: content))
      }
    }
    return ProblemSummary(
      nodes: Self.nodes, configuration: content, linkNames: LinkNames(in: Self.steps)
    ).lines(for: reports)
  }

  @Test func aTemporaryLinkIsNamedAfterTheLinkThatMoves() {
    let found = lines(atStep: 1) { $0 == 5 || $1.rawValue == 5 ? [.linkDown(1, to: $1)] : [] }
    #expect(
      found == [
        "the new network of link 0 (temporary link 1) is down between n5 and all other nodes"
      ])
  }

  @Test func aDeadNetworkIsNamedOnce() {
    let found = lines(atStep: 2) { _, peer in [.linkDown(0, to: peer), .linkDown(1, to: peer)] }
    #expect(found == ["link 0 is down between all nodes"])
  }

  @Test func lostMembersAreNamedOnce() {
    let one = lines(atStep: 3) { $0 == 5 || $1.rawValue == 5 ? [.memberLost($1)] : [] }
    #expect(one == ["n5 is no longer a member"])
    let all = lines(atStep: 3) { _, peer in [.memberLost(peer)] }
    #expect(all == ["the cluster has split: the connection was lost between all nodes"])
  }

  @Test func aProblemIsRepeatedEvenIfOtherNodesReportIt() {
    func reports(_ message: String, of nodes: ClosedRange<UInt32>) -> [ReportedProblem] {
      nodes.map {
        ReportedProblem(node: NodeID(rawValue: $0), label: "n\($0)", problem: LoadProblem(message))
      }
    }
    let summary = ProblemSummary(
      nodes: Self.nodes, configuration: Self.steps[0], linkNames: LinkNames(in: []))
    let later = reports("refused", of: 1...2) + reports("hangs", of: 3...3)
    let repeated = summary.lines(for: later, repeating: reports("refused", of: 1...1))
    #expect(repeated == ["n1: refused (also on n2)"])
  }

  @Test func theSameProblemOfSeveralNodesIsOneLine() {
    let found = lines(atStep: 3) { node, _ in node <= 3 ? [.notQuorate] : [] }
    #expect(found == ["n1: the cluster is no longer quorate (also on n2 and n3)"])
  }
}
