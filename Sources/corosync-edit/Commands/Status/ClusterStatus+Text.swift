import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

extension ClusterStatus {
  /// The report as text: the verdict, the nodes, the settings, and what needs attention.
  ///
  /// `limit` shortens the list of nodes: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?, width: Int, keptCopies: [UnfinishedEditCopy]) -> [ColoredLine] {
    let blank = ColoredLine("")
    var lines = [cluster.verdict, blank]
    if let running {
      let table = StatusNodeTable(
        cluster: cluster, running: running, reports: nodes ?? [], removedNames: removedNames)
      lines += table.lines(limit, width: width) + [blank]
    }
    var text = (running.map(votes) ?? []) + settings
    text += problemsOfOthers(limit)
    if let running { text += warnings(running, limit) }
    if let joinCheck { text += joinCheck.lines }
    text += keptCopies.map(\.summary)
    // The task follows from the file. If corosync runs another encryption than the file has, the
    // task might be to add one that only an unloaded edit lacks.
    let runsEncryptionOfFile = otherEncryption == nil
    if runsEncryptionOfFile, let task = taskBeforeUpgrade {
      text.append("warning: \(task)")
    }
    return lines + text.map { ColoredLine($0) }
  }

  private func votes(_ running: RunningCluster) -> [String] {
    guard let quorum = running.state.quorum else {
      return ["quorum:    no provider; every partition acts as quorate"]
    }
    let votes = "\(quorum.totalVotes) of \(counted(quorum.expectedVotes, "vote"))"
    let need = quorum.isWaitingForAll ? "blocked by wait_for_all" : "\(quorum.quorum) needed"
    var lines = ["quorum:    \(votes), \(need)"]
    if let device = running.device {
      lines.append("qdevice:   \(device == .cast ? "voting" : "NOT voting") for this node")
    }
    return lines
  }

  private var settings: [String] {
    let totem = cluster.configuration.totem
    let loaded = running.map { ", \(versionText($0.state.loadedVersion)) running" } ?? ""
    let services = workloads.isEmpty ? [] : ["services:  \(list(workloads))"]
    let written = cluster.configuration.encryptionText()
    let encryption = otherEncryption.map { "\($0) running; \(written) in the file" } ?? written
    return services + [
      "transport: \(redacted(transport)), \(encryption)",
      "version:   \(versionText(totem.configVersion?.value)) in the file\(loaded)",
      "file:      \(cluster.path)",
    ]
  }

  /// What the other nodes report about themselves, or why they could not be asked.
  private func problemsOfOthers(_ limit: Int?) -> [String] {
    let all = (nodes ?? []).flatMap { node in
      node.messages.map { "warning: \(redacted(node.name)): \(escaped($0))" }
    }
    let list = ShortenedList(all, limit: limit) { _ in "" }
    return list.shown + list.rest.map { "  \($0)" }
  }

  private func warnings(_ running: RunningCluster, _ limit: Int?) -> [String] {
    let moved = ShortenedList(running.links.compactMap(\.warning), limit: limit) { _ in "" }
    var lines = moved.shown + moved.rest.map { "  \($0)" }
    lines += cluster.linkDifferences.map { "warning: \($0)" }
    for link in cluster.linksWithoutAddress {
      lines.append(
        "warning: no interface of this machine has its address on link \(link) in the file")
    }
    if !unloadedQuorumSettings.isEmpty {
      lines += [
        "warning: the file differs from what corosync has loaded: \(list(unloadedQuorumSettings))",
        hintLine("to see how to load or discard the edit: \(here: "corosync-edit verify")"),
      ]
    }
    if let restartWarning {
      lines += [
        "warning: \(restartWarning)",
        hintLine("to apply or discard the edit: \(here: "corosync-edit doctor")"),
      ]
    } else if !restartNeeded.isEmpty {
      lines += linesOnPendingRestarts
    }
    if let command = cluster.configuration.doctorCommand(for: running.state) {
      lines.append("hint: to find the cause: \(command)")
    }
    return lines + reminders(running)
  }

  private func reminders(_ running: RunningCluster) -> [String] {
    var lines: [String] = []
    if let forcedQuorum {
      lines.append("warning: \(forcedQuorum.message)")
      if let removal = forcedQuorum.removal {
        let purpose = "\(removal.condition), \(LostNodeRemoval.lastingQuorum)"
        lines.append(hintLine("\(purpose): \(here: removal.command)"))
      }
    }
    lines += missedChanges.flatMap { ["warning: \($0.consequence)", hintLine($0.instruction)] }
    guard let heir = cluster.configuration.node(running.state.localNode) else { return lines }
    return lines
      + strandedGuests.flatMap { ["note: \($0.message)", hintLine($0.takeover(by: heir.label))] }
  }

  private var linesOnPendingRestarts: [String] {
    // A node is listed for corosync-qdevice only if its corosync needs no restart.
    let ofDevice = pendingRestarts.filter { $0.keys.corosync.isEmpty }.map(\.node)
    let ofCorosync = restartNeeded.filter { !ofDevice.contains($0) }
    var lines: [String] = []
    for (daemon, nodes) in [("corosync", ofCorosync), ("corosync-qdevice", ofDevice)]
    where !nodes.isEmpty {
      lines.append(
        "warning: \(daemon) needs a restart on \(list(nodes.map { escaped($0) })) to use the file")
    }
    let unknown = unknownRestarts.filter { !restartNeeded.contains($0) }.map { escaped($0) }
    if !unknown.isEmpty { lines.append("  \(list(unknown)) could not be asked") }
    return lines + [hintLine("to restart: \(here: "corosync-edit restart --if-needed")")]
  }
}

