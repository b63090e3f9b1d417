import CorosyncConf

extension OperationRow {
  static let nodes: [OperationRow] = [
    OperationRow("node add", share: 60) { addNode($0, &$1) },
    OperationRow("node remove", share: 60) { removeNode($0, &$1) },
    OperationRow("node rename", share: 90) { renameNode($0, &$1) },
  ]

  private static func addNode(
    _ configuration: Configuration, _ choice: inout TrialChoice
  ) -> OperationTrial? {
    let ids = configuration.nodes.compactMap(\.id?.value)
    guard !configuration.links.isEmpty, let highest = ids.max(), ids.count < 250 else { return nil }
    let number = choice.chance(50) ? nil : NodeID(rawValue: highest.rawValue + 5)
    let id = number ?? NodeID(rawValue: highest.rawValue + 1)
    let addresses = Dictionary(
      uniqueKeysWithValues: configuration.links.map { link in
        let family = configuration.family(of: link)
        return (link, TrialChoice.address(99, network: 60 + Int(link.rawValue), family))
      })
    let votes: UInt32? = choice.pick([nil, 1, 3])
    let writesVotes = votes != nil || configuration.nodes.allSatisfy { $0.votes != nil }
    let addition = AddNode(name: "nuevo99", id: number, addresses: addresses, votes: votes)
    let quorum = NewQuorumDangerFinder(
      configuration, votes: Int64(votes ?? 1), nodesAfter: configuration.nodes.count + 1,
      switchesTwoNodeOn: addition.switchesTwoNodeOn(in: configuration))
    return OperationTrial(
      operation: addition,
      inverse: [RemoveNode(id, settingTwoNode: false)],
      change: { meaning in
        meaning.order.append("\(id)")
        meaning.entries["node[\(id)].name"] = "str nuevo99"
        meaning.entries["node[\(id)].nodeid"] = "u32 \(id)"
        if writesVotes { meaning.entries["node[\(id)].quorum_votes"] = "u32 \(votes ?? 1)" }
        for (link, address) in addresses {
          meaning.entries["node[\(id)].ring\(link)_addr"] = "str \(address)"
        }
        quorum.make(&meaning)
      }, mayTouch: { quorum.mayTouch($0) }, forgets: { quorum.forgets($0) })
  }

  private static func removeNode(
    _ configuration: Configuration, _ choice: inout TrialChoice
  ) -> OperationTrial? {
    let known = configuration.nodes.filter { $0.id != nil }
    guard configuration.nodes.count > 1, !known.isEmpty else { return nil }
    let node = choice.pick(known)
    guard let id = node.id?.value else { return nil }
    let quorum = NewQuorumDangerFinder(
      configuration, votes: -Int64(node.votes?.value ?? 1),
      nodesAfter: configuration.nodes.count - 1)
    let own = configuration.lines(
      ofSections: configuration.nodeSections[node.position] ?? [])
    // Up to 3.1.9 a section in the last node counts as a node, and no node can be added after it.
    let rest = configuration.nodes.filter { $0.position != node.position }
    let last = rest.last.flatMap { configuration.nodeSections[$0.position]?.last }
    let isOpen = last.map { configuration.index.children[$0].isEmpty } ?? false
    let back = (isOpen ? node.name : nil).map { name in
      AddNode(
        name: name.value, id: id, addresses: node.addresses.mapValues(\.value),
        votes: node.votes?.value, allowsHostNames: true)
    }
    let kept = Set(
      ["name", "nodeid", "quorum_votes"] + node.addresses.keys.map { "ring\($0)_addr" })
    return OperationTrial(
      operation: RemoveNode(id, settingTwoNode: false), inverse: back.map { [$0] } ?? [],
      change: { meaning in
        meaning.order.removeAll { $0 == "\(id)" }
        meaning.entries = meaning.entries.filter { !$0.key.hasPrefix("node[\(id)].") }
        quorum.make(&meaning)
      },
      mayTouch: { own.contains($0.range) || $0.kind == .blank || quorum.mayTouch($0) },
      forgets: { key in
        quorum.forgets(key)
          || key.hasPrefix("node[\(id)].")
            && !kept.contains(String(key.dropFirst("node[\(id)].".count)))
          // All other nodes have written votes, so the node that comes back gets them too.
          || key == "node[\(id)].quorum_votes" && node.votes == nil
      }, forgetsOrder: true)
  }

