import CorosyncConf

/// The plan for a move to addresses that the machines already have; it is made from a survey alone.
///
/// A move and the advice of `doctor` both follow it, so an advised move is accepted unless a probe
/// of the new paths fails.
struct RenumberingPlan {
  struct Request {
    let wanted: WantedAddresses

    /// The interrupted move that the request continues; nil if there is none.
    var resumed: RepairRecord.Move?

    /// The file from before that move; nil if there is no such move.
    var former: Configuration?

    /// The names of the checks that the user overrides.
    var forced: Set<CheckName> = []

    /// True if the change is to be rolled back unless it is confirmed.
    var isTimed = false

    /// False if corosync is stopped here, and the command may change this node's file alone.
    var hasDaemon = true

    fileprivate var leavesNodesOut: Bool { forced.contains(.members) }
  }

  private let request: Request
  private let survey: Survey
  private let choice: PartitionChoice

  /// The file whose addresses change: the one that the members run, or else this node's.
  let base: Configuration
  let nodes: RenumberedNodes
  let file: RenumberedFile

  /// The quorate partition that keeps running; nil if all nodes restart.
  var kept: Partition? { choice.kept }
  private var restartsAllNodes: Bool { kept == nil }

  /// Returns nil for an ordinary change; throws if the move can't include a node, and may not
  /// leave it out.
  init?(for request: Request, in survey: Survey, here: String) throws(SafeEditError) {
    self.request = request
    self.survey = survey
    choice = PartitionChoice(in: survey, preferring: request.resumed?.member ?? here)
    guard let base = Self.base(for: request, choice.kept, survey, here: here) else { return nil }
    self.base = base
    let nodes = RenumberedNodes(
      request.wanted, over: base, resuming: request.resumed, in: survey, here: here)
    self.nodes = nodes
    do {
      file = try RenumberedFile(
        request.wanted, over: base, for: nodes.found, in: survey, choice.kept)
    } catch {
      // If no machine has moved, the ordinary change reports what is wrong with the request.
      guard nodes.haveMoved else { return nil }
      throw .edit(error)
    }
    let isResumed = request.resumed != nil
    guard isResumed || nodes.haveMoved || mustRestartWithFile else { return nil }

    let objections = nodes.unusable + nodes.objections(to: file) + objectionsToLeavingOut
    if !isResumed, isLeftToOrdinaryChange(despite: objections, here: here) {
      return nil
    }
    guard objections.isEmpty else {
      let end = Objection(
        message: "the move can't go on", referral: Referral("to give it up", to: .repair))
      throw .objected(objections + (isResumed ? [end] : []))
    }
    if let objection = choice.objection { throw .objected([objection]) }
    if restartsAllNodes, !isResumed { try refuseNewerFiles() }
  }

  /// The file as the daemons run it, with their addresses in place of the names that have moved.
  var running: Configuration { survey.pinningOutdatedNames(in: base, runBy: kept) }

  /// The nodes and their roles, for the ``ChangePlan``.
  var renumbering: Situation.Renumbering {
    Situation.Renumbering(
      nodes: nodes.found.map(\.label), members: kept?.machines.map(\.label) ?? [],
      rivals: request.resumed == nil ? choice.rivals : [], hasChoice: choice.candidates.count > 1,
      links: Set(nodes.links + running.links(movedIn: file.configuration)).sorted(),
      disputedNodes: kept?.disputedNodes(in: base, survey) ?? [])
  }

  /// The label of the member that changes the partition; nil if all nodes restart.
  var member: String? {
    kept?.member(toChange: base, to: file.configuration, preferring: choice.member)
  }

  /// Returns the ``base``; nil if it is not known, or if a partition keeps running and the request
  /// would change more than addresses.
  private static func base(for request: Request, _ kept: Partition?, _ survey: Survey, here: String)
    -> Configuration?
  {
    var base = survey[here]?.file
    if let kept {
      let labels = Set(kept.machines.map(\.label))
      let running = KnownContents(survey).running().filter { labels.contains($0.label) }
      guard let content = running.winner(among: kept.ids.count)?.content, content.isComplete else {
        return nil
      }
      base = content.file
    }
    // If the move was interrupted between two steps, the file has temporary links, or lacks the
    // link or the node that moves. The move then starts from the file that it began with.
    if let former = request.former {
      let isBetweenSteps = base?.links != former.links || base?.nodeIDs != former.nodeIDs
      if isBetweenSteps { return former }
    }
    guard let base else { return nil }
    if kept != nil, !request.wanted.changesOnlyAddresses(of: base) { return nil }
    return base
  }

