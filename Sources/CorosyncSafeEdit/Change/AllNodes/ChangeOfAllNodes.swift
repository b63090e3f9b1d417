import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// A change that every node has recorded.
///
/// In the end all nodes run the new file, or all run the old one. On Proxmox VE this program
/// holds the lock of the shared file in `/etc/pve` until that has the same content as the nodes.
struct ChangeOfAllNodes: WrittenChange, ReadsLocalNode {
  /// The time limit for requests that don't wait for the cluster.
  static let stepLimit = Duration.seconds(20)

  let id: EntryID
  private(set) var writeFailures: [String] = []

  let localNode: LocalNode
  private let reach: NodeReach?
  private let observer: any EditObserver
  private let perChange: PerChangeOptions

  /// The connections to the agents of all nodes, this node first.
  private let group: [NodeConnection]
  private let edit: PreparedEdit

  /// The `config_version` of the new content.
  private let version: UInt64

  /// The warnings in all answers so far; a rollback starts the list anew.
  private var warnings: [ReportedProblem] = []

  /// The reports that have made the new content fail.
  private var failures: [ReportedProblem] = []

  private var losses: LossWatch

  /// The nodes that have reported that they have written the rollback content.
  private var nodesWithRollbackFile: [UInt32] = []

  /// The reason why the user has stopped the verification of the new content; nil if it was not
  /// stopped.
  private var interruption: String?
  var wasInterrupted: Bool { interruption != nil }

  /// The uptime at which a node was first asked to load the new content; nil before that.
  private var startOfLoad: Duration?
  private var mayBeLoaded: Bool { startOfLoad != nil }

  /// The harm for which the change is kept beside a dead link; empty if there is no such link.
  private var reasonsToKeep: [String] = []

  private var rollbackVersion: UInt64 { version + 1 }
  private var loadLimit: Duration { localNode.timeLimit + .seconds(10) }
  private var reloadRequest: ReloadMembers { ReloadMembers(written: nodesWithRollbackFile) }
  private var sharedFile: SharedFileWrite { SharedFileWrite(store: store, id: id) }

  init(
    id: EntryID, _ edit: PreparedEdit, version: UInt64, on group: [NodeConnection],
    _ perChange: PerChangeOptions, _ localNode: LocalNode, reach: NodeReach?,
    observer: any EditObserver
  ) {
    self.id = id
    self.edit = edit
    self.version = version
    self.group = group
    self.perChange = perChange
    self.localNode = localNode
    self.reach = reach
    self.observer = observer
    losses = LossWatch(since: edit.state)
  }

  /// Tells all nodes to replace their files with the new content.
  mutating func place() { writeFailures = refusals(of: PlaceChange()) }

  mutating func loadAndVerify() -> [String] {
    interruption = observer.interruption
    if let interruption { return [interruption] }
    startOfLoad = clock.uptime()
    failures = load(.new)
    if let interruption { return [interruption] }
    guard failures.isEmpty else { return lines(for: failures, in: edit.candidate) }
    guard let failure = sharedFile.failure(ofWriting: .new) else { return [] }
    // If members were lost meanwhile, that is the real reason why the shared file was not written.
    let reasons = lossesSinceVerification()
    return reasons.isEmpty ? [failure.description] : reasons
  }

  mutating func keep() -> EditOutcome {
    sharedFile.unlock()
    let reasons = lossesSinceVerification()
    guard reasons.isEmpty else { return rollBack(for: reasons) }
    if let seconds = perChange.confirmWithin { return awaitConfirmation(within: seconds) }
    return commit()
  }

  /// Leaves the change to the guards, which roll it back unless the user confirms it in time.
  private mutating func awaitConfirmation(within seconds: Int) -> EditOutcome {
    let reasons = refusals(of: AwaitConfirmation(seconds: seconds))
    guard reasons.isEmpty else { return rollBack(for: reasons) }
    var outcome = outcome(.unconfirmed(seconds: seconds), version)
    let includesAllNodes = edit.candidate.nodeIDs.isSubset(of: group.map(\.node))
    let hasSameProgramPath = Set(group.map(\.shell.program)).count == 1
    outcome.isConfirmableOnAllNodes = includesAllNodes && hasSameProgramPath
    return outcome
  }

