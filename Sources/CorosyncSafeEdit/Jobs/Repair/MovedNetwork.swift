import CorosyncConf
import CorosyncStore
import SystemPackage

/// The move of a link in a cluster that has fallen apart because the link's network is gone.
///
/// No link is left for steps, and a running corosync takes no new address. So this makes the new
/// file, and a repair restarts all nodes with it. The same command continues an interrupted move.
struct MovedNetwork: UsesEditContext {
  let context: EditContext
  let request: EditRequest
  let link: LinkNumber
  let addresses: LinkAddresses

  /// The complete content that the user wants; nil if only the addresses are given.
  private var wanted: Document?

  /// Returns nil unless a request gives one link new addresses, and changes no other setting.
  init?(context: EditContext, request: EditRequest) throws(SafeEditError) {
    self.context = context
    self.request = request
    if let moved = request.movedLink {
      (link, addresses) = moved
      return
    }
    // Without a daemon, a content is meant for this node's next start.
    guard let state = try context.clusterState() else { return nil }
    let live = try context.liveConfiguration()
    guard state.isSplit(from: live) else { return nil }
    let running = try context.running(besides: live)
    guard let bytes = try rethrowing(request.bytes(over: live.document, context.store.journal)),
      let moved = running.movedLink(in: context.configuration(bytes))
    else { return nil }
    (link, addresses) = moved
    wanted = context.document(bytes)
  }

  /// Returns nil unless the cluster has fallen apart, and all machines have their new addresses.
  func run() throws(SafeEditError) -> EditOutcome? {
    guard let nodes = try find(addresses), let own = nodes.first,
      let machine = options.reach?.machine as? any JobMachineEnvironment
    else { return nil }
    guard options.confirmWithin == nil else {
      throw .impossible(
        "the old network is gone, so this change can't be rolled back",
        instead: "make it without --confirm-within")
    }
    let edit = try prepare(for: nodes, from: own.file)
    guard edit.objections.isEmpty else { throw .refused(edit) }
    let objections = nodes.compactMap {
      objection(of: $0, among: nodes, to: edit)?.on($0.node.label)
    }
    guard objections.isEmpty else { throw .objected(objections) }
    let runner = try rethrowing(
      JobRunner(on: machine, for: request, state: store.journal.directory.path, options, observer))
    let repair = try PreparedRepair(runner, RepairGoal(file: edit.candidate))
    // A node that is left out would keep the dead addresses.
    let excluded = nodes.map(\.node.label).filter { repair.plan[$0] == nil }
    guard excluded.isEmpty else { throw .objected(repair.reasons(forLeavingOut: excluded)) }
    if options.isDryRun { return EditOutcome(.dryRun, edit, warnings: edit.delivery.warnings) }
    let labels = nodes.map(\.node.label)
    guard observer.confirm(edit, on: labels) else { throw .declined(edit) }
    let reasons = try repair.run().objections.map(\.description)
    let advice = "to find out why: \(here: "corosync-edit doctor")"
    return EditOutcome(
      reasons.isEmpty ? .verified : .uncertain(reasons: reasons + [advice]), edit,
      version: edit.candidate.configVersion, nodes: labels,
      state: try? cluster?.state(within: .seconds(5)),
      warnings: edit.delivery.warnings + outdatedManagementAddresses(of: nodes, seenFrom: machine))
  }

  /// Returns a warning if Proxmox VE still manages nodes at addresses that they have lost.
  private func outdatedManagementAddresses(
    of nodes: [ReaddressedNode], seenFrom machine: any MachineEnvironment
  ) -> [String] {
    let outdated = nodes.filter { node in
      machine.managementAddress(of: node.node.label).flatMap { IPAddress($0) }
        .map { !node.state.ipAddresses.contains($0) } ?? false
    }
    if outdated.isEmpty { return [] }
    let names = list(outdated.map { escaped($0.node.label) })
    return [
      "Proxmox VE still uses the old address of \(names): correct /etc/hosts on all nodes, then "
        + "run on each: systemctl restart pve-cluster"
    ]
  }

