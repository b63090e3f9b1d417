import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What a rollback would cost, as uno sees it.
struct RollbackJudgeTests {
  private static let device = """
    device {
      model: net
      votes: 1
      net {
        host: 10.0.0.100
        algorithm: ffsplit
      }
    }
    """

  /// Returns a file in which link N is in the network `10.0.networks[N].0`.
  private static func file(
    votes: [Int] = [1, 1, 1], networks: [Int] = [0], quorum: String = "", totem: String = ""
  )
    -> Configuration
  {
    let nodes = zip(["uno", "dos", "tres", "cuatro"], votes).enumerated().map { index, node in
      let addresses = networks.enumerated().map { "ring\($0)_addr: 10.0.\($1).\(index + 1)" }
      return """
        node {
          name: \(node.0)
          nodeid: \(index + 1)
          quorum_votes: \(node.1)
          \(addresses.joined(separator: "\n"))
        }
        """
    }
    let text = """
      totem {
        version: 2
        cluster_name: demo
        config_version: 8
        \(totem)
      }
      quorum {
        provider: corosync_votequorum
        \(quorum)
      }
      nodelist {
      \(nodes.joined(separator: "\n"))
      }

      """
    return Configuration(Document(Array(text.utf8)))
  }

  /// A cluster that runs a file, with its faults.
  private struct Cluster {
    let live: Configuration
    var members: Set<UInt32> = [1, 2, 3]
    var outdated: Set<UInt32> = []
    var isLinkDown: (_ link: UInt8, _ peer: UInt32) -> Bool = { _, _ in false }
    var isQuorate = true
    var machine = TwinMachine()
    var isVerified = true

    var state: ClusterState {
      let settings = QuorumSettings(live)
      let ids = members.sorted().map { NodeID(rawValue: $0) }
      let uno = NodeID(rawValue: 1)
      let links = live.links.flatMap { link in
        let addresses = live.addresses(on: link).compactMapValues { IPAddress($0) }
        return ids.filter { $0 != uno }.map { peer in
          ClusterState.Link(
            peer: peer, number: link, isConnected: !isLinkDown(link.rawValue, peer.rawValue),
            localAddress: addresses[uno], remoteAddress: addresses[peer])
        }
      }
      return ClusterState(
        localNode: uno, loadedVersion: 8,
        members: ids.map { id in
          .init(id: id, isJoined: true, configVersion: outdated.contains(id.rawValue) ? 7 : 8)
        },
        links: links,
        quorum: .init(
          isQuorate: isQuorate,
          totalVotes: settings.votes(of: Set(ids)) + (settings.votesOfDevice ?? 0),
          expectedVotes: settings.count.expectedVotes, quorum: settings.count.quorum,
          device: settings.device == nil ? .missing : .cast))
    }

    func harm(ofLoading contents: Configuration...) throws -> RollbackHarm {
      try judge(contents).harm(in: state)
    }

    func holdReasons(ofLoading contents: Configuration...) throws -> [String] {
      try judge(contents).verdict(in: state).holdReasons
    }

    private func judge(_ contents: [Configuration]) throws -> RollbackJudge {
      var bench = try TwinBench()
      bench.options.nodeSetup.machine = machine
      return RollbackJudge(
        localNode: try bench.editor().localNode, live: live, contents: contents,
        isVerified: isVerified)
    }
  }

  // MARK: Links

  @Test func `a healthy cluster loses nothing`() throws {
    let cluster = Cluster(live: Self.file(networks: [0, 1]))
    #expect(try cluster.harm(ofLoading: Self.file()) == RollbackHarm())
  }

  @Test func `the only working link is not removed`() throws {
    var cluster = Cluster(live: Self.file(networks: [0, 1]))
    cluster.isLinkDown = { link, _ in link == 0 }
    let harm = try cluster.harm(ofLoading: Self.file())
    #expect(harm.losses.map(\.id) == ["last-link-removed"])
    #expect(harm.holdReasons == ["uno would be cut off from dos and tres (link 0 is down)"])
  }

