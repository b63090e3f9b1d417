public import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// A comparison of the running cluster with the file.
public struct RunningProof: Sendable {
  /// The configuration in the file.
  public let configuration: Configuration
  /// The state of the cluster as this node's daemon reports it.
  public let state: ClusterState
  /// The differences between the cluster and the file.
  public let verification: Verification

  /// The nodes of the file that are not members.
  public let away: [NodeID]

  /// The problem of this node's copy of a shared file, as one clause; nil if there is none.
  public let copyFault: String?

  /// The content of this copy if it differs from the file; nil otherwise.
  let copy: [UInt8]?

  /// The lines of a shared file that Proxmox VE can't read, one clause each.
  let unreadableLines: [String]

  /// The problems, one clause each.
  ///
  /// Empty if the cluster runs the configuration in the file and, on Proxmox VE, its tools can read
  /// the file.
  public var messages: [String] { differences + unreadableLines }

  /// The differences between the cluster and the file, one clause each.
  fileprivate var differences: [String] {
    away.map { "\(configuration.label(of: $0)) is away" }
      + failures.map { $0.message(in: configuration, version: verification.version) }
      + [copyFault].compactMap(\.self)
  }

  /// The differences, without those that only follow from the copy that the daemon has loaded.
  private var failures: [Verification.Failure] {
    let running = state.loadedVersion
    guard let copy, running != nil, Configuration(Document(copy)).configVersion == running else {
      return verification.failures
    }
    return verification.failures.filter { failure in
      switch failure {
      case .memberVersion(_, let found): found != running
      case .keyDiffers, .keyWaits, .keyNotInFile, .pingsDiffer: false
      default: true
      }
    }
  }
}

extension SafeEditor {
  /// Compares the running cluster with the file; returns nil if no running daemon uses the file.
  ///
  /// If a shared file was replaced in the last seconds, waits up to five seconds for the nodes to
  /// load it. Throws ``SafeEditError/store(_:)`` or ``SafeEditError/cluster(_:)``.
  public func runningProof() throws(SafeEditError) -> RunningProof? {
    var proof = try currentProof()
    for _ in 1...5 {
      guard proof?.differences.isEmpty == false, try isUnderWay() else { break }
      cluster?.rest(for: .seconds(1))
      proof = try currentProof()
    }
    return proof
  }

  /// True if a shared file was replaced so recently that nodes may still be loading it.
  private func isUnderWay() throws(SafeEditError) -> Bool {
    guard store.backend.distributes else { return false }
    let modified = try rethrowing(store.read()).status.modified.components.seconds
    return (0...5).contains(clock.now().secondsSince1970 - modified)
  }

  private func currentProof() throws(SafeEditError) -> RunningProof? {
    guard let cluster, let state = try clusterState() else { return nil }
    let snapshot = try rethrowing(store.read())
    let configuration = configuration(snapshot.bytes)
    let version = configuration.configVersion ?? 0
    let expected = ExpectedMap(reloading: configuration, over: configuration)
    let failures = try rethrowing(
      Verification.failures(of: configuration, version: version, in: state, before: nil)
        + mapFailures(expected, on: cluster, isStrict: true)
        + RunningPings.failures(of: configuration, on: cluster, within: options.proofLimit),
      as: SafeEditError.cluster)
    let fault = try nodeCopyFault(besides: configuration)
    return RunningProof(
      configuration: configuration, state: state,
      verification: Verification(version: version, failures: failures),
      away: configuration.nodes(awayFrom: state).compactMap(\.id?.value),
      copyFault: fault?.message, copy: fault?.copy,
      unreadableLines: store.backend.distributes ? configuration.linesUnreadableForProxmox : [])
  }

  /// Checks the copies that the other members have of a shared file, and their key files.
  ///
  /// - Returns: The problems, one clause each, and the nodes that could not be asked. Both are
  ///   empty if there are no copies or if ``EditOptions/reach`` is nil.
  public func copyFaults(
    in proof: RunningProof
  ) -> (messages: [String], missing: [UnreachableNode]) {
    guard store.backend.distributes, let reach = options.reach else { return ([], []) }
    let others = proof.state.joinedIDs.subtracting([proof.state.localNode])
    let (faults, missing) = otherCopyFaults(besides: proof.configuration, of: others)
    // Problems that this node has too were already reported for it.
    let messages = faults.filter { $0.copy == nil || $0.copy != proof.copy }.map(\.message)
    let reached = proof.configuration.nodes(in: others).filter { node in
      !missing.contains { $0.label == node.label }
    }
    let keys = compareKeys(of: reached, for: proof.configuration, by: reach)
    let otherKeys = keys.differing.map { "\(escaped($0.label)): \(Self.otherKey)" }
    return (messages + otherKeys, missing + keys.missing)
  }
}

/// The result of making a cluster load its files.
public struct ReloadOutcome: Sendable {
  /// The configuration in the file.
  public let configuration: Configuration

  /// The reasons why the cluster does not run the file; empty if it does.
  public let reasons: [String]

  /// The state of the cluster after the reload; nil if the daemon did not answer.
  public let state: ClusterState?
}

extension SafeEditor {
  /// Makes all members load their current files, and waits until the cluster runs them.
  ///
  /// This is for files that were written in another way, for example on one node after another.
  /// There is no rollback, because the previous content is not known.
  ///
  /// - Returns: The result; nil if no running daemon uses the file.
  /// - Throws: ``SafeEditError/refused(_:)`` if the daemons could not load the file or if a check
  ///   of the cluster fails and is not overridden. ``SafeEditError/differentFiles(_:)`` if nodes
  ///   would load other files, because those nodes could be cut off from the others.
  public func reload() throws(SafeEditError) -> ReloadOutcome? {
    guard let cluster, let before = try clusterState() else { return nil }
    if let (group, _) = try reachMembers(in: before) { _ = try viewsAfterOpenChanges(of: group) }
    let snapshot = try rethrowing(store.read())
    let configuration = configuration(snapshot.bytes)
    if let fault = try nodeCopyFault(besides: configuration) {
      throw .edit(.refused(fault.reason, instead: fault.advice))
    }
    if store.backend.distributes, let reach = options.reach {
      _ = try requireSameKeys(for: configuration, in: before, by: reach)
    }
    let running = try running(besides: configuration)
    // The daemon may run another `config_version` than the file has, because the reload corrects
    // that.
    let edit = check(
      configuration, over: running, snapshot, before, addedLine: nil, accepting: [.version],
      isWritten: false)
    guard edit.objections.isEmpty else { throw .refused(edit) }
    let proof = loadAndProve(configuration, over: running, before: before, on: cluster)
    return ReloadOutcome(
      configuration: configuration, reasons: proof.reasons + proof.doubts, state: proof.state)
  }

  /// Returns the configuration that this node's daemon has loaded; without a daemon, that of the
  /// file.
  func running(besides file: Configuration) throws(SafeEditError) -> Configuration {
    guard let cluster else { return file }
    let map = try rethrowing(
      cluster.configuration(within: options.proofLimit), as: SafeEditError.cluster)
    // If the daemon runs the file already, the file is returned, because the daemon's map has no
    // layout.
    if ExpectedMap(reloading: file, over: file).differences(in: map).isEmpty { return file }
    return Configuration(RunningDocument(map, release: options.release, besides: file).document)
  }
}
