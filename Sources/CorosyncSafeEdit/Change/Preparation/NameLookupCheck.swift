import CorosyncConf

/// Lets all members time the lookups that their daemons will make when they reload a file.
///
/// Only work that has not begun is checked: a rollback or a recovery must go on whatever DNS does.
struct NameLookupCheck: ReadsLocalNode {
  let localNode: LocalNode

  /// Nil if the other members can't be asked.
  let reach: NodeReach?
  let perChange: PerChangeOptions

  /// Throws if a member can't resolve the contents that it will load, or takes too long for that.
  ///
  /// `hasRollback` is false if the daemons will not load `running` again after a failure.
  ///
  /// - Returns: Warnings about members that can't be asked, and about a rollback to `running`.
  func run(loading contents: [Configuration], over running: Configuration, hasRollback: Bool = true)
    throws(SafeEditError) -> [String]
  {
    let rollback = hasRollback ? [running] : []
    let request = NameLookups.Request(for: rollback + contents)
    let needLookups = running.nodes.filter { mayNeedLookups($0, for: request) }
    if needLookups.isEmpty || perChange.checks.alreadyChecked.contains(.nameLookups) { return [] }
    guard let last = contents.last, let state = try clusterState() else { return [] }

    // Nodes that the change removes are not asked: slow lookups may be why they are removed.
    let staying = state.joinedIDs.intersection(last.nodeIDs)
    let nodes = running.nodes(in: staying.intersection(needLookups.compactMap { $0.id?.value }))
    let members = ask(nodes, request, from: state.localNode)
    let withOfflineNodes = state.addingOfflineNodes(of: running, from: cluster)
    let hosts = HostsFileAdvice(for: running.locations(in: withOfflineNodes, nil), among: members)
    let objections = members.flatMap { member in
      let pause = ReloadPause(of: member, loading: contents, over: running)
      return [pause?.objection(hosts), objection(toUnknownNamesOf: member, in: contents, hosts)]
        .compactMap(\.self).filter { !perChange.forced.overrides($0) }
    }
    guard objections.isEmpty else { throw .objected(objections) }

    let risksOfRollback = members.compactMap { member in
      ReloadPause(of: member, loading: rollback, over: last).map { pause in
        "\(escaped(member.place.name)) is at risk if this change is rolled back: \(pause.problem)"
      }
    }
    return risksOfRollback + warnings(aboutUnasked: nodes, besides: members, loading: contents)
  }

  /// Returns a warning if some of the nodes have to look up names, and could not be asked.
  private func warnings(
    aboutUnasked nodes: [Node], besides asked: [MemberLookups], loading contents: [Configuration]
  ) -> [String] {
    let request = NameLookups.Request(for: contents)
    let unasked = nodes.filter { node in
      let wasAsked = asked.contains { $0.node == node.id?.value }
      return !wasAsked && mayNeedLookups(node, for: request)
    }
    if unasked.isEmpty { return [] }
    let names = list(unasked.map { escaped($0.label) })
    return ["could not check how long it takes to resolve host names on \(names)"]
  }

  /// False if a node's corosync makes no lookups, so that the node need not be asked.
  private func mayNeedLookups(_ node: Node, for request: NameLookups.Request) -> Bool {
    // Host names in the file are resolved on every node.
    if !request.names.isEmpty { return true }
    // Otherwise corosync makes lookups only if it can't find its own node by its host name.
    guard let ownName = localNode.host?.resolver?.localHost?.name else { return false }
    if let name = reach?.logins.hostName(of: node.label) { return request.needsSearch(on: name) }
    // The node's host name is unknown. If ssh has reached it, it is asked. If not, it is taken to
    // be named in the same way as this machine.
    let wasReached = reach?.logins.reached[node.label] != nil
    return wasReached || request.needsSearch(on: ownName)
  }

  /// Throws the objections of all members if this node gets no answer for a name that stays in use.
  ///
  /// The rules would refuse such a file first, without saying what to add to `/etc/hosts`.
  func refuseUnansweredNames(of running: Configuration, keptIn new: Configuration)
    throws(SafeEditError)
  {
    guard cluster != nil, let resolver = localNode.host?.resolver else { return }
    let lookups = resolver.lookups(of: Set(running.hostNames).intersection(new.hostNames).sorted())
    guard lookups.values.contains(where: { $0.answer == .noAnswer }) else { return }
    // Only the objections that this throws matter here, not its warnings.
    _ = try run(loading: [new], over: running)
  }

  /// Returns the objection if a member's daemon would refuse a content, and so damage its map.
  private func objection(
    toUnknownNamesOf member: MemberLookups, in contents: [Configuration], _ hosts: HostsFileAdvice
  ) -> Objection? {
    let names = contents.flatMap(\.hostNames).uniqued().filter(member.lookups.isUnknown)
    guard let name = names.first, let file = contents.last else { return nil }
    return Objection(
      node: member.place.name, id: "address-invalid",
      message: "the host name \"\(redacted(name))\" does not resolve, so corosync can't reload",
      advice: hosts.advice(toAdd: names, of: file, on: member))
  }

  /// Returns those of the nodes that could be asked, with their lookups.
  private func ask(_ nodes: [Node], _ request: NameLookups.Request, from local: NodeID)
    -> [MemberLookups]
  {
    var members: [MemberLookups] = []
    // The resolver of the rules may remember answers from before the user opened the editor.
    if let resolver = localNode.setup.machine?.resolver ?? localNode.host?.resolver,
      let own = nodes.first(where: { $0.id?.value == local })
    {
      members.append(
        MemberLookups(
          node: local, place: CommandPlace(name: own.label, shell: .here),
          lookups: NameLookups(answering: request, by: resolver)))
    }
    guard let reach else { return members }

    let others = pinningUnansweredNames(of: nodes.filter { $0.id?.value != local })
    let logins = reach.machinesWithoutPassword(
      at: others.map { reach.destination(of: $0).ofMember })
    var reached: [(node: NodeID, machine: ReachedMachine)] = []
    for case (let node, .success(let machine)) in zip(others, logins) {
      guard let id = node.id?.value, machine.report.cluster?.node == id.rawValue else { continue }
      reached.append((id, machine))
    }
    let answers = reached.map(\.machine).ask(LookUpNames(request: request))
    for case (let (node, machine), .success(let lookups)) in zip(reached, answers) {
      let place = CommandPlace(name: machine.label, shell: machine.report.shell)
      members.append(MemberLookups(node: node, place: place, lookups: lookups))
    }
    return members
  }
}
