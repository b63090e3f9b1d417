import CorosyncConf
import CorosyncRuntime
import CorosyncStore

extension SafeEditor {
  /// The result of making the cluster load a content.
  struct LoadResult {
    /// The reasons why the cluster does not run the content; empty if it does.
    var reasons: [String]

    /// The `config_version` of each of the copies that members keep in place of the shared file.
    var keptVersions: [UInt64] = []

    /// The differences from the file that are no reason for a rollback.
    var doubts: [String] = []

    var state: ClusterState?

    /// A later content of the shared file, which the cluster runs instead; nil if there is none.
    ///
    /// Someone else wrote it after this change, and it includes the change.
    var later: Configuration?
  }

  /// The reason why the members did not load the file.
  struct LoadFailure {
    let reason: String

    /// True if some members may have loaded it.
    let isSent: Bool
  }

  /// Makes the cluster load a content, waits until it runs it, and records the stages.
  ///
  /// A rollback can't be interrupted. `isJustWritten` is explained at
  /// ``load(_:isJustWritten:on:)``.
  func bringIntoEffect(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    isJustWritten: Bool = false, on cluster: any ClusterRuntime, _ held: HeldEntry,
    _ warnings: inout [String]
  ) -> LoadResult {
    let isWayBack = held.entry.change.undoes != nil
    let stage = held.entry.stage
    // This is recorded before the request, because the daemons may have the new content from then
    // on.
    if stage != .followed { advance(held, to: .reloaded, &warnings) }
    let failure = load(configuration, isJustWritten: isJustWritten, on: cluster)
    if let failure, !failure.isSent { advance(held, to: stage, &warnings) }
    var doubts: [String] = []
    let proof = proof(
      after: failure, of: configuration, over: former, before: before, on: cluster
    ) { state in
      // The stage is recorded at once: if this node's daemon dies, nobody can see any more that
      // another member has loaded the content.
      if held.entry.stage == .reloaded, state.isFollowed(configuration) {
        advance(held, to: .followed, &doubts)
      }
      // An interruption counts only after this node has loaded the content, because only then is it
      // known what a rollback has to undo.
      let isLoaded = state.loadedVersion == configuration.configVersion
      return isWayBack || !isLoaded ? nil : observer.interruption
    }
    warnings += doubts + proof.doubts
    return proof
  }

  /// Makes the cluster load a content and waits until it runs it, without recording the stages.
  func loadAndProve(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    on cluster: any ClusterRuntime
  ) -> LoadResult {
    proof(
      after: load(configuration, isJustWritten: false, on: cluster), of: configuration,
      over: former, before: before, on: cluster, whenSeen: { _ in nil })
  }

  /// Waits until the cluster runs a content that it was asked to load.
  ///
  /// `former` is the content that the daemons ran before. `whenSeen` is called with each new state
  /// of the cluster; it returns the reason to stop waiting, or nil.
  private func proof(
    after failure: LoadFailure?, of configuration: Configuration, over former: Configuration,
    before: ClusterState?, on cluster: any ClusterRuntime,
    whenSeen: (ClusterState) -> String?
  ) -> LoadResult {
    if let failure {
      return LoadResult(
        reasons: [failure.reason],
        state: failure.isSent ? try? cluster.state(within: .seconds(2)) : nil)
    }
    do throws(RuntimeError) {
      var proof = try proofOfSharedFile(
        of: configuration, over: former, before: before, on: cluster, whenSeen: whenSeen)
      let proved = proof.later ?? configuration
      guard proof.reasons.isEmpty, try !oldPings(proved, on: cluster).isEmpty else {
        return proof
      }
      // The cluster runs the content. If the second reload was not sent, only the ping timers are
      // wrong.
      let failure = reload(cluster, as: .reloadingForPings)
      if let failure, failure.isSent {
        return LoadResult(reasons: [failure.reason], state: try? cluster.state(within: .seconds(2)))
      }
      let later = proof.later
      proof = try proofOfSharedFile(
        of: proved, over: former, before: before, on: cluster, whenSeen: whenSeen)
      proof.later = proof.later ?? later
      proof.doubts += [failure?.reason].compactMap(\.self)
      proof.doubts += try oldPings(proved, on: cluster)
      return proof
    } catch {
      return LoadResult(reasons: [error.description], state: nil)
    }
  }

  /// Makes all members load the file; returns the failure, or nil if none is known.
  ///
  /// Proxmox VE reloads by itself once after each change, but reports no failure. `isJustWritten`
  /// is true if that reload can still come.
  private func load(
    _ configuration: Configuration, isJustWritten: Bool, on cluster: any ClusterRuntime
  ) -> LoadFailure? {
    guard store.backend.distributes else { return reload(cluster, as: .reloading) }
    let version = configuration.configVersion ?? 0
    if isJustWritten {
      let isLoaded = try? cluster.wait(within: min(options.proofLimit, .seconds(5))) { state in
        state.joined.allSatisfy { ($0.configVersion ?? 0) >= version }
      }
      if isLoaded == true { return nil }
    }
    // A copy that the file system has not replaced yet is not an error.
    let shared = (try? store.read()).map { self.configuration($0.bytes) } ?? configuration
    if let fault = try? nodeCopyFault(besides: shared), fault.isNewer || !isJustWritten {
      return LoadFailure(reason: fault.reason, isSent: true)
    }
    // All nodes have the content and may load it, even if the reload failed.
    return reload(cluster, as: .reloading).map { LoadFailure(reason: $0.reason, isSent: true) }
  }

