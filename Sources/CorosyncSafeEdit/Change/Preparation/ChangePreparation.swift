import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Makes the new content of a change from the current file, and finds the objections to it.
struct ChangePreparation: UsesEditContext {
  let context: EditContext

  private var copies: ProxmoxFileCopies {
    context.copies(highestOfOthers: perChange.highestCopyVersion)
  }

  /// Makes the new content, with a `config_version` above `usedVersion`, and checks it.
  func prepare(
    _ request: EditRequest, above usedVersion: UInt64 = 0
  ) throws(SafeEditError) -> PreparedEdit {
    try ChangePreparation(context: context.waiving(request.waivedChecks))
      .makeContent(of: request, above: usedVersion)
  }

  private func makeContent(of request: EditRequest, above usedVersion: UInt64)
    throws(SafeEditError) -> PreparedEdit
  {
    let snapshot = try readFile()
    let live = configuration(snapshot.bytes)
    switch request.content {
    case .operations:
      if let objection = live.document.objection(to: .edit) { throw .edit(objection) }
    case .candidate(let bytes, _):
      if let objection = document(bytes).objection(to: .install) { throw .edit(objection) }
    case .copy, .restore: break
    }
    let state = try clusterState()
    let requested = try content(of: request, from: live, snapshot)
    let candidate =
      if requested.bytes == snapshot.bytes {
        live
      } else {
        Configuration(try raised(requested, over: live, state, by: request, above: usedVersion))
      }
    if candidate.document.bytes != snapshot.bytes { try copies.refuseIgnored(candidate) }
    if case .operations(let operations) = request.content {
      for case let set as SetKey in operations {
        try rethrowing(set.requireEffect(in: candidate), as: SafeEditError.edit)
      }
    }
    // Raising the version adds a line if the requested content has no `config_version`.
    let hasAddedVersionLine = candidate.document.lines.count > requested.lines.count
    let addedLine = hasAddedVersionLine ? candidate.index.pair(.configVersion)?.number : nil
    return try check(candidate, of: request, over: live, snapshot, state, addedLine: addedLine)
  }

  /// Finds the objections to a new content, compared with what the daemons run.
  private func check(
    _ candidate: Configuration, of request: EditRequest, over live: Configuration,
    _ snapshot: Snapshot, _ state: ClusterState?, addedLine: Int?
  ) throws(SafeEditError) -> PreparedEdit {
    var contentCheck = context.contentCheck
    contentCheck.disputedNodes = request.disputedNodes
    contentCheck.setsKeysByPath = request.setsKeysByPath
    // A request that sets the version starts from the file, which may have an unloaded edit.
    let mayRunOtherFile = state?.loadedVersion != live.configVersion || request.setsVersion
    if let state, mayRunOtherFile, !plansFromRunningFile {
      // The daemons change from their running configuration to the candidate, whatever the file
      // contains.
      let running = try running(besides: live)
      let acceptsUnloadedFile =
        request.setsVersion || perChange.forced.contains(.version) || running.runsLike(candidate)
      return contentCheck.check(
        candidate, over: live, snapshot, state, addedLine: addedLine, running: running,
        accepting: acceptsUnloadedFile ? [.version] : [])
    }

    // No daemon runs, or `live` is what the daemons run.
    var edit = contentCheck.check(candidate, over: live, snapshot, state, addedLine: addedLine)
    edit.isForNextStart = context.preparesStartOfNode
    if case .copy = request.content {
      edit.acceptLowerVersion()
      // A local copy must get the file of the other nodes even if Proxmox VE can't read it, or the
      // node can't join them.
      if !store.backend.distributes {
        edit.objections.findings.removeAll(where: \.isUnreadableForProxmox)
      }
    }
    return edit
  }

  /// Prepares a change after the changes of other programs have ended.
  ///
  /// The file and the cluster can't be read at the same moment, so another program's change can
  /// look like a problem of the cluster. Objections are therefore checked twice.
  func prepareAfterOpenChanges(_ request: EditRequest) throws(SafeEditError) -> PreparedEdit {
    if !role.isPreview {
      if let objection = store.objection { throw .store(objection) }
      // Only a change of this node's file without a reload works without asking the daemon.
      if options.isLoaded || !options.leavesOthers { try requireAskableDaemon() }
    }
    try context.openChangeWait.awaitRunningPrograms()
    let edit = try prepare(request)
    guard edit.objections.concernCluster else { return edit }
    try context.openChangeWait.awaitRunningPrograms()
    if edit.objections.preflight.contains(where: { $0.check == .version }) {
      waitForOtherNode(edit.live)
    }
    if edit.objections.preflight.contains(where: { $0.check == .links }) { waitForLinks() }
    return try prepare(request)
  }

  /// Gives links time to connect again, which can take a moment after another change.
  func waitForLinks() {
    _ = try? cluster?.wait(within: .seconds(5)) { state in state.links.allSatisfy(\.isConnected) }
  }

