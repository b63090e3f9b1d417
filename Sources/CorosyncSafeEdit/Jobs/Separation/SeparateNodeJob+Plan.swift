import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

extension ClusterJob {
  /// Returns true if the removal of a node with its files, on this machine, is a separation.
  ///
  /// `path` is the file that the user has named; nil for none.
  static func separatesNodes(path: String?, in files: any FileSystem) -> Bool {
    let ownFiles = [nil, Pmxcfs().sharedFile.string, Pmxcfs().nodeCopy.string]
    return ownFiles.contains(path) && (try? files.status(at: Pmxcfs.database)) != nil
  }
}

extension SeparateNodeJob {
  /// Plans the separation of one node; with `ifNeeded`, one that is not in the file is no error.
  static func plan(_ labels: [String], ifNeeded: Bool, _ context: JobContext) throws(StepFailure)
    -> JobPlan
  {
    guard let label = labels.first, Set(labels).count == 1 else {
      throw StepFailure("on Proxmox VE, nodes are separated one at a time")
    }
    let preflight = SeparationPreflight(context)
    let name = preflight.ownName
    let file = try preflight.ownFile()
    let formerName = file.flatMap(preflight.formerName)
    let nameInFile = formerName ?? name
    let isThisNode = label == name || file?.node(nameOrID: label)?.label == nameInFile
    if isThisNode {
      return try planHere(file, formerName: formerName, context)
    }
    let isUnknown = file?.lacksNode(label) ?? true
    if ifNeeded, isUnknown {
      return JobPlan(job: NoSeparation(), whyUnchanged: "\(escaped(label)) is not a node")
    }
    return try planOnMember(label, context)
  }

  /// Plans the local part, for a node that was removed, has lost its peers, or is the last one.
  private static func planHere(
    _ file: Configuration?, formerName: String?, _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    let preflight = SeparationPreflight(context)
    let name = preflight.ownName
    let addresses = context.runner.machine.addresses.filter { !$0.isLoopback }
    try context.reach([
      Participant(
        outsider: name, id: file?.node(nameOrID: name)?.id?.value,
        addresses: addresses.map(\.description))
    ])
    guard let file else {
      guard try preflight.facts().pmxcfs?.standsAlone == true else {
        throw StepFailure(
          "it has no corosync.conf, but pmxcfs is not running on its own", on: name,
          advice: "end any pmxcfs -l, and run: systemctl restart pve-cluster")
      }
      return JobPlan(job: NoSeparation(), whyUnchanged: "\(escaped(name)) is not in a cluster")
    }
    let others = file.labels(besides: formerName ?? name)
    // With a changed host name, the checks would look for the node's guests and storages under the
    // wrong name. The last node needs none of these checks.
    if let formerName, !others.isEmpty { throw otherHostName(than: formerName) }
    try preflight.checkFormerPeers(besides: try preflight.objectionsOfNode(leaving: others))
    let job = try SeparateNodeJob.prepare(
      name, formerName: formerName, in: file, contents: [], withMoreVotes: nil, context)
    var shown = job.shown
    if others.isEmpty {
      shown.changes.insert("\(escaped(name)) is the last node: the cluster ends", at: 0)
    }
    return JobPlan(job: job, shown: shown)
  }

  /// Plans the separation of another member, along with its removal from the file.
  private static func planOnMember(_ label: String, _ context: JobContext) throws(StepFailure)
    -> JobPlan
  {
    let (live, state) = try context.settledCluster()
    let id = try refusing(rethrowing(live.nodeID(of: label), as: SafeEditError.edit))
    let name = live.node(id)?.label ?? label
    try requireRemovable(id, name, live, state, context)

    let withMoreVotes = try fileWithMoreVotes(without: id, live, state)
    if withMoreVotes == nil { try LeavePreflight.requireQuorum(without: [id], live, state) }
    let change = try context.dryRun([RemoveNode(id)]) {
      $0.hazardRules = $0.hazardRules.afterStopOfRemovedNodes
    }
    let wanted = try refusing(
      rethrowing(RemoveNode(id).apply(to: live.document), as: SafeEditError.edit))

    let staying = live.nodes(in: state.joinedIDs.subtracting([id]))
    try context.reach(
      staying.map { Participant($0, isMember: true) }
        + live.nodes(in: [id]).map { Participant($0, isMember: false) })
    for (machine, seen) in try context.statesWithFiles(of: context.outsiders) {
      guard seen.cluster?.node == machine.id, seen.runs(live), seen.shortHostName == name else {
        throw StepFailure("the machine reached as \(escaped(name)) is not that member")
      }
    }
    try SeparationPreflight(context).checkNode(leaving: live.labels(besides: name))

    let job = try SeparateNodeJob.prepare(
      name, in: live, contents: [live.document, wanted], withMoreVotes: withMoreVotes, context)
    return JobPlan(job: job, shown: job.shown, change: change)
  }

  private static func otherHostName(than name: String) -> StepFailure {
    StepFailure(
      "\(escaped(name)) is this node, but the host name is another one",
      advice: "restore the host name first")
  }

