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
    guard let reach = options.reach, let suspicion = try suspicion() else { return nil }
    let proposal = suspicion.wanted.proposal(over: suspicion.live)
    let surveyor = Surveyor(
      reach: reach, state: store.journal.directory.path, .init(proposal: proposal))
    let survey: Survey
    do {
      survey = try surveyor.settled()
    } catch {
      // With corosync stopped here, an ordinary change may still work, unless a move is unfinished.
      if cluster == nil, suspicion.move == nil { return nil }
      throw .objected([error])
    }
    guard let (situation, move) = try situation(suspicion, in: survey, here: surveyor.here) else {
      return nil
    }
    let runner = try rethrowing(
      JobRunner(
        on: reach.machine, for: request, state: store.journal.directory.path, options, observer))
    return ObservedRenumbering(
      context: context, situation: situation, move: move, runner: runner, surveyor: surveyor,
      survey: survey)
  }

  // MARK: This node

  /// Returns nil if this node alone can tell that the request is an ordinary change.
  private func suspicion() throws(SafeEditError) -> Suspicion? {
    guard mayBeRenumbering else { return nil }
    let live = try liveConfiguration()
    if let move = try interruptedMove() {
      return Suspicion(wanted: .file(configuration(Array(move.wanted))), live: live, move: move)
    }
    if let state = try clusterState(), !hasSignOfRenumbering(in: live, state) { return nil }
    guard live.nodes.count > 1,
      let wanted = try rethrowing(WantedAddresses(request, over: live, localNode))
    else { return nil }
    let running = try running(besides: live)
    guard wanted.changesOnlyAddresses(of: running) else { return nil }
    let movesLinks = !wanted.links(movedIn: [running]).isEmpty
    // A complete file may be running on this node alone; its addresses are then new to the others.
    let mayMoveOthers = request.isCompleteFile && !methods.isEmpty
    guard movesLinks || mayMoveOthers else { return nil }
    return Suspicion(wanted: wanted, live: live)
  }

  private func hasSignOfRenumbering(in live: Configuration, _ state: ClusterState) -> Bool {
    if !live.nodes(awayFrom: state).isEmpty { return true }
    if hasLostAllLinks(in: live, state) { return true }
    if !unreliableNames(in: live, state).isEmpty { return true }
    return usesRequestedAddress(forNameIn: live, state)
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

  private var mayBeRenumbering: Bool {
    guard options.isLoaded, !role.isPreview, localNode.setup.unaskedDaemon == nil else {
      return false
    }
    // Without an allowed method no node may restart. An edited file is examined all the same, so
    // that its refusal can name the method that it needs.
    if methods.isEmpty { return cluster != nil && request.isCompleteFile }
    return isOfDaemon
  }

  /// Returns the move on record if the request asks for its result.
  private func interruptedMove() throws(SafeEditError) -> RepairRecord.Move? {
    // An ordinary change reports a record that can't be read.
    guard let move = (try? jobFolder.record())?.repair?.move else { return nil }
    let former = configuration(Array(move.former))
    guard let wanted = try rethrowing(WantedAddresses(request, over: former, localNode)) else {
      return nil
    }
    let result = configuration(Array(move.wanted))
    let isSameMove = wanted.lead(from: former, to: result, without: move.absent ?? [])
    return isSameMove ? move : nil
  }

  // MARK: All machines

  /// Returns the situation and the record of the move; nil for an ordinary change.
  private func situation(_ suspicion: Suspicion, in survey: Survey, here: String)
    throws(SafeEditError) -> (Situation, RepairRecord.Move)?
  {
    let wish = RenumberingPlan.Request(
      wanted: suspicion.wanted, resumed: suspicion.move,
      former: suspicion.move.map { configuration(Array($0.former)) },
      forced: perChange.checks.forcedByCaller, isTimed: perChange.confirmWithin != nil,
      hasDaemon: cluster != nil)
    guard let plan = try RenumberingPlan(for: wish, in: survey, here: here) else { return nil }

    let (base, running) = (plan.base, plan.running)
    let content = document(plan.file.configuration.document.bytes)
    let hasNoMovedNames = running.document.bytes == base.document.bytes
    let hasQuoratePartition = plan.kept != nil
    // If the members run the new file already, only the other nodes have to rejoin with it.
    let isRunByMembers =
      hasQuoratePartition && hasNoMovedNames
      && content.unversionedBytes == base.document.unversionedBytes
    if isRunByMembers, methods.isEmpty { return nil }
    let candidate = isRunByMembers ? base : try raisingVersion(of: content, above: survey)

    var situation = Situation(
      request: request, edit: try edit(from: base, runAs: running, to: candidate, plan.kept),
      warnings: plan.file.notes)
    // After an interrupted change of the members, they have to be asked even if they run the new
    // file, because its last step may still be rolled back.
    let hasInterruptedMemberChange = suspicion.move?.member != nil
    if isRunByMembers, !hasInterruptedMemberChange { situation.work = .nothing }
    situation.renumbering = plan.renumbering
    let absent = plan.nodes.absent.map(\.node.label)
    let move = RepairRecord.Move(
      former: suspicion.move?.former ?? Data(base.document.bytes),
      wanted: Data(candidate.document.bytes), member: plan.member,
      absent: absent.isEmpty ? nil : absent)
    return (situation, move)
  }

  private func raisingVersion(of content: Document, above survey: Survey) throws(SafeEditError)
    -> Configuration
  {
    let versions = survey.possibleNodes.flatMap(\.configurations).map(\.version)
    let inUse = try versions + context.copies().versions(in: [])
    let raise = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit)
    return Configuration(try rethrowing(raise.apply(to: content), as: SafeEditError.edit))
  }

  /// Checks the new file by itself; what it means for running daemons, their nodes check later.
  ///
  /// `running` is `base` with the addresses that the daemons use for its host names. `kept` is the
  /// quorate partition that keeps running; nil if all nodes restart.
  private func edit(
    from base: Configuration, runAs running: Configuration, to candidate: Configuration,
    _ kept: Partition?
  )
    throws(SafeEditError) -> PreparedEdit
  {
    var options = options
    // The machines were seen to have their addresses.
    let waived = Hazard.ID.preventive.subtracting(Hazard.ID.ofMistypedNames)
    options.hazardRules = options.hazardRules.without(waived.union([.addressNotHere]))
    var snapshot = try rethrowing(store.read())
    // The members' file is the one that changes, whatever this node has on disk.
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