  /// Makes all nodes record the change as final, and closes it.
  private mutating func commit() -> EditOutcome {
    let reasons = refusals(of: CommitChange())
    // Some nodes may already have recorded the change as final, so the guards must complete it.
    guard reasons.isEmpty else {
      let state = files.lines
      return outcome(.uncertain(reasons: reasons + state), nil)
        .explained(by: FailureAccount(reasons, state: state, nextStep: .verify))
    }
    close()
    reach?.keep(group)
    return outcome(.verified, version)
  }

  /// Returns the reasons to roll back after all: this node has lost members, or can't tell.
  ///
  /// corosync needs seconds to notice a dead network, so the verification can miss one. On Proxmox
  /// VE the calls to pmxcfs that follow block until corosync has noticed, so the members are
  /// checked again after them.
  private mutating func lossesSinceVerification() -> [String] {
    guard store.backend.distributes, let cluster else { return [] }
    let state: ClusterState
    do {
      state = try cluster.state(within: .seconds(5))
    } catch {
      return ["the members can't be checked: \(error)"]
    }
    losses.note(state)
    let lost = edit.candidate.nodes(in: Set(group.map(\.node)).subtracting(state.joinedIDs))
    let names = list(lost.map { escaped($0.label) })
    switch lost.count {
    case 0: return []
    case 1: return ["\(names) is no longer a member"]
    default: return ["\(names) are no longer members"]
    }
  }

  /// Closes the change on all nodes; the guard of a node that does not answer closes it there.
  private mutating func close() {
    _ = refusals(in: group.ask(CloseChange(), within: Self.stepLimit))
  }

  /// Sends a request to all nodes; returns the reasons of those that did not carry it out.
  private mutating func refusals<Request: NodeRequest>(of request: Request) -> [String]
  where Request.Reply == Done {
    lines(for: refusals(in: group.ask(request, within: Self.stepLimit)), in: edit.candidate)
  }

  /// Returns the reasons of nodes that did not carry out a request; empty if all did.
  ///
  /// The warnings of the other nodes are added to `warnings`.
  private mutating func refusals(
    in answers: [NodeConnection].Answers<Done>
  ) -> [ReportedProblem] {
    var reasons: [ReportedProblem] = []
    for (node, answer) in answers {
      switch answer {
      case .success(let done): warnings += done.warnings.map { node.reporting(LoadProblem($0)) }
      case .failure(let refusal): reasons.append(node.reporting(LoadProblem(refusal.description)))
      }
    }
    return reasons
  }

  /// Returns one line for each cause of problems with a content.
  private func lines(for reports: [ReportedProblem], in content: Configuration) -> [String] {
    reports.isEmpty ? [] : summary(in: content).lines(for: reports)
  }

  private func summary(in content: Configuration) -> ProblemSummary {
    let steps = perChange.role.series?.plan.contents.map(configuration) ?? []
    return ProblemSummary(
      nodes: group.map(\.node), configuration: content, linkNames: LinkNames(in: steps))
  }

  /// The current file of each node, which an uncertain outcome reports.
  private var files: FilesAfterFailure {
    FilesAfterFailure.ask(group, about: edit, as: id, localNode, reach: reach)
  }

  /// Returns advice on how to end a process on another node, as a clause.
  static func wayToEnd(_ process: Int32) -> String {
    "run \"kill -9 \(process)\" there, or reboot the node if its disk hangs"
  }

  /// Returns the outcome, with the current state of the cluster.
  ///
  /// `version` is the one that the nodes were seen to run. `content` has the links that the warnings
  /// name; it is the new content by default.
  private func outcome(
    _ result: EditOutcome.Result, _ version: UInt64?, of content: Configuration? = nil
  ) -> EditOutcome {
    EditOutcome(
      result, edit, entry: id, version: version, nodes: group.map(\.label),
      state: try? cluster?.state(within: .seconds(5)),
      warnings: lines(for: warnings, in: content ?? edit.candidate)
        + reasonsToKeep.map { "the change is kept, because after a rollback \($0)" })
  }
}

