import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Finds out which file the members run, and which other contents are on their disks.
struct RunningFileFinder: UsesEditContext {
  /// The number of the journal's changes among whose contents the running file is looked for.
  private static let changeLimit = 12

  let context: EditContext
  let mode: PerChangeOptions

  /// Returns nil if there is nothing to do before a change, or if no file has a majority.
  ///
  /// Unless `asksAll` is true, the other members are asked only if this node has a sign of an edit.
  /// Throws if the running file can't be established.
  func find(asksAll: Bool) throws(SafeEditError) -> RunningFile? {
    guard let first = try lookHere(), asksAll || !isInStep(first) else { return nil }
    // The change of another program looks like an edit until it is finished.
    if !options.isDryRun { try ChangeRecovery(context: context, mode: mode).finishOpenChanges() }
    waitForSharedFile(after: first)

    var previous: MemberFiles?
    var running: Configuration?
    for _ in 1...SingleChange.tries {
      guard let here = try lookHere() else { return nil }
      let stored = storedFiles()
      let nodelist = running ?? ownRunningFile(here, stored) ?? here.keys.configuration
      guard let files = try read(besides: here, membersIn: nodelist) else { return nil }
      let choice = RunningFileChoice(files, stored: stored, path: store.file.path.string)
      // The nodes can't be read at one moment, but two equal readings show that nothing has moved.
      if files.members == nil || previous?.isSame(as: files) == true {
        return try result(of: choice, here)
      }
      previous = files
      if case .found(let found) = choice.answer { running = found.configuration }
    }
    throw .outrun(tries: SingleChange.tries)
  }

  /// True if this node has reloaded a file of its own, while the cluster runs another one.
  ///
  /// With an unchanged `config_version`, only the other members can tell. They are asked if another
  /// program has written the file since corosync started.
  func runsOwnEdit() throws(SafeEditError) -> Bool {
    guard !store.backend.distributes, !isVerifiedOnAllNodes(try liveConfiguration()),
      localNode.host?.hasChangedSinceDaemonStart(store.file.realPath.string) != false
    else { return false }
    return try find(asksAll: true)?.ownEdit != nil
  }

  /// True if the journal says that all members have run this node's file.
  func isVerifiedOnAllNodes(_ file: Configuration) -> Bool {
    guard let last = try? store.entries().first, last.stage == .verified else { return false }
    return (try? store.journal.newBytes(of: last.id)) == file.document.bytes
  }

  private func result(of choice: RunningFileChoice, _ here: MemberFiles.Here)
    throws(SafeEditError) -> RunningFile?
  {
    switch choice.answer {
    case .found(let running): return running
    case .nothingToDo, .noMajority: return nil
    case .lost:
      if mode.forced.contains(Preflight.Check.version.rawValue) { return nil }
      throw .objected([Self.lossOfRunningFile(here)])
    }
  }

  private static func lossOfRunningFile(_ here: MemberFiles.Here) -> Objection {
    let keys = ConfigurationDifference(
      from: here.keys.configuration, to: here.file, in: Configuration.comparableSections
    ).changes.map(\.label)
    let difference = keys.isEmpty ? "" : " (it differs in \(list(Array(keys.prefix(5)))))"
    return Objection(
      id: Preflight.Check.version.rawValue,
      message: "corosync does not run the file\(difference), and no copy of what it runs is left",
      advice: "correct the file, without the guarantee of a rollback: "
        + "\(here: "corosync-edit edit --force version")")
  }
}

// MARK: This node

extension RunningFileFinder {
  private func lookHere() throws(SafeEditError) -> MemberFiles.Here? {
    guard let cluster, let state = try clusterState() else { return nil }
    let file = try liveConfiguration()
    let keys = try rethrowing(
      RunningConfiguration(of: cluster, release: localNode.release, within: localNode.timeLimit),
      as: SafeEditError.cluster)
    let runsFile =
      file.version == state.loadedVersion ?? 0
      && (keys.match(file) == .exact && (!keys.isDamaged || file.startFault == nil)
        || wasLoaded(file, by: keys))
    return MemberFiles.Here(file: file, state: state, keys: keys, runsFile: runsFile)
  }

