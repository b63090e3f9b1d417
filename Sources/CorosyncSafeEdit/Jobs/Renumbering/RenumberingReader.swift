import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Finds out if a cluster has lost members because machines have the addresses of a request already.
///
/// It asks other machines only if nodes are missing, and the request changes nothing but addresses.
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
    if let state = try clusterState(), !hasLostAllLinks(in: live, state) {
      if live.nodes(awayFrom: state).isEmpty { return nil }
      // The user has decided to change the quorate partition without the offline nodes.
      let leavesOthersOut = options.forced.contains(Preflight.Check.members.rawValue)
      if leavesOthersOut, !state.isSplit(from: live) { return nil }
    }
    guard live.nodes.count > 1,
      let wanted = try rethrowing(WantedAddresses(request, over: live, store.journal))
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
    guard let node = live.node(state.localNode), let own = options.machine?.addresses else {
      return false
    }
    return node.addresses.texts.allSatisfy { IPAddress($0).map(own.contains) == false }
  }

  private var mayRestartNodes: Bool {
    guard options.isLoaded, !options.isPreview, options.unaskedDaemon == nil else { return false }
    // Without a method, this only finds the one to offer for a file that the user has edited.
    return methods.isEmpty ? cluster != nil && request.isCompleteFile : isOfDaemon
  }

  /// Returns the move on record if the request asks for its result.
  private func interruptedMove() throws(SafeEditError) -> RepairRecord.Move? {
    // An ordinary change reports a record that can't be read.
    guard let move = (try? jobFolder.record())?.repair?.move else { return nil }
    let former = configuration(Array(move.former))
    let wanted = try rethrowing(WantedAddresses(request, over: former, store.journal))
    return wanted?.lead(from: former, to: configuration(Array(move.wanted))) == true ? move : nil
  }

  // MARK: All machines

  private func situation(_ suspicion: Suspicion, in survey: Survey, here: String)
    throws(SafeEditError) -> (Situation, RepairRecord.Move)?
  {
    let wanted = suspicion.wanted
    let isResumed = suspicion.move != nil
    let choice = PartitionChoice(in: survey, preferring: suspicion.move?.member ?? here)
    guard let base = base(for: suspicion, choice.kept, survey, here: here) else { return nil }
    let former = suspicion.move.map { configuration(Array($0.former)) }
    let nodes = RenumberedNodes(wanted, over: base, resumingFrom: former, in: survey, here: here)
    guard isResumed || nodes.hasLostAddress || nodes.areAllApart else { return nil }
    guard nodes.missing.isEmpty else {
      // Without a running corosync, the command can still change this node's file alone.
      if cluster == nil, choice.kept == nil, !isResumed { return nil }
      throw .objected(nodes.missing + waysWithoutNodes(choice.kept, isResumed: isResumed))
    }
    if let objection = choice.objection { throw .objected([objection]) }

    let content = try rethrowing(
      wanted.content(over: document(base.document.bytes), for: nodes.found), as: SafeEditError.edit)
    let isRunByMembers =
      choice.kept != nil && content.unversionedBytes == base.document.unversionedBytes
    if isRunByMembers, methods.isEmpty { return nil }
    let candidate = isRunByMembers ? base : try raisingVersion(of: content, above: survey)
    if choice.kept == nil, !isResumed { try refuseNewerFiles(nodes.found, candidate) }

    var situation = Situation(
      request: request, edit: try edit(from: base, to: candidate, choice.kept))
    // An interrupted last step may still be rolled back, which only a member can tell.
    if isRunByMembers, suspicion.move?.member == nil { situation.work = .nothing }
    situation.renumbering = Situation.Renumbering(
      nodes: nodes.found.map(\.label), members: choice.kept?.machines.map(\.label) ?? [],
      rivals: isResumed ? [] : choice.rivals, hasChoice: choice.candidates.count > 1)
    let move = RepairRecord.Move(
      former: suspicion.move?.former ?? Data(base.document.bytes),
      wanted: Data(candidate.document.bytes), member: choice.member)
    return (situation, move)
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
    // Between two steps the file has temporary links, or lacks the one that moves.
    if let former = suspicion.move.map({ configuration(Array($0.former)) }),
      base?.links != former.links
    {
      return former
    }
    guard let base else { return nil }
    return kept == nil || suspicion.wanted.changesOnlyAddresses(of: base) ? base : nil
  }

  private func waysWithoutNodes(_ kept: Partition?, isResumed: Bool) -> [Objection] {
    let repair = "\(here: Cause.repair)"
    if isResumed {
      return [Objection(message: "the move can't go on", advice: "to give it up: \(repair)")]
    }
    guard let kept, kept.machines.count > 1 else { return [] }
    return [
      Objection(
        message: "the move needs all nodes",
        advice: "to change only \(kept.names), run the command on one of them with --force "
          + "members; then bring the others back: \(repair)")
    ]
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
  private func edit(from base: Configuration, to candidate: Configuration, _ kept: Partition?)
    throws(SafeEditError) -> PreparedEdit
  {
    var options = options
    // The machines were seen to have their addresses.
    options.hazardRules = options.hazardRules.without([.addressNotHere])
    var snapshot = try rethrowing(store.read())
    if kept != nil { snapshot = snapshot.with(bytes: base.document.bytes) }
    let check = context.with(options: options).loaded(by: nil).contentCheck(
      PerChangeOptions(options))
    return check.check(
      candidate, over: configuration(snapshot.bytes), snapshot, kept?.machines.first?.clusterState,
      addedLine: nil, accepting: Set(Preflight.Check.allCases))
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

extension ClusterState {
  /// True if nodes of the file are missing, and this node is alone or has no quorum.
  func isSplit(from file: Configuration) -> Bool {
    !file.nodes(awayFrom: self).isEmpty && (joined.count == 1 || quorum?.isQuorate == false)
  }
}
