import CorosyncConf
package import CorosyncStore
import SystemPackage

/// A comparison of all members with the file; encodes as the JSON of `corosync-edit verify`.
///
/// It has all that the command prints, including the ``RunningProof`` of this node.
public struct VerifyReport: Sendable, Encodable {
  /// A reason why the cluster does not run the file.
  public struct Problem: Sendable, CustomStringConvertible {
    /// The kinds of problems; later versions may add more.
    public enum Kind: Sendable {
      /// No working interface of this machine has the address of one of its links.
      case address
      /// A node of the file is not a member.
      case nodeAway
      /// A version, a value, a link or the quorum is not as the file says, or is not known.
      case runningState
      /// A node has another file or key file.
      case otherFile
      /// A job has begun and has not ended, or a change in several steps has stopped partway.
      case unfinishedJob
    }

    /// The kind of the problem.
    public let kind: Kind

    /// The other node that has or reports the problem; nil if no single one is known.
    public var node: String?

    /// The problem as one clause.
    public let description: String

    /// The reasons why the node is offline; nil for other problems, and if its machine was not asked.
    package var joinCheck: JoinFailureReasons?

    /// True if the pmxcfs of a member is not in the cluster.
    var isOfPmxcfs = false

    /// True if a link between two other members is down.
    var isOfOthersLink = false
  }

  /// All problems; empty if the cluster runs the file.
  public internal(set) var problems: [Problem]

  /// The members whose files could not be compared.
  public let notAsked: [UnreachableNode]

  package let path: String
  package let file: [UInt8]

  /// The comparison on this node.
  package let running: RunningProof
  package let others: [OtherNode]

  /// The counters of the links from this node.
  package let linkCounters: [LinkCounters]

  /// The members between which the links could not be checked.
  package internal(set) var linksNotChecked: [String] = []

  /// True if there are no ``problems``.
  public var isVerified: Bool { problems.isEmpty }

  /// The members that were asked, and whose corosync or corosync-qdevice needs a restart.
  public var restartNeeded: [String] {
    let labels = others.filter { $0.sight?.needsRestart == true }.map(\.label)
    guard running.needsRestart else { return labels }
    let own = running.configuration.node(running.state.localNode)?.label
    return [own ?? "nodeid \(running.state.localNode)"] + labels
  }

  /// True if the cluster has no quorum or a node is offline.
  package var isCritical: Bool { running.state.quorum?.isQuorate == false || !running.away.isEmpty }

  /// True if the ``Doctor`` may find the cause of a problem.
  package var isForDoctor: Bool {
    !running.away.isEmpty || problems.contains { $0.kind == .otherFile || $0.isOfPmxcfs }
      || problems.contains(where: \.isOfOthersLink)
      || problems.contains { $0.kind == .unfinishedJob && $0.node != nil }
      || running.verification.failures.contains { failure in
        switch failure {
        case .linkDown, .notQuorate, .deviceSilent, .memberLost, .memberVersion: true
        default: false
        }
      }
  }

  /// True if some problems may only be the result of an edit that was never loaded.
  package var mayHaveUnloadedEdits: Bool {
    let hasOtherVersion = running.state.joined.contains {
      $0.configVersion ?? 0 != running.verification.version
    }
    return hasOtherVersion || hasOtherValues || running.copyFault != nil
      || problems.contains { $0.kind == .otherFile }
  }

  /// True if a daemon has values that its file does not have, as after `corosync-cmapctl -s`.
  package var hasOtherValues: Bool {
    running.verification.failures.contains { failure in
      switch failure {
      case .keyDiffers, .keyNotInFile: true
      default: false
      }
    }
  }

  /// Encodes the report; the problems are in the field `failures`.
  public func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "verified": isVerified, "file": path, "configVersion": running.verification.version,
      "failures": problems.map(\.description), "notAsked": notAsked.map(\.label),
      "restartNeeded": restartNeeded,
      "linksNotChecked": linksNotChecked,
      "members": running.state.members.map { MemberJSON($0, in: running.configuration) },
    ]
    try json.encode(to: encoder)
  }
}

