import CorosyncConf
import CorosyncStore

/// The checks and readers of a change, each with the options that concern it.
extension EditContext {
  var members: OtherMemberReader {
    OtherMemberReader(
      localNode: localNode, reach: options.reach,
      changesOwnFiles: !store.backend.distributes || localNode.setup.changesOwnCopies,
      lacksProgram: localNode.setup.lacksProgram)
  }

  var planOptions: ChangePlan.Options {
    ChangePlan.Options(
      perChange: perChange, reachesOthers: options.reach != nil, leavesOthers: options.leavesOthers)
  }

  var keyFiles: KeyFileComparer {
    KeyFileComparer(localNode: localNode, reader: localNode.setup.copyReader)
  }

  var decisionSender: ConfirmOrRejectSender {
    ConfirmOrRejectSender(localNode: localNode, members: members, forced: perChange.forced)
  }

  var openChangeWait: OpenChangeWait {
    OpenChangeWait(
      localNode: localNode, members: members, observer: observer,
      limit: options.lockLimit + options.verificationLimit,
      excusesOfflineNodes: perChange.checks.forcedByCaller.contains(.members),
      acceptsDifferentFiles: options.unifiesFiles || plansFromRunningFile,
      isDryRun: options.isDryRun, refuseBeforeSettling: refuseBeforeSettling)
  }

  var seriesRecords: SeriesRecordKeeper {
    SeriesRecordKeeper(
      localNode: localNode, members: members, observer: observer, lockLimit: options.lockLimit,
      isDryRun: options.isDryRun)
  }

  var clusterComparer: ClusterComparer {
    ClusterComparer(localNode: localNode, copies: copies(), keys: keyFiles)
  }

  var rollbackSettlingWait: RollbackSettlingWait {
    RollbackSettlingWait(localNode: localNode, comparer: clusterComparer, members: members)
  }

  var restartForecast: RestartForecast { RestartForecast(localNode: localNode, members: members) }

  var otherNodesPreflight: OtherNodesPreflight {
    OtherNodesPreflight(
      localNode: localNode, copies: copies(), keys: keyFiles, hazardRules: options.hazardRules,
      forced: perChange.checks.forcedByCaller, leavesOthers: options.leavesOthers)
  }

  var memberHostCheck: MemberHostCheck {
    var check = MemberHostCheck(hazardRules: options.hazardRules, forced: perChange.forced)
    if let reach = options.reach, let reports = localNode.setup.copyReader.reports {
      check.reports = { reports($0, reach) }
    }
    return check
  }

  var nameLookupCheck: NameLookupCheck {
    NameLookupCheck(localNode: localNode, reach: options.reach, perChange: perChange)
  }

  /// Returns the local copies of Proxmox VE; see ``ProxmoxFileCopies/highestOfOthers``.
  func copies(highestOfOthers: UInt64 = 0) -> ProxmoxFileCopies {
    ProxmoxFileCopies(
      localNode: localNode, reach: options.reach, reader: localNode.setup.copyReader,
      rules: options.rules,
      highestOfOthers: highestOfOthers)
  }

  var proxmoxFileChoice: ProxmoxFileChoice {
    ProxmoxFileChoice(
      localNode: localNode, members: members, wait: openChangeWait, forced: perChange.forced)
  }

  var contentCheck: RuleAndHazardCheck {
    RuleAndHazardCheck(
      localNode: localNode, copies: copies(), members: members, rules: options.rules,
      hazardRules: options.hazardRules, perChange: perChange)
  }

  func loader(cluster: any ClusterRuntime) -> ContentLoader {
    ContentLoader(
      localNode: localNode, copies: copies(), observer: observer,
      timeToSpread: localNode.setup.timeToSpread, perChange: perChange, cluster: cluster)
  }

  func changeGuard(of held: HeldEntry, cluster: any ClusterRuntime) -> ChangeGuard {
    ChangeGuard(
      localNode: localNode, members: members, machine: localNode.setup.machine,
      lockLimit: options.lockLimit, held: held, cluster: cluster,
      barrier: RollbackBarrier(for: held.entry, on: localNode),
      hold: RollbackHold(of: held, on: localNode, reach: options.reach),
      inquiry: MissedDecisionInquiry(about: held.entry, on: localNode, reach: options.reach))
  }

  func missedRollback(of entry: JournalEntry, on machine: any MachineEnvironment) -> MissedRollback
  {
    MissedRollback(
      localNode: localNode, reach: options.reach, machine: machine, lockLimit: options.lockLimit,
      entry: entry)
  }
}
