import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The job that makes a node of Proxmox VE stand alone; it is the only ``JobContext/outsiders``.
///
/// On a member, the job also removes the node from the cluster. On the node itself, it has no members.
struct SeparateNodeJob: Job {
  static let name = "separate"

  let name: String

  /// The name of its node in the file, if the host name has changed since; otherwise nil.
  let formerName: String?

  /// The names of the other nodes in its file.
  let others: [String]

  /// The members' file before and after the removal; empty if the job runs on the node itself.
  let contents: [Data]

  /// The file with which the member keeps quorum while the node stops; nil if it does so anyway.
  let fileWithMoreVotes: Data?

  let keyPath: String
  let backupName: String
  let backupPath: String
  let former: ServiceStatesBeforeJob

  /// The facts before the job, for its notes, and for its end if they can't be read then.
  let facts: SeparationFacts

  /// The services that stop on the node, in this order.
  static let services = SystemService.proxmoxHA + [.device, .corosync]

  var isLastNode: Bool { others.isEmpty }

  /// The ID that the node must not keep; nil if it is unknown, or if no other node has it.
  var sharedClusterID: String? { isLastNode ? nil : facts.clusterID }

  var steps: [any JobStep] {
    var steps: [any JobStep] = [BackUpNode(job: self)]
    guard let before = contents.first, let after = contents.last else {
      return steps + [StopNodeServices(job: self)]
    }
    if let fileWithMoreVotes {
      steps.append(GiveMemberMoreVotes(job: self, contents: [before, fileWithMoreVotes]))
    }
    return steps + [
      StopNodeServices(job: self),
      RemoveNodeFromFile(job: self, contents: [fileWithMoreVotes ?? before, after]),
    ]
  }

  var finalSteps: [any JobStep] { [StandAlone(job: self), RestartHAServices(job: self)] }

  /// The final steps start services again, and stop by themselves what a reboot has started.
  var lastingSteps: [any JobStep] { [] }

  func repeatChecks(_ context: JobContext) throws(StepFailure) {
    try SeparationPreflight(context).checkNode(leaving: others)
    if contents.isEmpty { try SeparationPreflight(context).checkFormerPeers() }
  }

  func causeOfSilence(of machine: Participant) -> Objection? {
    machine.isMember ? nil : StoppedPmxcfs(of: self, nil)?.objection(isHere: false)
  }

  func summaryOfUndoing(_ context: JobContext) -> String? {
    former.stoppedDependents(on: context.outsiders, context).first
      .map { "the cluster is unchanged, but on \($0)" }
  }

  /// A record that is only closed may leave the extra vote.
  func leftovers(_ context: JobContext) -> [Objection] {
    guard let fileWithMoreVotes else { return [] }
    let live = try? context.cluster().live.document.unversionedBytes
    if let live, live != Document(Array(fileWithMoreVotes)).unversionedBytes { return [] }
    let verb = live == nil ? "may still have" : "still has"
    return [
      Objection(
        message: "the remaining node \(verb) an extra vote",
        advice: "once \(escaped(name)) is back, correct quorum_votes: \(here: "corosync-edit edit")"
      )
    ]
  }

  func summary(on _: [String]) -> String {
    "\(escaped(name)) stands alone, with a backup in \(escaped(backupPath))"
      + (contents.isEmpty ? "" : "; the cluster continues without it")
  }

  /// Names what is left on both sides.
  func finish(_ context: JobContext) -> [Objection] {
    // The recorded facts may be outdated: a resumed job can be forced past a check that fails now.
    var facts = facts
    if let current = try? SeparationPreflight(context).facts(), current.readFailures.isEmpty {
      facts = current
    }
    return remains(with: facts).warnings
  }

  func remains(with facts: SeparationFacts) -> SeparationRemains {
    SeparationRemains(
      name: name, formerName: formerName, others: others, isClusterSeen: !contents.isEmpty,
      facts: facts)
  }
}