extension ClusterStatus.Link {
  /// A warning if corosync uses another address than the file has.
  fileprivate var warning: String? {
    guard let address, let addressInFile else { return nil }
    let name = name.map { escaped($0) } ?? "nodeid \(nodeid)"
    return "warning: link \(link) to \(name) runs with \(escaped(address)), but the file has "
      + escaped(addressInFile)
  }
}

extension FileWithClusterState {
  /// The state of the cluster in one line: green if healthy, yellow if degraded, red without quorum.
  var verdict: ColoredLine {
    let name = configuration.totem.clusterName.map { redacted($0.value) } ?? "cluster"
    guard let state else {
      return ColoredLine("\(name): state unknown: \(reason ?? "no cluster")", .yellow)
    }
    let nodeCount = configuration.nodeIDs.union(state.joinedIDs).count
    var facts = ["\(state.joined.count) of \(counted(nodeCount, "node")) online"]
    let down = state.links.filter { !$0.isConnected && state.joinedIDs.contains($0.peer) }
    let downLinks = Set(down.map(\.number)).intersection(configuration.links).sorted()
    if !downLinks.isEmpty { facts.append("\(downLinks.phrase) degraded") }
    guard let quorum = state.quorum else {
      return ColoredLine("\(name): no quorum provider, \(facts.joined(separator: ", "))", .yellow)
    }
    // Only a quorate cluster has a number of tolerated failures.
    guard let failures = toleratedFailures else {
      if quorum.isWaitingForAll { facts.append("waiting for all nodes (wait_for_all)") }
      return ColoredLine("\(name): NOT quorate, \(facts.joined(separator: ", "))", .red)
    }
    let lacksDevice = configuration.quorum.device != nil && quorum.device != .cast
    if lacksDevice { facts.append("no qdevice vote") }
    let isComplete = state.joined.count == nodeCount
    let idle = offlineInPacemaker.sorted().map { escaped(configuration.node($0)?.label ?? "\($0)") }
    if !idle.isEmpty {
      facts.append("\(idle.count > 3 ? "\(idle.count)" : list(idle)) not online in Pacemaker")
    }
    // Some node has to be left that takes over the resources.
    let heirs = state.joinedIDs.subtracting(offlineInPacemaker)
    if !heirs.isEmpty {
      facts.append(
        tolerance(of: min(failures, heirs.count - 1), leaving: heirs, areAllOnline: isComplete))
    }
    let isHealthy = isComplete && downLinks.isEmpty && !lacksDevice && idle.isEmpty
    return ColoredLine(
      "\(name): quorate, \(facts.joined(separator: ", "))", isHealthy ? .green : .yellow)
  }

  /// The clause about the nodes that may fail.
  ///
  /// `failures` is how many may fail whichever they are. Even if that is 0, certain nodes may fail.
  /// One of the `heirs` must remain.
  private func tolerance(of failures: Int, leaving heirs: Set<NodeID>, areAllOnline: Bool) -> String
  {
    if failures > 0 { return "tolerates \(counted(failures, "node failure"))" }
    let nodes = (liveQuorum?.dispensableNodes ?? []).filter { heirs != [$0.id] }
    guard !nodes.isEmpty else {
      return areAllOnline ? "no node may fail" : "no further node may fail"
    }
    if nodes.count > 3 { return "only some nodes may fail" }
    return "only \(list(nodes.map { escaped($0.label) }, "or")) may fail"
  }
}
