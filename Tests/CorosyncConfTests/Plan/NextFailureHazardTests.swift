import CorosyncConf
import Testing

/// Quorum settings that do harm only when a node fails or reboots.
struct NextFailureHazardTests {
  private static let ffsplit = ["model: net", "votes: 1"]

  private func hazards(
    _ id: Hazard.ID, from old: PlanFile, to new: PlanFile, in cluster: SeenCluster? = nil
  ) -> [Hazard] {
    Plan(from: old.configuration, to: new.configuration, cluster: cluster?.state).hazards
      .filter { $0.id == id }
  }

  @Test(arguments: [
    (quorumFile(3), quorumFile(3, ["expected_votes: 4"]), "remove expected_votes"),
    (quorumFile(3), quorumFile(3, votes: [3: 0]), "keep the current votes"),
    (quorumFile(3), quorumFile(3, votes: [1: 2]), "keep the current votes"),
    (
      quorumFile(2, ["two_node: 1"]), quorumFile(2, ["two_node: 1", "auto_tie_breaker: 1"]),
      "two_node=0"
    ),
    (quorumFile(4, votes: [1: 2]), quorumFile(3, votes: [1: 2]), "first give n1 one vote"),
    (quorumFile(4, ["expected_votes: 4"]), quorumFile(3, ["expected_votes: 4"]), "remove expected"),
    (quorumFile(3), quorumFile(4, votes: [4: 3]), "keep the current votes"),
  ])
  func `the last spare vote is kept`(old: PlanFile, new: PlanFile, advice: String) {
    let found = hazards("no-node-can-fail", from: old, to: new)
    #expect(found.count == 1 && found[0].advice.contains(advice), "\(found)")
  }

  @Test(arguments: [
    (quorumFile(3), quorumFile(2)), (quorumFile(2, ["two_node: 1"]), quorumFile(2)),
    (quorumFile(2, ["two_node: 1"]), quorumFile(2, ["two_node: 0", "auto_tie_breaker: 1"])),
    (quorumFile(2, device: ffsplit), quorumFile(2)),
    (quorumFile(2, ["two_node: 1"]), quorumFile(2, device: ffsplit)),
    (quorumFile(4), quorumFile(4, votes: [1: 2])), (quorumFile(2), quorumFile(2, votes: [1: 2])),
    (quorumFile(3, ["expected_votes: 4"]), quorumFile(3, ["expected_votes: 5"])),
  ])
  func `less redundancy can be asked for, and an old lack refuses nothing`(
    old: PlanFile, new: PlanFile
  ) {
    #expect(hazards("no-node-can-fail", from: old, to: new).isEmpty)
  }

  @Test func `a device is not advised to someone who adds one`() {
    let found = hazards("no-node-can-fail", from: quorumFile(3), to: quorumFile(3, votes: [1: 2]))
    #expect(
      found.map(\.advice) == ["keep the current votes, or first add a node or a quorum device"])
    let added = hazards(
      "no-node-can-fail", from: quorumFile(1), to: quorumFile(1, device: Self.ffsplit))
    #expect(added.map(\.advice) == ["keep the current votes, or first add a node"])
  }

  @Test func `a refusal names the node, and a removal that restores quorum only gets a note`() {
    let (old, new) = (quorumFile(4, votes: [1: 2]), quorumFile(3, votes: [1: 2]))
    let refusal = hazards("no-node-can-fail", from: old, to: new)
    #expect(
      refusal.map(\.message)
        == ["if n1 fails, the others lose quorum: the cluster has 4 votes, and needs 3"])
    let quorate = SeenCluster(joined: [1, 2, 3])
    #expect(hazards("no-node-can-fail", from: old, to: new, in: quorate).map(\.kind) == [.accepted])
    let large = quorumFile(7, votes: [1: 2])
    #expect(hazards("no-node-can-fail", from: large, to: new, in: quorate).map(\.kind) == [.notice])
  }

  @Test(arguments: [
    (["expected_votes_tracking: 1"], true), (["expected_votes_tracking: 1"], false),
    (["expected_votes_tracking: 1", "wait_for_all: 1"], true), (["allow_downscale: 1"], true),
  ])
  func `tracked votes outlast a removal`(options: [String], keepsOptions: Bool) {
    let (old, new) = (quorumFile(4, options), quorumFile(3, keepsOptions ? options : []))
    #expect(hazards("tracked-votes-pending", from: old, to: new).map(\.remedy) == [.restart])
    #expect(hazards("tracked-votes-pending", from: quorumFile(5, options), to: old).isEmpty)
  }

  @Test func `a removal does not count on a device that gives no vote`() {
    let (old, new) = (quorumFile(4, device: Self.ffsplit), quorumFile(3, device: Self.ffsplit))
    let quorum = ClusterState.QuorumState(
      isQuorate: true, totalVotes: 4, expectedVotes: 5, quorum: 3, device: .missing)
    let cluster = SeenCluster(joined: [1, 2, 3, 4], quorum: quorum)
    #expect(hazards("no-node-can-fail", from: old, to: new).isEmpty)
    #expect(hazards("no-node-can-fail", from: old, to: new, in: cluster).count == 1)
  }

  private func tieBreaker(_ count: UInt32 = 4, _ node: String? = nil) -> PlanFile {
    quorumFile(
      count, ["auto_tie_breaker: 1"] + (node.map { ["auto_tie_breaker_node: \($0)"] } ?? []))
  }

  @Test func `a change of the tie breaker needs a restart`() {
    let changes = [
      (quorumFile(4), tieBreaker()), (tieBreaker(), quorumFile(4)),
      (tieBreaker(), tieBreaker(4, "highest")), (tieBreaker(4, "1 2"), tieBreaker(4, "2 1")),
    ]
    for (old, new) in changes {
      #expect(hazards("tie-breaker-pending", from: old, to: new).map(\.remedy) == [.restart])
    }
  }

  @Test func `the same winner needs no restart`() {
    let changes = [
      (tieBreaker(), tieBreaker(4, "lowest")), (tieBreaker(4, "4 1"), tieBreaker(3, "1")),
      (tieBreaker(), tieBreaker(5)), (tieBreaker(3), quorumFile(3)),
      (quorumFile(4), quorumFile(4, ["wait_for_all: 1"])),
    ]
    for (old, new) in changes {
      #expect(hazards("tie-breaker-pending", from: old, to: new).isEmpty)
    }
  }

  @Test(arguments: [
    (["host: b"], true), (["host: a", "port: 5404"], true), (["host: a", "algorithm: lms"], true),
    (["host: a", "tie_breaker: highest"], true), (["host: a", "connect_timeout: 5000"], false),
    (["host: a", "port: 5403", "algorithm: ffsplit", "tie_breaker: lowest"], false),
  ])
  func `a device setting that all nodes share needs a restart`(net: [String], needsIt: Bool) {
    let old = quorumFile(2, device: Self.ffsplit, net: ["host: a"])
    let new = quorumFile(2, device: Self.ffsplit, net: net)
    let remedies = hazards("device-setting-pending", from: old, to: new).map(\.remedy)
    #expect(remedies == (needsIt ? [.deviceRestart] : []))
  }

  @Test func `a tie breaker that no daemon has read can be taken back`() {
    var quorum = ClusterState.QuorumState(
      isQuorate: true, totalVotes: 4, expectedVotes: 4, quorum: 3, device: nil)
    quorum.hasTieBreaker = false
    let cluster = SeenCluster(joined: [1, 2, 3, 4], quorum: quorum)
    #expect(
      hazards("tie-breaker-pending", from: tieBreaker(), to: quorumFile(4), in: cluster) == [])
  }
}
