import CorosyncConf
import CorosyncStore

/// The checks of other nodes before a change that only this node makes.
///
/// These nodes don't check the change themselves: they share the file on Proxmox VE, or keep their
/// own files unchanged. Without these checks a problem there would only show after the reload.
struct OtherNodesPreflight: ReadsLocalNode {
  let localNode: LocalNode
  let copies: ProxmoxFileCopies
  let keys: KeyFileComparer
  let hazardRules: HazardRuleSet
  let forced: Set<CheckName>
  let leavesOthers: Bool

  /// The copies of other nodes that are more than an earlier state of the shared file.
  struct EditedCopies {
    var copies: [ProxmoxCopyFault] = []

    /// A warning for each node that could not be asked.
    var warnings: [String] = []
  }

  func editedCopies() throws(SafeEditError) -> EditedCopies {
    guard store.backend.distributes, copies.reach != nil, let state = try clusterState() else {
      return EditedCopies()
    }
    let live = try liveConfiguration()
    let (faults, missing) = copies.faultsOfOthers(
      besides: live, of: state.joinedIDs.subtracting([state.localNode]))
    return EditedCopies(
      copies: faults.filter(\.isEdited),
      warnings: missing.map { warning($0, about: "its local copy") }
    )
  }

  /// Throws if another node has a problem with a change, or would be disconnected by the reload.
  ///
  /// - Returns: A warning for each node that could not be asked.
  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    if leavesOthers {
      return try keys.requireSameKeys(by: NodeReach()).map { warning($0, about: "its key file") }
    }
    guard store.backend.distributes, let reach = copies.reach, let state = edit.state,
      let reports = copies.reader.reports
    else { return [] }
    let others = state.joinedIDs.subtracting([state.localNode])
    let moved = edit.candidate.nodes(in: others).filter { node in
      let former = edit.live.node(node.id?.value)
      return node.addresses.contains { link, address in
        address.value != former?.addresses[link]?.value
      }
    }
    let withoutKey = try keys.requireSameKeys(for: edit.candidate, in: state, by: reach)
    let (found, withoutAddresses) = zip(moved, reports(moved, reach)).map { node, report in
      report.map { objections(in: $0, of: node, edit) }
    }.valuesAndErrors()
    guard found.allSatisfy(\.isEmpty) else { throw .objected(found.flatMap(\.self)) }
    return withoutKey.map { warning($0, about: "its key file") }
      + withoutAddresses.map { warning($0, about: "its addresses") }
  }

  private func objections(
    in report: MachineState, of node: Node, _ edit: PreparedEdit
  ) -> [Objection] {
    guard let id = node.id?.value else { return [] }
    let machine = HostFacts.Machine(node: id, addresses: report.ipAddresses)
    let rules = hazardRules.rules.filter { $0.ids.contains(Self.missingAddress) }
    let subject = HazardSubject(
      from: edit.live, to: edit.candidate, host: HostFacts(machine: machine))
    return Plan(subject, rules: HazardRuleSet(rules)).hazards
      .filter { !forced.contains(CheckName($0.id)) }
      .map { Objection($0, in: edit.candidate).on(node.label) }
  }

  private static let missingAddress: Hazard.ID = .addressNotHere

  private func warning(_ node: UnreachableNode, about subject: String) -> String {
    "\(escaped(node.label)): could not check \(subject): \(escaped(node.reason))"
  }
}