  /// Returns messages about links whose ping timers differ from the file.
  func oldPings(
    _ configuration: Configuration, on cluster: any ClusterRuntime
  ) throws(RuntimeError) -> [String] {
    try RunningPings.failures(of: configuration, on: cluster, within: options.proofLimit).map {
      $0.message(in: configuration, version: configuration.configVersion ?? 0)
    }
  }

  /// Makes all members read their files; returns the failure, or nil if none is known.
  func reload(_ cluster: any ClusterRuntime, as event: EditEvent) -> LoadFailure? {
    observer.report(event)
    do throws(RuntimeError) {
      guard try cluster.reload(within: options.proofLimit) == .refused else { return nil }
      return LoadFailure(
        reason: "the daemon of this node refused the reload; its log says why", isSent: true)
    } catch {
      // If only the answer is missing, the state of the cluster will show the result.
      if error.outcomeIsUnknown { return nil }
      return LoadFailure(reason: error.description, isSent: false)
    }
  }

  /// Waits until the cluster runs a content that it was asked to load.
  func proof(
    of configuration: Configuration, over former: Configuration, before: ClusterState?,
    on cluster: any ClusterRuntime, whenSeen: (ClusterState) -> String?
  ) throws(RuntimeError) -> LoadResult {
    let version = configuration.configVersion ?? 0
    observer.report(.proving(version: version))
    let expected = options.results.value(for: [former, configuration].map(\.document.bytes)) {
      ExpectedMap(reloading: configuration, over: former)
    }
    var failures: [Verification.Failure] = []
    var last: ClusterState?
    var end: String?
    /// The time since which all remaining failures are dead links that the change accepts.
    var restingSince: Duration?
    _ = try cluster.wait(within: options.proofLimit) { (state) throws(RuntimeError) in
      last = state
      end = whenSeen(state)
      if end != nil { return true }
      failures = Verification.failures(
        of: configuration, version: version, in: state, before: before
      ).filter { !isForced($0) }
      // The whole map is read last, because this takes many calls.
      if failures.allSatisfy(isDispensable) {
        failures += try mapFailures(expected, on: cluster)
      }
      guard failures.allSatisfy(isDispensable) else {
        restingSince = nil
        return false
      }
      let start = restingSince ?? clock.uptime()
      restingSince = start
      return failures.isEmpty || clock.uptime() - start > configuration.timeToConnect
    }
    let deadLinks = end == nil ? failures.filter(isDispensable) : []
    failures.removeAll(where: isDispensable)
    let outdated = last.map {
      Verification(version: version, failures: failures).outdated(besides: $0.localNode)
    }
    let copies = otherCopyFaults(besides: configuration, of: Set(outdated ?? [])).faults
    return LoadResult(
      reasons: (end.map { [$0] }
        ?? failures.map { $0.message(in: configuration, version: version) })
        + copies.map(\.reason),
      keptVersions: copies.map(\.version),
      doubts: deadLinks.map { $0.message(in: configuration, version: version) }
        + (last?.quorum?.isQuorate == false ? ["the cluster is not quorate"] : []), state: last)
  }

  /// The name in ``EditOptions/forced`` that accepts links which don't connect.
  ///
  /// Users don't give this name. The program adds it, and passes it to the other nodes with the
  /// names that the user gave to `--force`.
  static let deadLinks = "dead-links"

  private func isDispensable(_ failure: Verification.Failure) -> Bool {
    failure.isDeadLink && options.forced.contains(Self.deadLinks)
  }

  /// True if the user has overridden a failure.
  private func isForced(_ failure: Verification.Failure) -> Bool {
    failure == .notQuorate && options.forced.contains("quorum-lost")
  }

  /// Returns the differences between the daemon's map and the expected keys.
  ///
  /// `isStrict` includes keys that wait for a restart or that are not in the file; these are not
  /// the fault of a change.
  func mapFailures(
    _ expected: ExpectedMap, on cluster: any ClusterRuntime, isStrict: Bool = false
  ) throws(RuntimeError) -> [Verification.Failure] {
    let map = try cluster.configuration(within: options.proofLimit)
    let message = try cluster.reloadErrorMessage(within: options.proofLimit)
    return expected.differences(in: map).map { .keyDiffers($0) }
      + (isStrict
        ? expected.waiting(in: map).map { .keyWaits($0) }
          + expected.surplus(in: map).map { .keyNotInFile($0) } : [])
      + (message.map { [.notApplied($0)] } ?? [])
  }

  /// Records a stage of the change; a failure is only a warning, because the file shows the result
  /// too.
  func advance(_ held: HeldEntry, to stage: Stage, note: String? = nil, _ warnings: inout [String])
  {
    do {
      try held.advance(to: stage, note: note)
    } catch {
      warnings.append("the journal could not be written: \(error)")
    }
  }
}

extension Verification.Failure {
  /// True if a link is not connected or the quorum device does not vote, which no content can
  /// correct.
  var isDeadLink: Bool {
    switch self {
    case .linkDown, .deviceSilent: true
    default: false
    }
  }
}

extension Configuration {
  /// The longest time that a working link takes to connect.
  ///
  /// knet first waits for several answers to its pings, which takes about one token timeout.
  var timeToConnect: Duration { .milliseconds(max(5000, Int(timers.token.rawValue))) }
}
