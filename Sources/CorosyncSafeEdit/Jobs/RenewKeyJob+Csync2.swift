import CorosyncConf

extension RenewKeyJob {
  /// Returns warnings if the csync2 of a member would copy the new key to hosts that are not nodes.
  static func csync2Warnings(of members: [ParticipantState], in file: Configuration) -> [String] {
    let hostNames = Dictionary(keepingFirst: members.map { ($0.machine.name, $0.state.hostName) })
    guard let nodes = NodeHosts(of: file, hostNames: hostNames) else { return [] }
    let groups = members.flatMap { $0.state.csync2 ?? [] }.filter(\.copiesAuthkey)
    return groups.compactMap { group -> String? in
      let strangers = nodes.strangers(among: group.hosts)
      if strangers.isEmpty { return nil }
      return "\(group.problem(withStrangers: strangers)); before its next run, "
        + group.advice(toRemove: strangers)
    }.uniqued()
  }
}
