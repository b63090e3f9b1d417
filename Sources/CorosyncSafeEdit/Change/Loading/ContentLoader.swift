import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Makes the cluster load a content that is in the file, and verifies that it runs it.
struct ContentLoader: ReadsLocalNode {
  let localNode: LocalNode
  let copies: ProxmoxFileCopies
  let observer: any EditObserver

  /// See ``NodeSetup/timeToSpread``.
  let timeToSpread: Duration
  var perChange: PerChangeOptions
  let cluster: any ClusterRuntime

  /// The change of all nodes whose rollback is verified; nil for any other content.
  var undoneChange: JournalEntry?

  /// The reason why the members did not load the file.
  struct LoadFailure {
    let reason: String

    /// True if some members may have loaded it.
    let isSent: Bool
  }

  /// Makes the cluster load a content, waits until it runs it, and records the stages.
  ///
  /// `former` is the content that the daemons ran so far, and `before` the state of the cluster
  /// before the change. `isJustWritten` is true if this program has just written the content, and
  /// false if it was found in the file, as in a recovery.
  func loadAndVerify(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    isJustWritten: Bool = false, recordingIn held: HeldEntry,
    _ warnings: inout [String]
  ) -> ContentLoadResult {
    let isRollback = held.entry.change.undoes != nil
    let stageBeforeLoad = held.entry.stage
    // This is recorded before the request, because the daemons may have the new content from then
    // on.
    if stageBeforeLoad != .followed { held.record(.reloaded, &warnings) }
    let failure = load(configuration, isJustWritten: isJustWritten)
    // If the request has reached no daemon, the earlier stage is true again.
    if let failure, !failure.isSent { held.record(stageBeforeLoad, &warnings) }
    let loadTime = clock.uptime()
    var warningsOfJournal: [String] = []
    let loader = isJustWritten ? self : acceptingBadLinks
    var interruption: String?
    var result = loader.verifyAndCorrect(
      after: failure, of: configuration, over: former, before: before
    ) { state in
      // The stage is recorded at once: if this node's daemon dies, nobody can see any more that
      // another member has loaded the content.
      if held.entry.stage == .reloaded, state.isFollowed(configuration) {
        held.record(.followed, &warningsOfJournal)
      }
      // The user can interrupt a change, but not a rollback.
      guard !isRollback, isKnownWhoLoads(configuration, in: state, since: loadTime) else {
        return nil
      }
      interruption = observer.interruption
      return interruption
    }
    result.wasInterrupted = interruption != nil && result.reasons.count == 1
    warnings += warningsOfJournal + result.warnings
    return result
  }

  /// True once it is known if the other members load the content that this node runs.
  ///
  /// An interruption waits for this, because it decides what a rollback has to undo. Members that
  /// share the file report its `config_version` a moment later than this node.
  private func isKnownWhoLoads(
    _ configuration: Configuration, in state: ClusterState, since loadTime: Duration
  ) -> Bool {
    guard state.loadedVersion == configuration.configVersion else { return false }
    if store.backend.distributes || state.joined.count == 1 { return true }
    return state.isFollowed(configuration) || clock.uptime() - loadTime >= timeToSpread
  }

  /// Makes the cluster load a content and waits until it runs it, without recording the stages.
  func loadAndVerify(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    isJustWritten: Bool = false
  ) -> ContentLoadResult {
    acceptingBadLinks.verifyAndCorrect(
      after: load(configuration, isJustWritten: isJustWritten), of: configuration,
      over: former, before: before, whenSeen: { _ in nil })
  }

  /// Verifies a content after its reload, and reloads again for old ping timers or expected votes.
  ///
  /// `failure` is that of the first reload; with one, nothing is verified.
  /// `former` is the content that the daemons ran before. `whenSeen` is called with each new state
  /// of the cluster; it returns the reason to stop waiting, or nil.
  private func verifyAndCorrect(
    after failure: LoadFailure?, of configuration: Configuration, over former: Configuration,
    before: ClusterState?,
    whenSeen: (ClusterState) -> String?
  ) -> ContentLoadResult {
    if let failure {
      return ContentLoadResult(
        reasons: [failure.reason],
        state: failure.isSent ? try? cluster.state(within: .seconds(2)) : nil)
    }
    do throws(RuntimeError) {
      let first = try verifyShared(configuration, over: former, before: before, whenSeen: whenSeen)
      guard first.reasons.isEmpty || first.expectsRemovedVotes else { return first }
      // On Proxmox VE the cluster may run a later shared file, which includes this change.
      let verified = first.later ?? configuration
      let hasOldPings = try !oldPings(verified).isEmpty
      guard hasOldPings || first.expectsRemovedVotes else { return first }
      // The cluster runs the content. If the second reload was not sent, the verification shows
      // whether that matters.
      let secondFailure = reload(as: .reloadingAgain)
      if let secondFailure, secondFailure.isSent {
        return .init(
          reasons: [secondFailure.reason], state: try? cluster.state(within: .seconds(2)))
      }
      var result = try verifyShared(verified, over: former, before: before, whenSeen: whenSeen)
      result.later = result.later ?? first.later
      if let secondFailure { result.warnings.append(secondFailure.reason) }
      result.warnings += try oldPings(verified)
      return result
    } catch {
      return ContentLoadResult(reasons: [error.description])
    }
  }

