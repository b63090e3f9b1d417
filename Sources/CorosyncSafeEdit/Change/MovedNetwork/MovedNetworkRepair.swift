import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The repair of a cluster whose machines have got other addresses before its file did.
///
/// No link is left for steps, and a running corosync takes no new address. So all nodes stop, get
/// the file, and start. There is no rollback, because the old addresses are gone. As long as a
/// file has them, the same command continues a repair that was interrupted.
struct MovedNetworkRepair: UsesEditContext {
  let context: EditContext
  let link: LinkNumber
  let request: EditRequest

  /// The services that end with corosync, in the order in which they start.
  private static let dependents = Array(SystemService.stack.dropLast().reversed())

  /// Returns nil unless the cluster has fallen apart because its machines lost their old addresses.
  func run(_ addresses: LinkAddresses) throws(SafeEditError) -> EditOutcome? {
    guard let nodes = try find(addresses), let own = nodes.first else { return nil }
    guard options.confirmWithin == nil else {
      throw .impossible(
        "the old addresses are gone, so this change can't be undone",
        instead: "make it without --confirm-within")
    }
    let edit = try prepare(for: nodes, from: own.file)
    guard edit.objections.isEmpty else { throw .refused(edit) }
    let services = try check(nodes, for: edit)
    if options.isDryRun { return EditOutcome(.dryRun, edit, warnings: edit.delivery.warnings) }
    let labels = nodes.map(\.node.label)
    guard observer.confirm(edit, on: labels) else { throw .declined(edit) }
    if let reason = observer.interruption { throw .interrupted(reason) }
    observer.willWrite()
    var reasons = restart(nodes, with: edit, services)
    var advice = "to find out why: \(here: "corosync-edit doctor")"
    if reasons.isEmpty {
      reasons = share(edit)
      advice = "to write it: \(here: "corosync-edit sync --from \(own.node.label)")"
    } else if let state = try? cluster?.state(within: .seconds(5)), state.quorum?.isQuorate == true,
      state.loadedVersion == edit.candidate.configVersion
    {
      // Otherwise the next change of the shared file would bring the dead addresses back.
      reasons += share(edit)
    }
    return EditOutcome(
      reasons.isEmpty ? .verified : .uncertain(reasons: reasons + [advice]), edit,
      version: edit.candidate.configVersion, nodes: labels,
      state: try? cluster?.state(within: .seconds(5)), warnings: edit.delivery.warnings)
  }

  // MARK: Before anything is changed

  /// Returns all nodes, this one first; nil unless the network of the link has moved.
  private func find(_ addresses: LinkAddresses) throws(SafeEditError) -> [ReaddressedNode]? {
    let isStartFile = store.isOfProxmox || store.file.path.string == LocalDaemonProcess.defaultFile
    guard let reach = options.reach, options.isLoaded, cluster != nil || isStartFile,
      options.unaskedDaemon == nil
    else { return nil }
    let live = try liveConfiguration()
    let state = try clusterState()
    guard live.nodes.count > 1, live.links.contains(link) else { return nil }
    if let state, state.joined.count > 1,
      state.quorum?.isQuorate != false || live.nodes(awayFrom: state).isEmpty
    {
      return nil
    }
    let search = RenumberedNodeFinder(store: store, link: link, wanted: addresses, live: live)
    let interfaces = reach.machine.addresses
    guard let own = search.node(of: context.members.thisMachine(in: state)),
      search.address(of: own, among: interfaces) != nil
    else { return nil }
    // The file may have been corrected by hand, with or without a restart of corosync.
    let used = try [live, running(besides: live)].map { $0.node(own.id?.value)?.addresses[link] }
    let hasMoved = used.contains {
      IPAddress($0?.value ?? "").map { !interfaces.contains($0) } ?? false
    }
    let (found, missing) = search.run(from: own, by: reach)
    guard hasMoved || found.contains(where: { $0.hasDeadAddress(on: link) }) else { return nil }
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
      nodes.flatMap { [$0.file.configVersion, $0.machine.report.cluster?.version] }
      + [live.configVersion]
    let inUse =
      try versions.compactMap(\.self) + context.copies().versions(in: [])
    let raise = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit)
    let document = try rethrowing(
      self.document(file.document.bytes).applying([readdress(nodes), raise]), as: SafeEditError.edit
    )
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

  /// Throws the objections of the nodes; returns for each the services to start after corosync.
  private func check(
    _ nodes: [ReaddressedNode], for edit: PreparedEdit
  ) throws(SafeEditError) -> [[SystemService]] {
    var objections: [Objection] = []
    var services: [[SystemService]] = []
    let parts = MachineState.Request(services: Self.dependents, extras: [.dependents])
    for (node, answer) in zip(nodes, nodes.map(\.machine).states(parts)) {
      let state = try rethrowing(answer.get(), as: { SafeEditError.objected([$0]) })
      let units = try rethrowing(state.dependents.get(), as: { SafeEditError.objected([$0]) })
      services.append(
        Self.dependents.filter { service in
          let own = state[service]
          let isNeeded = service != .device || edit.candidate.quorum.device != nil
          // Without corosync they could not start, or an interrupted repair has stopped them.
          return own.isRunning || own.isEnabled && isNeeded
        } + units.unmanaged)
      if let objection = objection(of: node, state, among: nodes, to: edit) {
        objections.append(objection.on(node.node.label))
      }
      objections += objectionsOfWorkloads(on: node, state)
    }
    if objections.isEmpty { objections = refusals(of: edit, by: nodes) }
    guard objections.isEmpty else { throw .objected(objections) }
    return services
  }