  private static func renameNode(
    _ configuration: Configuration, _ choice: inout TrialChoice
  ) -> OperationTrial? {
    let known = configuration.nodes.filter { $0.id != nil && $0.name != nil }
    guard !known.isEmpty else { return nil }
    let node = choice.pick(known)
    guard let id = node.id?.value, let name = node.name else { return nil }
    return OperationTrial(
      operation: RenameNode(id, to: "otro.example.org"), inverse: [RenameNode(id, to: name.value)],
      change: { $0.entries["node[\(id)].name"] = "str otro.example.org" },
      mayTouch: { $0.value == name.range })
  }
}

/// The expected effect of an added or removed node on the section `quorum`.
private struct NewQuorumDangerFinder {
  private let expected: UInt32?
  private let isTwoNode: Bool
  private let switchesTwoNodeOff: Bool
  private let switchesTwoNodeOn: Bool
  private let hasOneNodeMeanwhile: Bool
  private let lines: Set<Range<Int>>
  private let wasClamped: Bool

  init(
    _ configuration: Configuration, votes: Int64, nodesAfter: Int, switchesTwoNodeOn: Bool = false
  ) {
    self.switchesTwoNodeOn = switchesTwoNodeOn
    hasOneNodeMeanwhile = min(nodesAfter, configuration.nodes.count) == 1
    let quorum = configuration.quorum
    let sum = quorum.expectedVotes.map { Int64($0.value) + votes }
    expected = sum.map { UInt32(max(1, $0)) }
    wasClamped = sum ?? 1 < 1
    isTwoNode = quorum.twoNode?.value == true
    switchesTwoNodeOff = isTwoNode && nodesAfter != 2
    lines = Set([quorum.expectedVotes?.range, quorum.twoNode?.range].compactMap(\.self))
  }

  func make(_ meaning: inout Meaning) {
    if let expected { meaning.entries["quorum.expected_votes"] = "u32 \(expected)" }
    if switchesTwoNodeOff { meaning.entries["quorum.two_node"] = "u8 0" }
    if switchesTwoNodeOn { meaning.entries["quorum.two_node"] = "u8 1" }
  }

  func mayTouch(_ line: Line) -> Bool { lines.contains(line.value) }

  /// True for keys that the inverse can't restore.
  ///
  /// `two_node` is switched on only by adding the second node, and off unless there are two.
  func forgets(_ key: String) -> Bool {
    key == "quorum.two_node" && (isTwoNode || hasOneNodeMeanwhile)
      || key == "quorum.expected_votes" && wasClamped
  }
}

extension OperationRow {
  static let quorum: [OperationRow] = [
    OperationRow("quorum set", share: 40) { configuration, choice in
      setQuorum(configuration, &choice)
    }
  ]

  private static func setQuorum(
    _ configuration: Configuration, _ choice: inout TrialChoice
  ) -> OperationTrial? {
    guard configuration.quorum.provider?.value == "corosync_votequorum" else { return nil }
    let standsLast = configuration.quorum.lastManStanding?.value ?? false
    let (option, value, text) = choice.pick(
      options.filter { standsLast || $0.0 != .lastManStandingWindow })
    let key = "quorum.\(option.rawValue)"
    let document = configuration.document
    return OperationTrial(
      operation: SetQuorum([.init(option, value)]),
      inverse: [restoring(option, in: configuration)],
      change: { $0.entries[key] = text },
      mayTouch: { line in document.text(line.name) == option.rawValue })
  }

  private static let options: [(QuorumOption, QuorumOptionValue, String)] = [
    (.waitForAll, .on, "u8 1"), (.waitForAll, .off, "u8 0"),
    (.lastManStandingWindow, .number(20_000), "u32 20000"),
    (.expectedVotes, .number(17), "u32 17"),
  ]

  /// The operation that restores the old text of an option, or removes it.
  private static func restoring(
    _ option: QuorumOption, in configuration: Configuration
  ) -> any EditOperation {
    let path = ConfigurationPath([.init("quorum"), .init(option.rawValue)])
    if let path, let line = configuration.index.pair(path) {
      return SetKey(path, to: configuration.document.text(line.value))
    }
    return SetQuorum([.init(option, .byDefault)])
  }
}
