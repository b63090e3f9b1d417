import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// What `verify` on uno learns about the two links between dos and tres.
struct LinksBetweenOthersTests {
  private static func links(_ answers: [UInt32: MachineState.CurrentCluster]) -> LinksBetweenOthers
  {
    let nodes = zip(1..., ["uno", "dos", "tres"]).map { id, name in
      "node {\nname: \(name)\nnodeid: \(id)\nring0_addr: 10.0.0.\(id)\nring1_addr: 10.0.1.\(id)\n}\n"
    }
    let text = "totem {\nversion: 2\n}\nnodelist {\n\(nodes.joined())}\n"
    let ids: [NodeID] = [1, 2, 3]
    let state = ClusterState(
      localNode: 1, loadedVersion: nil,
      members: ids.map { .init(id: $0, isJoined: true, configVersion: nil) }, links: [], quorum: nil
    )
    return LinksBetweenOthers(in: Configuration(Document(Array(text.utf8))), state, answered: []) {
      nodes in nodes.map { answers[$0.id?.value.rawValue ?? 0] }
    }
  }

  private static let dos = MachineState.CurrentCluster(
    name: nil, node: 2, version: nil, members: [1, 2, 3],
    links: [.init(peer: NodeID(rawValue: 3), number: .lowest, isConnected: false)])

  @Test func `one end is enough to know a link`() {
    let links = Self.links([2: Self.dos])
    #expect(links.problems.map(\.description) == ["dos: link 0 to tres is not connected"])
    #expect(links.unchecked.isEmpty)
  }

  @Test func `links without an answer from either end are named`() {
    #expect(Self.links([:]).unchecked == ["dos", "tres"])
  }
}
