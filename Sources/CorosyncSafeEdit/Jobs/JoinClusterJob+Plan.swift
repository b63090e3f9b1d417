public import CorosyncConf
import CorosyncReport
import CorosyncStore
import FoundationEssentials

extension ClusterJob {
  /// Adds a node to the file, copies the file and the key to its machine, and starts
  /// corosync there, as well as corosync-qdevice and Pacemaker if the members run them.
  ///
  /// These services are enabled at boot as on the members. Without fencing, `two_node` is off in
  /// the end.
  /// If the machine runs a cluster without other nodes, that is stopped first. If the node has no
  /// id, it gets one that the running cluster has never seen.
  public static func addNode(_ node: AddNode) -> ClusterJob {
    ClusterJob(subject: "add \(node.name) \(sorted(node.addresses))") {
      context throws(StepFailure) in try JoinClusterJob.plan(adding: node, context)
    }
  }

  /// Replaces the offline node with this name or nodeid by a new or reinstalled machine.
  ///
  /// `addresses` lists only the addresses that change.
  public static func replaceNode(_ node: String, addresses: [LinkNumber: String] = [:])
    -> ClusterJob
  {
    ClusterJob(subject: "replace \(node) \(sorted(addresses))") {
      context throws(StepFailure) in try JoinClusterJob.plan(replacing: node, addresses, context)
    }
  }

  /// Creates a cluster with a new key on the machines of a file, and enables and starts corosync.
  ///
  /// This program can run on one of these machines or on any other. The log file goes into the
  /// directory that their corosync packages provide; if these differ, they log only to syslog.
  public static func createCluster(_ configuration: NewConfiguration) -> ClusterJob {
    let file = Configuration(Document(configuration.bytes))
    let machines = file.nodes.map { Participant($0, isMember: false) }
    return ClusterJob(subject: "create \(Checksum(configuration.bytes).text)", machines: machines) {
      context throws(StepFailure) in
      try context.refuse(errors(in: file, for: configuration.profile))
      try context.reach(machines)
      let directories = machines.compactMap { context[$0]?.report.logDirectories }
      let fitted = Configuration(Document(configuration.logging(toOneOf: directories).bytes))
      return try JoinClusterJob.checkedPlan(
        [fitted.document], newcomer: nil, cluster: fitted, context)
    }
  }

  /// Returns the errors in the file of a new cluster, which no change of a member has checked.
  private static func errors(in file: Configuration, for profile: Profile?) -> [Objection] {
    let findings = RuleSet.standard.check(file, options: RuleOptions(profile: profile))
    return findings.filter { $0.severity == .error }.map { finding in
      Objection(
        id: finding.rule.rawValue, message: finding.message,
        isForcible: !Objections.isNeverForced(finding))
    }
  }

  private static func sorted(_ addresses: [LinkNumber: String]) -> String {
    addresses.map { "\($0)=\($1)" }.sorted().joined(separator: " ")
  }
}

extension JoinClusterJob {
  fileprivate static func plan(
    adding node: AddNode, _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    let (live, state) = try settledCluster(context)
    if let known = live.nodes.first(where: { $0.name?.value == node.name }) {
      // An earlier command may have added the same node to the file without starting its machine.
      // The job then only makes it join.
      guard live.hasNode(node.name, at: node.addresses), known.isAway(from: state) else {
        throw StepFailure(refused: .edit(node.refusalAsKnown))
      }
      return try plan(joining: node.name, to: live, state, by: [], context)
    }
    let addition = AddNode(
      name: node.name, id: node.id, addresses: node.addresses, votes: node.votes,
      formerIDs: node.formerIDs.union(state.members.map(\.id)),
      allowsHostNames: node.allowsHostNames
    ).knowing(context.runner.machine.network.networks)
    return try plan(joining: node.name, to: live, state, by: [addition], context)
  }

