import CorosyncConf

/// The nodes that a renumbering can't take along, because their machines don't answer.
struct AbsentNodes {
  let nodes: [Node]

  /// True if the other nodes have a majority, and these can't be quorate without them.
  let canBeLeftOut: Bool

  /// `kept` is the quorate partition that keeps running; nil if all nodes restart.
  init(_ nodes: [Node], of file: Configuration, kept: Partition?) {
    self.nodes = nodes
    let ids = Set(nodes.compactMap(\.id?.value))
    let votes = QuorumSettings(file)
    let othersGetQuorum = votes.canBeQuorate(
      votes.ids.subtracting(ids), withDevice: true, after: .coldStart)
    let keepsQuorum = kept != nil || othersGetQuorum
    // A quorate partition has the vote of the device, or does not need it.
    let mayBeQuorate = votes.canBeQuorate(ids, withDevice: kept == nil)
    canBeLeftOut = keepsQuorum && !mayBeQuorate
  }

  var names: String { list(nodes.map { escaped($0.label) }) }

  /// The reason why the nodes can't be left out, as one clause.
  var lackOfMajority: String { "the other nodes have no safe majority without \(names)" }

  /// The risk of `--force members`, as one clause.
  var risk: String {
    "\(names) will keep the old file, and can't join until that is replaced; \(Self.precaution)"
  }

  /// A daemon with the old addresses reaches only some members, which then can't agree on a membership.
  static let precaution =
    "stop corosync there before you reconnect the machine, or it will stall the cluster"
}
