import CorosyncConf

extension RenewKeyJob {
  /// Returns objections if the csync2 of a member would copy the new key to hosts that are not nodes.
  static func csync2Objections(of members: [ParticipantState], in file: Configuration)
    -> [Objection]
  {
    let hostNames = Dictionary(keepingFirst: members.map { ($0.machine.name, $0.state.hostName) })
    guard let nodes = NodeHosts(of: file, hostNames: hostNames) else { return [] }
    let groups = members.flatMap { $0.state.csync2 ?? [] }.filter(\.copiesAuthkey)
    return groups.compactMap { group -> Objection? in
      let strangers = nodes.strangers(among: group.hosts)
      if strangers.isEmpty { return nil }
      return Objection(
        forcedBy: CheckName.csync2CopiesKey, group.problem(withStrangers: strangers),
        advice: "before its next run, \(group.advice(toRemove: strangers))"
      ).risking("whoever gets the new key can read and forge the cluster's traffic")
    }.uniqued()
  }
}
