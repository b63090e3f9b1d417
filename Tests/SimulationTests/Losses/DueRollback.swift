/// Says from the simulated machines alone if the rule demands that a node rolls a change back.
struct DueRollback {
  private let scenario: FailureScenario
  private let node: Int
  private let state: World.State
  private let new: Loaded
  private let former: Loaded

  /// The machines as they would be if the node's partition ran the former file.
  private let rolledBack: World.State

  /// Nil if the node runs no file.
  init?(of scenario: FailureScenario, on node: Int, in state: World.State) {
    guard let new = state.nodes[node].corosync.loaded, let former = state.load(scenario.formerFile)
    else { return nil }
    self.scenario = scenario
    self.node = node
    self.state = state
    self.new = new
    self.former = former
    rolledBack = state.running(former, inPartitionOf: node)
  }

  var isDue: Bool { keepsMembersAndQuorum && !mayHaveRival && hasPurpose }

  private var members: Set<Int> { state.nodes[node].corosync.members }

  private var missing: Set<Int> {
    Set(scenario.formerMembers).intersection(scenario.laterMembers).subtracting(members)
  }

  private var keepsMembersAndQuorum: Bool {
    // On its way back, the move of one of two links has only the other one.
    let networks = scenario.work == .moveLink && scenario.hasSecondLink ? [1] : []
    let keepsLinks = members.allSatisfy { first in
      members.subtracting([first]).allSatisfy { second in
        rolledBack.hearEachOther(first, second)
          && networks.allSatisfy { works($0, between: first, second) }
      }
    }
    return members.isSubset(of: scenario.formerMembers) && keepsLinks
      && (rolledBack.hasQuorum(node) || !state.hasQuorum(node))
  }

  private var mayHaveRival: Bool {
    if missing.isEmpty || scenario.changesLinks || scenario.work == .setHash { return false }
    let absent = Set(scenario.laterMembers).subtracting(members)
    let hasDevice = !state.hasVotingDevice(node)
    return [new, former].contains { $0.givesQuorum(to: absent, withDevice: hasDevice) }
  }

  private var hasPurpose: Bool {
    if missing.isEmpty || scenario.work == .setHash { return true }
    if rolledBack.hasQuorum(node), !state.hasQuorum(node) { return true }
    // Only the last step of such a move has taken an address away.
    guard scenario.work == .moveLink, !scenario.hasSecondLink else { return false }
    return missing.contains { state.nodes[$0].isUp && works(0, between: node, $0) }
  }

  private func works(_ network: Int, between first: Int, _ second: Int) -> Bool {
    state.networks?.works(network, between: first, second) != false
  }
}
