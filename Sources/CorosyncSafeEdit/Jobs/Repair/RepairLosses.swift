import CorosyncConf

/// What worked before a repair, and no longer does.
struct RepairLosses {
  /// The labels of the machines that have lost quorum.
  private let quorum: [String]

  /// The labels of the other nodes that have left their quorate partition.
  private let members: [String]

  /// The ids of the resources that are no longer active on any machine.
  let resources: [String]

  init(from before: Survey, to after: Survey) {
    let quorate = before.machines.filter(\.isQuorate)
    let lost = quorate.map(\.label).filter { label in
      // A daemon that gives no answer may still have quorum.
      guard let state = after[label]?.state else { return false }
      return !state.isRunning || state.cluster?.isQuorate == false
    }
    quorum = lost
    let left = quorate.flatMap { machine -> [Node] in
      guard let now = after[machine.label], now.isQuorate else { return [] }
      return machine.running?.configuration.nodes(in: machine.memberIDs.subtracting(now.memberIDs))
        ?? []
    }
    members = left.map(\.label).uniqued().filter { !lost.contains($0) }
    // Nothing is known about a machine or a Pacemaker that can no longer be asked.
    let active = before.machines.filter {
      after[$0.label]?.workloads.readObjections.isEmpty == true
    }.flatMap(\.activeResources)
    resources = Set(active).subtracting(after.machines.flatMap(\.resourcesOfPartition)).sorted()
  }

  /// The losses, one clause each.
  var descriptions: [String] {
    [
      quorum.clause(having: "lost quorum"), members.clause(having: "left the membership"),
      resources.clause(having: "stopped").map { "in Pacemaker, \($0)" },
    ].compactMap(\.self)
  }
}

extension [String] {
  /// Returns a clause such as "uno and dos have stopped" about these names; nil if there are none.
  func clause(having event: String) -> String? {
    if isEmpty { return nil }
    return "\(list(map { escaped($0) })) \(count == 1 ? "has" : "have") \(event)"
  }
}

extension SurveyedMachine {
  fileprivate var resourcesOfPartition: [String] {
    memberIDs.flatMap { workloads.pacemaker?.activeResources(on: $0.rawValue) ?? [] }
  }
}