extension SafeEditor {
  /// Checks that the cluster runs the file, and that all members have the same file.
  ///
  /// No job may be unfinished, and no change in several steps may have stopped partway. On Proxmox
  /// VE, the pmxcfs of each member must be in the cluster, too.
  ///
  /// The other nodes are asked only if ``EditOptions/reach`` is set. Throws ``NoClusterError`` if no
  /// running corosync uses the file, and ``SafeEditError`` if the file or the daemon can't be read.
  public func verify() throws -> VerifyReport {
    var report = try verifyCorosync()
    report.problems += pmxcfsProblems(in: report.running, others: report.others)
    let links = linksBetweenOthers(in: report)
    report.problems += links.problems
    report.linksNotChecked = links.unchecked
    // A series that is a step of a job is covered by that job.
    if !report.problems.contains(where: { $0.kind == .unfinishedJob }),
      let series = try stoppedSeries(
        others: report.others, areAllAsked: report.notAsked.isEmpty, at: clock.now())
    {
      report.problems.insert(series, at: 0)
    }
    return report
  }

  private func verifyCorosync() throws -> VerifyReport {
    typealias Problem = VerifyReport.Problem
    guard let running = try runningProof() else { throw NoClusterError(joinCheck: try joinCheck()) }
    let copies = copyFaults(in: running)
    let (others, missing) = try otherNodes()
    let file = try rethrowing(store.read()).bytes
    let own = running.messages
    var problems = own.isEmpty ? [] : addressProblems(in: running.configuration, running.state)
    if let job = try unfinishedJob() {
      problems.append(Problem(kind: .unfinishedJob, description: job.description))
    }
    problems += absences(in: running)
    problems += own.dropFirst(running.away.count).map {
      Problem(kind: .runningState, description: $0)
    }
    problems += copies.messages.map { Problem(kind: .otherFile, description: $0) }
    for other in others {
      func add(_ kind: Problem.Kind, _ text: String) {
        problems.append(
          Problem(kind: kind, node: other.label, description: escaped(other.label) + text))
      }
      if other.file != file { add(.otherFile, " has a different corosync.conf from this node") }
      // The problems that only the other node sees.
      for text in other.sight?.messages ?? ["it does not respond"] where !own.contains(text) {
        add(.runningState, ": \(text)")
      }
    }
    return VerifyReport(
      problems: problems, notAsked: copies.missing + missing, path: store.file.path.string,
      file: file, running: running, others: others,
      linkCounters: cluster?.linkCounters(of: running.configuration) ?? [])
  }

  /// Waits until all members run the rollback file of a change, which the guards load.
  ///
  /// Returns nil if that takes more than 15 seconds. Also returns nil for the last step of a series,
  /// because another program rolls the earlier steps back afterwards.
  package func awaitRollback(of entry: JournalEntry) -> RunningProof? {
    guard entry.change.seriesStep == nil else { return nil }
    let version = entry.change.wayBackVersion.flatMap { UInt64($0) }
    // A failed read is repeated, like a failed check.
    return clock.poll(every: .milliseconds(500), within: .seconds(15)) { () -> RunningProof? in
      // The local check comes first, because it needs no ssh.
      guard let local = try? runningProof(), local.verification.version == version,
        local.messages.isEmpty, let report = try? verifyCorosync(), report.isVerified
      else { return nil }
      return report.running
    }
  }

  /// Returns the problems of this machine's interfaces with the addresses of its node.
  private func addressProblems(in file: Configuration, _ state: ClusterState) -> [VerifyReport
    .Problem]
  {
    let machine = localMachine.report()
    let own = file.locations(in: state, nil).filter { $0.node == state.localNode }
    return own.compactMap { location in
      location.addresses.first.flatMap { AddressCheck.fault(of: $0, on: location.link, machine) }
    }.map { VerifyReport.Problem(kind: .address, description: $0.message) }
  }

  /// Returns a problem for each node that is offline, with the reasons if its machine can be asked.
  private func absences(in running: RunningProof) -> [VerifyReport.Problem] {
    let nodes = running.configuration.nodes(awayFrom: running.state)
    let reach = nodes.isEmpty ? nil : options.reach
    // The nodes are reported as offline even if no reason can be found.
    let diagnosis = reach.flatMap {
      try? Diagnosis(atAGlanceBy: $0, state: store.journal.directory.path)
    }
    return nodes.map(\.label).map { label in
      let check = diagnosis.flatMap { JoinFailureReasons(of: label, in: $0) }
      let reason =
        if let check {
          ": " + check.problems.joined(separator: "; ")
        } else if let failure = diagnosis?.survey.unreachable.first(where: { $0.label == label }) {
          ", and \(failure.problem)"
        } else {
          ""
        }
      return VerifyReport.Problem(
        kind: .nodeAway, node: label, description: "\(label) is offline\(reason)", joinCheck: check)
    }
  }
}