  /// True if an ordinary change takes the place of the move, because it can do what the move can't.
  private func isLeftToOrdinaryChange(despite objections: [Objection], here: String) -> Bool {
    guard let kept else {
      // Without a running corosync, the command can still change this node's file alone.
      let isMoveImpossible = !objections.allSatisfy(\.isForcible)
      let mayChangeOnlyThisNode = !request.hasDaemon && !request.leavesNodesOut
      return isMoveImpossible && mayChangeOnlyThisNode
    }
    // An ordinary change has to run on a member.
    guard let machine = survey[here], kept.contains(machine) else { return false }

    let areAllNodesMembers = kept.ids.isSuperset(of: base.nodeIDs)
    let mayChangeOnlyMembers = request.leavesNodesOut && kept.ids.count > 1
    // Only an ordinary change can wait for a confirmation.
    if request.isTimed { return areAllNodesMembers || mayChangeOnlyMembers }
    // It also gets along without machines that the move can't use; on Proxmox VE, even without ssh.
    if areAllNodesMembers, !objections.isEmpty { return true }
    return mayChangeOnlyMembers && !nodes.unusable.isEmpty
  }

  /// True if nodes have to restart with the file, although no machine is seen to lack an address.
  private var mustRestartWithFile: Bool {
    let haveNewAddresses = nodes.objections(to: file).isEmpty
    return haveNewAddresses && (isSplitByDeadNetwork || isStoppedAfterNamesMoved)
  }

  /// True if no daemon sees another one, and the move is the way to bring them together.
  private var isSplitByDeadNetwork: Bool {
    guard nodes.areAllApart else { return false }
    if nodes.absent.isEmpty { return true }
    // If nodes are absent, an ordinary change is made where that is possible: with a quorate
    // partition, or with `--force quorum`.
    let canChangeAlone = !restartsAllNodes || request.forced.contains(.quorum)
    return !canChangeAlone
  }

  /// True if the host names resolve to the requested addresses already, and nodes have to start.
  private var isStoppedAfterNamesMoved: Bool {
    guard case .move = request.wanted, base.hasHostNames else { return false }
    let keepsAllAddresses = base.links(movedIn: file.configuration).isEmpty
    let hasStoppedNode = nodes.found.contains { !$0.machine.state.isRunning }
    return keepsAllAddresses && restartsAllNodes && hasStoppedNode
  }

  private var objectionsToLeavingOut: [Objection] {
    if nodes.absent.isEmpty { return [] }
    let absent = AbsentNodes(nodes.absent.map(\.node), of: base, kept: kept)
    if absent.canBeLeftOut, request.leavesNodesOut { return [] }
    return nodes.absent.map { _, reason in
      var objection: Objection
      if absent.canBeLeftOut {
        objection = Objection(
          forcedBy: Preflight.Check.members, reason.message, advice: reason.advice)
        objection.risk = absent.risk
      } else {
        objection = Objection(
          id: reason.id, message: "\(reason.message); \(absent.lackOfMajority)",
          advice: reason.advice)
      }
      objection.refusedLogin = reason.refusedLogin
      return objection.on(reason.node)
    }
  }

  /// Throws if a restart of all nodes with this node's file would undo a later change.
  private func refuseNewerFiles() throws(SafeEditError) {
    // This node is the first of those that were found.
    let ownVersion = nodes.found.first?.file.version ?? 0
    let wanted = WantedAddresses.file(file.configuration)
    let withLaterChange = nodes.found.filter { node in
      node.file.version > ownVersion && !wanted.changesOnlyAddresses(of: node.file)
    }
    let objections = withLaterChange.map { node in
      Objection(
        node: node.label,
        message: "its file is newer than that of this node, and has other changes",
        advice: "run this command there")
    }
    guard objections.isEmpty else { throw .objected(objections) }
  }
}
