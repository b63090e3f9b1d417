import CorosyncConf

/// Checks new names and models against the hosts of members that don't check a change themselves.
///
/// Such members get the shared file of Proxmox VE, or reload a file that they already have.
struct MemberHostCheck {
  /// Asks nodes for their states; nil without ssh.
  var reports: (([Node]) -> [Result<MachineState, UnreachableNode>])?
  let hazardRules: HazardRuleSet
  let forced: Set<CheckName>

  /// Throws the objections of the other members; returns a warning about what was not checked.
  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    let addsPlugins = !edit.candidate.knetPlugins(addedTo: edit.live).isEmpty
    guard let state = edit.state else { return [] }
    let members = edit.live.nodes(in: state.joinedIDs.subtracting([state.localNode]))
    let renames = members.contains { member in
      edit.candidate.node(member.id?.value).map { $0.label != member.label } ?? false
    }
    guard addsPlugins || renames else { return [] }

    let states = reports?(members).map { try? $0.get() } ?? members.map { _ in nil }
    let objections = zip(members, states).flatMap { member, state in
      self.objections(to: edit, of: member, state)
    }
    guard objections.isEmpty else { throw .objected(objections) }
    let unchecked = zip(members, states).filter { _, state in state == nil }
    guard addsPlugins, !unchecked.isEmpty else { return [] }
    let names = unchecked.map { node, _ in escaped(node.label) }
    return ["could not check that the libknet plugins are installed on \(list(names))"]
  }

  private func objections(
    to edit: PreparedEdit, of node: Node, _ state: MachineState?
  ) -> [Objection] {
    guard let id = node.id?.value else { return [] }
    var machine = HostFacts.Machine(node: id, addresses: state?.ipAddresses ?? [])
    machine.hostName = state?.hostName ?? node.label
    var host = HostFacts(machine: machine)
    host.knetPlugins = state?.knetPlugins
    let ids: Set<Hazard.ID> = [.nodeIdentityChanged, .nodeUnrecognisable, .knetPluginMissing]
    let rules = HazardRuleSet(hazardRules.rules.filter { !ids.isDisjoint(with: $0.ids) })
    let subject = HazardSubject(
      from: edit.live, to: edit.candidate, cluster: edit.state, host: host)
    return rules.hazards(of: subject).map { Objection($0).on(node.label) }.filter {
      !forced.overrides($0)
    }
  }
}
