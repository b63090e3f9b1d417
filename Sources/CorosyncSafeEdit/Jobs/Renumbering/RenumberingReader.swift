import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Finds out if a cluster has lost members because machines have the addresses of a request already.
///
/// It asks other machines only if nodes are missing or a host name may have moved, and the request
/// changes nothing but addresses.
struct RenumberingReader: UsesEditContext {
  /// What is known before another machine is asked.
  private struct Suspicion {
    let wanted: WantedAddresses
    let live: Configuration

    /// The interrupted move that the request continues; nil if there is none.
    var move: RepairRecord.Move?
  }

  let context: EditContext
  let request: EditRequest
  let methods: ChangeMethods

  /// Returns nil for an ordinary change; throws if the machines of a renumbering can't all be found.
  func read() throws(SafeEditError) -> ObservedRenumbering? {
    guard let reach = options.reach, let machine = reach.machine as? any JobMachineEnvironment,
      let suspicion = try suspicion()
    else { return nil }
    let proposal = suspicion.wanted.proposal(over: suspicion.live)
    let surveyor = Surveyor(
      reach: reach, state: store.journal.directory.path, .init(proposal: proposal))
    let survey: Survey
    do {
      survey = try surveyor.settled()
    } catch {
      if cluster == nil, suspicion.move == nil { return nil }
      throw .objected([error])
    }
    guard let (situation, move) = try situation(suspicion, in: survey, here: surveyor.here) else {
      return nil
    }
    let runner = try rethrowing(
      JobRunner(on: machine, for: request, state: store.journal.directory.path, options, observer))
    return ObservedRenumbering(
      context: context, situation: situation, move: move, runner: runner, surveyor: surveyor,
      survey: survey)
  }

  // MARK: This node

  private func suspicion() throws(SafeEditError) -> Suspicion? {
    guard mayRestartNodes else { return nil }
    let live = try liveConfiguration()
    if let move = try interruptedMove() {
      return Suspicion(wanted: .file(configuration(Array(move.wanted))), live: live, move: move)
    }
    if let state = try clusterState(), live.nodes(awayFrom: state).isEmpty,
      !hasLostAllLinks(in: live, state), unreliableNames(in: live, state).isEmpty,
      !usesRequestedAddress(forNameIn: live, state)
    {
      return nil
    }
    guard live.nodes.count > 1,
      let wanted = try rethrowing(WantedAddresses(request, over: live, localNode))
    else { return nil }
    let running = try running(besides: live)
    guard wanted.changesOnlyAddresses(of: running) else { return nil }
    // A complete file may be what only this node has, and runs.
    let isNew = !wanted.links(movedIn: [running]).isEmpty
    guard isNew || request.isCompleteFile && !methods.isEmpty else { return nil }
    return Suspicion(wanted: wanted, live: live)
  }

  /// True if this machine has none of its addresses; its daemon may not have noticed that.
  private func hasLostAllLinks(in live: Configuration, _ state: ClusterState) -> Bool {
    let viewpoint = NodeLocation.Viewpoint(
      node: state.localNode, inUse: state.addressesInUse(for: live, by: cluster), resolver: nil,
      interfaces: localNode.setup.machine?.addresses)
    let own = live.locations(seenFrom: [viewpoint]).filter { $0.node == state.localNode }
    return !own.isEmpty && own.allSatisfy { $0.lostAddress != nil }
  }

  /// True if this daemon has resolved a host name to the address that a move asks for.
  ///
  /// It was then restarted after the name had changed, and other members may use the old address.
  private func usesRequestedAddress(forNameIn live: Configuration, _ state: ClusterState) -> Bool {
    guard let move = request.move, live.hasHostNames else { return false }
    let requested = move.addresses.given.values.compactMap { IPAddress($0) }
    let inUse = state.addressesInUse(for: live, by: cluster).values.compactMap { $0[move.link] }
    return requested.contains(where: inUse.contains)
  }

  private var mayRestartNodes: Bool {
    guard options.isLoaded, !role.isPreview, localNode.setup.unaskedDaemon == nil else {
      return false
    }
    // Without a method, this only finds the one to offer for a file that the user has edited.
    return methods.isEmpty ? cluster != nil && request.isCompleteFile : isOfDaemon
  }

