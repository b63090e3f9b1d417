/// The steps from one set of votes to another, during which no two parts can be quorate.
///
/// Each of them changes only votes in the old content. All other differences come with the last
/// step, which is not among them.
struct VoteMigration {
  private let old: Configuration
  private let stages: [QuorumSettings]

  init(from old: Configuration, to new: Configuration, cluster: ClusterState?) {
    self.old = old
    if let change = QuorumOverlapCheck(from: old, to: new, cluster: cluster), change.jump != nil {
      stages = change.stages ?? []
    } else {
      stages = []
    }
  }

  /// Returns the steps; empty if none are needed, or if none help.
  func steps() throws(MigrationError) -> [Migration.Step] {
    var list = MigrationStepsBuilder(old.document)
    for (before, after) in zip([QuorumSettings(old)] + stages, stages) {
      let changes = changes(from: before, to: after)
      try list.add(CorosyncConf.list(changes.compactMap(\.title)), changes.map(\.operation))
    }
    return list.steps
  }

  /// Returns the operations of a step, each with its words unless it only follows from the others.
  private func changes(
    from before: QuorumSettings, to after: QuorumSettings
  ) -> [(title: String?, operation: any EditOperation)] {
    var changes: [(title: String?, operation: any EditOperation)] = []
    let positions = Dictionary(
      old.nodes.map { (QuorumSettings.id(of: $0), $0.position) }, uniquingKeysWith: { $1 })
    for (former, member) in zip(before.members, after.members) where former != member {
      guard let position = positions[member.id] else { continue }
      let title = "give \(escaped(member.label)) \(counted(member.votes, "vote"))"
      changes.append((title, SetQuorum([], votes: [position: member.votes])))
    }
    if let votes = after.device?.votes, votes != before.device?.votes {
      let title = votes == before.votesOfDevice ? nil : "give the device \(counted(votes, "vote"))"
      changes.append((title, SetKey("quorum.device.votes", to: "\(votes)")))
    }
    if let votes = after.expectedVotes, votes != before.expectedVotes {
      let title = "expect \(counted(votes, "vote"))"
      changes.append((title, SetQuorum([SetQuorum.Assignment(.expectedVotes, .number(votes))])))
    }
    return changes
  }
}
