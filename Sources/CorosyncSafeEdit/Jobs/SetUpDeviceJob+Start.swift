import CorosyncConf
import FoundationEssentials

extension ClusterJob {
  /// Starts the quorum device that a change has just added; without its vote, removes it again.
  static func startDevice(addedBy edit: PreparedEdit) -> ClusterJob {
    ClusterJob(subject: "start device") { context throws(StepFailure) in
      let (live, state) = try context.settledCluster()
      guard let host = live.quorum.device?.net.host?.value else {
        throw StepFailure("another change has removed the device")
      }
      try context.reachMembers()
      let states = try context.states(
        of: context.members, services: [.device] + SystemService.startersOfCorosync)
      let former = try refusing(
        rethrowing(edit.withoutDevice(from: live.document), as: SafeEditError.edit))
      let job = SetUpDeviceJob(
        host: host, cluster: nil, contents: [former, live.document].map { Data($0.bytes) },
        former: ServiceStatesBeforeJob(states), makesCertificates: false,
        startingAtBoot: states.namesStartingAtBoot, onlyStarts: true)
      // The change counts as the job's first step, so that a rollback undoes it.
      context.changes = [EditOutcome(.verified, edit, state: state)]
      return JobPlan(job: job, rehearsal: .none)
    }
  }
}

extension PreparedEdit {
  /// Returns the result of this change without its device; the rest of the change stays.
  fileprivate func withoutDevice(from result: Document) throws(EditError) -> Document {
    let changesOnlyQuorum = ConfigurationDifference(from: live, to: candidate).changes.allSatisfy {
      $0.name.hasPrefix("quorum.") || $0.name == "totem.config_version"
    }
    if changesOnlyQuorum { return live.document }
    let hadTwoNode = QuorumSettings(live).isTwoNodeInEffect && candidate.nodes.count == 2
    return try RemoveDevice(restoringTwoNode: hadTwoNode).apply(to: result)
  }
}
