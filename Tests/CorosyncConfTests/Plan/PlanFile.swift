import CorosyncConf

@testable import ConfTestSupport

/// A file whose parts a test can change.
struct PlanFile: Sendable {
  var totem = "version: 2\nconfig_version: 1"
  var nodes = [
    "name: uno\nnodeid: 1\nring0_addr: 10.0.0.1", "name: dos\nnodeid: 2\nring0_addr: 10.0.0.2",
  ]
  var rest = ""

  var configuration: Configuration { ConfTestSupport.configuration(text) }

  var text: String {
    "totem {\n\(totem)\n}\nnodelist {\n\(nodes.map { "node {\n\($0)\n}\n" }.joined())}\n\(rest)\n"
  }

  /// A copy of the file with some parts changed.
  func with(_ change: (inout PlanFile) -> Void) -> PlanFile {
    var copy = self
    change(&copy)
    return copy
  }
}

/// The state of a cluster as node 1 sees it.
struct SeenCluster: Sendable {
  var joined: Set<UInt32>

  /// The connected links to other nodes, by their ids.
  var links: [UInt32: Set<UInt8>] = [:]

  /// The addresses of other nodes on link 0, by their ids.
  var addresses: [UInt32: String] = [:]
  var quorum: ClusterState.QuorumState?

  var state: ClusterState {
    ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: 1,
      members: joined.map {
        ClusterState.Member(id: NodeID(rawValue: $0), isJoined: true, configVersion: 1)
      },
      links: links.flatMap { peer, numbers in numbers.map { link($0, to: peer) } }
        + addresses.keys.filter { links[$0]?.contains(0) != true }.map {
          link(0, to: $0, isConnected: false)
        },
      quorum: quorum)
  }

  private func link(
    _ number: UInt8, to peer: UInt32, isConnected: Bool = true
  ) -> ClusterState.Link {
    ClusterState.Link(
      peer: NodeID(rawValue: peer), number: LinkNumber(rawValue: number),
      isConnected: isConnected,
      remoteAddress: number == 0 ? addresses[peer].flatMap { IPAddress($0) } : nil)
  }
}

/// The quorum settings of a cluster with nodes 1 to `count`, and these lines in `quorum`.
func quorumSettings(
  _ count: UInt32, _ lines: [String] = [], votes: [UInt32: UInt32] = [:], device: [String] = [],
  net: [String] = []
) -> QuorumSettings {
  QuorumSettings(quorumFile(count, lines, votes: votes, device: device, net: net).configuration)
}

/// A file with nodes 1 to `count`, and these lines in the section `quorum`.
func quorumFile(
  _ count: UInt32, _ lines: [String] = [], votes: [UInt32: UInt32] = [:], device: [String] = [],
  net: [String] = []
) -> PlanFile {
  var file = PlanFile()
  file.nodes = (1...count).map {
    "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)\nquorum_votes: \(votes[$0] ?? 1)"
  }
  let section = device.isEmpty ? "" : deviceSection(device, net)
  file.rest =
    "quorum {\nprovider: corosync_votequorum\n\(lines.joined(separator: "\n"))\n\(section)}\n"
  return file
}

private func deviceSection(_ lines: [String], _ net: [String]) -> String {
  "device {\n\(lines.joined(separator: "\n"))\nnet {\nhost: q\n\(net.joined(separator: "\n"))\n}\n}\n"
}

extension PlanFile {
  /// The rules that report a fault of quorum, in the order of the file.
  var quorumFindings: [RuleID] { RuleSet.quorumOnly.check(configuration).map(\.rule) }
}

/// The node ids with these numbers.
func ids(_ numbers: UInt32...) -> Set<NodeID> { Set(numbers.map(NodeID.init(rawValue:))) }
