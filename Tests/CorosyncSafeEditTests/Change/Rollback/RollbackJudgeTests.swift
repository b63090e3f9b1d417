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
  private static func file(votes: [Int] = [1, 1, 1], networks: [Int] = [0], quorum: String = "")
    -> Configuration
  {
    let nodes = zip(["uno", "dos", "tres"], votes).enumerated().map { index, node in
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
    var isProxmox = false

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
      var bench = try TwinBench(onPmxcfs: isProxmox)
      bench.options.nodeSetup.machine = machine
      let judge = RollbackJudge(
        localNode: try bench.editor().localNode, live: live, contents: contents)
      return judge.harm(in: state)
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
    #expect(harm.holdReasons == ["uno would lose quorum, with 1 of the 2 votes needed"])
  }

  @Test func `nothing is held if the other node could be quorate with the old file`() throws {
    let cluster = Cluster(live: Self.file(votes: [1, 1], quorum: "two_node: 1"), members: [1])
    let harm = try cluster.harm(ofLoading: Self.file(votes: [1, 2]))
    #expect(harm.losses.map(\.id) == ["quorum-lost"])
    #expect(harm.holdReasons.isEmpty)
  }

  @Test func `nor if it could win the old device, and nothing would fence it`() throws {
    let cluster = Cluster(live: Self.file(votes: [1, 1], quorum: "two_node: 1"), members: [1])
    let harm = try cluster.harm(ofLoading: Self.file(votes: [1, 1], quorum: Self.device))
    #expect(harm.losses.map(\.id) == ["quorum-lost"])
    #expect(harm.holdReasons.isEmpty)
  }

  @Test func `nor for two_node on Proxmox VE`() throws {
    var cluster = Cluster(live: Self.file(votes: [1, 1], quorum: "two_node: 1"), members: [1])
    cluster.isProxmox = true
    let harm = try cluster.harm(ofLoading: Self.file(votes: [1, 1]))
    #expect(harm.losses.map(\.id) == ["quorum-lost"])
    #expect(harm.holdReasons.isEmpty)
  }

  @Test func `nor without quorum, or while the members run different files`() throws {
    var cluster = Cluster(live: Self.file(networks: [0, 1]))
    cluster.isLinkDown = { link, _ in link == 0 }
    cluster.isQuorate = false
    #expect(try cluster.harm(ofLoading: Self.file()) == RollbackHarm())
    cluster.isQuorate = true
    cluster.outdated = [2]
    #expect(try cluster.harm(ofLoading: Self.file()) == RollbackHarm())
  }

  @Test func `an added member refuses a person, but holds no guard`() throws {
    let harm = try Cluster(live: Self.file()).harm(ofLoading: Self.file(votes: [1, 1]))
    #expect(harm.holdReasons.isEmpty)
    let error = #expect(throws: SafeEditError.self) { try harm.refuse(unlessForced: [.quorumLost]) }
    #expect(error?.reasons.map(\.id) == ["member-removed"])
    try harm.refuse(unlessForced: ["member-removed"])
  }
}