// MARK: Loading and verifying

extension ChangeOfAllNodes {
  /// The content that the nodes have in their files, and are to load.
  private enum Content {
    case new

    /// The old settings with a higher `config_version`; the user can't interrupt its load.
    case rollback
  }

  /// The result of one reload and its verification.
  private struct Load {
    var reasons: [ReportedProblem] = []
    var warnings: [ReportedProblem] = []

    /// True if some node needs another reload, and no other node has reported a failure.
    var needsReload = false
  }

  /// Makes all nodes load their files; returns the reasons why the cluster does not run them.
  ///
  /// The nodes load them twice if the previous ping timers or expected votes are still in use.
  /// After an ``interruption`` the result is empty.
  private mutating func load(_ content: Content) -> [ReportedProblem] {
    var result = loadOnce(content, as: .reloading)
    if result.needsReload { result = loadOnce(content, as: .reloadingAgain) }
    warnings += result.warnings
    return result.reasons
  }

  private mutating func loadOnce(_ content: Content, as event: EditEvent) -> Load {
    interruption = nil
    if isInterrupted(loading: content) { return Load() }
    observer.report(event)
    let reasons = requestReload(of: content)
    guard reasons.isEmpty else { return Load(reasons: reasons) }
    if content == .rollback { reloadNodesThatAreCutOff() }
    let result = verify(content)
    guard content == .new, areOnlyOldLinksDown(result.reasons) else { return result }
    // A new key or timer can be what has killed an old link, so the change fails if it can be undone.
    reasonsToKeep = hold()?.reasons ?? []
    // The nodes have skipped the checks that come after those of the links.
    return reasonsToKeep.isEmpty ? result : verify(content)
  }

  /// True if all of the reasons are about dead links that the change has not touched.
  private func areOnlyOldLinksDown(_ reasons: [ReportedProblem]) -> Bool {
    let untouched = Set(edit.live.links).subtracting(edit.live.links(movedIn: edit.candidate))
    return !reasons.isEmpty
      && reasons.allSatisfy { reason in
        guard let fault = reason.problem.path?.fault, case .linkDown = fault else { return false }
        return fault.link.map(untouched.contains) ?? false
      }
  }

  /// Returns true if the user has stopped the load, and notes the reason in ``interruption``.
  private mutating func isInterrupted(loading content: Content) -> Bool {
    if content == .new, interruption == nil { interruption = observer.interruption }
    return interruption != nil
  }

  /// Asks one node to start a reload of all members; returns the reasons if none has done so.
  ///
  /// This node is asked. In a rollback, the next node is asked if this one fails.
  private mutating func requestReload(of content: Content) -> [ReportedProblem] {
    let candidates = content == .new ? Array(group.prefix(1)) : group
    // The reasons of all nodes are kept, so that a lost node does not hide the failure of a node
    // that answers.
    var allReasons: [ReportedProblem] = []
    for connection in candidates {
      let reasons = refusals(in: [connection].ask(reloadRequest, within: loadLimit))
      if reasons.isEmpty { return [] }
      allReasons += reasons
    }
    return allReasons
  }

  /// Makes all nodes check that the cluster runs a content.
  private mutating func verify(_ content: Content) -> Load {
    let answers = awaitVerification(of: content)
    if isInterrupted(loading: content) { return Load() }
    var result = Load()
    var hasLastingFailure = false
    for (node, answer) in answers {
      if let refusal = answer.refusal {
        result.reasons.append(node.reporting(LoadProblem(refusal)))
        hasLastingFailure = true
      }
      guard let report = answer.reply else { continue }
      result.reasons += report.failures.map(node.reporting)
      result.warnings += report.warnings.map(node.reporting)
      if report.needsReload {
        result.needsReload = true
      } else if !report.failures.isEmpty {
        hasLastingFailure = true
      }
      if report.hasLackedQuorum {
        losses.noteLackOfQuorum(on: node.node)
      }
    }
    if hasLastingFailure { result.needsReload = false }
    return result
  }

