import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Finds out which file the members run, and which other contents are on their disks.
struct RunningFileFinder: UsesEditContext {
  /// The number of the journal's changes among whose contents the running file is looked for.
  private static let changeLimit = 12

  let context: EditContext

  /// The file that this node changes, with its daemon.
  private struct OwnNode {
    let file: Configuration
    let state: ClusterState
    let keys: RunningConfiguration

    /// True if the daemon runs the file.
    let runsFile: Bool

    var daemon: RunningDaemon {
      RunningDaemon(
        id: state.localNode, label: "", version: state.loadedVersion ?? 0, keys: keys, file: file)
    }

    /// True if all members run the `config_version` of this node.
    var hasCommonVersion: Bool {
      let ownVersion = state.loadedVersion ?? 0
      return state.versionsOfMembers.allSatisfy { $0 == ownVersion }
    }

    var hasSignOfEdit: Bool { !runsFile || !hasCommonVersion }
  }

  /// Returns nil if there is nothing to do before a change, or if no file has a majority.
  ///
  /// Unless `asksAll` is true, the other members are asked only if this node has a sign of an edit.
  /// Throws if the running file can't be established.
  func find(asksAll: Bool) throws(SafeEditError) -> RunningFile? {
    try search(asksAll: asksAll).running
  }

  /// Like ``find(asksAll:)`` from this node, for work that makes no ``ChangeAttempt``.
  ///
  /// The change that a dead program has left looks like an edit, so it is settled first.
  func findAfterSettling() throws(SafeEditError) -> RunningFile? {
    guard try lookHere()?.hasSignOfEdit == true else { return nil }
    try context.settle()
    return try find(asksAll: true)
  }

  struct SearchResult {
    /// The result of ``find(asksAll:)``.
    var running: RunningFile?

    /// The members that could not be asked.
    var unreachable: [UnreachableNode] = []

    /// True if all members were asked, and have the same file.
    var haveOneFile = false
  }

  func search(asksAll: Bool) throws(SafeEditError) -> SearchResult {
    guard let first = try lookHere(), asksAll || first.hasSignOfEdit else { return SearchResult() }
    // The change of another program looks like an edit until it is finished.
    try context.openChangeWait.awaitRunningPrograms()
    waitForSharedFile(after: first)

    var previous: (files: MemberFiles, members: [ClusterState.Member])?
    // The file that most members ran in the previous reading; its nodelist says how to reach them.
    var running: Configuration?
    for _ in 1...ChangeAttempt.limit {
      guard let here = try lookHere() else { return SearchResult() }
      let nodelist = running ?? ownContent(here)?.file ?? here.keys.configuration
      guard let files = try read(besides: here, membersIn: nodelist) else { return SearchResult() }
      // If the members can't all be asked, there is no second reading to wait for.
      guard let members = files.members else {
        return SearchResult(
          running: try runningFile(in: files, here), unreachable: files.unreachable)
      }
      // The nodes can't be read at one moment, but two equal readings show that nothing has moved.
      if let previous, previous.files.isSame(as: files), previous.members == here.state.joined {
        return SearchResult(
          running: try runningFile(in: files, here), haveOneFile: files.contents.count == 1)
      }
      previous = (files, here.state.joined)
      running = contents(of: members, files.candidates).winner(among: members.count)?.content.file
    }
    throw .outrun(tries: ChangeAttempt.limit)
  }

  /// Returns what this node's daemon runs, without asking other nodes; nil if that is unknown.
  func ownContent() throws(SafeEditError) -> RunningContents.Content? {
    try lookHere().flatMap(ownContent)
  }

  /// True if this node has reloaded a file of its own, while the cluster runs another one.
  ///
  /// With an unchanged `config_version`, only the other members can tell. They are asked if another
  /// program has written the file since corosync started.
  func runsOwnEdit() throws(SafeEditError) -> Bool {
    if store.backend.distributes { return false }
    if isVerifiedOnAllNodes(try liveConfiguration()) { return false }
    if isFileUntouchedSinceStart { return false }
    return try find(asksAll: true)?.ownEdit != nil
  }

