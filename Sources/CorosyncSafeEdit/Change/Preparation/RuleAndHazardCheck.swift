import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

/// Checks a content against the rules, the hazards of a reload and the running cluster.
struct RuleAndHazardCheck: ReadsLocalNode {
  let localNode: LocalNode
  let copies: ProxmoxFileCopies
  let members: OtherMemberReader
  let rules: RuleSet
  let hazardRules: HazardRuleSet
  let perChange: PerChangeOptions

  /// False to leave out what depends on the files, names and addresses of this machine.
  var asksMachine = true

  /// See ``EditRequest/disputedNodes``.
  var disputedNodes: Set<NodeID> = []

  /// See ``EditRequest/setsKeysByPath``.
  var setsKeysByPath = false

  /// Returns a candidate with all objections to it.
  ///
  /// `running` is the configuration that the daemons run if it differs from the file, and
  /// `accepting` has the checks that may fail. `isWritten` is false if the file has the candidate
  /// already, and is only reloaded.
  func check(
    _ candidate: Configuration, over live: Configuration, _ snapshot: Snapshot,
    _ state: ClusterState?, addedLine: Int?, running: Configuration? = nil,
    accepting: Set<Preflight.Check> = [], isWritten: Bool = true
  ) -> PreparedEdit {
    let (new, old) = findings(in: candidate, over: live)
    // With a running daemon, all facts of its machine count. Without one, the file is for the next
    // start on this machine, so only the machine's identity does.
    let facts =
      hostOfDaemon?.facts(for: candidate) { cluster?.stateDirectory }
      ?? localNode.host.map { HostFacts(machine: $0.machine()) }
    var subject = HazardSubject(
      from: running ?? live, to: candidate,
      cluster: state?.addingOfflineNodes(of: running ?? live, from: cluster), host: facts,
      options: ruleOptions)
    subject.disputedNodes = disputedNodes
    subject.setsKeysByPath = setsKeysByPath
    if hostOfDaemon != nil, subject.changesVoting { subject.started = fileAtStart() }
    hostOfDaemon?.addRunningDevice(to: &subject)
    subject.changesOnlySharedFile = store.backend.distributes && !members.changesAllNodes(state)
    let plan = Plan(subject, rules: hazardRules)
    let needsQuorum = isWritten && store.backend.distributes
    let preflight = failedChecks(
      of: subject.cluster, from: live, to: candidate, needsQuorum: needsQuorum)
    let errors = new.filter { isRefused($0) } + old.filter { isUnloadable($0) }
    // Lines that Proxmox VE can't read have a rule of their own. They don't refuse a step of a
    // series, which was checked as a whole and must remain possible to undo.
    let mustBeReadable = isWritten && perChange.role.series == nil
    let unreadable = mustBeReadable ? unreadableForProxmox(new, old, over: live) : []
    let objections = Objections(
      findings: errors.filter { !$0.isUnreadableForProxmox } + unreadable,
      hazards: avoidableHazards(of: plan, subject, isChange: isWritten || running != nil)
        .filter { isRefused($0, state) },
      preflight: preflight.filter { !accepting.contains($0.check) && !isOverridden($0) })
    return PreparedEdit(
      path: store.file.path.string, snapshot: snapshot, live: live, candidate: candidate,
      addedLine: addedLine, newFindings: new,
      oldFindings: old, plan: plan, preflight: preflight, state: state, objections: objections,
      stoppedNodes: perChange.checks.stoppedNodes)
  }

  /// Returns the checks that the running cluster fails, even overridden ones; empty without one.
  private func failedChecks(
    of state: ClusterState?, from live: Configuration, to candidate: Configuration,
    needsQuorum: Bool
  ) -> [Preflight.Finding] {
    guard let state else { return [] }
    let findings = Preflight.findings(
      live: live, candidate: candidate, in: state, needsQuorum: needsQuorum, host: hostOfDaemon)
    return findings.compactMap { finding in
      switch finding.check {
      case .members:
        perChange.checks.stoppedNodes.amending(
          finding, from: live, to: candidate, in: state, isOfProxmox: needsQuorum)
      // A change that is planned from the running file replaces the file that was not loaded.
      case .version: plansFromRunningFile ? nil : advisingToLoad(finding, live)
      case .quorum, .links: finding
      }
    }
  }

  /// Returns a change with the content of its last step, which has a higher `config_version`.
  func check(_ edit: PreparedEdit, endingWith last: Configuration) -> PreparedEdit {
    var whole = check(last, over: edit.live, edit.snapshot, edit.state, addedLine: edit.addedLine)
    whole.delivery = edit.delivery
    whole.checks = edit.checks
    whole.stoppedNodes = edit.stoppedNodes
    whole.pendingKeys = edit.pendingKeys
    return whole
  }

