import CorosyncConf
import Testing

/// What only the machines can tell: added nodes that are not there, and the fencing.
struct ResilienceTests {
  private func added(
    from old: PlanFile, to new: PlanFile, fencing: ClusterOutlook.Fencing = .unknown,
    absent: [NodeID] = []
  ) -> Set<Resilience.Loss> {
    var before = ClusterOutlook(old.configuration)
    before.fencing = fencing
    var after = before.loading(new.configuration, restarting: .allStopped)
    for node in absent { after.nodes[node]?.isThere = false }
    return Set(after.weaknesses(addedSince: before).map(\.loss))
  }

  @Test func `a node that is only listed may not take the spare vote`() {
    #expect(added(from: quorumFile(3), to: quorumFile(4)) == [])
    #expect(added(from: quorumFile(3), to: quorumFile(4), absent: [4]) == [.quorum])
    #expect(
      added(from: quorumFile(2, ["two_node: 1"]), to: quorumFile(3), absent: [3]) == [.quorum])
    #expect(added(from: quorumFile(2), to: quorumFile(3), absent: [3]) == [])
    #expect(added(from: quorumFile(4), to: quorumFile(5), absent: [5]) == [])
  }

  @Test func `a node that is only listed keeps a restarted cluster waiting`() {
    let waiting = ["wait_for_all: 1"]
    #expect(
      added(from: quorumFile(4, waiting), to: quorumFile(5, waiting), absent: [5]) == [.quorum])
  }

  @Test func `a Pacemaker that fences waits for a node that is only listed`() {
    let (old, new) = (quorumFile(4), quorumFile(5))
    #expect(added(from: old, to: new, fencing: .ofPacemaker, absent: [5]) == [.recovery])
    #expect(added(from: old, to: new, fencing: .ofPacemaker) == [])
    #expect(added(from: old, to: new, fencing: .disabledInPacemaker, absent: [5]) == [])
  }

  @Test(arguments: [
    (ClusterOutlook.Fencing.ofProxmox, true), (.disabledInPacemaker, true), (.ofPacemaker, false),
    (.unknown, false),
  ])
  func `two quorate halves count only where nothing fences`(
    fencing: ClusterOutlook.Fencing, counts: Bool
  ) {
    let pair = quorumFile(2, ["two_node: 1"])
    for old in [quorumFile(1), quorumFile(2), quorumFile(3)] {
      #expect(added(from: old, to: pair, fencing: fencing) == (counts ? [.secondQuorum] : []))
    }
    #expect(added(from: pair, to: pair, fencing: fencing) == [])
  }

  @Test func `a node that is cut off may go on alone`() {
    func onOneCable(_ file: PlanFile) -> ClusterOutlook {
      var cluster = ClusterOutlook(file.configuration)
      for node in cluster.nodes.keys { cluster.nodes[node]?.links = [.init(ports: [9: ["eno1"]])] }
      return cluster
    }
    let added = onOneCable(quorumFile(3, votes: [1: 2]))
      .weaknesses(addedSince: onOneCable(quorumFile(2, votes: [1: 2])))
    #expect(added.map(\.event) == [.cableFails(1, nic: "eno1")] && added.map(\.loss) == [.quorum])
  }

  @Test func `the deciding vote may pass to the other node of a pair`() {
    #expect(added(from: quorumFile(2, votes: [1: 2]), to: quorumFile(2, votes: [2: 2])) == [])
    #expect(added(from: quorumFile(2, votes: [1: 2]), to: quorumFile(2)) == [.quorum])
  }
}
