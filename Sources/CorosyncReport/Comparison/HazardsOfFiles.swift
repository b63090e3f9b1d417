import CorosyncConf

/// The hazards of a change as its two files show them, for `lint --base` and `diff`.
///
/// The standard rules leave some dangers to the checks of a running cluster. Without one, all nodes
/// of the old file count as members, and no other does.
struct HazardsOfFiles {
  let subject: HazardSubject

  /// The name of the new file in the advised commands.
  let file: String

  private var old: Configuration { subject.old }
  private var new: Configuration { subject.new }

  /// Returns the hazards of the standard rules, and those that these leave out.
  func completing(_ standard: [Hazard]) -> [Hazard] {
    var hazards = standard
    // One reload of all nodes would be the wrong advice beside these hazards.
    if hazards.contains(where: { Hazard.ID.ofHashWithoutCipher.contains($0.id) }) {
      hazards.removeAll { $0.remedy == .simultaneousReload }
    }
    hazards += renamedAndRenumbered(besides: hazards)
    hazards += renamed(besides: hazards)
    hazards += needingFullStop(besides: hazards)
    let isQuorumJudged = subject.cluster != nil || hazards.contains { $0.id == .neverQuorate }
    return isQuorumJudged ? hazards : hazards + lossOfQuorum
  }

  /// Returns the hazards of nodes that keep their nodeid under another name.
  private func renamed(besides known: [Hazard]) -> [Hazard] {
    let placesWithHazard = Set(known.map(\.range))
    let oldNodesByID = Dictionary(keepingFirst: old.nodes.map { ($0.id?.value, $0) })
    let breaksPacemaker = [.pcs, .crmsh].contains(subject.options.profile)
    return new.nodes.compactMap { node -> Hazard? in
      guard let id = node.id, let name = node.name else { return nil }
      guard let former = oldNodesByID[id.value]?.name, former.value != name.value else {
        return nil
      }
      let hasHazardAlready =
        placesWithHazard.contains(name.range) || placesWithHazard.contains(id.range)
      if hasHazardAlready { return nil }
      return Hazard(
        .nodeRenamed, breaksPacemaker ? .accepted : .notice,
        "node '\(redacted(former.value))' is renamed to '\(redacted(name.value))', but Pacemaker "
          + "and Proxmox VE know a node by its name",
        advice: "check the change on a node: "
          + "\(command: "corosync-edit apply \(path: file) --dry-run")",
        at: name.range)
    }
  }

  /// Returns the hazards of nodes that get both another name and another nodeid at their address.
  private func renamedAndRenumbered(besides known: [Hazard]) -> [Hazard] {
    let placesWithHazard = Set(known.map(\.range))
    let newIDs = Set(new.nodes.map(\.id?.value))
    var removedNodesByAddress: [String: Node] = [:]
    for node in old.nodes where !newIDs.contains(node.id?.value) {
      for (_, address) in node.addresses { removedNodesByAddress[address.value] = node }
    }
    return new.nodes.compactMap { node -> Hazard? in
      let formerOwners = node.addresses.compactMap { _, address in
        removedNodesByAddress[address.value]
      }
      guard let id = node.id, let former = formerOwners.first else { return nil }
      // A nodeid for which a standard rule has found a hazard gets no second one.
      if placesWithHazard.contains(id.range) { return nil }
      return Hazard(
        .nodeIDChanged, .accepted,
        "the address of \(former.quotedMention) gets a new name and nodeid \(id.value), "
          + "but running daemons keep the old nodeid and lose the node",
        advice: "keep the nodeid", at: id.range)
    }
  }

  /// Returns the hazards of values that are only read at a start, and on which all nodes must agree.
  private func needingFullStop(besides known: [Hazard]) -> [Hazard] {
    if known.contains(where: { $0.remedy == .fullStop }) { return [] }
    // corosync accepts only one `totem.version`, so a change of it is a mistake or the repair of
    // one.
    let changes = Restart.changesNeedingFullStop(in: subject).filter { $0.name != "totem.version" }
    return changes.map { change in
      Hazard(
        .fullStopNeeded, .accepted,
        "\(change.label) changes, but running daemons keep the old value, so a node that restarts "
          + "may be unable to rejoin",
        advice: "stop corosync on all nodes for the change",
        at: new.projection[change.key]?.origin.range)
    }
  }

  /// The hazard that the old nodes have too few votes after the reload; empty if they have enough.
  private var lossOfQuorum: [Hazard] {
    let hadQuorum = QuorumCluster(loading: old, over: old, seen: nil).hasQuorum
    guard hadQuorum else { return [] }
    // A node that only gets another nodeid has a finding of its own.
    let hasSameNodes =
      new.nodes.count == old.nodes.count
      && Set(new.nodes.map(\.label)) == Set(old.nodes.map(\.label))
    if hasSameNodes { return [] }
    // The old nodes that remain form one partition; there is no verdict if none remains.
    guard let verdict = QuorumCluster(loading: new, over: old, seen: nil).verdicts.first else {
      let advice = "replace one node at a time, with \"corosync-edit node add\" and \"node remove\""
      return [
        Hazard(
          .quorumLost, .accepted,
          "the change replaces every running node", advice: advice)
      ]
    }
    if verdict.isQuorate { return [] }
    let needed = verdict.waitsForAll ? verdict.expectedVotes : verdict.quorum
    let oldIDs = Set(old.nodes.map(\.id?.value))
    let firstAddedNode = new.nodes.first { !oldIDs.contains($0.id?.value) }
    return [
      Hazard(
        .quorumLost, .accepted,
        "the cluster loses quorum: the running nodes have \(counted(verdict.votes, "vote")), and "
          + "\(needed) are needed after the change",
        advice: "change fewer votes at a time",
        at: firstAddedNode?.id?.range)
    ]
  }
}
