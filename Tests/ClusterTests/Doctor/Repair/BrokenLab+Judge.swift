import TestSupport
import Testing

extension BrokenLab {
  /// Repairs a state on a real cluster, and checks all that `doctor --fix` promises.
  static func expectRepair(of state: BrokenCluster) throws {
    let broken = try BrokenLab(state)
    defer { broken.lab.takeDown() }
    try broken.expectRepair()
  }

  private func expectRepair() throws {
    let node = try #require(state.operatorNode).name
    let names = state.nodes.map(\.name)
    let contents = try names.map(lab.checksums)
    let working = try nodesWithWorkingPacemaker()
    let disturbances = try working.map(lab.disturbances)

    let rings = try names.map { try lab.partition(of: $0) }
    let quorate = state.nodes.filter {
      $0.machine.keepsRunning && rings[$0.index]?.isQuorate == true
    }

    let (answer, result) = try repairAndAnswer(on: node)
    let comment: Comment = "\(state)\non \(node): \(result)"
    try expectWholeOrOutsideCause(answer, status: result.status, comment)
    if Set(quorate.map { rings[$0.index]?.ring }).count == 1 {
      for member in quorate {
        #expect(try lab.partition(of: member.name)?.isQuorate == true, comment)
      }
    }
    for node in state.nodes.filter({ $0.machine.disabledService == .corosync })
      + [state.removedNode].compactMap(\.self)
    {
      #expect(try lab.daemon(of: node.name).isEmpty, comment)
    }
    for (name, before) in zip(names, contents) {
      #expect(Set(try lab.keptChecksums(on: name)).isSuperset(of: before), "\(name): \(comment)")
    }
    for (name, before) in zip(working, disturbances) {
      try lab.require("crm_resource --wait --timeout 90", on: name)
      #expect(try lab.disturbances(on: name) == before, comment)
    }

    let repaired = try filesAndDaemons()
    let further = try lab.repair(on: node)
    #expect(try filesAndDaemons() == repaired, "\(comment)\nthen: \(further.result)")
    #expect(
      further.answer.result == (result.status == 0 ? "healthy" : "incomplete"),
      "\(comment)\nthen: \(further.result)")
  }

  /// Runs the repair, and once more with `--from` if it needs a choice or knows no other node.
  private func repairAndAnswer(
    on node: String
  ) throws -> (answer: RepairAnswer, result: CommandResult) {
    // In a split brain, or if they are frozen, resources run on nodes that have to restart.
    let working = try nodesWithWorkingPacemaker()
    var accepted =
      state.freezesResources || working.isEmpty ? ["--force", "resources-disrupted"] : []
    // With two_node, daemons that have lost their addresses are still quorate.
    if state.hasTwoNode, state.addresses == .new { accepted += ["--force", "quorum"] }
    var run = try lab.repair(on: node, accepted)
    let knowsNoPeer = run.answer.remaining.contains {
      ["file-missing", "example-runs"].contains($0.cause)
    }
    if knowsNoPeer, let peer = state.reachableNodes.first(where: \.knowsItsPeers) {
      run = try lab.repair(on: node, accepted + ["--from", peer.name])
    }
    if run.answer.result == "needs-choice" {
      let choice = try #require(run.answer.choices.first, "\(state)\n\(run.result)")
      run = try lab.repair(on: node, accepted + ["--from", choice])
    }
    return run
  }

  private func expectWholeOrOutsideCause(
    _ answer: RepairAnswer, status: Int32?, _ comment: Comment
  ) throws {
    if status == 0 {
      let reached = state.reachableNodes.map(\.name)
      try lab.expectOneCluster(reached, comment)
      #expect(try lab.partition(of: reached[0])?.size == state.nodes.count, comment)
      if state.isRepairable { try expectServices(comment) }
      return
    }
    #expect(answer.result == "incomplete" && !state.isRepairable, comment)
    #expect(answer.remaining.first.map(state.isOutsideCause) == true, comment)
    let repairable = state.nodes.filter(\.isRepairable).map(\.name)
    if state.hasUsableFile, state.hasKey, state.filters.isEmpty, !state.mayListAbsentNode,
      2 * repairable.count > state.nodes.count
    {
      try lab.expectOneCluster(repairable, comment)
    }
  }

  private func expectServices(_ comment: Comment) throws {
    for node in state.nodes {
      #expect(try lab.partition(of: node.name)?.hasAllVotes == true, "\(node.name): \(comment)")
      if state.isOnPmxcfs {
        let files = ["/etc/pve/corosync.conf", "/etc/corosync/corosync.conf"]
        #expect(try lab.run(["cmp"] + files, on: node.name).status == 0, "\(node.name): \(comment)")
      }
      guard state.hasPacemaker, node.needsPacemakerAfterRepair else { continue }
      let service = try lab.run(["systemctl", "is-active", "pacemaker"], on: node.name)
      #expect(service.status == 0, "\(node.name): \(comment)")
    }
  }

  private func filesAndDaemons() throws -> [[String]] {
    try state.nodes.map { try lab.checksums(on: $0.name) + [lab.daemon(of: $0.name)] }
  }
}
