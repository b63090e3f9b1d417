import CorosyncConf
import CorosyncStore
import SystemPackage

/// The members of corosync whose pmxcfs is not in the cluster, for ``SafeEditor/verify()``.
extension SafeEditor {
  /// Returns the problems of this node, of the nodes that it sees in pmxcfs, and of the `others`.
  func pmxcfsProblems(in running: ClusterComparison, others: [OtherNode]) -> [VerifyReport.Problem]
  {
    func problem(_ fault: String, on label: String?) -> VerifyReport.Problem {
      let description = label.map { "\(escaped($0)): \(fault)" } ?? fault
      return .init(kind: .pmxcfs, node: label, description: description)
    }
    // Nodes with files of their own have reported on themselves.
    let reported = others.compactMap { other in
      other.comparison?.pmxcfsFault.map { problem(escaped($0), on: other.label) }
    }
    // A pmxcfs outside the cluster knows nothing about the other nodes.
    if let own = ownPmxcfsFault() { return [problem(own, on: nil)] + reported }
    guard running.state.quorum?.isQuorate == true else { return reported }
    var problems = reported
    if others.isEmpty {
      problems += membersWithoutPmxcfs(in: running.configuration).map {
        problem("its corosync is a member, but its pmxcfs is not in the cluster", on: $0)
      }
    }
    guard localMachine.proxmoxMembers() != nil else { return problems }
    do {
      let left = try localMachine.unsynchronizedPmxcfs(
        among: running.state.joinedIDs, from: running.state.localNode)
      for node in running.configuration.nodes(in: left) {
        let isOwn = node.id?.value == running.state.localNode
        problems.append(problem(PmxcfsState.Absence.left.message, on: isOwn ? nil : node.label))
      }
    } catch {
      problems.append(problem("pmxcfs could not be checked: \(error)", on: nil))
    }
    return problems
  }

  /// Returns the labels of the other members that run Proxmox VE, and are offline in pmxcfs.
  private func membersWithoutPmxcfs(in file: Configuration) -> [String] {
    func offline() -> [String] {
      // If corosync no longer answers, no node is known to be a member.
      guard let names = localMachine.proxmoxMembers()?.offlineNodes, !names.isEmpty,
        let state = try? clusterState()
      else { return [] }
      let others = file.nodes(in: state.joinedIDs.subtracting([state.localNode]))
      return others.map(\.label).filter(names.contains)
    }
    var absent = offline()
    if absent.isEmpty { return [] }
    absent = proxmoxNodes(among: absent)
    _ = clock.poll(every: .milliseconds(250), within: PmxcfsState.joinLimit) { () -> Bool? in
      absent = offline().filter(absent.contains)
      return absent.isEmpty ? true : nil
    }
    return absent
  }

  /// Leaves out the members that only add a vote, and have no pmxcfs on purpose.
  private func proxmoxNodes(among labels: [String]) -> [String] {
    let survey = options.reach.flatMap {
      try? Diagnosis.atAGlance(by: $0, state: store.journal.directory.path).survey
    }
    return labels.filter { label in
      if let machine = survey?[label] { return machine.facts.proxmox != nil }
      // Without the cluster's /etc/pve, a node also lacks the keys with which root logs in.
      return !localMachine.files.isMissing(FilePath("/etc/pve/nodes/\(label)"))
    }
  }
}