  /// True if the journal says that all members have run this node's file.
  func isVerifiedOnAllNodes(_ file: Configuration) -> Bool {
    guard let last = try? store.entries().first, last.stage == .verified else { return false }
    return (try? store.journal.newBytes(of: last.id)) == file.document.bytes
  }

  /// Returns the running file as one reading shows it; nil if there is nothing to do about it.
  private func runningFile(in files: MemberFiles, _ here: OwnNode) throws(SafeEditError)
    -> RunningFile?
  {
    let lacksOtherMembers = files.members == nil
    // Without the answers of the others, this node can speak for them only if they run its version.
    if lacksOtherMembers, here.runsFile || !here.hasCommonVersion { return nil }
    let contents = contents(of: files.members ?? [here.daemon], files.candidates)
    guard !contents.all.isEmpty else {
      // No daemon's file could be established.
      let isOnlyFile = here.runsFile && files.contents.count == 1
      if isOnlyFile || perChange.forced.contains(.version) { return nil }
      throw .objected([Self.lossOfRunningFile(here)])
    }
    let running = RunningFile(files, contents, isVerified: isVerified)
    if lacksOtherMembers, running?.ownEdit == nil { return nil }
    return running
  }

  private func contents(of daemons: [RunningDaemon], _ onDisk: [Configuration]) -> RunningContents {
    RunningContents(of: daemons, onDisk: onDisk, stored: storedFiles, isVerified: isVerified)
  }