  /// Makes all members load the file; returns the failure, or nil if none is known.
  ///
  /// Proxmox VE reloads by itself once after each change, but reports no failure. `isJustWritten`
  /// is true if that reload can still come.
  private func load(
    _ configuration: Configuration, isJustWritten: Bool
  ) -> LoadFailure? {
    guard store.backend.distributes else { return reload(as: .reloading) }
    let version = configuration.configVersion ?? 0
    if isJustWritten {
      let isLoaded = try? cluster.wait(within: min(localNode.timeLimit, .seconds(5))) { state in
        state.versionsOfMembers.allSatisfy { $0 >= version }
      }
      if isLoaded == true { return nil }
    }
    // Right after a write, pmxcfs may not have replaced this node's copy yet. Then only a copy with
    // a higher `config_version` is an error, because pmxcfs will never replace it.
    let shared = (try? liveConfiguration()) ?? configuration
    if let fault = try? copies.ownFault(besides: shared), fault.isNewer || !isJustWritten {
      return LoadFailure(reason: fault.reason, isSent: true)
    }
    // All nodes have the content and may load it, even if the reload failed.
    return reload(as: .reloading).map { LoadFailure(reason: $0.reason, isSent: true) }
  }

  /// Returns messages about links whose ping timers differ from the file.
  func oldPings(
    _ configuration: Configuration
  ) throws(RuntimeError) -> [String] {
    try PingTimerVerifier.failures(of: configuration, on: cluster, within: localNode.timeLimit).map
    {
      $0.message(in: configuration, version: configuration.configVersion ?? 0)
    }
  }

  /// Makes all members read their files; returns the failure, or nil if none is known.
  func reload(as event: EditEvent) -> LoadFailure? {
    observer.report(event)
    do throws(RuntimeError) {
      guard try cluster.reload(within: localNode.timeLimit) == .refused else { return nil }
      return LoadFailure(
        reason: "corosync on this node refused the reload; see its log for the reason", isSent: true
      )
    } catch {
      // If only the answer is missing, the state of the cluster will show the result.
      if error.outcomeIsUnknown { return nil }
      return LoadFailure(reason: error.description, isSent: false)
    }
  }

  /// Waits until the cluster runs a content that it was asked to load.
  func verify(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    whenSeen: (ClusterState) -> String?
  ) throws(RuntimeError) -> ContentLoadResult {
    observer.report(.verifying(version: configuration.version))
    let wait = try waitUntilRunning(configuration, over: former, before: before, whenSeen: whenSeen)
    return result(of: wait, for: configuration, before: before)
  }

  /// What was seen last while the cluster loaded a content.
  private struct Wait {
    var failures: [Verification.Failure] = []
    var lastState: ClusterState?

    /// The reason why the caller has ended the wait early; nil if it has not.
    var reasonToStop: String?

    /// See ``ContentLoadResult/expectsRemovedVotes``.
    var expectsRemovedVotes = false
  }

  /// Waits until no failure is left, the caller stops the wait, or the time is over.
  private func waitUntilRunning(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    whenSeen: (ClusterState) -> String?
  ) throws(RuntimeError) -> Wait {
    let version = configuration.version
    let expected = ExpectedCmap(reloading: configuration, over: former)
    var wait = Wait()
    /// The time since which all remaining failures are dead links that the change accepts.
    var onlyDeadLinksSince: Duration?
    var removal = MemberRemovalWatch(of: configuration, over: former, before: before)
    var announcer = WaitAnnouncer(to: observer)
    _ = try cluster.wait(within: localNode.timeLimit) { (state) throws(RuntimeError) in
      wait.lastState = state
      wait.reasonToStop = whenSeen(state)
      if wait.reasonToStop != nil { return true }
      wait.failures = Verification.failures(
        of: configuration, version: version, in: state, before: before
      ).filter { !isForced($0) && !isOfLatecomer($0) }
      announcer?.announce(
        AwaitedState(wait.failures, of: configuration, version: version)
          ?? AwaitedState(checksOf: configuration, before: before, on: nil))
      // The whole map is read last, because this takes many calls.
      if wait.failures.allSatisfy(isAcceptedDeadLink) {
        wait.failures += try expected.failures(on: cluster, within: localNode.timeLimit)
      }
      guard removal.isSettled(in: state, at: clock.uptime()) else { return false }
      // This loss of quorum does not end by itself.
      if wait.failures == [.notQuorate], removal.needsReload(in: state) { return true }
      guard wait.failures.allSatisfy(isAcceptedDeadLink) else {
        onlyDeadLinksSince = nil
        return false
      }
      let start = onlyDeadLinksSince ?? clock.uptime()
      onlyDeadLinksSince = start
      // Dead links are accepted only after they have had the time to connect.
      return wait.failures.isEmpty || clock.uptime() - start > configuration.timeToConnect
    }
    if let state = wait.lastState, wait.reasonToStop == nil {
      let isLoaded = wait.failures.allSatisfy { $0 == .notQuorate || isAcceptedDeadLink($0) }
      wait.expectsRemovedVotes = isLoaded && removal.needsReload(in: state)
    }
    return wait
  }