  /// True if the daemon is known to have read a file, so that other values were set through cmap.
  private func wasLoaded(_ file: Configuration, by keys: RunningConfiguration) -> Bool {
    if isVerifiedOnAllNodes(file) { return true }
    guard store.backend.distributes else {
      return localNode.host?.hasChangedSinceDaemonStart(store.file.realPath.string) == false
    }
    // pmxcfs starts a reload whenever it writes the local copy.
    return !keys.isDamaged && file.isUsable && (try? store.nodeCopy()) == file.document.bytes
  }

  private func isInStep(_ here: MemberFiles.Here) -> Bool {
    here.runsFile && here.state.joined.allSatisfy { $0.configVersion ?? 0 == here.file.version }
  }

  /// Gives the daemons time to load a shared file that another node has just written.
  private func waitForSharedFile(after here: MemberFiles.Here) {
    let isAhead = here.state.joined.contains { $0.configVersion ?? 0 < here.file.version }
    // A damaged map shows that the daemons have already refused the file.
    guard isAhead, !here.keys.isDamaged, here.file.isUsable else { return }
    ChangePreparation(context: context, mode: mode).waitForOtherNode(here.file)
  }

  /// Returns the contents in the journal, newest first, and the backup beside the file.
  private func storedFiles() -> [Configuration] {
    // A copy that can't be read is only one place less to look in.
    let entries = ((try? store.entries()) ?? []).prefix(Self.changeLimit)
    let recorded = entries.flatMap { entry in
      [RecordedContent.new, .wayBack, .old].map { try? store.journal.content($0, of: entry) }
    }
    let files = store.journal.directory.fileSystem
    let backup = try? files.contentIfPresent(of: FilePath("\(store.file.realPath).bak"))
    return (recorded + [backup]).compactMap(\.self).uniqued().map(configuration)
  }

  /// Returns the running file as far as this node knows it, to find the other members with.
  private func ownRunningFile(_ here: MemberFiles.Here, _ stored: [Configuration])
    -> Configuration?
  {
    if here.runsFile { return here.file }
    let version = here.state.loadedVersion ?? 0
    return here.keys.file(among: stored.filter(\.isUsable), version: version, refused: here.file)
      ?? here.keys.rebuiltFile(from: here.file, in: here.state)
  }
}

// MARK: The other members

extension RunningFileFinder {
  /// Returns nil if a change or a series is unfinished, which explains any difference.
  private func read(
    besides here: MemberFiles.Here, membersIn nodelist: Configuration
  ) throws(SafeEditError) -> MemberFiles? {
    var files = MemberFiles(here: here, isShared: store.backend.distributes)
    let planning = context.planning(from: nodelist)
    guard let (group, missing) = try planning.members.connect(in: here.state) else {
      files.copies = try copiesWithoutAgents(nodelist, here.state)
      return files
    }
    guard missing.isEmpty, group.count > 1 else {
      options.reach?.keep(group)
      files.unreachable = missing
      files.copies = try copiesWithoutAgents(nodelist, here.state)
      return files
    }
    let views = try planning.openChangeWait.states(of: group)
    let answers = group.ask(.sendRunningKeys, within: .seconds(30))
    options.reach?.keep(group)
    guard views.allSatisfy({ $0.open == nil && $0.series == nil }) else { return nil }
    var members: [MemberFiles.Member] = []
    for ((node, answer), view) in zip(answers, views) {
      guard case .runningKeys(let keys, let isDamaged) = answer else {
        throw .nodeRefused(node.label, reason: answer.refusal ?? NodeAnswer.makesNoSense)
      }
      members.append(
        MemberFiles.Member(
          id: node.node, label: node.label, file: configuration(Array(view.file)),
          keys: RunningConfiguration(configuration(Array(keys)), isDamaged: isDamaged)))
    }
    files.members = members
    return files
  }

  /// Returns the local copies of Proxmox VE that can be read without the program on their nodes.
  private func copiesWithoutAgents(
    _ nodelist: Configuration, _ state: ClusterState
  ) throws(SafeEditError) -> [(label: String, file: Configuration)] {
    guard store.backend.distributes else { return [] }
    let own = (
      nodelist.node(state.localNode)?.label ?? "this node", try rethrowing(store.nodeCopy())
    )
    let others = context.copies()
      .faultsOfOthers(besides: nodelist, of: state.joinedIDs.subtracting([state.localNode]))
      .faults.map { ($0.node, $0.copy) }
    return ([own] + others).compactMap { label, bytes in bytes.map { (label, configuration($0)) } }
  }
}
