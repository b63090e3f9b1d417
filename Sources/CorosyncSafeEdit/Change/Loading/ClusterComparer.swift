import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Compares the running cluster with the file.
struct ClusterComparer: ReadsLocalNode {
  let localNode: LocalNode
  let copies: ProxmoxFileCopies
  let keys: KeyFileComparer

  /// Compares, after a shared file has had time to reach the nodes; nil without a daemon.
  func compare() throws(SafeEditError) -> ClusterComparison? {
    var comparison = try compareNow()
    for _ in 1...5 {
      let differences = comparison?.differences ?? []
      guard !differences.isEmpty, try isUnderWay() else { break }
      cluster?.rest(for: .seconds(1))
      comparison = try compareNow()
    }
    return comparison
  }

  /// True if a shared file was replaced so recently that nodes may still be loading it.
  private func isUnderWay() throws(SafeEditError) -> Bool {
    guard store.backend.distributes else { return false }
    let modified = try rethrowing(store.read()).status.modified.components.seconds
    return (0...5).contains(clock.now().secondsSince1970 - modified)
  }

  private func compareNow() throws(SafeEditError) -> ClusterComparison? {
    guard let cluster, let state = try clusterState() else { return nil }
    let configuration = try liveConfiguration()
    let version = configuration.configVersion ?? 0
    let expected = ExpectedCmap(reloading: configuration, over: configuration)
    let limit = localNode.timeLimit
    let map = try rethrowing(cluster.configuration(within: limit), as: SafeEditError.cluster)
    let waiting = try pendingRestarts(of: configuration, in: map).keys.all
      .compactMap { CmapKey($0) }
    var failures = Verification.failures(
      of: configuration, version: version, in: state, before: nil)
    let different = expected.differences(in: map)
    failures += different.map { .keyDiffers($0) }
    failures += waiting.map { .keyWaits($0) }
    failures += expected.surplus(in: map).map { .keyNotInFile($0) }
    failures += try rethrowing(cluster.notApplied(within: limit), as: SafeEditError.cluster)
    // The timers of a file that is not loaded say nothing new, and a reload may not be the cure.
    if different.isEmpty {
      failures += try rethrowing(
        PingTimerVerifier.failures(
          of: configuration, on: cluster, toleratingOneNode: true, within: limit),
        as: SafeEditError.cluster)
    }
    let fault = try copies.ownFault(besides: configuration)
    return ClusterComparison(
      configuration: configuration, state: state,
      verification: Verification(version: version, failures: failures),
      away: configuration.nodes(awayFrom: state).compactMap(\.id?.value),
      copyFault: fault?.message, copy: fault?.copy,
      unreadableLines: store.backend.distributes ? configuration.linesUnreadableForProxmox : [])
  }

  /// Returns the problems of the other members' copies of a shared file, and of their key files.
  func copyFaults(
    in comparison: ClusterComparison
  ) -> (messages: [String], missing: [UnreachableNode]) {
    guard store.backend.distributes, let reach = copies.reach else { return ([], []) }
    let state = comparison.state
    let members = comparison.configuration.nodes(in: state.joinedIDs.subtracting([state.localNode]))
    let unreachable = copies.reader.logIn(members, reach)
    // A second login on an unreachable node would only double the wait.
    let others = Set(
      members.filter { node in !unreachable.contains { $0.label == node.label } }
        .compactMap(\.id?.value))
    let (faults, missing) = copies.faultsOfOthers(besides: comparison.configuration, of: others)
    // Problems that this node has too were already reported for it.
    let messages = faults.filter { $0.copy == nil || $0.copy != comparison.copy }.map(\.message)
    let reached = comparison.configuration.nodes(in: others).filter { node in
      !missing.contains { $0.label == node.label }
    }
    let keys = self.keys.compare(
      of: reached, for: comparison.configuration, by: reach)
    let otherKeys = keys.differing.map { "\(escaped($0.label)): \(KeyFileComparer.otherKey)" }
    return (messages + otherKeys, unreachable + missing + keys.missing)
  }
}
