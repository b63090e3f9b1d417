import CorosyncConf
import CorosyncRuntime
import CorosyncStore

extension SafeEditor {
  /// Makes the new content from the current file, and checks it without writing anything.
  ///
  /// - Parameters:
  ///   - request: The change.
  ///   - usedVersion: The highest `config_version` in the records of other nodes; the new content
  ///     gets a higher one.
  /// - Returns: The change with all objections to it.
  /// - Throws: ``SafeEditError`` if the new content can't be made.
  public func prepare(
    _ request: EditRequest, above usedVersion: UInt64 = 0
  ) throws(SafeEditError) -> PreparedEdit {
    let snapshot = try rethrowing(store.read())
    let live = configuration(snapshot.bytes)
    switch request.content {
    case .operations:
      if let objection = live.document.objection(to: .edit) { throw .edit(objection) }
    case .candidate(let bytes, _):
      if let objection = document(bytes).objection(to: .install) { throw .edit(objection) }
    case .copy where !options.forced.contains("key-not-read"),
      .restore where !options.forced.contains("key-not-read"):
      // A copied or restored key file setting is not new, so it is no reason to refuse the content.
      return try forcing(["key-not-read"]).prepare(request, above: usedVersion)
    default: break
    }
    let state = try clusterState()
    let raw = try content(of: request, from: live, snapshot)
    let candidate =
      raw.bytes == snapshot.bytes
      ? live : configuration(try raised(raw, over: live, state, by: request, above: usedVersion))
    if candidate.document.bytes != snapshot.bytes { try refuseIgnored(candidate) }
    if case .operations(let operations) = request.content {
      for case let set as SetKey in operations {
        try rethrowing(set.requireEffect(in: candidate), as: SafeEditError.edit)
      }
    }
    let isLonger = candidate.document.lines.count > raw.lines.count
    let addedLine = isLonger ? candidate.index.pair(.configVersion)?.number : nil
    guard let state, state.loadedVersion != live.configVersion else {
      var edit = check(candidate, over: live, snapshot, state, addedLine: addedLine)
      if case .copy = request.content {
        edit.acceptLowerVersion()
        // A node of Proxmox VE needs the file that the others have, or it can't join them.
        if !store.backend.distributes { edit.objections.accept(where: \.isUnreadableForProxmox) }
      }
      return edit
    }
    // The daemons change from their running configuration to the candidate, whatever the file
    // contains.
    let running = try running(besides: live)
    var takesOtherVersion =
      request.setsVersion || options.forced.contains("version")
      || RunningDifference(from: running, to: candidate).isEmpty
    // If the file has the old content already, loading it is what the user asks for.
    if case .restore = request.content, RunningDifference(from: live, to: candidate).isEmpty {
      takesOtherVersion = true
    }
    return check(
      candidate, over: live, snapshot, state, addedLine: addedLine, running: running,
      accepting: takesOtherVersion ? [.version] : [])
  }

  /// Prepares a change after the changes of other programs have ended.
  ///
  /// The file and the cluster can't be read at the same moment, so another program's change can
  /// look like a problem of the cluster. Objections are therefore checked twice.
  func prepareAfterOpenChanges(_ request: EditRequest) throws(SafeEditError) -> PreparedEdit {
    if !options.isDryRun {
      if let objection = store.objection { throw .store(objection) }
      if options.isLoaded || !options.leavesOthers { try refuseIfDaemonCannotBeAsked() }
      try finishOpenChanges()
    }
    let edit = try prepare(request)
    guard edit.objections.concernCluster else { return edit }
    if !options.isDryRun { try finishOpenChanges() }
    if edit.objections.preflight.contains(where: { $0.check == .version }) {
      waitForOtherNode(edit.live)
    }
    if edit.objections.preflight.contains(where: { $0.check == .links }) { waitForLinks() }
    return try prepare(request)
  }

  /// Throws if a running daemon uses the file, and this program can't ask it.
  ///
  /// A change would reach only this node, and the others would stop at their next start.
  package func refuseIfDaemonCannotBeAsked() throws(SafeEditError) {
    guard let reason = options.unaskedDaemon else { return }
    throw .edit(
      .refused(
        "a running corosync uses this file, and can't be asked: \(reason)",
        instead:
          "run the program of the package or of \"make install\" as root; to change only this "
          + "node's file, give --here --no-reload"))
  }

  /// Gives links time to connect again, which can take a moment after another change.
  func waitForLinks() {
    _ = try? cluster?.wait(within: .seconds(5)) { state in state.links.allSatisfy(\.isConnected) }
  }

  /// Gives the daemons time to load a shared file that another node has just written.
  private func waitForOtherNode(_ live: Configuration) {
    guard store.backend.distributes, let cluster else { return }
    let version = live.configVersion ?? 0
    observer.report(.proving(version: version))
    _ = try? cluster.wait(within: min(options.proofLimit, .seconds(10))) { state in
      state.joined.allSatisfy { $0.configVersion == version }
    }
  }

