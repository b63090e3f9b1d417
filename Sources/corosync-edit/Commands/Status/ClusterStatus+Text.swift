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
    let head = [
      "file:      \(cluster.path)",
      "cluster:   \(totem.clusterName.map { redacted($0.value) } ?? "without a name")",
      "transport: \(redacted(transport)), cipher \(redacted(crypto.effectiveCipher)), "
        + "hash \(redacted(crypto.effectiveHash))",
      "version:   \(versionText(totem.configVersion?.value)) in the file"
        + (running.map { ", \(versionText($0.state.loadedVersion)) running" } ?? ""),
    ]
    let reports = ShortenedList((nodes ?? []).map(\.cells), limit: limit) { $0[2] }
    let table = TextTable(rows: reports.shown).lines + reports.rest.map { "  \($0)" }
    return head + (running.map { lists($0, limit) } ?? [])
      + (reports.shown.isEmpty ? [] : ["as each node sees it:"] + table)
      + (running.map(sums) ?? ["running:   unknown: \(cluster.reason ?? "no cluster")"])
      + (joinCheck?.lines ?? [])
      + keptCopies.flatMap(\.lines)
      + (cluster.configuration.taskBeforeUpgrade.map { ["warning: \($0)"] } ?? [])
  }

  private func lists(_ running: RunningCluster, _ limit: Int?) -> [String] {
    let members = ShortenedList(running.members, limit: limit, kind: Self.state(of:))
    let links = ShortenedList(running.links, limit: limit, kind: \.status)
    return ["members:"] + (members.shown.map(line) + members.rest).map { "  \($0)" }
      + (links.shown.isEmpty ? [] : ["links from this node:"])
      + (links.shown.map(\.line) + links.rest).map { "  \($0)" }
  }

  private func sums(_ running: RunningCluster) -> [String] {
    let doctorCommand = cluster.configuration.doctorCommand(for: running.state)
    let quorum =
      running.state.quorum.map {
        "\($0.isQuorate ? "quorate" : "NOT quorate"), \($0.totalVotes) of "
          + "\(counted($0.expectedVotes, "vote")), \($0.quorum) needed"
      } ?? "no provider; every partition acts as quorate"
    let vote = running.device.map { $0 == .cast ? "votes" : "does NOT vote" }
    return ["quorum:    \(quorum)"] + (vote.map { ["device:    \($0) for this node"] } ?? [])
      + (workloads.isEmpty ? [] : ["carries:   \(list(workloads))"])
      + (restartNeeded.isEmpty
        ? []
        : [
          "warning: the file waits for a restart of \(list(restartNeeded.map { escaped($0) })): "
            + "\(here: "corosync-edit restart --if-needed")"
        ])
      + cluster.linksWithoutAddress.map {
        "warning: no interface of this machine has its address on link \($0) in the file"
      } + (doctorCommand.map { ["to find out what is wrong: \($0)"] } ?? [])
  }

  private static func state(of member: MemberJSON) -> String {
    let version = member.configVersion.map { ", config_version \($0)" }
    return member.joined ? "joined\(version ?? ", no config_version")" : "away\(version ?? "")"
  }

  private func line(_ member: MemberJSON) -> String {
    let id = NodeID(rawValue: member.nodeid)
    let name = member.name ?? removedNames[id]
    return "\(member.nodeid)  \(name.map { escaped($0) } ?? "-")  \(Self.state(of: member))"
      + (cluster.configuration.node(id) != nil ? "" : ", no longer in the file")
      + (id == cluster.state?.localNode ? " (this node)" : "")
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
