import CorosyncConf
import TestSupport
import Testing

/// Compares the rule with its definition, because it does not compare every node with every other.
@Suite struct NodeIDChangedHazardTests {
  @Test func everyNodeIsComparedWithTheFirstThatIsTheSameMachine() {
    let rules = HazardRuleSet(HazardRuleSet.standard.rules.filter { $0.ids == ["node-id-changed"] })
    var random = SplitMix64(seed: 11)
    var count = 0
    for number in 0..<TestRun.rounds(400) {
      let (old, new) = (configuration(&random), configuration(&random))
      let found = rules.hazards(of: HazardSubject(from: old, to: new)).compactMap(\.range)
      let shifted = Self.shifted(from: old, to: new)
      let expected = shifted + Self.expected(from: old, to: new).filter { !shifted.contains($0) }
      #expect(found == expected, "seed 11, pair \(number)")
      count += found.count
    }
    #expect(count > TestRun.rounds(20))
  }

  /// Steps or a restart would be the wrong remedy, so the addresses get no hazard of their own.
  @Test func exchangedNodeIDsAreNoNewAddresses() {
    func file(_ first: Int, _ second: Int) -> Configuration {
      let nodes = [("uno", first, 1), ("dos", second, 2)].map { name, id, host in
        "node {\nname: \(name)\nnodeid: \(id)\nring0_addr: 10.0.0.\(host)\n}\n"
      }
      return Configuration(Document(Array("nodelist {\n\(nodes.joined())}\n".utf8)))
    }
    let plan = Plan(from: file(1, 2), to: file(2, 1))
    #expect(plan.hazards.map(\.id) == ["node-id-changed", "node-id-changed"])
    #expect(plan.isReloadRefused && plan.migration == nil)
  }

  private func configuration(_ random: inout SplitMix64) -> Configuration {
    var lines = ["nodelist {"]
    for _ in 0..<random.number(1...6) {
      lines += ["node {", "nodeid: \(random.number(1...12))"]
      if random.chance(60) { lines.append("name: n\(random.number(0...5))") }
      for link in 0..<2 where random.chance(60) {
        lines.append("ring\(link)_addr: 10.0.0.\(random.number(1...5))")
      }
      lines.append("}")
    }
    return Configuration(Document(Array((lines + ["}", ""]).joined(separator: "\n").utf8)))
  }

  /// The nodes that keep their name and first address, and exchange a nodeid with another node.
  private static func shifted(from old: Configuration, to new: Configuration) -> [Range<Int>] {
    func isUnique(_ id: NodeID, in file: Configuration) -> Bool {
      file.nodes.count { $0.id?.value == id } == 1
    }
    func firstAddress(_ node: Node) -> String? { (node.addresses[0] ?? node.addresses[1])?.value }
    return new.nodes.compactMap { node in
      let former = old.nodes.first {
        $0.name?.value == node.name?.value && firstAddress($0) == firstAddress(node)
      }
      guard let id = node.id, let formerID = former?.id?.value, formerID != id.value,
        isUnique(id.value, in: new), isUnique(formerID, in: old),
        isUnique(id.value, in: old) || isUnique(formerID, in: new)
      else { return nil }
      return id.range
    }
  }

  private static func expected(from old: Configuration, to new: Configuration) -> [Range<Int>] {
    let remaining = Set(new.nodes.compactMap(\.id?.value))
    let ids = new.nodes.compactMap(\.id?.value)
    return new.nodes.compactMap { node in
      guard let id = node.id, ids.count(where: { $0 == id.value }) == 1,
        let former = old.nodes.first(where: { isSame($0, node) }),
        let formerID = former.id, formerID.value != id.value, !remaining.contains(formerID.value)
      else { return nil }
      return id.range
    }
  }

  private static func isSame(_ left: Node, _ right: Node) -> Bool {
    if let name = left.name?.value, let other = right.name?.value { return name == other }
    return left.addresses.contains { right.addresses[$0]?.value == $1.value }
  }
}
