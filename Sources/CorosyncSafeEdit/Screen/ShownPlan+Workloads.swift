import CorosyncConf

extension ShownPlan {
  /// The effect of a restart during which Pacemaker is in maintenance mode.
  static let heldResources = Effect(
    "resources", "keep running; Pacemaker is in maintenance mode meanwhile")

  /// Returns this plan with a note on the programs that run on top of corosync, if there are any.
  func noting(_ workloads: Workloads?) -> ShownPlan {
    var plan = self
    if let descriptions = workloads?.descriptions, !descriptions.isEmpty {
      plan.notes.insert("running on this cluster: \(list(descriptions))", at: 0)
    }
    return plan
  }

  /// The effects on Pacemaker's resources that follow from the ``daemons``; empty if the plan has
  /// its own.
  var effectsOnResources: [Effect] {
    guard !effects.contains(where: { $0.subject == Self.heldResources.subject }) else { return [] }
    let stopped = nodes(on: .pacemaker, [.stop])
    let started = nodes(on: .pacemaker, [.start])
    let leaving = stopped.filter { !started.contains($0) }
    let joining = started.filter { !stopped.contains($0) }
    var clauses: [String] = []
    if !leaving.isEmpty { clauses.append("move off \(list(leaving))") }
    if !joining.isEmpty {
      clauses.append("may move to \(list(joining)), unless resource-stickiness keeps them in place")
    }
    return clauses.map { Effect(Self.heldResources.subject, $0) }
  }

  /// The effect that restarts among the ``daemons`` have on the shared files of Proxmox VE.
  var effectsOnPmxcfs: [Effect] {
    if !nodes(on: .corosync, [.restartTogether]).isEmpty {
      return [Effect("/etc/pve", "read-only on these nodes until they have quorum again")]
    }
    if nodes(on: .corosync, [.restart]).isEmpty { return [] }
    return [Effect("/etc/pve", "read-only on each node for some seconds, while it restarts")]
  }

  /// Returns the escaped names of the nodes on which the plan does one of some things to a daemon.
  private func nodes(on daemon: SystemService, _ actions: [DaemonEffect.Action]) -> [String] {
    daemons.filter { $0.daemon == daemon.name && actions.contains($0.action) }
      .flatMap(\.nodes).map { escaped($0) }
  }
}
