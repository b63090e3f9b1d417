import CorosyncConf

extension ChangePlan {
  /// Returns the plan for a cluster whose machines have their new addresses already.
  ///
  /// A quorate partition takes the steps of any other move, and the other nodes then rejoin it.
  /// Without one, no reload reaches the nodes, so all of them restart.
  static func finishing(
    _ renumbering: Situation.Renumbering, _ situation: Situation, _ methods: ChangeMethods,
    _ options: Options
  ) throws(SafeEditError) -> ChangePlan {
    guard options.perChange.confirmWithin == nil else {
      throw .impossible(
        "the old network is gone, so this change can't be rolled back",
        instead: "make it without --confirm-within")
    }
    if let objection = renumbering.objectionToRestartingRivals,
      !options.perChange.checks.forcedByCaller.overrides(objection)
    {
      throw .objected([objection])
    }
    var edit = situation.edit
    let restartsAll =
      if renumbering.members.isEmpty {
        !methods.isEmpty
      } else {
        methods.contains(.restart) && edit.plan.needsFullStop
      }
    if restartsAll {
      return ChangePlan(edit: edit.asColdStart, phases: [.rejoin(renumbering.nodes)])
    }
    let outsiders = renumbering.outsiders
    if renumbering.members.isEmpty {
      edit.objections.hazards.append(lossOfNetwork)
      return ChangePlan(edit: edit, phases: [.rejoin(outsiders)])
    }
    // Nothing can be said against a file that the members run already.
    if edit.isUnchanged || situation.work == .nothing { edit.objections = .none }
    if situation.work == .nothing { return ChangePlan(edit: edit, phases: [.rejoin(outsiders)]) }

    edit.objections.hazards += edit.plan.hazards.filter(\.isRemovedBySteps)
    var change = Phase.write
    if methods.contains(.steps), !edit.plan.needsFullStop, let migration = try linkSteps(of: edit) {
      edit = edit.inSteps(of: migration)
      change = .series(.links(migration))
    }
    return ChangePlan(edit: edit, phases: [.stop(outsiders), change, .rejoin(outsiders)])
  }

  private static let lossOfNetwork = Hazard(
    .linkAddressChanged, .refusedByReload,
    "the cluster has fallen apart on its old addresses, so no reload can change them",
    advice: "restart corosync on all nodes with the new addresses")
}

extension Situation.Renumbering {
  /// Nil if there are no ``rivals``.
  var objectionToRestartingRivals: Objection? {
    if rivals.isEmpty { return nil }
    let rivals = list(rivals.map { escaped($0) })
    let members = list(members.map { escaped($0) })
    var message = "corosync has quorum on \(rivals), and has to restart there"
    if !members.isEmpty { message = "split brain: \(message); \(members) would keep running" }
    let advice =
      hasChoice
      ? "run the command on a node that should keep running"
      : "make sure that nothing there still depends on its quorum"
    var objection = Objection(forcedBy: Preflight.Check.quorum, message, advice: advice)
    objection.risk = "what was changed in the partition that restarts may be lost"
    return objection
  }
}
