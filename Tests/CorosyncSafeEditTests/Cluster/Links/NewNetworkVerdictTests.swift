import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// Returns a file with the nodes n1, n2, …, and the given network on each link.
func configuration(nodes: Int, networks: [Int: Int]) -> Configuration {
  var lines = ["totem {", "version: 2", "}", "nodelist {"]
  for node in 1...nodes {
    lines += ["node {", "name: n\(node)", "nodeid: \(node)"]
    lines += networks.map { link, network in "ring\(link)_addr: 10.0.\(network).\(node)" }
    lines.append("}")
  }
  return Configuration(Document(Array((lines + ["}", ""]).joined(separator: "\n").utf8)))
}

/// Which paths are probed before a change, and what follows from the results.
struct NewNetworkVerdictTests {
  private func paths(
    nodes: Int, members: Int? = nil, from old: [Int: Int] = [0: 0], to new: [Int: Int]
  ) -> [NewPath] {
    let members = members ?? nodes
    let state = ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: 7,
      members: (1...members).map {
        .init(id: NodeID(rawValue: UInt32($0)), isJoined: true, configVersion: 7)
      }, links: [], quorum: nil)
    return NewPath.all(
      from: configuration(nodes: members, networks: old),
      to: configuration(nodes: nodes, networks: new), in: state, resolver: nil)
  }

  private func verdict(
    nodes: Int, _ result: (_ from: UInt32, _ to: UInt32) -> PathProbe.Result
  ) -> NewNetworkVerdict {
    let probes = paths(nodes: nodes, to: [0: 9]).map {
      ($0, result($0.from.rawValue, $0.to.rawValue))
    }
    let file = configuration(nodes: nodes, networks: [0: 9])
    return NewNetworkVerdict(probes: probes, configuration: file)
  }

  private func objections(
    nodes: Int, _ result: (_ from: UInt32, _ to: UInt32) -> PathProbe.Result
  ) -> [Objection] {
    verdict(nodes: nodes, result).objections
  }

  @Test func onlyNewAddressesOfMembersAreProbed() {
    #expect(paths(nodes: 3, to: [0: 0, 1: 1]).map(\.link.rawValue) == [1, 1, 1, 1, 1, 1])
    #expect(paths(nodes: 3, to: [0: 0]).isEmpty)
    #expect(paths(nodes: 3, from: [0: 0, 1: 1], to: [0: 1, 1: 0]).isEmpty)
    #expect(paths(nodes: 3, members: 2, to: [0: 0]).isEmpty)
    #expect(
      paths(nodes: 3, members: 2, to: [0: 9]).map(\.ends.remote) == ["10.0.9.2", "10.0.9.1"])
  }

  @Test func oneNodeOfEightIsNamedOnce() {
    let found = objections(nodes: 8) { $0 == 5 || $1 == 5 ? .unresolved : .answered }
    #expect(
      found.map(\.message) == [
        "the new network of link 0 does not work between n5 and all other nodes: 10.0.9.5 does not "
          + "answer ARP"
      ])
    #expect(found.allSatisfy { $0.isOverridden(by: ["links"]) })
  }

  @Test func pairsGroupsAndWholeNetworksAreNamedOnce() {
    func places(_ found: [Objection]) -> [Substring] {
      found.compactMap { $0.message.firstMatch(of: /between [^:]*/)?.0 }
    }
    let pair = objections(nodes: 4) { Set([$0, $1]) == [2, 4] ? .unanswered : .answered }
    #expect(places(pair) == ["between n2 and n4"])
    let halves = objections(nodes: 4) { ($0 <= 2) == ($1 <= 2) ? .answered : .unresolved }
    #expect(places(halves) == ["between (n1, n2) and (n3, n4)"])
    #expect(places(objections(nodes: 4) { _, _ in .unresolved }) == ["between all nodes"])
    #expect(places(objections(nodes: 2) { _, _ in .noRoute }) == ["between n1 and n2"])
  }

  @Test func filteredPingsAreNoObjection() {
    #expect(objections(nodes: 3) { _, _ in .unanswered }.isEmpty)
    #expect(objections(nodes: 3) { _, to in to == 3 ? .unanswered : .answered }.isEmpty)
    #expect(objections(nodes: 3) { $0 == 3 || $1 == 3 ? .untested : .answered }.isEmpty)
  }

  @Test func silenceBetweenTwoFirewallsIsAWarning() {
    let found = verdict(nodes: 3) { _, to in to == 3 ? .answered : .unanswered }
    #expect(found.objections.isEmpty)
    #expect(
      found.warnings == [
        "the new network of link 0 could not be tested in advance between n1 and n2: no ping is "
          + "answered, probably because of a firewall"
      ])
  }

  @Test func aNodeThatGetsNoAnswerFromNodesWithoutAFirewallIsCutOff() {
    let found = verdict(nodes: 3) { $0 == 3 || $1 == 3 ? .unanswered : .answered }
    #expect(
      found.objections.map(\.message) == [
        "the new network of link 0 does not work between n3 and all other nodes: 10.0.9.1 answers "
          + "the pings of other nodes, but not those from 10.0.9.3"
      ])
    #expect(found.warnings == [])
  }

  @Test func anAnswerInOneDirectionLeavesNothingUntested() {
    #expect(verdict(nodes: 3) { _, to in to == 3 ? .unanswered : .answered }.warnings == [])
  }
}