  /// Returns the objections of each node's `corosync -t`; a node that can't start has no rollback.
  private func refusals(of edit: PreparedEdit, by nodes: [ReaddressedNode]) -> [Objection] {
    if options.forced.contains(CorosyncTestModeRun.name) { return [] }
    let answers = nodes.map(\.machine).answers(to: .machine(.checkFile(Data(edit.bytes))))
    return answers.failures().map {
      Objection(node: $0.node, id: CorosyncTestModeRun.name, message: $0.message, isForcible: true)
    }
  }

  /// Returns the objections to stopping a node that has quorum alone, and so may run workloads.
  private func objectionsOfWorkloads(on node: ReaddressedNode, _ state: MachineState)
    -> [Objection]
  {
    guard state.isRunning, state.cluster?.isQuorate != false else { return [] }
    let workloads: Workloads
    do throws(Objection) {
      workloads = try node.machine.state(.init(extras: [.workloads])).workloads.get()
    } catch {
      workloads = Workloads(readFailures: [error.message])
    }
    return workloads.objectionsToStop(costsQuorum: false)
      .filter { !$0.isOverridden(by: options.forced) }.map { $0.on(node.node.label) }
  }

  private func objection(
    of node: ReaddressedNode, _ state: MachineState, among nodes: [ReaddressedNode],
    to edit: PreparedEdit
  ) -> Objection? {
    if let cluster = state.cluster, cluster.isQuorate == true, cluster.members.count > 1 {
      return Objection(
        message: "it has quorum with other nodes, so its corosync must not be restarted",
        advice: "bring the other nodes back: \(here: "corosync-edit doctor")")
    }
    if let fault = state.diskFault { return Objection(message: escaped(fault)) }
    let moved = try? node.file.document.applying([readdress(nodes)])
    guard node.file.configVersion ?? 0 > nodes.first?.file.configVersion ?? 0,
      moved.map({ Configuration($0).changes(to: edit.candidate).isEmpty }) != true
    else { return nil }
    return Objection(
      message: "its file is newer than that of this node, and has other changes",
      advice: "run this command there")
  }

  // MARK: The repair

  /// Stops corosync on all nodes, writes their files, starts it, and waits for the cluster.
  ///
  /// Returns the failures.
  private func restart(
    _ nodes: [ReaddressedNode], with edit: PreparedEdit, _ services: [[SystemService]]
  ) -> [String] {
    func perform(_ task: MachineTask, on machines: [ReachedMachine]) -> [String] {
      machines.answers(to: .machine(task)).failures().map(\.description)
    }
    func machines(with service: SystemService) -> [ReachedMachine] {
      zip(nodes, services).compactMap { node, own in own.contains(service) ? node.machine : nil }
    }
    let all = nodes.map(\.machine)
    var failures = Self.dependents.reversed().flatMap {
      perform(.service($0, .stop), on: machines(with: $0))
    }
    if failures.isEmpty { failures = perform(.service(.corosync, .stop), on: all) }
    if failures.isEmpty { failures = perform(.putFile(edit.bytes, by: request.command), on: all) }
    // corosync is started even after a failure.
    failures += perform(.service(.corosync, .start), on: all)
    failures += perform(.service(.device, .start), on: machines(with: .device))
    if failures.isEmpty { failures = awaitCluster(of: nodes, running: edit.candidate) }
    let pacemakers = machines(with: .pacemaker)
    if failures.isEmpty {
      let units = services.flatMap(\.self).uniqued().filter { !Self.dependents.contains($0) }
      return ([.pacemaker] + units).flatMap {
        perform(.service($0, .start), on: machines(with: $0))
      }
    }
    let held =
      "Pacemaker was not started, because it would fence a missing node; when all are members, "
      + "on each: systemctl start pacemaker"
    return pacemakers.isEmpty ? failures : failures + [held]
  }

  /// Waits until every node runs the content and has all others as members; returns the failures.
  private func awaitCluster(of nodes: [ReaddressedNode], running content: Configuration) -> [String]
  {
    observer.report(.proving(version: content.configVersion ?? 0))
    var failures: [String] = []
    _ = clock.poll(every: .milliseconds(300), within: options.proofLimit) { () -> Bool? in
      let answers = nodes.map(\.machine).states()
      failures = zip(nodes, answers).compactMap { node, answer in
        let label = escaped(node.node.label)
        guard case .success(let state) = answer else { return "\(label) can't be asked" }
        guard let cluster = state.cluster, cluster.version == content.configVersion,
          state.bytes == content.document.bytes
        else { return "\(label) does not run the new file" }
        if cluster.members.count == nodes.count, cluster.isQuorate != false { return nil }
        return "\(label) sees \(cluster.members.count) of \(nodes.count) nodes"
      }
      return failures.isEmpty ? true : nil
    }
    return failures
  }

  /// Gives the shared file of Proxmox VE the content; returns the failures.
  private func share(_ edit: PreparedEdit) -> [String] {
    var failure = "someone else has changed the shared file"
    let id = EntryID(time: clock.now(), number: 1)
    // pmxcfs takes some seconds to find the new corosync.
    let isShared = clock.poll(every: .milliseconds(500), within: options.proofLimit) {
      () -> Bool? in
      do {
        return try SharedFileUpdate(store: store)
          .write(
            edit.bytes, as: id, waiting: .seconds(5), replaces: { _ in true },
            keepsBackup: { _ in false })
      } catch {
        failure = "the shared file could not be written: \(error)"
        return nil
      }
    }
    return isShared == true ? [] : [failure]
  }
}