  /// Returns all nodes, this one first; nil unless the network of the link has moved.
  private func find(_ addresses: LinkAddresses) throws(SafeEditError) -> [ReaddressedNode]? {
    let isStartFile = store.isOfProxmox || store.file.path.string == LocalDaemonProcess.defaultFile
    guard let reach = options.reach, options.isLoaded, cluster != nil || isStartFile,
      options.unaskedDaemon == nil
    else { return nil }
    let live = try liveConfiguration()
    let state = try clusterState()
    guard live.nodes.count > 1, live.links.contains(link) else { return nil }
    if let state, !state.isSplit(from: live) { return nil }
    let new = NewLinkAddresses(link: link, wanted: addresses, live: live)
    let interfaces = reach.machine.addresses
    guard let own = new.node(of: context.members.thisMachine(in: state)),
      new.address(of: own, among: interfaces) != nil
    else { return nil }
    // The file may have been corrected by hand, with or without a restart of corosync.
    let used = try [live, running(besides: live)].map { $0.node(own.id?.value)?.addresses[link] }
    let hasMoved = used.contains {
      IPAddress($0?.value ?? "").map { !interfaces.contains($0) } ?? false
    }
    let surveyor = Surveyor(
      reach: reach, state: store.journal.directory.path, .init(proposal: new.proposal))
    let survey: Survey
    do {
      survey = try surveyor.glance()
    } catch {
      if state == nil { return nil }
      throw .objected([error])
    }
    let (found, missing) = survey.nodes(at: new, from: own, here: surveyor.here)
    // If the addresses are still there, only daemons that all run apart show a dead network.
    let isCut =
      missing.isEmpty
      && found.allSatisfy { $0.state.cluster.map { $0.members.count == 1 } ?? false }
    guard hasMoved || isCut || found.contains(where: { $0.hasDeadAddress(on: link) }) else {
      return nil
    }
    if missing.isEmpty { return found }
    // Without a running corosync, the command can still change this node's file alone.
    guard state != nil else { return nil }
    throw .objected(missing)
  }

  /// Makes the new content from this node's file, with a `config_version` above those of all nodes.
  private func prepare(
    for nodes: [ReaddressedNode], from file: Configuration
  ) throws(SafeEditError) -> PreparedEdit {
    let snapshot = try rethrowing(store.read())
    let live = configuration(snapshot.bytes)
    let versions =
      nodes.flatMap { [$0.file.configVersion, $0.state.cluster?.version] }
      + [live.configVersion]
    let inUse =
      try versions.compactMap(\.self) + context.copies().versions(in: [])
    let raise = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit)
    let base = wanted ?? document(file.document.bytes)
    let document = try rethrowing(base.applying([readdress(nodes), raise]), as: SafeEditError.edit)
    let candidate = Configuration(document)
    // The daemons start with the content, so nothing that a reload would do applies.
    var edit = context.loaded(by: nil).contentCheck(PerChangeOptions(options))
      .check(candidate, over: live, snapshot, nil, addedLine: nil, running: candidate)
    edit.delivery = .whileStopped
    return edit
  }

  private func readdress(_ nodes: [ReaddressedNode]) -> ReaddressLink {
    let addresses = Dictionary(keepingFirst: nodes.map { ($0.id, $0.address) })
    return ReaddressLink(link, addresses: addresses, allowsHostNames: true).trustingAddresses
  }

  private func objection(
    of node: ReaddressedNode, among nodes: [ReaddressedNode], to edit: PreparedEdit
  ) -> Objection? {
    if let cluster = node.state.cluster, cluster.isQuorate == true,
      cluster.members.count > 1
    {
      return Objection(
        message: "it has quorum with other nodes, so its corosync must not be restarted",
        advice: "bring the other nodes back: \(here: "corosync-edit doctor")")
    }
    let moved = try? node.file.document.applying([readdress(nodes)])
    guard node.file.configVersion ?? 0 > nodes.first?.file.configVersion ?? 0,
      moved.map({ Configuration($0).changes(to: edit.candidate).isEmpty }) != true
    else { return nil }
    return Objection(
      message: "its file is newer than that of this node, and has other changes",
      advice: "run this command there")
  }
}

extension PreparedRepair {
  /// Returns at least one reason why the plan has no steps for some machines.
  fileprivate func reasons(forLeavingOut labels: [String]) -> [Objection] {
    let findings = plan.awaitedChange.map { [$0] } ?? diagnosis.findings(on: labels)
    guard findings.isEmpty else { return findings.map { Objection($0) } }
    return [
      Objection(
        message: "corosync can't be restarted safely on \(list(labels.map { escaped($0) }))",
        advice: "to find out why: \(here: "corosync-edit doctor")")
    ]
  }
}

extension Configuration {
  /// Returns the link whose addresses are the only settings that differ in `new`; nil if there is none.
  fileprivate func movedLink(in new: Configuration) -> (LinkNumber, LinkAddresses)? {
    let changes = ConfigurationDifference(from: self, to: new, in: Self.comparableSections).changes
      .filter { $0.name != ConfigurationPath.configVersion.names }
    let link = links.first { link in
      changes.allSatisfy {
        $0.name.hasSuffix(".ring\(link)_addr") && $0.old != nil && $0.new != nil
      }
    }
    guard let link, !changes.isEmpty else { return nil }
    var given: [String: String] = [:]
    for node in new.nodes {
      if let id = node.id?.value { given["\(id)"] = node.addresses[link]?.value }
    }
    return (link, LinkAddresses(given: given))
  }
}

extension ClusterState {
  /// True if nodes of the file are missing, and this node is alone or has no quorum.
  func isSplit(from file: Configuration) -> Bool {
    !file.nodes(awayFrom: self).isEmpty && (joined.count == 1 || quorum?.isQuorate == false)
  }
}
