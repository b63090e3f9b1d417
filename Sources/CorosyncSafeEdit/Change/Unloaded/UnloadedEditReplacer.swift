import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Puts the running file back on all members, as the first step of a change.
///
/// Rollbacks and guards restore what was on disk before a change, so that has to be what runs. This
/// step needs no record and no rollback: wherever it stops, each file is either the edit or the
/// running file, and the daemons run what they ran.
struct UnloadedEditReplacer: UsesEditContext {
  enum Result {
    /// All files have this content, and the cluster runs it.
    case replaced(Configuration, ClusterState?)

    /// The files or the daemons have changed since they were read, and nothing was replaced.
    case outdated

    /// Files were replaced, but the step has failed for these reasons.
    case failed([String])
  }

  let context: EditContext
  let running: RunningFile

  /// The file of the ``Completion``, which takes the place of an incomplete running file.
  let completedFile: Configuration?

  /// The edit in this node's file if the change includes it; nil otherwise.
  let includedEdit: UnloadedEdit?

  /// The addresses in use for host names that have moved, if the change begins by writing them.
  ///
  /// With the names, the daemons would refuse even the file that they run.
  let pinnedNames: [String: String]

  /// Saves the edits, replaces them, and has the cluster load and verify the file.
  func run() throws(SafeEditError) -> Result {
    let finder = RunningFileFinder(context: context)
    guard let cluster, try finder.find(asksAll: true)?.isSame(as: running) == true else {
      return .outdated
    }
    let state = try clusterState()
    let file = try fileToWrite(in: state)
    let shared = store.backend.distributes ? try rethrowing(SharedFile(of: store)) : nil
    try rethrowing(shared?.lock(waiting: options.lockLimit, isPatient: true))
    defer { shared?.unlock() }

    for edit in running.edits { try rethrowing(store.saveEdit(edit.bytes)) }
    if let edit = includedEdit {
      // The user is told where the edit is saved: if the program is killed, the same command would
      // no longer find it in the file.
      let path = store.pathOfSavedEdit(edit.bytes).string
      observer.report(.nodeCopyKept(version: edit.version, as: path))
    }
    observer.report(.willWrite)
    let failures = try replaceFiles(with: file, shared, in: state)
    guard failures.isEmpty else { return .failed(failures) }
    // The files are written, so the lock is released before the reload; the `defer` is for
    // failures.
    shared?.unlock()

    // With `--here`, the other nodes may already have their next file, which a reload would load.
    if options.leavesOthers, shared == nil { return .replaced(file, state) }
    // The reload also restores the keys that a refused one has deleted.
    let load = context.loader(cluster: cluster).acceptingDeadLinks.loadAndVerify(
      file, over: file, before: state, isJustWritten: file.version != running.configuration.version)
    guard load.reasons.isEmpty else { return .failed(load.reasons) }
    guard completedFile == nil || hasReachedAllMembers(finder) else {
      return .failed(["not all members were seen to load the missing settings"])
    }
    return .replaced(file, load.state)
  }

  /// True if all members run their files; with an unchanged `config_version`, only they can tell.
  private func hasReachedAllMembers(_ finder: RunningFileFinder) -> Bool {
    do {
      // The finder returns nil if no file on disk differs from what runs.
      return try finder.find(asksAll: true) == nil
    } catch {
      return false
    }
  }

  /// Returns the running file, with a higher `config_version` only if pmxcfs has to deliver it.
  ///
  /// With the running version, any node can restart and join at any moment of this step.
  private func fileToWrite(in state: ClusterState?) throws(SafeEditError) -> Configuration {
    if completedFile == nil, let incomplete = running.incomplete {
      throw .objected([incomplete.objection])
    }
    let file = (completedFile ?? running.configuration).replacingHostNames(with: pinnedNames)
    let isDeliveredByPmxcfs = store.backend.distributes && running.filesOfMembers == nil
    guard isDeliveredByPmxcfs else { return file }
    let inUse = try context.copies().versionsInUse(by: [file], in: state)
    let raise = try rethrowing(
      SetConfigVersion.after(inUse + [running.highestVersionOfEdits]), as: SafeEditError.edit)
    return Configuration(try rethrowing(raise.apply(to: file.document), as: SafeEditError.edit))
  }

  /// Writes a file on all members, and then to the `shared` file of Proxmox VE if there is one.
  ///
  /// Returns the failures; throws if no file was replaced.
  private func replaceFiles(
    with file: Configuration, _ shared: SharedFile?, in state: ClusterState?
  ) throws(SafeEditError) -> [String] {
    let bytes = file.document.bytes
    guard let members = running.filesOfMembers else {
      try rethrowing(replaceOwnFile(with: bytes, shared))
      return []
    }
    // The shared file is last, so that pmxcfs finds equal copies, and starts no reload of its own.
    let failures = try replace(members.filter { $0.value != bytes }, with: bytes, in: state)
    guard failures.isEmpty, shared != nil else { return failures }
    do {
      try replaceOwnFile(with: bytes, shared)
      return []
    } catch {
      return ["the shared file could not be written: \(error)"]
    }
  }

  /// Replaces the edits on their nodes, one node after the other; returns the first failure.
  private func replace(
    _ edits: [NodeID: [UInt8]], with bytes: [UInt8], in state: ClusterState?
  ) throws(SafeEditError) -> [String] {
    let members = context.planning(from: running.configuration).members
    guard let (group, missing) = try members.connect(in: state) else {
      throw .outrun(tries: 1)
    }
    guard missing.isEmpty else { throw .objected(missing.map { Objection(unreachable: $0) }) }
    defer { options.reach?.keep(group) }
    var hasReplacedAny = false
    for node in group {
      guard let edit = edits[node.node] else { continue }
      let request = ReplaceEdit(
        edit: Data(edit), replacement: Data(bytes), allowsHardLinks: allowsHardLinks)
      if let reason = node.ask(request, within: ChangeOfAllNodes.stepLimit).refusal {
        // An error promises that nothing was written. But a node whose connection broke may have
        // replaced its file.
        let isNothingWritten = !hasReplacedAny && !node.isBroken
        if isNothingWritten { throw .nodeRefused(node.label, reason: reason) }
        return ["\(escaped(node.label)): its file could not be replaced: \(reason)"]
      }
      hasReplacedAny = true
    }
    return []
  }

  /// Replaces the edit in the file that this node changes, which is `shared` unless that is nil.
  private func replaceOwnFile(with bytes: [UInt8], _ shared: SharedFile?) throws(StoreError) {
    guard let edit = running.ownEdit?.bytes else { return }
    guard let shared else {
      let lock = try store.lock(waiting: options.lockLimit)
      defer { lock.release() }
      return try store.replaceEdit(
        edit, with: bytes, under: lock, allowingHardLinks: allowsHardLinks)
    }
    let snapshot = try shared.read()
    guard snapshot.bytes == edit else { throw .changedMeanwhile(now: snapshot) }
    try shared.replace(snapshot, with: bytes, as: .ofReplacedEdit, keepingBackup: true)
  }

  private var allowsHardLinks: Bool { perChange.forced.contains(.hardLinks) }
}
