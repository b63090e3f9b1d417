import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// A change that every node has recorded, and was told to write.
///
/// In the end all nodes run the new file, or all run the old one. On Proxmox VE this program has
/// the lock of the shared file until it has given that the same content.
struct ChangeOfAllNodes: WrittenChange, ReadsLocalNode {
  /// The time limit for requests that don't wait for the cluster.
  static let stepLimit = Duration.seconds(20)

  let id: EntryID
  private(set) var writeFailures: [String] = []

  let localNode: LocalNode
  private let reach: NodeReach?
  private let observer: any EditObserver
  private let perChange: PerChangeOptions
  private let group: [NodeConnection]
  private let edit: PreparedEdit

  /// The `config_version` of the new content; that of the rollback content is one higher.
  private let version: UInt64
  private var warnings: [ReportedProblem] = []

  /// The reports that have made the new content fail.
  private var failures: [ReportedProblem] = []

  /// True once a node was seen to have lost its quorum.
  private var hasLostQuorum = false

  /// The reason why the user has stopped the verification of the new content; nil if it has ended.
  private var interruption: String?

  /// True once a node was asked to load the new content.
  private var mayBeLoaded = false

  private var loadLimit: Duration { localNode.timeLimit + .seconds(10) }
  private var sharedFile: SharedFileWrite { SharedFileWrite(store: store, id: id) }

  /// Tells all nodes to write the new content of a change that they have recorded.
  init(
    writing id: EntryID, _ edit: PreparedEdit, version: UInt64, on group: [NodeConnection],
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
    writeFailures = refusals(of: .place)
  }

  mutating func loadAndVerify() -> [String] {
    if let reason = observer.interruption { return [reason] }
    mayBeLoaded = true
    failures = loadAndVerify(version, isStoppable: true)
    if let interruption { return [interruption] }
    guard failures.isEmpty else { return lines(for: failures, in: edit.candidate) }
    guard let failure = sharedFile.failure(ofWriting: .new) else { return [] }
    let losses = lossesSinceVerification()
    return losses.isEmpty ? [failure.description] : losses
  }