  /// Returns the nodes' answers, and meanwhile tells the observer what they are waiting for.
  private mutating func awaitVerification(of content: Content)
    -> [NodeConnection].Answers<VerifyLoad.Reply>
  {
    let expectedVersion = content == .new ? version : rollbackVersion
    observer.report(.verifying(version: expectedVersion))
    let start = clock.uptime()
    var hasReportedWait = false
    var watch = VerificationWatch(
      of: content == .new ? edit.candidate : edit.live, version: expectedVersion,
      before: edit.state, on: cluster, from: start, telling: observer)
    // The closure is called while a node's answer is awaited; returning true ends the wait.
    let request = VerifyLoad(acceptsDeadLinks: !reasonsToKeep.isEmpty)
    return group.ask(request, within: loadLimit) { node in
      watch?.update(at: clock.uptime(), awaiting: node)
      if !hasReportedWait, clock.uptime() - start > .seconds(3) {
        hasReportedWait = true
        observer.report(.waitingFor(node.label))
      }
      return isInterrupted(loading: content)
    }
  }

  /// Asks the nodes that are no members to reload, since this node's reload does not reach them.
  ///
  /// They can only rejoin with the rollback content, and a watchdog may reset them if that is late.
  private func reloadNodesThatAreCutOff() {
    guard let members = try? cluster?.state(within: .seconds(2)).joinedIDs else { return }
    _ = group.filter { !members.contains($0.node) }.ask(reloadRequest, within: Self.stepLimit)
  }
}

// MARK: Rolling back

extension ChangeOfAllNodes {
  /// Restores the old content on all nodes at the same time; on a lost node, that node's guard
  /// restores it.
  ///
  /// If no node was asked to load the new content, the exact old content is restored. If this
  /// fails, or a node may have loaded the new content, the old content gets a higher
  /// `config_version` than the new one. A rollback that would do harm is left to the guards.
  mutating func rollBack(for reasons: [String]) -> EditOutcome {
    defer { sharedFile.unlock() }
    reasonsToKeep = []
    if let held = holdRollback(for: reasons) { return held }
    observer.report(.rollingBack(reasons, isInterruption: wasInterrupted))
    let outcome = restoreOldContent(for: reasons)
    return outcome.adding(losses.warnings(at: outcome.state, in: edit.live))
  }

  private mutating func restoreOldContent(for reasons: [String]) -> EditOutcome {
    warnings = []
    if !mayBeLoaded, tryRestoringExactContent() {
      close()
      return outcome(.rolledBack(reasons: reasons), edit.live.configVersion)
    }

    let answers = group.ask(WriteRollback(), within: Self.stepLimit)
    let writeRefusals = refusals(in: answers)
    let disconnected = group.filter(\.isBroken).map(\.node)
    let restored = answers.filter(\.answer.isDone).map(\.node)
    nodesWithRollbackFile = restored.map(\.node.rawValue)
    let haveAllRefused = restored.isEmpty && disconnected.isEmpty
    if haveAllRefused {
      let files = files
      // If someone else has replaced the files on all nodes, a reload would load that content.
      if files.areAllReplaced { return unfinishedRollback(for: reasons, state: files.lines) }
    }

    let unverified = loadRollback(writtenBy: restored).filter { !disconnected.contains($0.node) }
    // If no node answers any more, none was seen to run the old content, and the guards may have
    // kept the new content.
    guard unverified.isEmpty, !restored.isEmpty else {
      return unfinishedRollback(for: reasons, unverified: unverified, state: files.lines)
    }
    return finishRollback(for: reasons, despite: writeRefusals)
  }

  /// Loads the rollback content, twice if necessary; returns the reasons why nodes may not run it.
  private mutating func loadRollback(writtenBy nodes: [NodeConnection]) -> [ReportedProblem] {
    let reasons = loadRollbackOnce()
    guard !reasons.isEmpty, nodes.count > 1 else { return reasons }
    // The first node's reload reaches only members. So every other node is asked to reload too: a
    // node that was cut off joins again once it has loaded its own file.
    for node in nodes.dropFirst() { _ = [node].ask(reloadRequest, within: Self.stepLimit) }
    warnings = []
    return loadRollbackOnce()
  }

