import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The files of all members, each of which the ``Agent`` of its node replaces.
///
/// On Proxmox VE these are the nodes' local copies.
final class FilesOfAllNodes: FilesToChange, UsesEditContext {
  let context: EditContext
  private let request: EditRequest
  private let group: [NodeConnection]

  /// The number of the change, which no node has used yet.
  private var number = 1

  /// The contents that the nodes had when they were compared.
  private var contents: Set<Data> = []

  /// The files and records of the nodes when they were compared.
  private var views: [NodeFileAndOpenChanges] = []

  /// Starts the agents; returns nil if the change replaces only this node's file.
  static func connect(for draft: PreparedEdit, _ request: EditRequest, _ context: EditContext)
    throws(SafeEditError) -> FilesOfAllNodes?
  {
    let members = context.members
    let nodes = members.nodes(changedBy: draft)
    guard !nodes.isEmpty, let reach = context.options.reach, let local = draft.state?.localNode
    else { return nil }
    let (group, missing) = try members.connect(to: nodes, from: local, by: reach)
    guard missing.isEmpty else { throw .unreachable(missing, draft) }
    if let reason = context.observer.interruption { throw .interrupted(reason) }
    return FilesOfAllNodes(context: context, request: request, group: group)
  }

  private init(context: EditContext, request: EditRequest, group: [NodeConnection]) {
    self.context = context
    self.request = request
    self.group = group
  }

  private var preparation: ChangePreparation { ChangePreparation(context: context) }
  private var wait: OpenChangeWait { context.openChangeWait }

  private var nodes: [String] { group.map(\.label) }

  func compare(with draft: PreparedEdit) throws(SafeEditError) -> FileComparison {
    // The wait must not throw for different files, because they are a result of this function.
    var wait = wait
    wait.acceptsDifferentFiles = true
    let views = try wait.states(of: group)
    if !perChange.acceptsDifferentFiles {
      let different = wait.differentFiles(in: Array(zip(group, views)))
      guard different.isEmpty else { return .different(different) }
      try context.seriesRecords
        .refuseDuringOtherSeries(than: role.series, on: Array(zip(group, views)))
    }
    self.views = views
    contents = Set(views.map(\.file))
    number = views.map(\.nextNumber).max() ?? 1
    // The highest `config_version` that a rollback on any node may have used.
    let usedVersion = views.map(\.highestVersion).max() ?? 0
    // The draft can be used if the cluster and all files are as it assumes, and its version is new.
    let isCurrent =
      try clusterState() == draft.state
      && views.allSatisfy { $0.file.elementsEqual(draft.snapshot.bytes) }
      && (draft.candidate.configVersion ?? 0) > usedVersion
    if isCurrent { return draft.isUnchanged ? .unchanged(draft) : .asExpected }
    let edit = try preparation.prepare(request, above: usedVersion)
    guard edit.isUnchanged else { return .revised(edit) }
    // This node has the content already. If another one lacks it, a new version brings it there.
    let haveAllNodesContent = contents == [Data(edit.bytes)]
    if haveAllNodesContent { return .unchanged(edit) }
    let raise = try raisingVersion(of: edit, above: usedVersion)
    return .revised(try preparation.prepare(raise, above: usedVersion))
  }

  func announce(_ edit: PreparedEdit) {
    observer.report(
      .reached(nodes, version: edit.live.configVersion, haveOneFile: contents.count == 1))
  }