  /// Returns the move on record if the request asks for its result.
  private func interruptedMove() throws(SafeEditError) -> RepairRecord.Move? {
    // An ordinary change reports a record that can't be read.
    guard let move = (try? jobFolder.record())?.repair?.move else { return nil }
    let former = configuration(Array(move.former))
    let wanted = try rethrowing(WantedAddresses(request, over: former, localNode))
    let result = configuration(Array(move.wanted))
    return wanted?.lead(from: former, to: result, without: move.absent ?? []) == true ? move : nil
  }

  // MARK: All machines

  private func situation(_ suspicion: Suspicion, in survey: Survey, here: String)
    throws(SafeEditError) -> (Situation, RepairRecord.Move)?
  {
    let isResumed = suspicion.move != nil
    let choice = PartitionChoice(in: survey, preferring: suspicion.move?.member ?? here)
    let kept = choice.kept
    guard let base = base(for: suspicion, kept, survey, here: here),
      let (nodes, file) = try renumbering(suspicion, of: base, kept, in: survey, here: here)
    else { return nil }
    if let objection = choice.objection { throw .objected([objection]) }

    let content = document(file.configuration.document.bytes)
    let running = survey.pinningOutdatedNames(in: base, runBy: kept)
    let isRunByMembers =
      kept != nil && content.unversionedBytes == base.document.unversionedBytes
      && running.document.bytes == base.document.bytes
    if isRunByMembers, methods.isEmpty { return nil }
    let candidate = isRunByMembers ? base : try raisingVersion(of: content, above: survey)
    if kept == nil, !isResumed { try refuseNewerFiles(nodes.found, candidate) }

    var situation = Situation(
      request: request, edit: try edit(from: base, runAs: running, to: candidate, kept),
      warnings: file.notes)
    // An interrupted last step may still be rolled back, which only a member can tell.
    if isRunByMembers, suspicion.move?.member == nil { situation.work = .nothing }
    situation.renumbering = Situation.Renumbering(
      nodes: nodes.found.map(\.label), members: kept?.machines.map(\.label) ?? [],
      rivals: isResumed ? [] : choice.rivals, hasChoice: choice.candidates.count > 1,
      links: Set(nodes.links + running.links(movedIn: candidate)).sorted(),
      disputedNodes: kept?.disputedNodes(in: base, survey) ?? [])
    let absent = nodes.absent.map(\.node.label)
    let move = RepairRecord.Move(
      former: suspicion.move?.former ?? Data(base.document.bytes),
      wanted: Data(candidate.document.bytes),
      member: kept?.member(toChange: base, to: candidate, preferring: choice.member),
      absent: absent.isEmpty ? nil : absent)
    return (situation, move)
  }

  /// Returns the nodes with their new file; nil for an ordinary change.
  ///
  /// Throws if the move can't include a node, and may not leave it out.
  private func renumbering(
    _ suspicion: Suspicion, of base: Configuration, _ kept: Partition?, in survey: Survey,
    here: String
  ) throws(SafeEditError) -> (RenumberedNodes, RenumberedFile)? {
    let nodes = RenumberedNodes(
      suspicion.wanted, over: base, resuming: suspicion.move, in: survey, here: here)
    let isResumed = suspicion.move != nil
    let file: RenumberedFile
    do {
      file = try RenumberedFile(suspicion.wanted, over: base, for: nodes.found, in: survey, kept)
    } catch {
      guard nodes.haveMoved else { return nil }
      throw .edit(error)
    }
    guard isResumed || nodes.haveMoved || isCutOff(nodes, kept, from: base, to: file) else {
      return nil
    }
    let objections =
      nodes.unusable + nodes.objections(to: file) + objectionsToLeavingOut(nodes, of: base, kept)
    if isResumed {
      guard !objections.isEmpty else { return (nodes, file) }
      let end = Objection(
        message: "the move can't go on", advice: "to give it up: \(here: Cause.repair)")
      throw .objected(objections + [end])
    }
    // An ordinary change can be rolled back, and on Proxmox VE it needs no ssh.
    if let kept, survey[here].map(kept.contains) == true {
      let isTimed = perChange.confirmWithin != nil
      if kept.ids.isSuperset(of: base.nodeIDs), isTimed || !objections.isEmpty { return nil }
      if leavesNodesOut, kept.ids.count > 1, isTimed || !nodes.unusable.isEmpty { return nil }
    }
    guard !objections.isEmpty else { return (nodes, file) }
    // Without a running corosync, the command can still change this node's file alone.
    if cluster == nil, kept == nil, !leavesNodesOut, !objections.allSatisfy(\.isForcible) {
      return nil
    }
    throw .objected(objections)
  }