  mutating func keep() -> EditOutcome {
    sharedFile.unlock()
    let losses = lossesSinceVerification()
    guard losses.isEmpty else { return rollBack(for: losses) }
    if let seconds = perChange.confirmWithin {
      let reasons = refusals(of: .awaitWord(seconds: seconds))
      guard reasons.isEmpty else { return rollBack(for: reasons) }
      var outcome = outcome(.unconfirmed(seconds: seconds), version)
      outcome.isConfirmableOnAllNodes =
        edit.candidate.nodeIDs.isSubset(of: group.map(\.node))
        && Set(group.map(\.shell.program)).count == 1
      return outcome
    }
    let reasons = refusals(of: .stand)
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
  /// corosync needs seconds to notice a dead network, and the verification is faster. But calls to
  /// pmxcfs block until then.
  private mutating func lossesSinceVerification() -> [String] {
    guard store.backend.distributes, let cluster else { return [] }
    let state: ClusterState
    do {
      state = try cluster.state(within: .seconds(5))
    } catch {
      return ["the members can't be checked: \(error)"]
    }
    noteQuorum(state.quorum?.isQuorate)
    let lost = edit.candidate.nodes(in: Set(group.map(\.node)).subtracting(state.joinedIDs))
    let names = list(lost.map { escaped($0.label) })
    switch lost.count {
    case 0: return []
    case 1: return ["\(names) is no longer a member"]
    default: return ["\(names) are no longer members"]
    }
  }

  private mutating func noteQuorum(_ isQuorate: Bool?) {
    if isQuorate == false, edit.state?.quorum?.isQuorate == true { hasLostQuorum = true }
  }

  /// Closes the change on all nodes; the guard of a node that does not answer closes it there.
  private mutating func close() { _ = refusals(in: group.ask(.close, within: Self.stepLimit)) }

  /// Sends a request to all nodes; returns the reasons of those that did not carry it out.
  private mutating func refusals(of task: NodeTask) -> [String] {
    lines(for: refusals(in: group.ask(task, within: Self.stepLimit)), in: edit.candidate)
  }

  /// Returns the reasons of nodes that did not carry out a request; empty if all did.
  private mutating func refusals(
    in answers: [(node: NodeConnection, answer: NodeAnswer)]
  ) -> [ReportedProblem] {
    var reasons: [ReportedProblem] = []
    for (node, answer) in answers {
      switch answer {
      case .done(let new): warnings += new.map { node.reporting(LoadProblem($0)) }
      case .busy: reasons.append(node.reporting(LoadProblem(NodeAnswer.busyMessage)))
      default:
        reasons.append(node.reporting(LoadProblem(answer.refusal ?? NodeAnswer.makesNoSense)))
      }
    }
    return reasons
  }

  /// Returns one line for each cause of problems with a content.
  private func lines(for reports: [ReportedProblem], in content: Configuration) -> [String] {
    if reports.isEmpty { return [] }
    let steps = perChange.role.series?.plan.contents.map(configuration) ?? []
    return ProblemSummary(
      nodes: group.map(\.node), configuration: content, linkNames: LinkNames(in: steps)
    ).lines(for: reports)
  }

  /// Makes all nodes load their files and check that the cluster runs them.
  ///
  /// The nodes load them twice if links still use the ping timers of the previous token timeout.
  /// After an ``interruption`` the result is empty.
  private mutating func loadAndVerify(_ version: UInt64, isStoppable: Bool) -> [ReportedProblem] {
    var load = loadOnce(version, as: .reloading, isStoppable: isStoppable)
    if load.reasons.isEmpty, load.needsReload {
      load = loadOnce(version, as: .reloadingForPings, isStoppable: isStoppable)
    }
    warnings += load.warnings
    return load.reasons
  }

  private struct Load {
    var reasons: [ReportedProblem] = []
    var warnings: [ReportedProblem] = []
    var needsReload = false
  }

  private mutating func loadOnce(_ version: UInt64, as event: EditEvent, isStoppable: Bool) -> Load
  {
    let observer = observer
    let clock = clock
    var stop: String? { isStoppable ? observer.interruption : nil }
    var result = Load()
    interruption = stop
    if interruption != nil { return result }
    observer.report(event)
    // This node tells all others to load their files. In a rollback, the next node is asked if this
    // one fails.
    for connection in group.prefix(isStoppable ? 1 : group.count) {
      let reasons = refusals(in: [connection].ask(.reload, within: loadLimit))
      // The reasons of all nodes are kept, so that a lost node does not hide the failure of a node
      // that answers.
      result.reasons = reasons.isEmpty ? [] : result.reasons + reasons
      if reasons.isEmpty { break }
    }
    guard result.reasons.isEmpty else { return result }
    if !isStoppable { reloadNodesThatAreCutOff() }
    observer.report(.proving(version: version))
    let start = clock.uptime()
    var isTold = false
    var watch = VerificationWatch(
      of: isStoppable ? edit.candidate : edit.live, version: version, before: edit.state,
      on: cluster, from: start, telling: observer)
    let answers = group.ask(.prove, within: loadLimit) { node in
      watch?.update(at: clock.uptime(), awaiting: node)
      if !isTold, clock.uptime() - start > .seconds(3) {
        isTold = true
        observer.report(.waitingFor(node.label))
      }
      interruption = interruption ?? stop
      return interruption != nil
    }
    interruption = interruption ?? stop
    if interruption != nil { return result }
    for (node, answer) in answers {
      guard case .proof(let load) = answer else {
        result.reasons += refusals(in: [(node, answer)])
        continue
      }
      result.reasons += load.failures.map(node.reporting)
      result.warnings += load.warnings.map(node.reporting)
      result.needsReload = result.needsReload || load.needsReload
      noteQuorum(load.isQuorate)
    }
    return result
  }

  /// Makes the nodes load their files that this node's reload does not reach.
  ///
  /// They join again only then, and a watchdog may be running on them.
  private func reloadNodesThatAreCutOff() {
    guard let members = try? cluster?.state(within: .seconds(2)).joinedIDs else { return }
    _ = group.filter { !members.contains($0.node) }.ask(.reload, within: Self.stepLimit)
  }

  /// Restores the old content on all nodes at the same time; on a lost node, that node's guard
  /// restores it.
  ///
  /// If no node was asked to load the new content, the exact old content is restored. If this
  /// fails, or a node may have loaded the new content, the old content gets a higher
  /// `config_version` than the new one.
  mutating func rollBack(for reasons: [String]) -> EditOutcome {
    observer.report(.rollingBack(reasons))
    defer { sharedFile.unlock() }
    warnings = []
    if !mayBeLoaded, restoresExactContent() {
      close()
      return outcome(.rolledBack(reasons: reasons), edit.live.configVersion)
    }
    let version = version + 1
    let answers = group.ask(.goBack(isPlaced: true), within: Self.stepLimit)
    let lost = refusals(in: answers)
    let broken = group.filter(\.isBroken).map(\.node)
    let ready = answers.filter(\.answer.isDone).map(\.node)
    if ready.isEmpty, broken.isEmpty, case let files = files, files.areAllReplaced {
      // A reload would load somebody else's file.
      return unfinishedRollback(for: reasons, state: files.lines)
    }
    var unverified = loadAndVerifyRollback(version)
    if !unverified.isEmpty, ready.count > 1 {
      // The first node's reload reaches only members. So every other node is asked to reload too: a
      // node that was cut off joins again once it has loaded its own file.
      for node in ready.dropFirst() { _ = [node].ask(.reload, within: Self.stepLimit) }
      warnings = []
      unverified = loadAndVerifyRollback(version)
    }
    let living = unverified.filter { !broken.contains($0.node) }
    // If no node answers any more, none was seen to run the old content, and the guards may have
    // kept the new content.
    guard living.isEmpty, !ready.isEmpty else {
      return unfinishedRollback(
        for: reasons, failures: lines(for: living, in: edit.live), state: files.lines)
    }
    let named = Set(failures.compactMap(\.problem.path?.fault.link))
    warnings.removeAll { $0.problem.path?.fault.link.map(named.contains) == true }
    let guarded = nodesRolledBackByGuards(to: version)
    let missing = lost.filter { !guarded.contains($0.node) }
    warnings += missing
    var outcome = endOfRollback(to: version, for: reasons)
    outcome.lostNodes = missing.map(\.label)
    if hasLostQuorum, outcome.state?.quorum?.isQuorate == true { outcome.quorumChange = .restored }
    return outcome
  }

  /// Loads the rollback content; returns the reasons why nodes may not run it.
  private mutating func loadAndVerifyRollback(_ version: UInt64) -> [ReportedProblem] {
    let reasons = loadAndVerify(version, isStoppable: false)
    let guarded = nodesRolledBackByGuards(to: version)
    return reasons.filter { !guarded.contains($0.node) }
  }

  /// Returns the nodes whose agents are gone, and which are members that run the rollback content.
  ///
  /// In a split, an agent hands over to its guard a second after its node has lost this one.
  private func nodesRolledBackByGuards(to version: UInt64) -> Set<NodeID> {
    let gone = Set(group.filter(\.isBroken).map(\.node))
    guard !gone.isEmpty, let cluster else { return [] }
    var running: Set<NodeID> = []
    _ = try? cluster.wait(within: hasLostQuorum ? .seconds(5) : .zero) { state in
      running = gone.intersection(state.joined.filter { $0.configVersion == version }.map(\.id))
      return running == gone
    }
    return running
  }

  /// Gives the shared file the rollback content, which the nodes run, and closes the change.
  private mutating func endOfRollback(to version: UInt64, for reasons: [String]) -> EditOutcome {
    guard let failure = sharedFile.failureOfRollback() else {
      close()
      return outcome(.rolledBack(reasons: reasons), version, of: edit.live)
    }
    // The change stays open, so the guards take over when the connections end.
    let future =
      if case .replaced = failure { "it is kept" } else { "the nodes write it as soon as they can" }
    let state =
      "the nodes run the previous configuration again, as config_version \(version), but "
      + "\(failure); \(future)"
    return unfinishedRollback(for: reasons, state: [state])
  }

  private func unfinishedRollback(for reasons: [String], failures: [String] = [], state: [String])
    -> EditOutcome
  {
    let account = FailureAccount(
      ofRollbackFor: reasons, failures: failures, state: state, nextStep: .verify)
    return outcome(.uncertain(reasons: reasons + failures + state), nil, of: edit.live)
      .explained(by: account)
  }

  /// Restores the exact old content; returns false unless all nodes have it and run it.
  private mutating func restoresExactContent() -> Bool {
    let reasons = refusals(of: .goBack(isPlaced: false))
    guard reasons.isEmpty, let state = try? cluster?.state(within: .seconds(5)) else {
      return false
    }
    let runsOld = group.allSatisfy { node in
      state.joined.contains {
        $0.id == node.node && $0.configVersion == edit.live.configVersion ?? 0
      }
    }
    return runsOld
      && group.ask(.look(), within: Self.stepLimit).allSatisfy {
        $0.answer.view?.file.elementsEqual(edit.snapshot.bytes) == true
      }
  }

  /// The current file of each node, which an uncertain outcome reports.
  private var files: FilesAfterFailure {
    FilesAfterFailure(of: group, edit, as: id, localNode, reach: reach)
  }

  /// Returns advice on how to end a process on another node, as a clause.
  static func wayToEnd(_ process: Int32) -> String {
    "run \"kill -9 \(process)\" there, or reboot the node if its disk hangs"
  }

  /// `version` is the one that the nodes were seen to run, and `content` has the links that warnings
  /// name; the new one by default.
  private func outcome(
    _ result: EditOutcome.Result, _ version: UInt64?, of content: Configuration? = nil
  ) -> EditOutcome {
    EditOutcome(
      result, edit, entry: id, version: version, nodes: group.map(\.label),
      state: try? cluster?.state(within: .seconds(5)),
      warnings: lines(for: warnings, in: content ?? edit.candidate))
  }
}

extension NodeConnection {
  fileprivate func reporting(_ problem: LoadProblem) -> ReportedProblem {
    ReportedProblem(node: node, label: label, problem: problem)
  }
}
