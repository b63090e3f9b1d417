/// The effects of a change on a running cluster as JSON.
extension JSONObject {
  /// Describes a plan.
  ///
  /// `steps` are the titles of the steps that are needed if one reload can't make the change.
  /// `needsRestart` is false if the daemons are known to run with the new values.
  package init(_ plan: Plan, steps: [String], needsRestart: Bool = true) {
    let quorum: JSONObject = [
      "before": JSONObject(plan.quorum.before, members: plan.memberVotes?.before),
      "after": JSONObject(plan.quorum.after, members: plan.memberVotes?.after),
      "warnings": [plan.quorum.warning].compactMap(\.self),
    ]
    let restart = plan.restart.map { restart -> JSONObject in
      [
        "manner": restart.manner.rawValue, "nodes": restart.nodes.map { JSONObject($0) },
        "losingQuorum": restart.losingQuorum.map { JSONObject($0) },
      ]
    }
    self = [
      "refused": plan.isReloadRefused, "differences": plan.items.map { JSONObject($0) },
      "restart": needsRestart ? restart : nil,
      "deviceRestart": plan.deviceRestart.map { JSONObject($0) },
      "quorum": quorum, "steps": steps,
    ]
  }

  private init(_ state: QuorumEffect.State, members: UInt32?) {
    self = [
      "votequorum": state.isVoting, "expectedVotes": state.expectedVotes, "needed": state.quorum,
      "members": members, "survivedFailures": state.survivedFailures,
      "survivesSomeNode": state.survivesSomeNode,
    ]
  }

  private init(_ item: Plan.Item) {
    let kind: String
    var node: Node?
    var formerNode: Node?
    var link: LinkNumber?
    var ends: [Node] = []
    switch item.kind {
    case .nodeAdded(let added):
      kind = "node-added"
      node = added
    case .nodeRemoved(let removed):
      kind = "node-removed"
      node = removed
    case .nodeRenumbered(let old, let new):
      kind = "node-renumbered"
      formerNode = old
      node = new
    case .linkAdded(let added, let nodes):
      kind = "link-added"
      link = added
      ends = nodes
    case .linkRemoved(let removed, let nodes):
      kind = "link-removed"
      link = removed
      ends = nodes
    case .key: kind = "key"
    }
    let addresses = link.map { link in
      Dictionary(
        ends.compactMap { node in node.addresses[link].map { (node.label, $0.withoutSecret) } },
        uniquingKeysWith: { first, _ in first })
    }
    self = [
      "kind": kind, "effect": item.effect.rawValue, "node": node.map { JSONObject($0) },
      "formerNode": formerNode.map { JSONObject($0) }, "link": link?.rawValue,
      "addresses": addresses, "changes": item.steps.map { JSONObject($0) },
    ]
  }

  private init(_ node: Node) {
    self = [
      "nodeid": node.id?.value.rawValue, "name": node.name?.withoutSecret,
      "addresses": Dictionary(
        uniqueKeysWithValues: node.addresses.map { ("\($0.key)", $0.value.withoutSecret) }),
    ]
  }

  package init(_ step: Plan.Step) {
    func text(_ value: CmapValue?) -> String? {
      value.map { step.change.hides($0) ? Secrets.replacement : $0.description }
    }
    self = [
      "path": step.change.label, "old": text(step.change.old), "new": text(step.change.new),
      "effect": step.effect.rawValue,
    ]
  }

  package init(_ hazard: Hazard, isRefused: Bool) {
    self = [
      "id": hazard.id.rawValue, "kind": hazard.kind.rawValue, "message": hazard.message,
      "advice": hazard.advice, "isRefused": isRefused,
    ]
  }
}
