import CorosyncConf

/// The words for a machine that reaches no other node, neither with corosync nor with ssh.
struct IsolationText {
  let own: NetworkMeasurements.Node
  let others: [NetworkMeasurements.Node]

  private var paths: [PathSample] { own.watch?.paths ?? [] }
  private var sshFailures: [UnreachableNode] { others.compactMap(\.sshFailure) }

  var cause: Cause {
    var message = "this machine reaches no other node, neither \(list(others.map(\.name), "nor"))"
    let addresses = paths.compactMap(\.remoteAddress).uniqued().map { escaped($0) }
    if !addresses.isEmpty { message += ": no response from \(list(addresses, "or"))" }
    var advice = adviceOnNetwork
    var unreached: [String] = []
    if let living = sshFailures.first(where: \.showsLife) {
      message += "; \(escaped(living.label)) is up, but \(living.failure)"
      advice += "; to check \(escaped(living.label)) too, \(living.solution)"
      unreached = [living.label]
    } else if !sshFailures.isEmpty {
      let tried = sshFailures.flatMap(\.tried).map(\.hostAndPort).uniqued()
      message += "; ssh reached no node" + (tried.isEmpty ? "" : " (tried \(list(tried)))")
      advice += "; if ssh works at other addresses, add \(sshFailures.optionsForOtherAddresses)"
      unreached = sshFailures.map(\.label)
    }
    return Cause(kind: .networkCut, message: message, advice: advice, unreachedNodes: unreached)
  }

  private var adviceOnNetwork: String {
    let detours = RouteDetours(among: own.silentPaths(among: paths))
    return detours?.advice(otherwise: adviceOnHardware) ?? adviceOnHardware
  }

  private var adviceOnHardware: String {
    let tunnels = LinkTunnels(on: paths.map { (own, $0) })
    let hardware =
      "unless they are all powered off, "
      + (tunnels?.advice ?? "check its NIC, cable, switch port and VLAN")
    switch paths.compactMap(\.echo?.refusal).first {
    case .noRoute: return "it has no route to them: check \"ip addr\" and \"ip route\""
    case .firewall:
      return "its firewall drops the packets: see the rules with "
        + PacketFilterEvidence.commandsToShowRules(of: [own.packetFilter])
    case nil where paths.contains(where: \.answersARP):
      return "ARP gets answers, so check the firewalls, and run doctor on one of those nodes"
    case nil where own.packetFilter.drops: return "\(hardware), and its firewall"
    case nil: return hardware
    }
  }
}