  private mutating func loadRollbackOnce() -> [ReportedProblem] {
    let reasons = load(.rollback)
    let guarded = nodesRolledBackByGuards()
    return reasons.filter { !guarded.contains($0.node) }
  }

  /// Ends a verified rollback; `writeRefusals` are those of the nodes that did not write its content.
  private mutating func finishRollback(
    for reasons: [String], despite writeRefusals: [ReportedProblem]
  ) -> EditOutcome {
    // Warnings about the links that have caused the rollback would only repeat its reasons.
    let failedLinks = Set(failures.compactMap(\.problem.path?.fault.link))
    warnings.removeAll { warning in
      guard let link = warning.problem.path?.fault.link else { return false }
      return failedLinks.contains(link)
    }
    let guarded = nodesRolledBackByGuards()
    // These nodes have not written the rollback, and their guards have not done it for them.
    let lost = writeRefusals.filter { !guarded.contains($0.node) }
    warnings += lost
    var outcome = closeRollback(for: reasons)
    outcome.lostNodes = lost.map(\.label)
    let isQuorate = outcome.state?.quorum?.isQuorate == true
    if losses.hasLostQuorum, isQuorate { outcome.quorumChange = .restored }
    return outcome.adding(warningsOfLatecomers(in: outcome.state))
  }

  /// Returns a warning for each node that has joined during the change, and lacks the rollback file.
  private func warningsOfLatecomers(in state: ClusterState?) -> [String] {
    // pmxcfs brings them the shared file.
    guard !store.backend.distributes, let state, let entry = try? store.journal.entry(id) else {
      return []
    }
    return state.joined.filter { entry.isLatecomer($0.id, running: $0.configVersion) }.map {
      "\(edit.live.label(of: $0.id)) has joined during the change, and would exit at its next "
        + "start; \(Referral("to give it the members' file", to: .repair).text)"
    }
  }

  /// Returns the nodes whose agents are gone, and which are members that run the rollback content.
  ///
  /// In a split, an agent exits a second after its node has lost this one, and its guard rolls the
  /// change back. So after a loss of quorum, this waits a few seconds for these nodes to rejoin.
  private func nodesRolledBackByGuards() -> Set<NodeID> {
    let gone = Set(group.filter(\.isBroken).map(\.node))
    guard !gone.isEmpty, let cluster else { return [] }
    var running: Set<NodeID> = []
    _ = try? cluster.wait(within: losses.hasLostQuorum ? .seconds(5) : .zero) { state in
      let rolledBack = state.joined.filter { $0.configVersion == rollbackVersion }
      running = gone.intersection(rolledBack.map(\.id))
      return running == gone
    }
    return running
  }

  /// Gives the shared file the rollback content, which the nodes run, and closes the change.
  private mutating func closeRollback(for reasons: [String]) -> EditOutcome {
    guard let failure = sharedFile.failureOfRollback() else {
      close()
      return outcome(.rolledBack(reasons: reasons), rollbackVersion, of: edit.live)
    }
    // The change stays open, so the guards take over when the connections end.
    let future =
      if case .replaced = failure { "it is kept" } else { "the nodes write it as soon as they can" }
    let state =
      "the nodes run the previous configuration again, as config_version \(rollbackVersion), but "
      + "\(failure); \(future)"
    return unfinishedRollback(for: reasons, state: [state])
  }

  private func unfinishedRollback(
    for reasons: [String], unverified: [ReportedProblem] = [], state: [String]
  ) -> EditOutcome {
    let repeated = summary(in: edit.live).lines(for: unverified, repeating: self.failures)
    let failures = lines(for: unverified, in: edit.live)
    let account = FailureAccount(
      ofRollbackFor: reasons + repeated, failures: failures, state: state, nextStep: .verify)
    return outcome(.uncertain(reasons: reasons + failures + state), nil, of: edit.live)
      .explained(by: account)
  }