  private static func lossOfRunningFile(_ here: OwnNode) -> Objection {
    let keys = ConfigurationDifference(
      from: here.keys.keys, to: here.file, in: Configuration.comparableSections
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
  private func lookHere() throws(SafeEditError) -> OwnNode? {
    guard let cluster, let state = try clusterState() else { return nil }
    let file = try liveConfiguration()
    let keys = try runningKeys(of: cluster)
    let loadedVersion = state.loadedVersion ?? 0
    let runsFile = file.version == loadedVersion && hasLoaded(keys, file)
    return OwnNode(file: file, state: state, keys: keys, runsFile: runsFile)
  }

  /// True if the daemon has the keys of a file, or is known to have read it.
  ///
  /// If it has read the file and has other values, somebody has set those through cmap.
  private func hasLoaded(_ keys: RunningConfiguration, _ file: Configuration) -> Bool {
    // A reload that is refused for an invalid file cuts the map down to the keys of that file.
    if keys.match(file) == .exact {
      let isCutDown = keys.isDamaged && file.startFault != nil
      if !isCutDown { return true }
    }
    if isVerifiedOnAllNodes(file) { return true }
    guard store.backend.distributes else { return isFileUntouchedSinceStart }
    // pmxcfs starts a reload when it writes the local copy, except after nodes have rejoined. A file
    // with other addresses was not reloaded: that would have been refused, and damaged the map.
    guard !keys.isDamaged, file.isUsable, keys.configuration.links(movedIn: file).isEmpty else {
      return false
    }
    return (try? store.nodeCopy()) == file.document.bytes
  }

  /// True if it is known that nobody has written the file since corosync started.
  private var isFileUntouchedSinceStart: Bool {
    localNode.host?.hasChangedSinceDaemonStart(store.file.realPath.string) == false
  }

  /// Gives the daemons time to load a shared file that another node has just written.
  private func waitForSharedFile(after here: OwnNode) {
    let isAhead = here.state.versionsOfMembers.contains { $0 < here.file.version }
    // A damaged map shows that the daemons have already refused the file.
    guard isAhead, !here.keys.isDamaged, here.file.isUsable else { return }
    ChangePreparation(context: context).waitForOtherNode(here.file)
  }

  /// The last changes; a journal that can't be read is only one place less to look in.
  private var entries: ArraySlice<JournalEntry> {
    ((try? store.entries()) ?? []).prefix(Self.changeLimit)
  }

  /// Returns the usable contents in the journal, newest first, and the backup beside the file.
  private func storedFiles() -> [Configuration] {
    let recorded = entries.flatMap { entry in
      [RecordedContent.new, .rollback, .old].map { try? store.journal.content($0, of: entry) }
    }
    let backup = store.journal.directory.fileSystem.backup(of: store.file.realPath)
    return (recorded + [backup]).compactMap(\.self).uniqued().map(configuration).filter(\.isUsable)
  }

  /// True if one of the last changes has written this content, and the cluster was seen to run it.
  private func isVerified(_ file: Configuration) -> Bool {
    entries.contains { entry in
      entry.stage == .verified && (try? store.journal.newBytes(of: entry.id)) == file.document.bytes
    }
  }

  private func ownContent(_ here: OwnNode) -> RunningContents.Content? {
    if here.runsFile { return .init(file: here.file, reconstruction: nil, daemons: [here.daemon]) }
    return contents(of: [here.daemon], []).all.first
  }
}

extension FileSystem {
  /// Returns the content of the backup that Proxmox VE and people make beside a file; nil if there
  /// is no readable one.
  func backup(of file: FilePath) -> [UInt8]? {
    try? contentIfPresent(of: FilePath("\(file).bak"))
  }
}

// MARK: The other members

extension RunningFileFinder {
  /// Reads the files and loaded keys of the members, as far as they can be asked.
  ///
  /// Returns nil if a change or a series is unfinished, which explains any difference.
  private func read(
    besides here: OwnNode, membersIn nodelist: Configuration
  ) throws(SafeEditError) -> MemberFiles? {
    var files = MemberFiles(
      own: here.file, path: store.file.path.string, isShared: store.backend.distributes)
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
    let answers = group.ask(Read(.runningKeys), within: .seconds(30))
    options.reach?.keep(group)
    guard views.allSatisfy({ $0.open == nil && $0.series == nil }) else { return nil }
    var members: [RunningDaemon] = []
    for ((node, answer), view) in zip(answers, views) {
      let keys = try node.require(answer[\.runningKeys])
      let version = here.state.joined.first { $0.id == node.node }?.configVersion ?? 0
      let hasOwnFile = view.file.elementsEqual(here.file.document.bytes)
      members.append(
        RunningDaemon(
          id: node.node, label: node.label, version: version,
          keys: RunningConfiguration(
            configuration(Array(keys.file)), isDamaged: keys.isDamaged, observed: keys.observed),
          file: configuration(Array(view.file)),
          hasLoadedFile: here.runsFile && hasOwnFile && here.file.version == version))
    }
    files.members = members
    return files
  }

  /// Returns the local copies of Proxmox VE that can be read without the program on their nodes.
  private func copiesWithoutAgents(
    _ nodelist: Configuration, _ state: ClusterState
  ) throws(SafeEditError) -> [(label: String, file: Configuration)] {
    guard store.backend.distributes else { return [] }
    var copies: [(label: String, file: Configuration)] = []
    if let bytes = try rethrowing(store.nodeCopy()) {
      let label = nodelist.node(state.localNode)?.label ?? "this node"
      copies.append((label, configuration(bytes)))
    }
    let others = state.joinedIDs.subtracting([state.localNode])
    for fault in context.copies().faultsOfOthers(besides: nodelist, of: others).faults {
      if let bytes = fault.copy { copies.append((fault.node, configuration(bytes))) }
    }
    return copies
  }
}

extension SafeEditError {
  /// The warning of a command that goes on although ``RunningFileFinder`` has thrown this error.
  var warningOfUnknownEdits: String {
    "could not check the file for unloaded edits, which may split the cluster: "
      + reasons.map(\.description).joined(separator: "; ")
  }
}

extension UsesEditContext {
  /// A finder that neither finishes open changes nor reports progress.
  var silentFinder: RunningFileFinder {
    var options = options
    options.isDryRun = true
    return RunningFileFinder(
      context: context.with(options: options, observer: SilentObserver()))
  }
}