  fileprivate static func plan(
    replacing label: String, _ addresses: [LinkNumber: String], _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    let (live, state) = try settledCluster(context)
    let old = try formerNode(label, in: live, context)
    guard let name = old.name?.value, let id = old.id?.value else {
      throw StepFailure("\(escaped(old.label)) has no name or no nodeid in the file")
    }
    guard old.isAway(from: state) else {
      throw StepFailure("\(escaped(name)) is a member; first stop corosync on the old machine")
    }
    let places = old.addresses.mapValues(\.value).merging(addresses) { _, new in new }
    let addition = AddNode(
      name: name, id: id, addresses: places, votes: old.votes?.value, allowsHostNames: true
    ).knowing(context.runner.machine.network.networks)
    // Corosync can't change the address of a node that it has loaded, so the old node is removed
    // first. An interrupted run may have done that already, and `removal` is empty then.
    let removal = live.nodes(in: [id]).map { _ in RemoveNode(id, settingTwoNode: false) }
    let isListedAlready = live.hasNode(name, at: places)
    let operations: [any EditOperation] = isListedAlready ? [] : removal + [addition]
    var plan = try plan(joining: name, to: live, state, by: operations, context)
    let removesOldNode = !isListedAlready && !removal.isEmpty
    let moved = removesOldNode ? "; its node is removed and added again" : ""
    plan.shown.changes.insert("\(escaped(name)) is a reinstalled or new machine\(moved)", at: 0)
    return plan
  }

  /// Returns the cluster that the machine joins.
  private static func settledCluster(
    _ context: JobContext
  ) throws(StepFailure) -> (live: Configuration, state: ClusterState) {
    guard try !context.editor().store.isOfProxmox else {
      throw StepFailure("on Proxmox VE, run \"pvecm add\" on the new machine instead")
    }
    return try context.settledCluster()
  }

  /// Returns a node from the file, or from the journal if the same command has removed the node and
  /// left no record.
  private static func formerNode(
    _ label: String, in live: Configuration, _ context: JobContext
  ) throws(StepFailure) -> Node {
    func node(in file: Configuration) -> Node? { file.node(try? file.nodeID(of: label)) }
    if let node = node(in: live) { return node }
    let store = try context.editor().store
    let entries = try refusing(rethrowing(store.entries()))
    for entry in entries.prefix(while: { $0.change.command == context.runner.command }) {
      let bytes = try refusing(rethrowing(store.journal.oldBytes(of: entry.id)))
      if let node = node(in: Configuration(Document(bytes))) { return node }
    }
    let names = live.nodes.map { escaped($0.label) }
    let known = names.isEmpty ? "" : ", only \(list(names))"
    throw StepFailure(
      "the file has no node \(redacted(label))\(known); \"corosync-edit node add\" adds a new one")
  }

  /// Plans that a machine joins the running cluster, after one change of the file for each operation.
  private static func plan(
    joining name: String, to live: Configuration, _ state: ClusterState,
    by operations: [any EditOperation], _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    var documents = [live.document]
    for operation in operations {
      let last = documents[documents.count - 1]
      documents.append(try refusing(rethrowing(last.applying([operation]), as: SafeEditError.edit)))
    }
    let wanted = Configuration(documents[documents.count - 1])
    // Only the first change can be checked now, because a later one needs its result to be running.
    let firstChange = try operations.first.map { operation throws(StepFailure) in
      // The job gives the node the device, or leaves that as a task.
      try context.dryRun([operation]) {
        $0.hazardRules = $0.hazardRules.without([.deviceNodesChanged])
      }
    }
    let newcomer = wanted.nodes.filter { $0.name?.value == name }
      .map { Participant($0, isMember: false) }
    let members = live.nodes(in: state.joinedIDs).map { Participant($0, isMember: true) }
    // An unreachable newcomer is reported first. Unreachable members refuse the change itself.
    try context.reach(newcomer)
    if let edit = firstChange?.edit {
      let missing = context.connect(members)
      guard missing.isEmpty else { throw StepFailure(refused: .unreachable(missing, edit)) }
    }
    try context.reach(members + newcomer)
    let settled = wanted.withoutTemporaryTwoNode(since: live)
    var plan = try checkedPlan(documents, then: settled, newcomer: name, cluster: live, context)
    let isOnlyChange = operations.count == 1
    if isOnlyChange { plan.change = firstChange }
    var work = WorkOfCaller()
    work.startedNodes = [name]
    work.startsDevice = (plan.job as? JoinClusterJob)?.device != nil
    let result = settled.map { Configuration($0) } ?? wanted
    plan.shown = plan.shown.adding(
      try context.review(
        from: live, to: result, in: state, besides: work,
        judged: firstChange?.edit.plan.hazards ?? []))
    return plan
  }