  /// Restores the exact old content; returns false unless all nodes have it and run it.
  private mutating func tryRestoringExactContent() -> Bool {
    let reasons = refusals(of: RestoreExactContent())
    guard reasons.isEmpty, let state = try? cluster?.state(within: .seconds(5)) else {
      return false
    }
    let oldVersion = edit.live.configVersion ?? 0
    let runningOld = state.joined.filter { $0.configVersion == oldVersion }.map(\.id)
    guard Set(group.map(\.node)).isSubset(of: runningOld) else { return false }
    return group.readFiles(within: Self.stepLimit).allSatisfy { _, answer in
      guard let file = answer.reply?.file else { return false }
      return file.elementsEqual(edit.snapshot.bytes)
    }
  }
}

// MARK: Holding the rollback

extension ChangeOfAllNodes {
  /// The time for the answers of other nodes while this one has no quorum, and may be reset soon.
  private static let patienceWithoutQuorum = Duration.seconds(1)

  /// Returns the harm that a rollback would do, and the nodes that have answered; nil to roll back.
  private func hold() -> (reasons: [String], nodes: [NodeConnection])? {
    guard let startOfLoad else { return nil }
    awaitMembersOnNewLinks(since: startOfLoad)
    let state = try? cluster?.state(within: .seconds(2))
    let harms: [(node: NodeConnection, harm: RollbackHarm)]
    let request = JudgeRollback(loadedBy: nodesLoadedWhileCutOff(in: state))
    if let state, state.quorum?.isQuorate ?? true {
      let members = group.filter { state.joinedIDs.contains($0.node) }
      harms = members.currentRollbackHarms(request, timedBy: clock)
    } else {
      // This node may be the one that has failed, while ssh still reaches a quorate partition.
      harms = group.rollbackHarms(request, within: Self.patienceWithoutQuorum, of: clock)
    }
    let reasons = RollbackHarm(merging: harms.map(\.harm)).holdReasons
    return reasons.isEmpty ? nil : (reasons, harms.map(\.node))
  }

  /// Returns the nodes that run the new content, if a split may have kept corosync from learning that.
  private func nodesLoadedWhileCutOff(in state: ClusterState?) -> Set<NodeID> {
    // Without quorum, a watchdog leaves no time for one more question.
    guard let state, state.quorum?.isQuorate ?? true else { return [] }
    let known = state.joinedIDs.union(
      state.members.filter { $0.configVersion == version }.map(\.id))
    return group.filter { !known.contains($0.node) }
      .nodesRunning(version, within: .seconds(1), of: clock)
  }

  /// Gives the links that the change adds their time to connect, while members are missing.
  ///
  /// If an old link has just failed, a new one may be about to bring its node back. The rollback
  /// would look harmless now, and then cut that node off again.
  private func awaitMembersOnNewLinks(since start: Duration) {
    let addsLink = !edit.candidate.links.allSatisfy(edit.live.links.contains)
    let timeLeft = start + edit.candidate.timeToConnect - clock.uptime()
    guard addsLink, timeLeft > .zero else { return }
    let nodes = Set(group.map(\.node))
    _ = try? cluster?.wait(within: timeLeft) { nodes.isSubset(of: $0.joinedIDs) }
  }

  /// Leaves a failed change to the guards if its rollback would do harm; otherwise returns nil.
  private mutating func holdRollback(for reasons: [String]) -> EditOutcome? {
    guard let (harm, nodes) = hold() else { return nil }
    // The guards write the shared file if this fails.
    _ = sharedFile.failure(ofWriting: .new)
    let request = AwaitConfirmation(seconds: RollbackHold.lead, holdReasons: harm)
    // A node refuses if the rollback has begun. One that is not reached is left to its guard.
    let answers = nodes.ask(request, within: Self.stepLimit)
    guard answers.allSatisfy({ $0.answer.isDone || $0.node.isBroken }) else { return nil }
    var outcome = outcome(.unconfirmed(seconds: RollbackHold.lead), version)
    let holding = Set(nodes.map(\.node))
    outcome.lostNodes = group.filter { !holding.contains($0.node) }.map(\.label)
    return outcome.withRollbackHeld(for: harm, after: reasons)
  }
}

extension NodeConnection {
  fileprivate func reporting(_ problem: LoadProblem) -> ReportedProblem {
    ReportedProblem(node: node, label: label, problem: problem)
  }
}