  /// Gives the daemons time to load a shared file that another node has just written.
  func waitForOtherNode(_ live: Configuration) {
    guard store.backend.distributes, let cluster else { return }
    let version = live.configVersion ?? 0
    observer.report(.verifying(version: version))
    _ = try? cluster.wait(within: min(options.verificationLimit, .seconds(10))) { state in
      state.joined.allSatisfy { $0.configVersion == version }
    }
  }

  /// Returns the content that a request asks for, before its `config_version` is raised.
  private func content(
    of request: EditRequest, from live: Configuration, _ snapshot: Snapshot
  ) throws(SafeEditError) -> Document {
    switch request.content {
    case .operations(let operations):
      let new = try rethrowing(live.document.applying(operations), as: SafeEditError.edit)
      guard store.backend.distributes || live.document.mayBeForProxmox else { return new }
      return try rethrowing(KeepInterfaces(asIn: live).apply(to: new), as: SafeEditError.edit)
    case .candidate(let bytes, let base):
      return try content(ofCandidate: document(bytes), base, request.versionRole, live, snapshot)
    case .copy(let bytes): return document(bytes)
    case .restore(let id):
      return document(try rethrowing(store.journal.oldBytes(of: id)))
    }
  }

  /// Returns the live document if a candidate is no change of it, and otherwise the candidate.
  ///
  /// `base` is the content from which the candidate was made, and `versionRole` says what the
  /// candidate's `config_version` means. Throws if the candidate is outdated.
  private func content(
    ofCandidate candidate: Document, _ base: [UInt8]?,
    _ versionRole: EditRequest.ConfigVersionTreatment,
    _ live: Configuration, _ snapshot: Snapshot
  ) throws(SafeEditError) -> Document {
    let proposed = Configuration(candidate)
    // A file that is taken from node to node must bring its version, which all nodes need.
    let bringsVersion =
      versionRole == .age && options.leavesOthers && proposed.version > live.version
    let versionMatters = versionRole == .content || bringsVersion
    if !versionMatters, proposed.linesBesidesVersion == live.linesBesidesVersion {
      let hasUnreadableVersion = live.configVersion == nil && live.index.pair(.configVersion) != nil
      if !hasUnreadableVersion { return live.document }
    }
    if versionRole == .ignored {
      // Version 0 is below all others, so that it is raised afterwards.
      guard proposed.index.pair(.configVersion) != nil else { return candidate }
      return try rethrowing(SetConfigVersion(0).apply(to: candidate), as: SafeEditError.edit)
    }
    if !perChange.forced.contains(.base) {
      try OutdatedBaseCheck(localNode: localNode).refuse(candidate, base: base, live, snapshot)
    }
    return candidate
  }

  /// Returns the document with a `config_version` above all in use; unchanged if the user has
  /// raised it.
  private func raised(
    _ document: Document, over live: Configuration, _ state: ClusterState?, by request: EditRequest,
    above usedVersion: UInt64
  ) throws(SafeEditError) -> Document {
    if case .copy = request.content { return document }
    let written = Configuration(document).configVersion
    let inUse =
      try copies.versionsInUse(by: [live], in: state)
      + [usedVersion, perChange.usedVersion, live.intendedVersion ?? 0]
    let highest = inUse.max() ?? 0
    if let written, written > highest || request.setsVersion {
      guard written <= max(highest, UInt64(Int64.max)) else {
        throw .impossible(
          "config_version \(written) is too high to leave room for later changes",
          instead: "use a number slightly above \(highest)")
      }
      return document
    }
    // Without a daemon, only the file shows which version is in use, so that must be readable. A
    // running cluster reports its version, and the rules refuse a line that it can't load.
    if state == nil {
      // 0 stands for a version that the caller leaves to this program.
      let corrected = written == 0 ? nil : written
      try rethrowing(
        live.requireReadableVersion(unlessCorrectedTo: corrected), as: SafeEditError.edit)
    }
    // If the value is not a number, the user has to correct it; the rules report it.
    if written == nil, DocumentIndex(document).pair(.configVersion) != nil { return document }
    // A second version would only bring findings about lines that the user has not written.
    if written == nil, document.hasVersionInWrongSection { return document }
    return try rethrowing(SetConfigVersion.after(inUse).apply(to: document), as: SafeEditError.edit)
  }
}

extension Document {
  /// True if `config_version` is written somewhere, and a mistake of syntax may have displaced it.
  fileprivate var hasVersionInWrongSection: Bool {
    !isWellFormed && lines.contains { $0.kind == .pair && text($0.name) == "config_version" }
  }
}

extension Configuration {
  /// The lines of the file without the one that has `config_version`, wherever that is.
  fileprivate var linesBesidesVersion: [ArraySlice<UInt8>] {
    let version = index.pair(.configVersion)?.number
    return document.lines.filter { $0.number != version }.map { document[$0.range] }
  }
}