  /// Returns the problems of new machines, whose states must include the service corosync.
  func objections(
    to states: [ParticipantState], joining cluster: Configuration, _ context: JobContext
  ) throws(StepFailure) -> [Objection] {
    let key = try files(context).key
    return states.flatMap { participant, state -> [Objection] in
      guard let machine = context[participant] else { return [] }
      let findings = NewcomerPreflight(
        machine, name: participant.name, addresses: participant.addresses,
        key: cluster.keyPath.map { KeyFileReport($0, bytes: key ?? []) },
        forced: context.runner.options.forced, service: state[.corosync], cluster: cluster
      ).findings
      guard context.isResumed, state.hasReplacedFiles else { return findings }
      // The machine has the files of this job already, so a corosync there is no other cluster.
      return findings.filter { $0.id != NewcomerPreflight.otherCluster }
    }
  }

  /// Checks the new machines, and says what happens to them.
  ///
  /// `documents` and `newcomer` become the job's ``contents`` and ``newcomer``. `cluster` is the
  /// file that the members run now, or that of the new cluster. `settled` is the ``finalContent``.
  fileprivate static func checkedPlan(
    _ documents: [Document], then settled: Document? = nil, newcomer: String?,
    cluster: Configuration, _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    let states = try context.states(
      of: context.outsiders, services: SystemService.stack, with: [.dependents])
    var job = JoinClusterJob(
      contents: documents.map { Data($0.bytes) }, newcomer: newcomer,
      former: ServiceStatesBeforeJob(stopping: states))
    try context.refuse(job.objections(to: states, joining: cluster, context))
    var shown = ShownPlan()
    job.planReplacement(ofDaemonsOn: states, by: cluster, &shown)
    let members = try context.states(of: context.members, services: ServicesAtBoot.candidates)
    let isNewCluster = newcomer == nil
    let boot = isNewCluster ? nil : ServicesAtBoot(for: states, like: members)
    job.servicesAtBoot = boot?.services
    let names = list(context.outsiders.map { escaped($0.name) })
    if isNewCluster { shown = cluster.planOfNewCluster.adding(shown) }
    shown.changes.append(
      "\(names): install the file\(cluster.keyPath == nil ? "" : " and the key")")
    // A new cluster has no members to copy from, and always enables corosync.
    let enablesCorosync = boot?.services.contains(.corosync) ?? true
    if enablesCorosync {
      shown.changes.append("\(names): enable corosync at boot")
    }
    if let boot, let machine = states.first {
      let startsAtBoot = !boot.services.isEmpty || machine.state[.corosync].isEnabled
      job.device = try DeviceOfNewcomer.plan(
        for: machine, joining: cluster, startsAtBoot: startsAtBoot, &shown, context)
    }
    if let settled {
      job.finalContent = Data(settled.bytes)
      shown.changes.append("once \(names) has joined: turn two_node off again")
      shown.effects.append(
        ShownPlan.Effect(
          "quorum", "in the end: \(QuorumEffect(from: cluster, to: Configuration(settled)).after)"))
      shown.notes.append(
        "two_node ends off, because both nodes could otherwise act alone; if either fails, the "
          + "other loses quorum; to add a third vote: \(here: "corosync-edit qdevice setup HOST")")
    }
    job.planPacemaker(on: states, like: members, &shown)
    let enablesDevice = job.device?.startsAtBoot == true
    shown.notes += states.compactMap { boot?.note(for: $0, enablesDevice: enablesDevice) }
    let enablesPacemaker = boot?.services.contains(.pacemaker) == true
    try context.requireSBD(
      on: enablesPacemaker ? context.outsiders : job.pacemakerMachines(context))
    if let file = documents.last.map({ Configuration($0) }) {
      try checkNewLinks(in: file, joining: isNewCluster ? nil : cluster, context, &shown)
    }
    return JobPlan(job: job, shown: shown)
  }

  /// Notes what becomes of the corosync and the Pacemaker that the new machines have now.
  private mutating func planReplacement(
    ofDaemonsOn states: [ParticipantState], by cluster: Configuration, _ shown: inout ShownPlan
  ) {
    for (participant, state) in states where !state.runs(cluster) {
      let name = participant.name
      if state.isRunning {
        shown.notes.append(
          "\(escaped(name)) runs \(state.clusterText), which will be stopped first")
      }
      if state.runs(as: participant, of: cluster) { runsAsNewNode = true }
      if state.pacemaker != nil { shown.notes.append(PacemakerFacts.announcement(for: name)) }
    }
  }