  /// Returns a change of only `config_version`, for nodes whose files differ from this one's.
  private func raisingVersion(
    of edit: PreparedEdit, above usedVersion: UInt64
  ) throws(SafeEditError) -> EditRequest {
    let inUse =
      [usedVersion, edit.live.configVersion ?? 0]
      + (edit.state?.joined.compactMap(\.configVersion) ?? [])
    let operation = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit)
    return request.with(.operations([operation]))
  }

  func check(_ edit: PreparedEdit) throws(SafeEditError) -> NodeChecks {
    // A change that is planned from the running file has no files to compare.
    if views.isEmpty { views = try wait.states(of: group) }
    let ofProxmox = zip(group, views).filter { _, view in view.isOfProxmox }
    try ProxmoxMemberCheck(members: ofProxmox.map { node, view in (node.label, view.file) })
      .refuse(edit, of: store)
    // The contents of the steps are checked here first, or every node would repeat the objections.
    try IntermediateFileCheck(check: context.contentCheck).refuse(edit, asksMachine: false)
    try checkOnEachNode(edit)
    let links = try LinkPreflight(of: edit, context)?.run(on: .members(group))
    return NodeChecks(
      nodes: nodes, problems: links?.problems ?? [],
      notes: (links?.notes ?? []) + notesOnGuardsAtBoot, risks: links?.risks ?? [],
      newLinks: links?.links ?? [])
  }

  /// A note for each reason why nodes would start no guard after a reboot.
  private var notesOnGuardsAtBoot: [String] {
    views.compactMap(\.obstacleToGuardAtBoot).uniqued().map { obstacle in
      let affected = zip(nodes, views).filter { _, view in view.obstacleToGuardAtBoot == obstacle }
      let names = list(affected.map { label, _ in escaped(label) })
      return "no guard starts at boot on \(names), because \(escaped(obstacle)); after a power cut "
        + "during this change, run there: corosync-edit recover"
    }
  }

  /// Lets each node check the change; throws their objections, or if their key files differ.
  private func checkOnEachNode(_ edit: PreparedEdit) throws(SafeEditError) {
    // These hazards don't apply if all nodes change at the same time and use the same key file.
    let forced = perChange.forced.union(CheckName.harmlessTogether).union([.rollbackNeedsQuorum])
    let candidate = CheckChange(
      bytes: Data(edit.bytes), forced: perChange.checks.encodedNames(forcing: forced).sorted(),
      intermediateContents: edit.intermediateContents.map { Data($0) },
      hostNames: ResolvedHostNames(addedBy: edit, options.host?.resolver).addresses,
      runningFile: localNode.runningFile.map { Data($0) })
    var all: [Objection] = []
    var keyFiles: Set<String?> = []
    // `corosync -t` resolves the host names of each content.
    let lookups = ReloadPause.longestHarmless(for: edit.candidate) * max(1, edit.steps.count)
    let limit = Duration.seconds(30 + 5 * edit.steps.count) + lookups
    for (node, answer) in group.ask(candidate, within: limit) {
      let verdict = try node.require(answer)
      keyFiles.insert(verdict.keyFile)
      let hasSameKeyAsOthers = keyFiles.count == 1
      guard hasSameKeyAsOthers else {
        // Only some builds use a key with a file that does not turn encryption on.
        let isOfBuilds = keyFiles.contains(nil) && edit.candidate.upgradeTask == .renewKey
        let reason = isOfBuilds ? BuildConflict.ofRunningNodes : KeyFileComparer.otherKey
        throw .nodeRefused(node.label, reason: reason)
      }
      all += verdict.objections.map { $0.on(node.label) }
    }
    if !all.isEmpty { throw .objected(all) }
  }

  func checksOfNodesHold() -> Bool {
    group.ask(RepeatChecks(), within: ChangeOfAllNodes.stepLimit).allSatisfy { _, answer in
      answer.reply == true
    }
  }

  func write(_ edit: PreparedEdit, after recheck: () throws(SafeEditError) -> Void)
    throws(SafeEditError) -> (any WrittenChange)?
  {
    let id = EntryID(time: clock.now(), number: number)
    // The rollback needs the next higher version.
    guard let version = edit.candidate.configVersion, version < UInt64(Int64.max) else {
      throw .edit(.versionAtMaximum(UInt64.max))
    }
    // Proxmox's own tools must wait, because their change would replace the copies.
    let shared = store.backend.distributes ? try rethrowing(SharedFile(of: store)) : nil
    // Once the change is recorded, `ChangeOfAllNodes` releases the lock.
    var isStaged = false
    defer { if !isStaged { shared?.unlock() } }
    if let shared {
      try rethrowing(shared.lock(waiting: options.lockLimit, isPatient: true))
      let bytes = try rethrowing(shared.read()).bytes
      // If the shared file or a node's copy differs, another program was faster.
      guard bytes == edit.snapshot.bytes, contents == [Data(bytes)] else { return nil }
    }
    try recheck()
    observer.report(.willWrite)
    isStaged = try stage(edit, as: id, rollbackVersion: version + 1)
    guard isStaged else { return nil }
    var change = ChangeOfAllNodes(
      id: id, edit, version: version, on: group, perChange, localNode, reach: options.reach,
      observer: observer)
    change.place()
    return change
  }

  func waitForOtherChange() throws(SafeEditError) {
    // Reading the states waits until no node has an open change.
    _ = try wait.states(of: group)
    options.reach?.keep(group)
  }

  /// Records the change on every node; returns false if another program has a change on one of
  /// them.
  ///
  /// The node with the lowest id comes first, so one of two simultaneous changes gets all nodes.
  private func stage(
    _ edit: PreparedEdit, as id: EntryID, rollbackVersion: UInt64
  ) throws(SafeEditError) -> Bool {
    let limit = ChangeOfAllNodes.stepLimit
    let pinned = namesPinned(from: edit.live, to: edit.candidate, edit.state)
    let staging = StageChange(
      entry: id.description, bytes: Data(edit.bytes), rollbackVersion: rollbackVersion,
      command: request.command, user: request.user, login: request.login,
      forced: perChange.checks.namesForNodes,
      verificationSeconds: Int(options.verificationLimit.components.seconds),
      starter: edit.state?.localNode.rawValue ?? 0, members: group.map(\.node.rawValue).sorted(),
      needsConfirmation: perChange.confirmWithin != nil,
      series: store.backend.distributes ? nil : role.series.map { SeriesRecordMessage($0) },
      job: role.job, step: role.step, pinnedNames: pinned.isEmpty ? nil : pinned)
    let ordered = group.sorted { $0.node < $1.node }
    for part in [ordered.prefix(1), ordered.dropFirst()] {
      let answers = Array(part).ask(staging, within: limit)
      guard let (node, answer) = answers.first(where: { !$0.answer.isDone }) else { continue }
      closeRecords()
      if case .failure(.busy) = answer { return false }
      try node.require(answer)
    }
    // If this program was stopped meanwhile, a node may have given the change up.
    let isComplete = group.readFiles(within: limit).allSatisfy {
      $0.answer.reply?.open?.entry == id.description
    }
    if !isComplete { closeRecords() }
    return isComplete
  }

  /// Closes the records of a change that no node has begun.
  private func closeRecords() {
    _ = group.ask(RestoreExactContent(), within: ChangeOfAllNodes.stepLimit)
    _ = group.ask(CloseChange(), within: ChangeOfAllNodes.stepLimit)
  }
}
