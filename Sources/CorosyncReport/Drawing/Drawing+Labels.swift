import CorosyncConf

// The texts that all output formats of a picture share, escaped for terminals.
extension Drawing {
  var title: String { clusterName.map { escaped($0) } ?? "Unnamed cluster" }

  var summary: String {
    var parts = [escaped(transport)]
    if let mode { parts[0] += ", \(mode.rawValue)" }
    parts.append(encryption)
    parts.append(counted(nodes.count, "node") + ", " + counted(links.count, "link"))
    return parts.joined(separator: " · ")
  }

  private var encryption: String {
    switch (cipher, hash) {
    case ("none", "none"): "not encrypted"
    case ("none", let hash): "authenticated with \(escaped(hash)), not encrypted"
    case (let cipher, let hash): "encrypted with \(escaped(cipher)), \(escaped(hash))"
    }
  }

  /// The lines below the title.
  var details: [String] {
    [summary, quorumText.map { "Quorum: \($0)" }, failover].compactMap(\.self)
  }

  /// The state of quorum and the votes that are needed; nil without a quorum provider.
  var quorumText: String? {
    guard let quorum else { return nil }
    let needed = "\(quorum.needed) of \(counted(quorum.expected, "vote")) needed"
    // Only a running daemon reports these two.
    guard let present = quorum.present, let isQuorate = quorum.isQuorate else {
      return needed + (quorum.isStartable ? "" : "; corosync does NOT start with it")
    }
    return "\(isQuorate ? "yes" : "NO"), \(present) present, \(needed)"
  }

  /// The line about how links take over or share the traffic; nil for a single link.
  var failover: String? {
    switch mode {
    case nil: nil
    case .active: "Traffic: every packet over all links at once"
    case .rr: "Traffic: round-robin over all links"
    case .passive:
      "Failover: " + failoverOrder.map { "link \($0.number)" }.joined(separator: ", then ")
    }
  }

  /// The heading of the quorum device, which says if its votes are missing.
  var deviceTitle: String {
    device?.isVoting == false ? "Quorum device (NOT voting)" : "Quorum device"
  }

  /// The quorum device in words; nil if there is none.
  var deviceLines: [String]? {
    guard let device else { return nil }
    var how = [escaped(device.model)]
    if let algorithm = device.algorithm { how.append(escaped(algorithm)) }
    if let votes = device.votes { how.append(counted(votes, "vote")) }
    if let port = device.port { how.append("TCP port \(escaped(port))") }
    return [device.host.map { escaped($0) } ?? "no host", how.joined(separator: ", ")]
  }

  /// Returns the facts about a link, line by line.
  func facts(about link: DrawnLink) -> [String] {
    let port = "\(link.isSCTP ? "SCTP" : "UDP") port \(link.port)"
    guard let priority = link.priority, mode == .passive else { return [port] }
    let ordinal = [1: "1st", 2: "2nd", 3: "3rd"][link.rank] ?? "\(link.rank)th"
    return [port, "priority \(priority), \(ordinal)"]
  }

  /// The states that occur in the picture, with their meanings.
  var legendEntries: [(state: LinkState, meaning: String)] {
    let present = Set(nodes.flatMap { $0.stations.map(\.state) })
    return meanings.filter { present.contains($0.state) }
  }

  func meaning(of state: LinkState) -> String? { meanings.first { $0.state == state }?.meaning }

  private var meanings: [(state: LinkState, meaning: String)] {
    let isShared = mode == .active || mode == .rr
    let hasStandbyLinks = !isShared && links.count > 1
    return [
      (.own, "this node"),
      (.carrying, "connected, carries traffic"),
      (.standby, "connected, standby"),
      (.first, hasStandbyLinks ? "first choice" : "carries traffic"),
      (.next, "standby"),
      (.down, "NOT connected"),
      (.unknown, "unknown"),
    ]
  }
}

extension DrawnNode {
  /// Returns the id of the node and what is special about it, a few words each.
  func facts(withVotes: Bool) -> [String] {
    var facts = [id.map { "nodeid \($0)" } ?? "no nodeid"]
    if withVotes, votes != 1 { facts.append(counted(votes, "vote")) }
    if isLocal { facts.append("this node") }
    if presence == .away { facts.append("away") }
    return facts
  }
}