  private var leavesNodesOut: Bool {
    perChange.forcedByCaller.contains(Preflight.Check.members.rawValue)
  }

  /// True if nodes have to restart with the file, although no machine is seen to lack an address.
  private func isCutOff(
    _ nodes: RenumberedNodes, _ kept: Partition?, from base: Configuration, to file: RenumberedFile
  ) -> Bool {
    guard nodes.objections(to: file).isEmpty else { return false }
    if nodes.areAllApart {
      // A single node with quorum, or one whose user does without it, can make the change itself.
      let needsOthers =
        kept == nil && !perChange.forcedByCaller.contains(Preflight.Check.quorum.rawValue)
      if nodes.absent.isEmpty || needsOthers { return true }
    }
    // The host names have their new addresses, and no daemon is left that uses the old ones.
    let isDoneByNames =
      request.move != nil && base.hasHostNames && base.links(movedIn: file.configuration).isEmpty
    return isDoneByNames && kept == nil && nodes.found.contains { !$0.machine.state.isRunning }
  }

  private func objectionsToLeavingOut(
    _ nodes: RenumberedNodes, of base: Configuration, _ kept: Partition?
  ) -> [Objection] {
    if nodes.absent.isEmpty { return [] }
    let absent = AbsentNodes(nodes.absent.map(\.node), of: base, kept: kept)
    if absent.canBeLeftOut, leavesNodesOut { return [] }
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

  /// Returns the file whose addresses change: the one that the members run, or else this node's.
  ///
  /// Nil if that is not known, or if the request would change more than its addresses.
  private func base(for suspicion: Suspicion, _ kept: Partition?, _ survey: Survey, here: String)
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
    // Between two steps the file has temporary links, or lacks the link or the node that moves.
    if let former = suspicion.move.map({ configuration(Array($0.former)) }),
      base?.links != former.links || base?.nodeIDs != former.nodeIDs
    {
      return former
    }
    guard let base else { return nil }
    return kept == nil || suspicion.wanted.changesOnlyAddresses(of: base) ? base : nil
  }

  private func raisingVersion(of content: Document, above survey: Survey) throws(SafeEditError)
    -> Configuration
  {
    let versions = survey.possibleNodes.flatMap(\.configurations).map(\.version)
    let inUse = try versions + context.copies().versions(in: [])
    let raise = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit)
    return Configuration(try rethrowing(raise.apply(to: content), as: SafeEditError.edit))
  }

  /// Throws if a restart of all nodes with this node's file would undo a later change.
  private func refuseNewerFiles(
    _ nodes: [RenumberedNode], _ candidate: Configuration
  ) throws(SafeEditError) {
    let own = nodes.first?.file.version ?? 0
    let objections = nodes.filter { node in
      node.file.version > own
        && !WantedAddresses.file(candidate).changesOnlyAddresses(of: node.file)
    }.map { node in
      Objection(
        node: node.label,
        message: "its file is newer than that of this node, and has other changes",
        advice: "run this command there")
    }
    guard objections.isEmpty else { throw .objected(objections) }
  }

  /// Checks the new file by itself; what it means for running daemons, their nodes check later.
  private func edit(
    from base: Configuration, runAs running: Configuration, to candidate: Configuration,
    _ kept: Partition?
  )
    throws(SafeEditError) -> PreparedEdit
  {
    var options = options
    // The machines were seen to have their addresses.
    options.hazardRules = options.hazardRules.without([.addressNotHere])
    var snapshot = try rethrowing(store.read())
    if kept != nil { snapshot = snapshot.with(bytes: base.document.bytes) }
    let check = context.with(options: options).loaded(by: nil).contentCheck
    return check.check(
      candidate, over: configuration(snapshot.bytes), snapshot, kept?.machines.first?.clusterState,
      addedLine: nil, running: kept == nil ? nil : configuration(running.document.bytes),
      accepting: Set(Preflight.Check.allCases))
  }
}

extension UsesEditContext {
  /// True if corosync runs with the file, or will read it when it starts.
  var isOfDaemon: Bool {
    cluster != nil || store.isOfProxmox || store.file.path.string == LocalDaemonProcess.defaultFile
  }
}

extension EditRequest {
  fileprivate var isCompleteFile: Bool {
    if case .candidate = content { true } else { false }
  }
}
