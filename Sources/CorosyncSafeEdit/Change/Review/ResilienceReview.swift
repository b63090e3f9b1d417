import CorosyncConf
import CorosyncStore

/// The part of a ``ChangeReview`` that is about what the cluster survives.
///
/// The hazards of a change compare the ``Resilience`` as the files and the daemon show it. This adds
/// what only the machines can tell: the fencing, and whether the added nodes exist.
struct ResilienceReview {
  private let change: ReviewedChange
  private let added: AddedMachines

  init(_ change: ReviewedChange, _ added: AddedMachines) {
    self.change = change
    self.added = added
  }

  var review: ChangeReview {
    let subject = change.subject
    guard change.isOfRunningCluster, change.state != nil, subject.changesVoting else {
      return ChangeReview()
    }
    let pacemaker = change.store.isOfProxmox ? nil : change.pacemakerOfCluster()
    var before = subject.outlook
    before.fencing = ClusterOutlook.Fencing(isOfProxmox: change.store.isOfProxmox, pacemaker)
    var after = before.loading(change.new, restarting: .allStopped)
    let unready = added.unready()
    for node in unready { after.nodes[node]?.isThere = false }
    let weaknesses = after.weaknesses(addedSince: before)

    let newLinks = LinkRisks(file: change.new, endpoints: added.endpoints)
    let objections =
      [
        objection(toAbsenceOf: unready) ?? objection(toCutBetween: before, after, newLinks),
        objection(toSplitIn: weaknesses, pacemaker),
        objection(toRecoveryIn: weaknesses, after),
      ].compactMap(\.self) + newLinks.objections(comparedTo: change.old, endpointsOfMembers)
    var review = ChangeReview(
      objections: objections.filter { !change.hazardIDs.contains(RuleID(rawValue: $0.id)) })
    review.shown.notes = notes(on: pacemaker) + newLinks.notes(comparedTo: change.old)
    return review
  }

  /// Returns the objection if the votes of missing machines leave the cluster no spare vote.
  private func objection(toAbsenceOf unready: Set<NodeID>) -> Objection? {
    // With all machines, this is a hazard of the plan.
    if unready.isEmpty { return nil }
    let hazard = NoNodeCanFailHazard.hazard(of: change.subject, without: unready)
    return hazard.flatMap { $0.isRefused ? Objection($0) : nil }
  }

  private func objection(toSplitIn weaknesses: [Resilience.Weakness], _ pacemaker: PacemakerFacts?)
    -> Objection?
  {
    // Other rules refuse every other way to two quorate partitions.
    guard weaknesses.contains(where: { $0.event == .split }),
      QuorumSettings(change.new).isTwoNodeInEffect
    else { return nil }
    let objection = UnfencedSplit(change.new, pacemaker).objection
    guard change.old.nodes.count < 2, pacemaker != nil else { return objection }
    // Without two_node, the first node would lose its quorum until the second one has joined.
    return Objection(
      forcedBy: CheckName.twoNodeWithoutFencing, objection.message,
      advice: "add the second node with \"corosync-edit node add --start\", which turns two_node "
        + "off once it has joined")
  }

  private func objection(toRecoveryIn weaknesses: [Resilience.Weakness], _ after: ClusterOutlook)
    -> Objection?
  {
    guard let failure = weaknesses.failure(causing: .recovery, in: change.new) else { return nil }
    let names = list(after.absentNodes.map(change.new.label(of:)))
    return Objection(
      forcedBy: CheckName.nodeBlocksRecovery,
      "\(failure), Pacemaker may recover no resource, because it first waits to fence \(names), "
        + "which it has never seen",
      advice: change.new.adviceToPrepare(after.absentNodes))
  }

  /// Returns the objection if a node that is cut off could go on alone, and no side can afterwards.
  private func objection(
    toCutBetween before: ClusterOutlook, _ after: ClusterOutlook, _ newLinks: LinkRisks
  ) -> Objection? {
    func cut(from before: ClusterOutlook, to after: ClusterOutlook) -> Resilience.Event? {
      after.weaknesses(addedSince: before).first { $0.loss == .quorum && $0.event.isOfCable }?.event
    }
    let keepsLinks =
      change.old.links == change.new.links && change.old.links(movedIn: change.new).isEmpty
    // The members are asked for their NICs only if the answer can matter.
    guard keepsLinks, cut(from: before.withOneCableEach, to: after.withOneCableEach) != nil
    else { return nil }
    let endpoints = endpointsOfMembers()
    let ofAllNodes = endpoints.merging(newLinks.endpoints) { own, _ in own }
    guard
      case .cableFails(let node, let nic?) = cut(
        from: before.knowing(endpoints, of: change.old),
        to: after.knowing(ofAllNodes, of: change.new))
    else { return nil }
    return Objection(
      forcedBy: RuleID.noNodeCanFail,
      "if the cable of \(escaped(nic)) on \(change.new.label(of: node)) fails, neither side keeps "
        + "quorum",
      advice: "give every node one vote in the same change, with \"corosync-edit edit\", or first "
        + "add a link on another NIC")
  }

  /// Returns the ends of the running links on the members that can be asked.
  private func endpointsOfMembers() -> LinkRisks.Endpoints {
    guard let state = change.state, var reach = change.reach else { return [:] }
    reach.isInteractive = false
    let members = change.old.nodes(in: state.joinedIDs)
    let machines = reach.machinesOrFailures(
      at: members.map { reach.destination(of: $0) }, from: state.localNode,
      state: change.store.journal.directory.path)
    let addresses = state.addressesInUse(of: change.old, change.localNode.host?.resolver)
    var endpoints: LinkRisks.Endpoints = [:]
    for case (let id?, .success(let machine)) in zip(members.map(\.id?.value), machines) {
      endpoints[id] = machine.endpoints(of: id, at: addresses)
    }
    return endpoints
  }

  /// Returns what disabled fencing means for a pair that the change makes.
  private func notes(on pacemaker: PacemakerFacts?) -> [String] {
    guard let pacemaker, pacemaker.mayLackFencing else { return [] }
    let (old, new) = (QuorumSettings(change.old), QuorumSettings(change.new))
    let cause =
      pacemaker.propertyDisablingFencing.map { "Pacemaker has fencing disabled (\($0))" }
      ?? "fencing may be disabled (\(pacemaker.queryFailure ?? ""))"
    if old.members.count < 2, new.isTwoNodeInEffect {
      return ["\(cause), so if the two nodes lose contact, both run all resources"]
    }
    guard new.needsTwoNode, old.members.count > 2 || old.device != nil else { return [] }
    return [
      "two_node stays off, because \(cause); if either node fails, the other stops all resources"
    ]
  }
}

extension ClusterOutlook {
  /// This cluster as it would be if one cable cut each node off.
  fileprivate var withOneCableEach: ClusterOutlook {
    var cluster = self
    for (id, machine) in nodes {
      cluster.nodes[id]?.links = machine.links.map { _ in Link(ports: [id: [""]]) }
    }
    return cluster
  }
}
