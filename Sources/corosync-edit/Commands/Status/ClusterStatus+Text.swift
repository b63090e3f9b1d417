import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

extension ClusterStatus {
  /// The report as text, with the most important lines at its end.
  ///
  /// `limit` shortens the lists: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?, keptCopies: [UnfinishedEditCopy]) -> [String] {
    let totem = cluster.configuration.totem
    let crypto = totem.crypto
    var lines = [
      "file:      \(cluster.path)",
      "cluster:   \(totem.clusterName.map { redacted($0.value) } ?? "without a name")",
      "transport: \(redacted(transport)), cipher \(redacted(crypto.effectiveCipher)), "
        + "hash \(redacted(crypto.effectiveHash))",
      "version:   \(versionText(totem.configVersion?.value)) in the file"
        + (running.map { ", \(versionText($0.state.loadedVersion)) running" } ?? ""),
    ]
    if let running { lines += lists(running, limit) }
    let reports = ShortenedList((nodes ?? []).map(\.cells), limit: limit) { $0[2] }
    if !reports.shown.isEmpty {
      lines.append("as each node sees it:")
      lines += TextTable(rows: reports.shown).lines
      lines += reports.rest.map { "  \($0)" }
    }
    if let running {
      lines += sums(running)
    } else {
      lines.append("running:   unknown: \(cluster.reason ?? "no cluster")")
    }
    if let joinCheck { lines += joinCheck.lines }
    lines += keptCopies.flatMap(\.lines)
    if let task = cluster.configuration.taskBeforeUpgrade { lines.append("warning: \(task)") }
    return lines
  }

  private func lists(_ running: RunningCluster, _ limit: Int?) -> [String] {
    let members = ShortenedList(running.members, limit: limit, kind: Self.state(of:))
    let links = ShortenedList(running.links, limit: limit, kind: \.status)
    var lines = ["members:"]
    lines += (members.shown.map(line) + members.rest).map { "  \($0)" }
    if !links.shown.isEmpty { lines.append("links from this node:") }
    lines += (links.shown.map(\.line) + links.rest).map { "  \($0)" }
    return lines
  }

  private func sums(_ running: RunningCluster) -> [String] {
    var lines: [String] = []
    if let quorum = running.state.quorum {
      let state = quorum.isQuorate ? "quorate" : "NOT quorate"
      let votes = "\(quorum.totalVotes) of \(counted(quorum.expectedVotes, "vote"))"
      lines.append("quorum:    \(state), \(votes), \(quorum.quorum) needed")
    } else {
      lines.append("quorum:    no provider; every partition acts as quorate")
    }
    if let device = running.device {
      let vote = device == .cast ? "votes" : "does NOT vote"
      lines.append("device:    \(vote) for this node")
    }
    if !workloads.isEmpty { lines.append("carries:   \(list(workloads))") }
    if !restartNeeded.isEmpty {
      lines.append(
        "warning: the file waits for a restart of \(list(restartNeeded.map { escaped($0) })): "
          + "\(here: "corosync-edit restart --if-needed")")
    }
    for link in cluster.linksWithoutAddress {
      lines.append(
        "warning: no interface of this machine has its address on link \(link) in the file")
    }
    if let command = cluster.configuration.doctorCommand(for: running.state) {
      lines.append("to find out what is wrong: \(command)")
    }
    return lines
  }

  private static func state(of member: MemberJSON) -> String {
    let version = member.configVersion.map { ", config_version \($0)" }
    return member.joined ? "joined\(version ?? ", no config_version")" : "away\(version ?? "")"
  }

  private func line(_ member: MemberJSON) -> String {
    let id = NodeID(rawValue: member.nodeid)
    let name = member.name ?? removedNames[id]
    var line = "\(member.nodeid)  \(name.map { escaped($0) } ?? "-")  \(Self.state(of: member))"
    if cluster.configuration.node(id) == nil { line += ", no longer in the file" }
    if id == cluster.state?.localNode { line += " (this node)" }
    return line
  }
}

extension ClusterStatus.Link {
  fileprivate var status: String { connected ? "connected" : "NOT connected" }

  fileprivate var line: String {
    let name = name.map { escaped($0) } ?? "nodeid \(nodeid)"
    let address = address.map { " \(escaped($0)) port \(port)" } ?? ""
    return "link \(link) to \(name)\(address): \(status)"
      + (addressInFile.map { "; the file has \(escaped($0)), which does not run" } ?? "")
  }
}

extension ClusterStatus.ClusterSeenByNode {
  fileprivate var cells: [String] {
    guard let hasSameFile else { return ["", redacted(name), messages.joined()] }
    let facts = [
      hasSameFile ? "the same file" : "ANOTHER FILE",
      "runs config_version \(versionText(configVersion))",
      quorate.map { $0 ? "quorate" : "NOT quorate" } ?? "no quorum provider",
      "sees \(counted(members?.count ?? 0, "member"))",
    ]
    return ["", redacted(name), (facts + messages.map { escaped($0) }).joined(separator: ", ")]
  }
}
