import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

@Suite struct VerificationTests {
  private static let configuration = Configuration(Document(Array(TwinBench.old.utf8)))

  /// Three healthy members that run version 7.
  private static func state(
    versions: [UInt64?] = [7, 7, 7], joined: [Bool] = [true, true, true],
    counts: [UInt32] = [1, 1, 1], connected: Bool = true, quorate: Bool = true
  ) -> ClusterState {
    ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: versions[0],
      members: (0..<3).map {
        ClusterState.Member(
          id: NodeID(rawValue: UInt32($0 + 1)), isJoined: joined[$0], configVersion: versions[$0],
          joinCount: counts[$0])
      },
      links: [2, 3].map {
        ClusterState.Link(
          peer: NodeID(rawValue: $0), number: .lowest, isConnected: connected || $0 != 3)
      },
      quorum: ClusterState.QuorumState(
        isQuorate: quorate, totalVotes: 3, expectedVotes: 3, quorum: 2))
  }

  private static func failures(
    _ state: ClusterState, before: ClusterState? = nil, _ configuration: Configuration? = nil
  ) -> [Verification.Failure] {
    Verification.failures(
      of: configuration ?? self.configuration, version: 7, in: state, before: before)
  }

  private static let two = NodeID(rawValue: 2)
  private static let three = NodeID(rawValue: 3)

  @Test func findsNothingWhereAllIsWell() {
    #expect(Self.failures(Self.state(), before: Self.state()).isEmpty)
  }

  @Test(arguments: [6, 8, nil] as [UInt64?])
  func findsAMemberOfAnotherVersion(version: UInt64?) {
    #expect(
      Self.failures(Self.state(versions: [7, version, 7]))
        == [.memberVersion(Self.two, found: version)])
  }

  @Test func doesNotAskThoseWhoAreAway() {
    let state = Self.state(versions: [7, 7, 3], joined: [true, true, false])
    #expect(Self.failures(state).isEmpty)
    #expect(Self.failures(state, before: state).isEmpty)
  }

  @Test func findsAMemberThatWasLost() {
    #expect(
      Self.failures(Self.state(joined: [true, true, false]), before: Self.state())
        == [.memberLost(Self.three)])
  }

  @Test func findsAMemberThatCameBack() {
    #expect(
      Self.failures(Self.state(counts: [1, 2, 1]), before: Self.state())
        == [.memberRejoined(Self.two)])
  }

  @Test func letsANodeGoThatTheNewFileDoesNotHave() {
    let without = TwinBench.old.replacing(
      "name: tres\n    nodeid: 3", with: "name: tres\n    nodeid: 9")
    let state = Self.state(joined: [true, true, false])
    let configuration = Configuration(Document(Array(without.utf8)))
    #expect(Self.failures(state, before: Self.state(), configuration).isEmpty)
  }

  @Test func findsALinkThatIsNotConnected() {
    #expect(Self.failures(Self.state(connected: false)) == [.linkDown(.lowest, to: Self.three)])
  }

  @Test func doesNotBlameALinkThatWasDownBefore() {
    let down = Self.state(connected: false)
    #expect(Self.failures(down, before: down).isEmpty)
    #expect(Self.failures(down, before: Self.state()) == [.linkDown(.lowest, to: Self.three)])
  }

  @Test func findsALinkThatIsNotThere() {
    let more = TwinBench.old.replacing(
      "ring0_addr: 10.0.0.2", with: "ring0_addr: 10.0.0.2\n    ring1_addr: 10.1.0.2")
    #expect(
      Self.failures(Self.state(), Configuration(Document(Array(more.utf8))))
        == [.linkDown(LinkNumber(rawValue: 1), to: Self.two)])
  }

  @Test func looksAtNoLinksOfOtherTransports() {
    let udpu = TwinBench.old.replacing("transport: knet", with: "transport: udpu")
    #expect(
      Self.failures(Self.state(connected: false), Configuration(Document(Array(udpu.utf8)))).isEmpty
    )
  }

  @Test func findsThatQuorumWasLost() {
    let lost = Self.state(quorate: false)
    #expect(Self.failures(lost, before: Self.state()) == [.notQuorate])
    #expect(Self.failures(lost) == [.notQuorate])
    #expect(Self.failures(lost, before: lost).isEmpty, "the change did not take it")
  }

  @Test func tellsWhoDoesNotFollow() {
    let failures = Self.failures(Self.state(versions: [6, 6, nil]))
    let verification = Verification(version: 7, failures: failures)
    #expect(verification.outdated(besides: NodeID(rawValue: 1)) == [Self.two, Self.three])
    #expect(!verification.isComplete)
  }

  @Test(
    arguments: [
      (.memberVersion(two, found: nil), "dos runs config_version none, not 7"),
      (.memberLost(three), "tres is no longer a member"),
      (.memberLost(NodeID(rawValue: 9)), "nodeid 9 is no longer a member"),
      (.linkDown(.lowest, to: two), "link 0 to dos is not connected"),
      (
        .keyDiffers("totem.token"),
        "the running value of \"totem.token\" differs from the file"
      ),
      (
        .keyWaits("totem.netmtu"),
        "\"totem.netmtu\" takes effect only after a restart"
      ),
      (
        .keyNotInFile("totem.token"),
        "\"totem.token\" is set in the running corosync, but not in the file"
      ),
      (
        .pingsDiffer(.lowest),
        "link 0 still uses the previous ping timers; run \"corosync-edit reload\""
      ),
    ] as [(Verification.Failure, String)])
  func saysItInAClause(failure: Verification.Failure, message: String) {
    #expect(failure.message(in: Self.configuration, version: 7) == message)
  }
}

