import CorosyncConf

/// The part of a ``ChangeReview`` that is about the programs that have stored the cluster's name.
///
/// Sources: tunegfs2(8), lvmlockd(8), and `controld_election.c` of Pacemaker.
struct RenamedClusterReview {
  private let change: ReviewedChange

  init(_ change: ReviewedChange) { self.change = change }

  var review: ChangeReview {
    var review = ChangeReview()
    let name = change.new.totem.clusterName?.value
    guard let former = change.old.totem.clusterName?.value, name != former,
      let files = change.files()
    else { return review }
    // While corosync is stopped, only the name in the CIB shows that the file is this machine's.
    let pacemaker = PacemakerFacts.read(in: files).flatMap { facts -> PacemakerFacts? in
      let isOfCluster =
        change.isOfRunningCluster ? facts.isInUse(with: change.old) : facts.clusterName == former
      return isOfCluster ? facts : nil
    }
    if let sign = signOfDLM(pacemaker, files) {
      review.objections = [Self.objection(toLeaving: former, because: sign)]
    }
    if let pacemaker, let name, pacemaker.clusterName != name {
      review.shown.afterwards = [ShownPlan.Tasks(tasks(toGive: pacemaker, name))]
    }
    return review
  }

  /// Returns why the cluster may have GFS2 or shared volume groups, as one clause; nil if it can't.
  private func signOfDLM(_ pacemaker: PacemakerFacts?, _ files: WorkloadFileReader) -> String? {
    if let resources = pacemaker?.dlmResources {
      return "Pacemaker has resources that need DLM (\(list(resources.map { escaped($0) })))"
    }
    guard change.isOfRunningCluster else { return nil }
    if DLMState.isRunning(in: files) || !DLMState.lockspaces(in: files).isEmpty {
      return "DLM is running"
    }
    return files.failures.first.map { "the cluster may have some: \($0)" }
  }

  private static func objection(toLeaving former: String, because sign: String) -> Objection {
    Objection(
      forcedBy: CheckName.clusterNameOnDisk,
      "GFS2 and shared volume groups store the name \"\(escaped(former))\", and \(sign)",
      advice: "keep the name, or prepare the storage first; for the steps: "
        + "\(here: "corosync-edit explain \(CheckName.clusterNameOnDisk.rawValue)")"
    ).risking("the file systems and volume groups don't start until they have the new name")
  }

  /// Returns no task if the restart of this command gives Pacemaker the name.
  private func tasks(toGive pacemaker: PacemakerFacts, _ name: String) -> [String] {
    if change.restartsCorosync, pacemaker.isRunning { return [] }
    let command = PacemakerTool.setClusterName(name).command
    return [
      "Pacemaker keeps the old name in its CIB; once corosync runs with the new one, run: \(command)"
    ]
  }
}