  /// Tries the new links, and sorts all that is wrong after a wait into problems and warnings.
  private func result(of wait: Wait, for configuration: Configuration, before: ClusterState?)
    -> ContentLoadResult
  {
    let failures = wait.failures.filter { !isAcceptedDeadLink($0) }
    let outdatedNodes = wait.lastState.map { state in
      Verification(version: configuration.version, failures: failures)
        .outdated(besides: state.localNode)
    }
    let copyFaults = copies.faultsOfOthers(besides: configuration, of: Set(outdatedNodes ?? []))
      .faults

    var problems: [LoadProblem]
    var warnings: [LoadProblem] = []
    if let reason = wait.reasonToStop {
      problems = [LoadProblem(reason)]
    } else {
      let trial = trial(of: configuration, before: before, now: wait.lastState)
      problems = failures.map { failure in
        LoadProblem(failure, in: configuration, explanation: trial?.explanation(of: failure) ?? "")
      }
      warnings = wait.failures.filter(isAcceptedDeadLink).map { LoadProblem($0, in: configuration) }
      let linkFaults = trial?.faults ?? []
      if perChange.forced.contains(.linkQuality) {
        warnings += linkFaults
      } else {
        problems += linkFaults.map { $0.advising(NewLinkTrial.override) }
      }
    }
    problems += copyFaults.map { LoadProblem($0.reason) }
    // A second reload follows, whose result takes the place of this one.
    if wait.expectsRemovedVotes {
      warnings.append(
        LoadProblem(
          "corosync still expects the votes of the removed node, as with expected_votes_tracking; "
            + "to see how many nodes can fail: \(here: "corosync-edit quorum show")"))
    }
    if wait.lastState?.quorum?.isQuorate == false {
      warnings.append(LoadProblem("the cluster is not quorate"))
    }
    return ContentLoadResult(
      reasons: problems.map(\.message), expectsRemovedVotes: wait.expectsRemovedVotes,
      keptVersions: copyFaults.map(\.version), warnings: warnings.map(\.message),
      state: wait.lastState, facts: (problems, warnings))
  }

  /// This loader for a rollback, which restores the file but can't repair a dead network.
  var acceptingDeadLinks: ContentLoader {
    var loader = self
    loader.perChange.checks.acceptsDeadLinks = true
    return loader
  }

  /// This loader for a reload or a recovery, in which a bad link is only a warning.
  private var acceptingBadLinks: ContentLoader {
    var loader = self
    loader.perChange.checks.waive([.linkQuality])
    return loader
  }

  /// Tries the new links of a content; nil if there are none, or if a change is being undone.
  private func trial(of configuration: Configuration, before: ClusterState?, now: ClusterState?)
    -> NewLinkTrial?
  {
    if perChange.checks.acceptsDeadLinks { return nil }
    return NewLinkTrial.run(
      of: configuration, on: cluster, localMachine.network, before: before, now: now,
      isOfProxmox: store.isOfProxmox)
  }

  /// True for a dead link if the change accepts those.
  private func isAcceptedDeadLink(_ failure: Verification.Failure) -> Bool {
    failure.isDeadLink && perChange.checks.acceptsDeadLinks
  }

  private func isOfLatecomer(_ failure: Verification.Failure) -> Bool {
    guard case .memberVersion(let node, let version) = failure else { return false }
    return undoneChange?.isLatecomer(node, running: version) ?? false
  }

  /// True if the user has overridden a failure.
  private func isForced(_ failure: Verification.Failure) -> Bool {
    failure == .notQuorate && perChange.acceptsLossOfQuorum
  }
}