  func clusterState() throws(SafeEditError) -> ClusterState? {
    try rethrowing(cluster?.state(within: options.proofLimit), as: SafeEditError.cluster)
  }

  private func content(
    of request: EditRequest, from live: Configuration, _ snapshot: Snapshot
  ) throws(SafeEditError) -> Document {
    switch request.content {
    case .operations(let operations):
      do {
        let document = try live.document.applying(operations)
        if store.backend.distributes || live.document.isInOrderOfProxmox {
          return try KeepInterfaces(asIn: live).apply(to: document)
        }
        return document
      } catch {
        throw .edit(error)
      }
    case .candidate(let bytes, let base):
      let document = document(bytes)
      try refuseStale(document, base: base, live, snapshot)
      return document
    case .copy(let bytes): return document(bytes)
    case .restore(let id):
      return document(try rethrowing(store.journal.oldBytes(of: id)))
    }
  }

  private func refuseStale(
    _ candidate: Document, base: [UInt8]?, _ live: Configuration, _ snapshot: Snapshot
  ) throws(SafeEditError) {
    if options.forced.contains("base") { return }
    if let base {
      guard base != snapshot.bytes else { return }
      throw .staleCandidate(
        base: base, live: snapshot,
        reason: "the file was changed by someone else since the new one was made from it")
    }
    let candidate = Configuration(candidate)
    guard let version = candidate.configVersion,
      let current = live.configVersion
    else { return }
    let last = try rethrowing(version > current ? nil : lastChange(to: snapshot))
    let before = last.map { configuration($0.base) }
    // A candidate that equals the content before the last change is not stale: it undoes that
    // change.
    if let before, changes(from: before, to: candidate).isEmpty { return }
    if version < current {
      throw .staleCandidate(
        base: nil, live: snapshot,
        reason:
          "the new file was made from config_version \(version), and the live one has \(current)")
    }
    if let last, let before, lacks(changes(from: before, to: live), candidate) {
      throw .staleCandidate(
        base: last.base, live: snapshot,
        reason: "the new file lacks the last change, \(last.id): it seems to be older")
    }
  }

  /// Returns the change that wrote the current content, and the content before it; nil if the
  /// journal does not have them.
  private func lastChange(
    to snapshot: Snapshot
  ) throws(StoreError) -> (id: EntryID, base: [UInt8])? {
    let journal = store.journal
    let last = try journal.list().entries.first { $0.file == snapshot.path }
    // A damaged record must not block later changes.
    guard let last, let new = try? journal.newBytes(of: last.id), new == snapshot.bytes,
      let old = try? journal.oldBytes(of: last.id)
    else { return nil }
    return (last.id, old)
  }

  /// The differences between two configurations, without `config_version`.
  private func changes(
    from old: Configuration, to new: Configuration
  ) -> [ConfigurationDifference.Change] {
    ConfigurationDifference(from: old, to: new).changes
      .filter { $0.name != ConfigurationPath.configVersion.names }
  }

  /// True if a configuration still has the old value of every changed key.
  ///
  /// Somebody has then probably made the configuration from the content before the change, and
  /// raised its `config_version` by hand.
  private func lacks(
    _ changes: [ConfigurationDifference.Change], _ candidate: Configuration
  ) -> Bool {
    !changes.isEmpty && changes.allSatisfy { candidate.projection.value($0.key) == $0.old }
  }

  /// Returns the document with a `config_version` above all in use; unchanged if the user has
  /// raised it.
  private func raised(
    _ document: Document, over live: Configuration, _ state: ClusterState?, by request: EditRequest,
    above usedVersion: UInt64
  ) throws(SafeEditError) -> Document {
    if case .copy = request.content { return document }
    let own = configuration(document).configVersion
    var inUse = [live.configVersion, state?.loadedVersion, usedVersion].compactMap(\.self)
    inUse += state?.joined.compactMap(\.configVersion) ?? []
    inUse += try versionsOfProxmox(in: [live])
    let highest = inUse.max() ?? 0
    if let own, own > highest || request.setsVersion {
      guard own <= max(highest, UInt64(Int64.max)) else {
        throw .edit(
          .refused(
            "config_version \(own) is too high to leave room for later changes",
            instead: "give a number a little above \(highest)"))
      }
      return document
    }
    // If the value is not a number, the user has to correct it; the rules report it.
    if own == nil, DocumentIndex(document).pair(.configVersion) != nil { return document }
    return try rethrowing(SetConfigVersion.after(inUse).apply(to: document), as: SafeEditError.edit)
  }

