import CorosyncConf
import Testing

/// The text of a plan for users.
struct PlanTextTests {
  private static let file = PlanFile().with {
    $0.nodes = (1...3).map { "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)" }
    $0.rest = "quorum {\nprovider: corosync_votequorum\n}"
  }

  private func text(from old: PlanFile = file, _ change: (inout PlanFile) -> Void) -> PlanText {
    let (old, new) = (old.configuration, old.with(change).configuration)
    return PlanText(Plan(from: old, to: new), from: old, to: new)
  }

  @Test func theMostDangerousComesFirst() {
    let text = text {
      $0.totem += "\ntoken: 5000\nnetmtu: 1400\nnobody: 1\ninterface {\nmcastport: 5500\n}"
      $0.nodes[2] = "name: n3\nnodeid: 3\nring0_addr: 10.0.0.9"
    }
    #expect(
      text.changes == [
        "nodelist.node[nodeid=3].ring0_addr: \"10.0.0.3\" -> \"10.0.0.9\" (reload fails)",
        "totem.interface.0.mcastport: unset -> 5500 (applies only partly on reload)",
        "totem.netmtu: unset -> 1400 (needs a restart of corosync)",
        "totem.token: unset -> 5000 (applies on reload)",
        "totem.nobody: unset -> \"1\" (ignored by corosync)",
        "in effect: token 3650 ms -> 5650 ms (token_coefficient adds 650 ms)",
        "rolling restart of corosync: n1, n2 and n3; quorum is kept",
      ])
    let first = text.risks.filter { !$0.hasPrefix(" ") }.map { $0.prefix { $0 != ":" } }
    #expect(first == ["refused", "danger", "danger"])
    #expect(text.risks.last?.hasPrefix("  ") == true)
    #expect(text.advice.first?.hasPrefix("hint: add a link with the new addresses") == true)
  }

  @Test func onlyADeviceThatStaysNeedsARestart() {
    let file = Self.file.with {
      $0.rest = $0.rest.replacing("\n}", with: "\ndevice {\nmodel: net\ntimeout: 9000\n}\n}")
    }
    let added = text { $0 = file }.changes
    #expect(added.first == "quorum.device.model: unset -> \"net\" (applies on reload)")
    let removed = text(from: file) { $0 = Self.file }.changes
    #expect(!(added + removed).joined().contains("restart"), "\(added + removed)")
    let changed = text(from: file) { $0.rest = $0.rest.replacing("9000", with: "8000") }.changes
    #expect(changed.first?.contains("needs a restart") == true, "\(changed)")
  }

  @Test func nodesLinksAndVotesAreNamed() {
    let text = text {
      $0.nodes.append("name: n4\nnodeid: 4\nring0_addr: 10.0.0.4\nquorum_votes: 3")
      $0.nodes.remove(at: 1)
    }
    #expect(
      text.changes == [
        "remove node 'n2' (nodeid 2) (applies on reload)",
        "add node 'n4' (nodeid 4): 10.0.0.4; quorum_votes 3 (applies on reload)",
        "quorum before: 2 of 3 votes needed, 1 node can fail",
        "quorum after:  3 of 5 votes needed, only some nodes can fail",
      ])
  }

  private func votes(from old: UInt32, to new: UInt32, online: Set<UInt32>) -> [String] {
    let (old, new) = (quorumFile(old).configuration, quorumFile(new).configuration)
    let plan = Plan(from: old, to: new, cluster: SeenCluster(joined: online).state)
    return PlanText(plan, from: old, to: new, width: 200).votes
  }

  @Test func onlyNodesThatAreOnlineCanFail() {
    #expect(
      votes(from: 4, to: 3, online: [1, 2, 3]) == [
        "quorum before: 3 of 4 votes needed, no node can fail (3 votes online)",
        "quorum after:  2 of 3 votes needed, 1 node can fail (3 votes online)",
      ])
    #expect(votes(from: 4, to: 3, online: [1]).allSatisfy { $0.contains("no node can fail") })
    #expect(votes(from: 3, to: 4, online: [1, 2, 3])[1].contains("once the new node has joined"))
  }

  @Test func aNodeWithoutANameIsCalledByItsID() {
    let text = text { $0.nodes.append("nodeid: 4\nring0_addr: 10.0.0.4") }
    #expect(text.changes.first == "add node 4: 10.0.0.4 (applies on reload)")
  }

  @Test func aLinkIsShownWithItsAddresses() {
    let text = text { file in
      file.nodes = file.nodes.enumerated().map { "\($1)\nring1_addr: 10.1.0.\($0 + 1)" }
      file.totem += "\ninterface {\nlinknumber: 1\nknet_link_priority: 5\n}"
    }
    #expect(
      text.changes == [
        "add link 1: n1 10.1.0.1, n2 10.1.0.2, n3 10.1.0.3; knet_link_priority 5 (applies",
        "  on reload)",
      ])
    #expect(text.differences.first?.hasPrefix("link 1 added: n1 10.1.0.1") == true)
  }

  @Test func adviceIsGivenOnceAndHazardsAreCounted() {
    let text = text { file in
      file.nodes =
        (1...3).map { "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.9.0.\($0)" }
        + ["name: n4\nnodeid: 4\nring0_addr: 10.9.0.4"]
    }
    #expect(text.risks.count { $0.hasPrefix("refused") } == 3)
    #expect(text.advice.count { $0.hasPrefix("hint") } == 1)
    let many = PlanFile().with { file in
      file.nodes = (1...9).map { "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)" }
    }
    let moved = self.text(from: many) { file in
      file.nodes = file.nodes.map { $0.replacing("10.0.0", with: "10.1.0") }
    }
    #expect(moved.risks.contains("refused: and 6 more [link-address-changed]"))
    #expect(moved.risks.count + moved.changes.count + moved.advice.count <= 24)
  }

  @Test func longListsAreCounted() {
    let text = text { file in for number in 1...40 { file.rest += "\nother {\nkey\(number): 1\n}" }
    }
    #expect(text.changes.count == 13)
    #expect(text.changes.last == "and 28 more (ignored by corosync)")
  }

  @Test func secretsAndHostileValuesAreNotPrinted() {
    let text = text { $0.totem += "\nkey: geheim\ntoken_x: \u{1B}[2J\nsecauth: on" }
    let lines = text.changes + text.risks + text.advice
    #expect(!lines.contains { $0.contains("geheim") })
    #expect(!lines.contains { $0.unicodeScalars.contains { $0.value < 0x20 } })
  }

  @Test func linesAreWrappedAtTheWidth() {
    let text = text { file in
      file.nodes = file.nodes.enumerated().map { "\($1)\nring1_addr: host-\($0).example.net" }
      file.totem += "\ntransport: udpu"
    }
    for line in text.changes + text.risks { #expect(line.count <= 80, "\(line)") }
  }
}
