import CorosyncConf
import FoundationEssentials

extension ClusterJob {
  /// Starts the quorum device that a change has just added; without its vote, removes it again.
  static func startDevice(addedTo former: Configuration) -> ClusterJob {
    ClusterJob(subject: "start device") { context throws(StepFailure) in
      let (live, _) = try context.settledCluster()
      guard let host = live.quorum.device?.net.host?.value else {
        throw StepFailure("another change has removed the device")
      }
      try context.reachMembers()
      let states = try context.states(
        of: context.members, services: [.device] + SystemService.startersOfCorosync)
      let withoutDevice = try refusing(
        rethrowing(live.withoutDevice(addedTo: former), as: SafeEditError.edit))
      let job = SetUpDeviceJob(
        host: host, cluster: nil, contents: [withoutDevice, live.document].map { Data($0.bytes) },
        former: ServiceStatesBeforeJob(states), makesCertificates: false,
        startingAtBoot: states.namesStartingAtBoot, onlyStarts: true)
      // The change counts as the job's first step, so that a rollback undoes it.
      context.followsChange = true
      return JobPlan(job: job, rehearsal: .none)
    }
  }
}

extension Configuration {
  /// Returns this file without its device; the rest of the change since the `former` one stays.
  fileprivate func withoutDevice(addedTo former: Configuration) throws(EditError) -> Document {
    // A restart may have applied any other key by now.
    let ofDevice = [
      "quorum.device.", "quorum.two_node", "quorum.expected_votes", "totem.config_version",
    ]
    let changesOnlyDevice = ConfigurationDifference(from: former, to: self).changes.allSatisfy {
      ofDevice.contains(where: $0.name.hasPrefix)
    }
    if changesOnlyDevice { return former.document }
    let hadTwoNode = QuorumSettings(former).isTwoNodeInEffect && nodes.count == 2
    return try RemoveDevice(restoringTwoNode: hadTwoNode).apply(to: document)
  }
}
