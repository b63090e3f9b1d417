import CorosyncConf
import CorosyncRuntime
import FoundationEssentials

/// Works out which keys will need a restart after a change, from what the daemons use now.
struct RestartForecast: ReadsLocalNode {
  let localNode: LocalNode
  let members: OtherMemberReader

  /// If a daemon can't be asked, it is taken to run the file that the change replaces.
  func keys(after edit: PreparedEdit) -> PendingKeys {
    var keys = PendingKeys(of: edit)
    guard let state = edit.state else { return keys }
    let own = try? pendingRestart()
    var corosync = Set(PendingRestart.keys(after: edit, ofDaemonWith: own))
    // The change takes back a value that this node never used. Others may have restarted with it.
    if !corosync.isSuperset(of: keys.corosync) {
      for (_, restarts) in members.pendingRestartsOfOthers(in: state, of: edit.live) {
        corosync.formUnion(PendingRestart.keys(after: edit, ofDaemonWith: restarts?.corosync))
      }
    }
    keys.restored = keys.corosync.filter { !corosync.contains($0) }
    keys.corosync = corosync.sorted()
    if edit.live.quorum.device != nil, let status = localNode.host?.deviceStatus() {
      let outdated = edit.candidate.keysDiffering(from: status)
      keys.restored += edit.live.keysDiffering(from: status).filter { !outdated.contains($0) }
      keys.device = outdated
    }
    return keys
  }
}

extension PendingRestart {
  /// Returns the keys that will wait for the restart of a daemon after a change.
  ///
  /// `current` is what waits for it now; nil for nothing.
  static func keys(after edit: PreparedEdit, ofDaemonWith current: PendingRestart?) -> [String] {
    var changed = Set(edit.plan.keys(where: \.isRestart))
    if edit.plan.restart?.lowersTrackedVotes == true {
      changed.insert(QuorumSettings.expectedVotesKey)
    }
    guard let current else { return changed.sorted() }
    let restored = current.keys.filter { current.usesValue(of: $0, in: edit.candidate) }
    return changed.union(current.keys).subtracting(restored).sorted()
  }

  /// True if the daemon is known to run with the value that a file has for one of the ``keys``.
  private func usesValue(of key: String, in file: Configuration) -> Bool {
    if key == Self.compressionKey { return file.compressionModel != nil }
    guard let formerFile else { return false }
    let inUse = Configuration(file.document.withContent(Array(formerFile)))
    let plan = Plan(from: inUse, to: file, rules: HazardRuleSet([]))
    return !plan.keys(where: \.isRestart).contains(key)
  }
}