@Suite struct RunningProofTests {
  let bench: TwinBench

  init() throws { bench = try TwinBench() }

  @Test func isCompleteWhereTheClusterRunsTheFile() throws {
    let proof = try #require(try bench.editor().compareWithCluster())
    #expect(proof.verification.isComplete)
    #expect(proof.verification.version == 7)
    #expect(proof.away.isEmpty)
    #expect(bench.cluster.reloads.isEmpty, "looking changes nothing")
  }

  @Test func findsAFileThatWasNotLoaded() throws {
    try bench.overwrite(TwinBench.content(token: 5000, version: 8))
    let failures = try #require(try bench.editor().compareWithCluster()).verification.failures
    let nodes = (1...3).map { Verification.Failure.memberVersion(NodeID(rawValue: $0), found: 7) }
    #expect(failures == nodes + [.keyDiffers("totem.config_version"), .keyDiffers("totem.token")])
  }

  @Test func findsAMapThatWasChanged() throws {
    bench.cluster.change { $0.map["totem.token"] = .uint32(9000) }
    #expect(
      try bench.editor().compareWithCluster()?.verification.failures == [.keyDiffers("totem.token")]
    )
  }

  @Test func findsAKeyThatTheFileDoesNotHave() throws {
    bench.cluster.change {
      $0.map["totem.consensus"] = .uint32(9000)
      $0.map["nodelist.local_node_pos"] = .uint32(0)
      $0.map["totem.interface.0.bindnetaddr"] = .text("10.0.0.1")
      $0.map["uidgid.config.uid.33"] = .uint8(1)
      $0.map["quorum.cancel_wait_for_all"] = .uint8(0)
    }
    #expect(
      try bench.editor().compareWithCluster()?.verification.failures == [
        .keyNotInFile("totem.consensus")
      ]
    )
  }

  @Test func saysWhatWaitsForAStart() throws {
    bench.cluster.change { $0.map["totem.cluster_name"] = .text("other") }
    #expect(
      try bench.editor().compareWithCluster()?.verification.failures == [
        .keyWaits("totem.cluster_name")
      ])
  }

  /// A line that was removed by hand, without a new version and a reload.
  @Test func findsALineThatWasRemoved() throws {
    try bench.overwrite(TwinBench.old.replacing("  token: 3000\n", with: ""))
    let failures = try bench.editor().compareWithCluster()?.verification.failures
    #expect(failures == [.keyNotInFile("totem.token")])
  }

  @Test func namesNodesThatAreAwayAndNoOthers() throws {
    bench.cluster.change { $0.nodes[2].isJoined = false }
    let proof = try #require(try bench.editor().compareWithCluster())
    #expect(proof.away == [NodeID(rawValue: 3)])
    #expect(proof.verification.isComplete)
  }

  @Test func isNilWithoutACluster() throws {
    let proof = try bench.editor(withCluster: false).compareWithCluster()
    #expect(proof == nil)
  }
}