  /// Chooses the new machines on which the job starts Pacemaker.
  private mutating func planPacemaker(
    on states: [ParticipantState], like members: [ParticipantState], _ shown: inout ShownPlan
  ) {
    let membersRunPacemaker = members.contains { $0.state[.pacemaker].isRunning }
    for (machine, state) in states {
      // In a new cluster, the job only starts again what it has stopped.
      let isWanted = newcomer == nil ? state[.pacemaker].isRunning : membersRunPacemaker
      guard isWanted else { continue }
      let name = escaped(machine.name)
      if state[.pacemaker].isInstalled {
        pacemakers = (pacemakers ?? []) + [machine.name]
        shown.changes.append("\(name): install the cluster's key for Pacemaker")
      } else {
        shown.warn(["the members run Pacemaker, but it is not installed on \(name)"])
      }
    }
  }

  /// Throws if a reboot or one cable would keep a new machine out, and no member.
  ///
  /// `cluster` is the file that the members run; nil for a new cluster.
  private static func checkNewLinks(
    in file: Configuration, joining cluster: Configuration?, _ context: JobContext,
    _ shown: inout ShownPlan
  ) throws(StepFailure) {
    let addresses = AddressTable(file.locations(in: nil, context.runner.machine.impatientResolver))
    func endpoints(of machines: [Participant]) -> LinkRisks.Endpoints {
      var endpoints: LinkRisks.Endpoints = [:]
      for machine in machines {
        endpoints[machine.nodeID] = context[machine]?.endpoints(of: machine.nodeID, at: addresses)
      }
      return endpoints
    }
    let ofNewMachines = endpoints(of: context.outsiders)
    let risks = LinkRisks(file: file, endpoints: ofNewMachines)
    try context.refuse(risks.objections(comparedTo: cluster) { endpoints(of: context.members) })
    shown.notes += risks.notes(comparedTo: cluster)
    let weaknesses = LinkWeakness.all(
      of: ofNewMachines, in: file, isOfProxmox: false, addressesOn: file.links)
    shown.warn(weaknesses.map(\.message))
  }
}

extension AddNode {
  /// The refusal if the cluster has a node of this name.
  package var refusalAsKnown: EditError {
    .refused(
      "\(escaped(name)) is already a node of this cluster",
      instead: "for a reinstalled or new machine: \(here: "corosync-edit node replace \(name)")")
  }
}

extension Node {
  fileprivate func isAway(from state: ClusterState) -> Bool {
    id.map { !state.joinedIDs.contains($0.value) } ?? true
  }
}

extension Configuration {
  /// The part of the plan of a new cluster that says what its file has.
  fileprivate var planOfNewCluster: ShownPlan {
    var shown = ShownPlan()
    let name = redacted(totem.clusterName?.value ?? "")
    let cipher = totem.crypto.effectiveCipher
    let encryption = cipher == "none" ? "without encryption" : "encrypted with \(escaped(cipher))"
    let head = ["", "node", "nodeid"] + links.map { "link \($0)" }
    let rows = nodes.map { node in
      ["", escaped(node.label), node.id.map { "\($0.value)" } ?? "-"]
        + links.map { redacted(node.addresses[$0]?.value ?? "-") }
    }
    shown.changes =
      ["create the cluster \(name), \(encryption)"] + TextTable(rows: [head] + rows).unwrappedLines
    shown.effects = [
      ShownPlan.Effect("quorum", QuorumEffect(from: self, to: self).after.description)
    ]
    if QuorumSettings(self).twoNode {
      shown.notes = ["two_node is set; \(Self.noteOnTwoNodeSplit)"]
    }
    return shown
  }

  /// True if the file has a node with this name and exactly these addresses.
  fileprivate func hasNode(_ name: String, at addresses: [LinkNumber: String]) -> Bool {
    nodes.contains { $0.name?.value == name && $0.addresses.mapValues(\.value) == addresses }
  }
}

extension PreparedJob {
  /// The file that this job gives to a new cluster; nil for other jobs.
  package var clusterFile: [UInt8]? { (job as? JoinClusterJob)?.contents.last.map { Array($0) } }

  /// The key that this job gives to a new cluster; nil if it can't be read.
  package var clusterKey: [UInt8]? { try? (job as? JoinClusterJob)?.files(context).key }
}