  /// Returns the objections to a later change that follow from its files and from this machine.
  func objectionsOfMachine(to candidate: Configuration, over former: Configuration) -> [Objection] {
    let errors = rules.check(candidate, options: ruleOptions)
      .separated(known: rules.check(former, options: ruleOptions)).new
      .filter { isRefused($0) && !$0.isUnreadableForProxmox }
    guard errors.isEmpty else { return errors.map { Objection($0) } }

    func hazards(on host: HostFacts?) -> [Hazard] {
      hazardRules.hazards(
        of: HazardSubject(from: former, to: candidate, host: host, options: ruleOptions))
    }
    guard
      let facts = hostOfDaemon?.facts(for: candidate, stateDirectory: { cluster?.stateDirectory })
    else { return [] }
    // Hazards that also appear without the facts of this machine are not this machine's.
    let ofAnyMachine = Set(hazards(on: nil))
    return hazards(on: facts).filter { !ofAnyMachine.contains($0) && isRefused($0, nil) }
      .map { Objection($0) }
  }

  /// Returns the findings about lines that Proxmox VE can't read, even if the file has them already.
  ///
  /// Empty if the change repairs some of these lines and adds none, so that they can be repaired one
  /// by one.
  private func unreadableForProxmox(
    _ new: [Diagnostic], _ old: [Diagnostic], over live: Configuration
  ) -> [Diagnostic] {
    let added = new.filter(\.isUnreadableForProxmox)
    let kept = old.filter(\.isUnreadableForProxmox)
    if added.isEmpty, kept.isEmpty { return [] }
    let onlyRepairs = added.isEmpty && kept.count < live.linesUnreadableForProxmox.count
    if onlyRepairs { return [] }
    return added + kept
  }

  /// Returns `finding` with other advice if this node's copy of the file on Proxmox VE has a
  /// problem.
  ///
  /// The finding says that the daemon runs another `config_version`, which it does if the node
  /// keeps a copy that is newer than the shared file.
  private func advisingToLoad(
    _ finding: Preflight.Finding, _ live: Configuration
  ) -> Preflight.Finding {
    guard let fault = try? copies.ownFault(besides: live) else { return finding }
    return finding.advising(fault.advice)
  }

  /// The reader of the daemon's machine; nil if no running daemon uses the file, or without
  /// ``asksMachine``.
  private var hostOfDaemon: HostReader? { asksMachine && cluster != nil ? localNode.host : nil }

  private var ruleOptions: RuleOptions {
    RuleOptions(
      profile: store.isOfProxmox ? .proxmox : localNode.setup.profile,
      resolver: hostOfDaemon?.resolver)
  }

  /// Returns a configuration in which the names of users and groups are looked up.
  private func resolvingUsers(in configuration: Configuration) -> Configuration {
    guard let host = hostOfDaemon else { return configuration }
    let projection = Projection(configuration.document, users: host.users)
    return Configuration(configuration.document, projection: projection)
  }

  private func isOverridden(_ finding: Preflight.Finding) -> Bool {
    finding.isForcible && perChange.forced.contains(CheckName(finding.check))
  }

  /// Returns the hazards that a refusal would prevent.
  ///
  /// `isChange` is false for the reload of a file with which the daemons may have started.
  private func avoidableHazards(of plan: Plan, _ subject: HazardSubject, isChange: Bool)
    -> [Hazard]
  {
    // Without a daemon there is no reload.
    if cluster == nil { return hazardRules.ofStart.hazards(of: resolvingDeviceHost(in: subject)) }
    if isChange { return plan.hazards }
    return plan.hazards.filter { $0.remedy != .restart && $0.id != .deviceSettingPending }
  }

  /// Lets the rules look names up without a daemon, if the change names another qnetd host.
  private func resolvingDeviceHost(in subject: HazardSubject) -> HazardSubject {
    let host = subject.new.quorum.device?.net.host?.value
    guard asksMachine, host != nil, host != subject.old.quorum.device?.net.host?.value else {
      return subject
    }
    var subject = subject
    subject.options.resolver = localNode.setup.machine?.resolver
    return subject
  }

  private func isRefused(_ finding: Diagnostic) -> Bool {
    guard finding.severity == .error else { return false }
    if Objections.isNeverForced(finding) { return true }
    return !perChange.forced.contains(CheckName(finding.rule))
  }

  /// True if the daemons can't load the candidate because of an error that the current file has
  /// too.
  private func isUnloadable(_ finding: Diagnostic) -> Bool {
    guard cluster != nil, finding.severity == .error else { return false }
    if Objections.isNeverForced(finding) { return true }
    return rules.stage(of: finding.rule) == .reload
      && !perChange.forced.contains(CheckName(finding.rule))
  }

  /// True if a hazard is an objection; the user can't override those that a reload refuses.
  ///
  /// Such a reload would leave the daemons with only a part of their settings.
  private func isRefused(_ hazard: Hazard, _ state: ClusterState?) -> Bool {
    switch hazard.kind {
    case .refusedByReload: true
    // A reload would accept the change. This hazard is harmless if all nodes reload at once.
    case .accepted where !hazard.isRefused && members.changesAllNodes(state): false
    case .accepted: !perChange.forced.contains(CheckName(hazard.id))
    case .notice: false
    }
  }

  /// Returns the findings in the candidate, separated into new ones and those that the current file
  /// has too.
  private func findings(
    in candidate: Configuration, over live: Configuration
  ) -> (new: [Diagnostic], old: [Diagnostic]) {
    rules.check(resolvingUsers(in: candidate), replacing: live, options: ruleOptions)
      .separated(known: rules.check(resolvingUsers(in: live), options: ruleOptions))
  }
}