  @Test func `nor is the only one to a single node`() throws {
    var cluster = Cluster(live: Self.file(networks: [0, 1]))
    cluster.isLinkDown = { link, peer in link == 0 && peer == 3 }
    #expect(
      try cluster.harm(ofLoading: Self.file()).losses.map(\.id) == ["last-link-of-node-removed"])
  }

  @Test(arguments: [
    (PathProbe.Result.answered, false), (.unanswered, false), (.untested, false),
    (.unresolved, true), (.noRoute, true),
  ])
  func `an old network counts as dead only on evidence`(result: PathProbe.Result, isHeld: Bool)
    throws
  {
    var cluster = Cluster(live: Self.file(networks: [2]))
    cluster.machine.resultOfProbes = result
    let harm = try cluster.harm(ofLoading: Self.file(networks: [2, 0]), Self.file(networks: [0]))
    let reason = "uno would be cut off from dos and tres (the old link 0 is down)"
    #expect(harm.holdReasons == (isHeld ? [reason] : []))
  }

  @Test func `an address that the machine has lost is such evidence`() throws {
    var cluster = Cluster(live: Self.file(networks: [2]))
    cluster.machine.addresses = [try #require(IPAddress("10.0.2.1"))]
    #expect(try !cluster.harm(ofLoading: Self.file()).holdReasons.isEmpty)
  }

  @Test func `a dead network does not count beside a working link`() throws {
    var cluster = Cluster(live: Self.file())
    cluster.machine.resultOfProbes = .unresolved
    #expect(try cluster.harm(ofLoading: Self.file(networks: [0, 1])) == RollbackHarm())
  }

  // MARK: Quorum

  @Test(arguments: [
    (file(votes: [2, 1]), file(votes: [1, 1])),
    (file(votes: [1, 1], quorum: device), file(votes: [1, 1])),
    (file(votes: [1, 1], quorum: "two_node: 1"), file(votes: [1, 1])),
    (file(votes: [1, 1], quorum: "two_node: 1"), file(votes: [1, 1, 1])),
  ])
  func `a survivor keeps the file that gives it quorum`(live: Configuration, old: Configuration)
    throws
  {
    let harm = try Cluster(live: live, members: [1]).harm(ofLoading: old)
    #expect(harm.holdReasons.first == "uno would lose quorum, with 1 of the 2 votes needed")
  }

  @Test(arguments: [
    (file(), file(votes: [1, 1], quorum: "two_node: 1")),
    (file(votes: [1, 2]), file(votes: [2, 1])),
    (file(votes: [1, 1]), file(votes: [1, 2])),
  ])
  func `a node keeps its votes while the others can be quorate`(
    live: Configuration, old: Configuration
  ) throws {
    let harm = try Cluster(live: live, members: [1], isQuorate: false).harm(ofLoading: old)
    #expect(harm.losses.map(\.id) == ["other-partition"])
    try harm.refuse(unlessForced: ["other-partition"])
  }

  @Test func `an added member stays`() throws {
    let harm = try Cluster(live: Self.file()).harm(ofLoading: Self.file(votes: [1, 1]))
    let error = #expect(throws: SafeEditError.self) { try harm.refuse(unlessForced: [.quorumLost]) }
    #expect(error?.reasons.map(\.id) == ["member-removed"])
    try harm.refuse(unlessForced: ["member-removed"])
  }

  @Test func `a partition without quorum keeps its last link too`() throws {
    var cluster = Cluster(live: Self.file(votes: [1, 1, 3], networks: [0, 1]), members: [1, 2])
    cluster.isQuorate = false
    cluster.isLinkDown = { link, _ in link == 0 }
    let harm = try cluster.harm(ofLoading: Self.file(votes: [1, 1, 3]))
    #expect(harm.losses.map(\.id) == ["last-link-removed"])
  }

  @Test func `nothing is held while the members run different files`() throws {
    var cluster = Cluster(live: Self.file(networks: [0, 1]), outdated: [2])
    cluster.isLinkDown = { link, _ in link == 0 }
    #expect(try cluster.harm(ofLoading: Self.file()) == RollbackHarm())
  }

  // MARK: Before the verification

  @Test func `an unverified change stays only for a quorate partition`() throws {
    var cluster = Cluster(live: Self.file(networks: [0, 1]), isVerified: false)
    cluster.isLinkDown = { link, _ in link == 0 }
    #expect(try cluster.holdReasons(ofLoading: Self.file()).count == 1)
    cluster.isQuorate = false
    #expect(try cluster.holdReasons(ofLoading: Self.file()) == [])
  }

  @Test func `nor does it stay if the others gain quorum by their own rollback`() throws {
    let cluster = Cluster(live: Self.file(votes: [3, 1, 1]), members: [1], isVerified: false)
    #expect(try cluster.holdReasons(ofLoading: Self.file()) == [])
  }

  // MARK: The purpose

  @Test(arguments: [false, true])
  func `a new link stays while a node is missing`(isAlone: Bool) throws {
    let live = Self.file(networks: [0, 1], totem: "link_mode: passive")
    let cluster = Cluster(live: live, members: isAlone ? [1] : [1, 2], isQuorate: !isAlone)
    let reason = "it would not bring back \(isAlone ? "dos and tres" : "tres")"
    #expect(try cluster.holdReasons(ofLoading: Self.file()) == [reason])
    #expect(try cluster.harm(ofLoading: Self.file()) == RollbackHarm())
  }

  @Test func `another setting may be why a node is missing`() throws {
    let cluster = Cluster(live: Self.file(totem: "token: 5000"), members: [1, 2])
    #expect(try cluster.holdReasons(ofLoading: Self.file()) == [])
  }

  @Test(arguments: [
    (PathProbe.Result.answered, false), (.unanswered, false), (.unresolved, true), (.noRoute, true),
  ])
  func `so may a move, unless the old network is dead`(result: PathProbe.Result, isHeld: Bool)
    throws
  {
    var cluster = Cluster(live: Self.file(networks: [2]), members: [1], isQuorate: false)
    cluster.machine.resultOfProbes = result
    let reasons = try cluster.holdReasons(ofLoading: Self.file(networks: [2, 0]), Self.file())
    #expect(reasons.isEmpty != isHeld)
  }

  @Test(arguments: [(PathProbe.Result.answered, false), (.unresolved, true)])
  func `and so may another port, unless the machine is off`(result: PathProbe.Result, isHeld: Bool)
    throws
  {
    let live = Self.file(totem: "interface {\nlinknumber: 0\nmcastport: 6000\n}")
    var cluster = Cluster(live: live, members: [1, 2])
    cluster.machine.resultOfProbes = result
    #expect(try cluster.holdReasons(ofLoading: Self.file()).isEmpty != isHeld)
  }

  @Test func `a job does not waive the check for another partition`() {
    #expect(!EditOptions.checksWaivedForRollback.contains(.otherPartition))
  }

  @Test func `a node that is only listed does not keep the others from their quorum`() throws {
    let cluster = Cluster(live: Self.file(votes: [1, 1, 1, 1]), members: [1, 2], isQuorate: false)
    #expect(try cluster.holdReasons(ofLoading: Self.file()) == [])
  }
}
