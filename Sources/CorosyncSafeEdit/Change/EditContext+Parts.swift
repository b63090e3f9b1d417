import CorosyncConf
import CorosyncStore

/// The checks and readers of a change, each with the options that concern it.
extension EditContext {
  var members: OtherMemberReader {
    OtherMemberReader(
      localNode: localNode, reach: options.reach,
      changesOwnFiles: !store.backend.distributes || options.changesOwnCopies,
      lacksProgram: options.lacksProgram)
  }

  var keyFiles: KeyFileComparer {
    KeyFileComparer(localNode: localNode, reader: options.copyReader)
  }

  var decisionSender: ConfirmOrRejectSender {
    ConfirmOrRejectSender(localNode: localNode, members: members)
  }

  var openChangeWait: OpenChangeWait {
    OpenChangeWait(
      localNode: localNode, members: members, observer: observer,
      limit: options.lockLimit + options.proofLimit,
      excusesOfflineNodes: options.forced.contains(Preflight.Check.members.rawValue),
      acceptsDifferentFiles: options.unifiesFiles || plansFromRunningFile,
      isDryRun: options.isDryRun)
  }

  var seriesRecords: SeriesRecordKeeper {
    SeriesRecordKeeper(
      localNode: localNode, members: members, observer: observer, lockLimit: options.lockLimit,
      isDryRun: options.isDryRun)
  }

  var clusterComparison: FileToClusterComparison {
    FileToClusterComparison(localNode: localNode, copies: copies(), keys: keyFiles)
  }

  var otherNodesPreflight: OtherNodesPreflight {
    OtherNodesPreflight(
      localNode: localNode, copies: copies(), keys: keyFiles, hazardRules: options.hazardRules,
      forced: options.forced, leavesOthers: options.leavesOthers)
  }

  func memberHostCheck(_ mode: PerChangeOptions) -> MemberHostCheck {
    var check = MemberHostCheck(hazardRules: options.hazardRules, forced: mode.forced)
    if let reach = options.reach, let reports = options.copyReader.reports {
      check.reports = { reports($0, reach) }
    }
    return check
  }

  func copies(highestOfOthers: UInt64 = 0) -> ProxmoxFileCopies {
    ProxmoxFileCopies(
      localNode: localNode, reach: options.reach, reader: options.copyReader, rules: options.rules,
      highestOfOthers: highestOfOthers)
  }

  func proxmoxFileChoice(_ mode: PerChangeOptions) -> ProxmoxFileChoice {
    ProxmoxFileChoice(
      localNode: localNode, members: members, wait: openChangeWait, forced: mode.forced)
  }

  func contentCheck(_ mode: PerChangeOptions) -> RuleAndHazardCheck {
    RuleAndHazardCheck(
      localNode: localNode, copies: copies(), members: members, rules: options.rules,
      hazardRules: options.hazardRules, mode: mode)
  }

  func loader(_ mode: PerChangeOptions, cluster: any ClusterRuntime) -> ContentLoader {
    ContentLoader(
      localNode: localNode, copies: copies(), observer: observer,
      timeToSpread: options.timeToSpread, mode: mode, cluster: cluster)
  }

  func changeGuard(of held: HeldEntry, cluster: any ClusterRuntime) -> ChangeGuard {
    ChangeGuard(
      localNode: localNode, members: members, machine: options.machine,
      lockLimit: options.lockLimit, held: held, cluster: cluster)
  }

  func missedRollback(of entry: JournalEntry, on machine: any MachineEnvironment) -> MissedRollback
  {
    MissedRollback(
      localNode: localNode, reach: options.reach, machine: machine, lockLimit: options.lockLimit,
      entry: entry)
  }
}
