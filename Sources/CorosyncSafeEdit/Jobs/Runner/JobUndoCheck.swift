import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Finds out before a job stops a service whether its change of the file can be undone too.
///
/// Otherwise the members would go on expecting a vote that they no longer get.
struct JobUndoCheck {
  /// A voter that a job stops: the quorum device, or the machines that join or leave.
  enum Voter { case device, outsiders }

  let context: JobContext

  /// The steps that are to be undone.
  let steps: [any JobStep]

  /// Throws if the job has to stay open; without a running corosync, the steps say what is wrong.
  func run() throws(StepFailure) {
    guard let voter = steps.lazy.compactMap(\.voterStoppedByUndo).first, !context.members.isEmpty
    else { return }
    let own = try? context.cluster()
    // This node may be the one that has failed, while other members have quorum.
    if own?.state.quorum?.isQuorate != true, let offline = context.offlineNodes(replacedBy: voter) {
      throw failure(needing: voter, without: offline)
    }
    guard let live = own?.live else { return }
    let change = steps.lazy.compactMap { $0 as? ChangeFile }.first
    if let change, context.mayHaveChangedFile, change.isApplied(to: live) {
      try requireUndo(of: change, live)
    } else {
      // A machine that replaces another one votes without any change of the file.
      awaitLossOfSilentMembers(of: live)
    }
    try refuseLoss(of: voter, in: try context.cluster().state, live)
  }

  /// Throws if the file can't be restored now, or if that would do harm.
  private func requireUndo(of change: ChangeFile, _ live: Configuration) throws(StepFailure) {
    let editor = try context.editor()
    // A change that waits for its confirmation can be undone without the offline nodes.
    let isLeftToGuards = try refusing(editor.unconfirmedEntry()) != nil
    if isLeftToGuards { awaitLossOfSilentMembers(of: live) } else { try requireMembers(of: change) }

    let state = try context.cluster().state
    let former = change.contents.prefix(1).map { editor.configuration(Array($0)) }
    var harm = RollbackJudge(localNode: editor.localNode, live: live, contents: former)
      .harm(in: state)
    // The job stops the machines that it has added, but one that it can't reach would run on alone.
    let joined = context.outsiders.filter { state.joinedIDs.contains(NodeID(rawValue: $0.id)) }
    if context.connect(joined).isEmpty {
      harm.losses.removeAll { $0.id == RuleID.memberRemoved.rawValue }
    }
    try refusing(harm.refuse(unlessForced: editor.perChange.forced))
  }

  /// Gives corosync the time to notice that members have failed, which ssh shows at once.
  private func awaitLossOfSilentMembers(of live: Configuration) {
    context.dropSilentConnections(to: context.members)
    let names = context.connect(context.members).map(\.label)
    let silent = context.members.filter { names.contains($0.name) }.map { NodeID(rawValue: $0.id) }
    _ = context.runner.machine.clock.poll(every: .milliseconds(300), within: live.timeToConnect * 3)
    {
      let members = try? context.cluster().state.joinedIDs
      return members?.isDisjoint(with: silent) == true ? true : nil
    }
  }

  /// Throws unless all members of the job answer, and are in the cluster or soon return to it.
  private func requireMembers(of change: ChangeFile) throws(StepFailure) {
    let unreachable = context.connect(context.members)
    guard unreachable.isEmpty else {
      throw StepFailure(unreachable.map { Objection(unreachable: $0) })
    }
    guard context.isRollingBack else { return try context.refuse(change.absentMembers(context)) }
    try context.wait { () throws(StepFailure) in try change.absentMembers(context) }
  }

  /// Throws if a node is offline, and the members need the voter in its place.
  private func refuseLoss(of voter: Voter, in state: ClusterState, _ live: Configuration)
    throws(StepFailure)
  {
    let newcomers = Set(context.outsiders.map { NodeID(rawValue: $0.id) })
    let offline = live.nodes(notIn: state.joinedIDs.union(newcomers))
    guard !offline.isEmpty, let quorum = state.quorum, quorum.isQuorate else { return }
    let settings = QuorumSettings(live)
    let votes = UInt64(settings.votes(of: state.joinedIDs.subtracting(newcomers)))
    let keepsDeviceVote = voter == .outsiders && quorum.device == .cast
    let deviceVotes = keepsDeviceVote ? UInt64(settings.votesOfDevice ?? 0) : 0
    if votes + deviceVotes < quorum.quorum { throw failure(needing: voter, without: offline) }
  }

  private func failure(needing voter: Voter, without offline: [Node]) -> StepFailure {
    let names = list(offline.map { escaped($0.label) })
    let needed =
      switch voter {
      case .device: SystemService.device.name
      case .outsiders: list(context.outsiders.map { escaped($0.name) })
      }
    return StepFailure(
      "a rollback would do harm now: without \(names), the members need the vote of \(needed) for "
        + "quorum",
      advice: "bring \(names) back first")
  }
}

extension JobContext {
  /// Returns the offline nodes without which a quorate partition needs a voter; nil if none does.
  func offlineNodes(replacedBy voter: JobUndoCheck.Voter) -> [Node]? {
    let stopped = voter == .outsiders ? Set(outsiders.map { NodeID(rawValue: $0.id) }) : []
    for case .success(let machine) in look(at: members) {
      guard let cluster = machine.cluster, cluster.isQuorate == true,
        let file = machine.configuration
      else { continue }
      let present = Set(cluster.members.map { NodeID(rawValue: $0) })
      let offline = file.nodes(notIn: present.union(stopped))
      let settings = QuorumSettings(file)
      let needsVoter =
        settings.canBeQuorate(present, withDevice: true)
        && !settings.canBeQuorate(present.subtracting(stopped), withDevice: voter != .device)
      if needsVoter, !offline.isEmpty { return offline }
    }
    return nil
  }
}