  private static func requireRemovable(
    _ id: NodeID, _ name: String, _ live: Configuration, _ state: ClusterState,
    _ context: JobContext
  ) throws(StepFailure) {
    // This node gets here only if it was not recognized by its host name.
    guard id != state.localNode else { throw otherHostName(than: name) }
    guard state.joinedIDs.contains(id) else {
      let place = live.node(id).map(context.place(asking:)) ?? context.place(name)
      throw StepFailure(
        "\(escaped(name)) is not a member, so it is separated in two steps",
        advice: "run here: \(here: "corosync-edit node remove \(name)"); then "
          + place.advice(toRun: Cause.separation(of: name)))
    }
    guard live.quorum.device == nil else {
      throw StepFailure(
        "Proxmox VE requires that the quorum device is removed before a node",
        advice: "first run: \(here: "corosync-edit qdevice remove --with-service")")
    }
  }

  /// Returns the file that gives this node a majority, if it needs one to lose its only peer.
  private static func fileWithMoreVotes(
    without id: NodeID, _ live: Configuration, _ state: ClusterState
  ) throws(StepFailure) -> Document? {
    guard live.nodes.count == 2, !LeavePreflight.keepsQuorum(without: [id], live, state),
      let own = live.node(state.localNode), let peer = live.node(id)
    else { return nil }
    let raise = SetQuorum([], votes: [own.position: peer.voteCount &+ 1])
    return try refusing(rethrowing(raise.apply(to: live.document), as: SafeEditError.edit))
  }

  /// Reads the node's services and facts; `contents` is empty if the job runs on the node itself.
  private static func prepare(
    _ name: String, formerName: String? = nil, in file: Configuration, contents: [Document],
    withMoreVotes: Document?, _ context: JobContext
  ) throws(StepFailure) -> SeparateNodeJob {
    let backupName = context.runner.machine.clock.now().compact + FinishedSeparation.backupSuffix
    let backups = try context.perform(ReadSeparationBackup(name: backupName), on: context.outsiders)
    let states = try context.states(
      of: context.outsiders, services: Self.services, with: [.dependents])
    // A key in /etc/pve can't be renamed before the node has left.
    var keyPath = Configuration.usualKeyPath
    if let path = file.keyPath, !FilePath(path).starts(with: Pmxcfs().root) { keyPath = path }
    return SeparateNodeJob(
      name: name, formerName: formerName,
      others: file.labels(besides: formerName ?? name),
      contents: contents.map { Data($0.bytes) },
      fileWithMoreVotes: withMoreVotes.map { Data($0.bytes) },
      keyPath: keyPath, backupName: backupName,
      backupPath: backups.first?.path ?? backupName,
      former: ServiceStatesBeforeJob(stopping: states),
      facts: try SeparationPreflight(context).facts())
  }

  private var shown: ShownPlan {
    let node = escaped(name)
    var shown = ShownPlan()
    // The name of the backup has the time, so a dry run can't know it.
    let backup = backupPath.replacing(backupName, with: "TIME\(FinishedSeparation.backupSuffix)")
    let secrets = isLastNode ? "" : ", and the cluster's passwords and keys"
    shown.changes = [
      "\(node): back up pmxcfs's database and the corosync files to \(escaped(backup))",
      "\(node): disable corosync, and rename its files to *.removed",
      "\(node): keep a writable copy of /etc/pve, with the configuration of its guests\(secrets)",
    ]
    if sharedClusterID != nil {
      shown.changes.append("\(node): get a cluster ID of its own, for backup software")
    }
    let setAside = [
      ("HA resources", facts.haResources), ("replication jobs", facts.replicationJobs),
    ]
    for (kind, ids) in setAside where !ids.isEmpty {
      shown.changes.append(
        "in that copy, the \(kind) will be set aside: \(list(ids.map { escaped($0) }))")
    }
    if fileWithMoreVotes != nil {
      shown.notes.append(
        "this node will have an extra vote while \(node) stops, so that it stays quorate")
    }
    shown = shown.adding(planForGuests)
    shown.afterwards = remains(with: facts).tasks
    let runsOnLeavingNode = contents.isEmpty
    if runsOnLeavingNode, !isLastNode {
      shown.warn(["its guests that start at boot may start as soon as it has quorum"])
    }
    if !isLastNode { shown.notes.append("Proxmox recommends reinstalling a removed node") }
    return shown
  }

  private var planForGuests: ShownPlan {
    var shown = ShownPlan()
    if let formerName, let guests = facts.guestsOfOtherDirectories?[formerName], !guests.isEmpty {
      shown.notes = [
        "its guests are in /etc/pve/nodes/\(escaped(formerName)), and have to be moved afterwards"
      ]
      return shown
    }
    if isLastNode { return shown }
    let guests = facts.guests ?? []
    shown.notes = guests.flatMap(\.notes)
    shown.warn(facts.guestsOnSharedStorage.map(\.sharingMessage) + guests.flatMap(\.warnings))
    return shown
  }
}

extension Configuration {
  fileprivate func labels(besides label: String) -> [String] {
    nodes.map(\.label).filter { $0 != label }
  }
}

/// The job in a plan that has nothing to do; it is never recorded.
private struct NoSeparation: Job {
  static let name = SeparateNodeJob.name
  var steps: [any JobStep] { [] }

  func summary(on names: [String]) -> String { "" }
}