  /// Returns a candidate with all objections to it.
  ///
  /// `running` is the configuration that the daemons run if it differs from the file, and
  /// `accepting` has the checks that may fail.
  func check(
    _ candidate: Configuration, over live: Configuration, _ snapshot: Snapshot,
    _ state: ClusterState?, addedLine: Int?, running: Configuration? = nil,
    accepting: Set<Preflight.Check> = [], isWritten: Bool = true
  ) -> PreparedEdit {
    let contents = [live, candidate, running].map { $0?.document.bytes }
    let (new, old) = options.results.value(for: contents) { findings(in: candidate, over: live) }
    // Without a running daemon the file is for the next start on this machine.
    let facts =
      host?.facts(for: candidate, reloadedBy: cluster)
      ?? options.host.map { HostFacts(machine: $0.machine()) }
    let subject = HazardSubject(
      from: running ?? live, to: candidate, cluster: state, host: facts, options: ruleOptions)
    let plan = options.results.value(for: Situation(contents: contents, state: state)) {
      Plan(subject, rules: options.hazardRules)
    }
    let needsQuorum = isWritten && store.backend.distributes
    let preflight =
      state.map {
        Preflight.findings(live: live, candidate: candidate, in: $0, needsQuorum: needsQuorum)
          .map { $0.check == .version ? advisingToLoad($0, live) : $0 }
      } ?? []
    let errors = new.filter { isRefused($0) } + old.filter { isUnloadable($0) }
    // A series was checked as a whole, and each of its steps must remain possible to undo.
    let unreadable = isWritten && series == nil ? unreadableForProxmox(new, old, over: live) : []
    let objections = Objections(
      findings: errors.filter { !$0.isUnreadableForProxmox } + unreadable,
      hazards: plan.hazards.filter { isRefused($0, state) && (cluster != nil || $0.concernsStart) },
      preflight: preflight.filter {
        !accepting.contains($0.check)
          && !($0.isForcible && options.forced.contains($0.check.rawValue))
      })
    return PreparedEdit(
      snapshot: snapshot, live: live, candidate: candidate, addedLine: addedLine, newFindings: new,
      oldFindings: old, plan: plan, preflight: preflight, state: state, objections: objections)
  }

  /// Returns the findings about lines that Proxmox VE can't read, even if the file has them already.
  ///
  /// Empty if the change repairs some of these lines and adds none, so that they can be repaired one
  /// by one.
  private func unreadableForProxmox(
    _ new: [Diagnostic], _ old: [Diagnostic], over live: Configuration
  ) -> [Diagnostic] {
    let (added, kept) = (new.filter(\.isUnreadableForProxmox), old.filter(\.isUnreadableForProxmox))
    if added.isEmpty, kept.isEmpty || kept.count < live.linesUnreadableForProxmox.count {
      return []
    }
    return added + kept
  }

  /// The inputs of a plan that differ between the changes of one cluster.
  private struct Situation: Hashable {
    let contents: [[UInt8]?]
    let state: ClusterState?
  }

  /// Returns `finding` with other advice if this node's copy of the file on Proxmox VE has a
  /// problem.
  ///
  /// The finding says that the daemon runs another `config_version`. Its usual advice is a reload,
  /// which does not help if the node keeps a copy that is newer than the shared file.
  private func advisingToLoad(
    _ finding: Preflight.Finding, _ live: Configuration
  ) -> Preflight.Finding {
    guard let fault = try? nodeCopyFault(besides: live) else { return finding }
    var finding = finding
    finding.advice = fault.advice
    return finding
  }

  /// The reader of the daemon's machine; nil if no running daemon uses the file.
  private var host: HostReader? { cluster == nil ? nil : options.host }

  var ruleOptions: RuleOptions {
    RuleOptions(profile: store.isOfProxmox ? .proxmox : nil, resolver: host?.resolver)
  }

  /// Returns a configuration in which the names of users and groups are looked up.
  private func resolvingUsers(in configuration: Configuration) -> Configuration {
    host.map {
      Configuration(
        configuration.document, projection: Projection(configuration.document, users: $0.users))
    } ?? configuration
  }

  private func isRefused(_ finding: Diagnostic) -> Bool {
    finding.severity == .error
      && (Objections.isNeverForced(finding) || !options.forced.contains(finding.rule.rawValue))
  }

  /// True if the daemons can't load the candidate because of an error that the current file has
  /// too.
  private func isUnloadable(_ finding: Diagnostic) -> Bool {
    cluster != nil && finding.severity == .error
      && (Objections.isNeverForced(finding)
        || options.rules.stage(of: finding.rule) == .reload
          && !options.forced.contains(finding.rule.rawValue))
  }

  /// True if a hazard is an objection; the user can't override those that a reload refuses.
  ///
  /// Such a reload would leave the daemons with only a part of their settings.
  private func isRefused(_ hazard: Hazard, _ state: ClusterState?) -> Bool {
    switch hazard.kind {
    case .refusedByReload: true
    case .accepted where Hazard.ID.harmlessTogether.contains(hazard.id) && changesAllNodes(state):
      false
    case .accepted: !options.forced.contains(hazard.id.rawValue)
    case .notice: false
    }
  }

  /// Returns the findings in the candidate, separated into new ones and those that the current file
  /// has too.
  private func findings(
    in candidate: Configuration, over live: Configuration
  ) -> (new: [Diagnostic], old: [Diagnostic]) {
    options.rules.check(resolvingUsers(in: candidate), replacing: live, options: ruleOptions)
      .separated(known: options.rules.check(resolvingUsers(in: live), options: ruleOptions))
  }
}
