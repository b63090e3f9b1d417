import CorosyncConf

/// What a separation leaves for the user to do, on both sides.
struct SeparationRemains {
  /// The name of the separated node, and the one that it had in the file if that differs.
  let name: String
  var formerName: String?

  /// The nodes that stay in the cluster.
  let others: [String]

  /// True if a member has made the separation, so that the cluster is known to exist.
  let isClusterSeen: Bool
  let facts: SeparationFacts

  /// All that is left, for the result.
  var warnings: [Objection] { (others.isEmpty ? [] : guestsOnSharedStorage) + leftovers }

  /// The same for the plan, which has its own warnings about guests on shared storage.
  var tasks: [ShownPlan.Tasks] {
    let items = leftovers.map { "\($0); \($0.advice)" }
    return items.isEmpty ? [] : [ShownPlan.Tasks(items)]
  }

  private var leftovers: [Objection] {
    let ofDirectories = guestsToMove + directoriesOnNode
    if others.isEmpty { return ofDirectories }
    let storages = facts.sharedStorages.map { $0.warning(on: name) }
    return storages + ofDirectories + [directoryInCluster] + copiedSettings
  }

  private var guestsOnSharedStorage: [Objection] {
    facts.guestsOnSharedStorage.map { volumes in
      Objection(
        node: name, message: volumes.sharingMessage,
        advice: "copy that data to a local storage, or shut the guest down")
    }
  }

  // MARK: Directories

  private func guests(in directory: String) -> [ProxmoxGuest] {
    facts.guestsOfOtherDirectories?[directory] ?? []
  }

  /// Returns true if another directory in `/etc/pve/nodes` has guests that may be this node's.
  ///
  /// It may be this node's directory from before a rename, unless it is that of a known member.
  private func mayHaveOwnGuests(_ directory: String) -> Bool {
    let isOfMember = isClusterSeen && others.contains(directory)
    return !isOfMember && !guests(in: directory).isEmpty
  }

  private var guestsToMove: [Objection] {
    facts.otherDirectories.filter(mayHaveOwnGuests).map { directory in
      let guests = guests(in: directory)
      let path = Self.directories([directory])
      guard directory == formerName else {
        return Objection(
          node: name, message: "it still has \(path), with \(guests.names)",
          advice: "if \(escaped(directory)) is a former name of this node, move the guests' files "
            + "to \(Self.directories([name])); otherwise they are copies from another node")
      }
      return Objection(
        node: name,
        message: "its guests are still in \(path), where Proxmox VE won't find them: "
          + guests.names,
        advice: "move them: \(here: guests.move(from: directory, to: name))")
    }
  }

  private var directoriesOnNode: [Objection] {
    let spare = facts.otherDirectories.filter { !mayHaveOwnGuests($0) }
    let formerPeers = facts.nodesWithSSHKey.filter { $0 != name && $0 != formerName }
    var parts: [String] = []
    if !spare.isEmpty { parts.append(Self.directories(spare)) }
    if !formerPeers.isEmpty { parts.append(Self.keys(formerPeers)) }
    if parts.isEmpty { return [] }
    return [
      Objection(
        node: name, message: "it still has \(parts.joined(separator: ", and "))",
        advice: "remove what you don't need there; its /etc/pve/priv also has the cluster's "
          + "passwords and keys")
    ]
  }

  private var directoryInCluster: Objection {
    let verb = isClusterSeen ? "still has" : "may still have"
    let key = facts.nodesWithSSHKey.contains(name) ? ", and \(Self.keys([name]))" : ""
    let sharing = facts.guestsOnSharedStorage.map(\.guest)
    let advice =
      if sharing.isEmpty {
        "remove what you don't need on \(list(others.map { escaped($0) }, "or"))"
      } else {
        "keep that directory while shared storage has volumes of \(sharing.names): a new guest "
          + "with the same id could destroy them"
      }
    return Objection(
      message: "the cluster \(verb) \(Self.directories([name]))\(key)", advice: advice)
  }

  private static func directories(_ names: [String]) -> String {
    list(names.map { "/etc/pve/nodes/\(escaped($0))" })
  }

  private static func keys(_ names: [String]) -> String {
    "the ssh \(names.count == 1 ? "key" : "keys") of "
      + "\(list(names.map { "root@\(escaped($0))" })) in /etc/pve/priv/authorized_keys"
  }

  // MARK: Settings that both sides have now

  private var copiedSettings: [Objection] {
    var warnings: [Objection] = []
    var jobs: [String] = []
    if !facts.backupJobs.isEmpty {
      jobs.append("the backup jobs \(list(facts.backupJobs.map { escaped($0) }))")
    }
    if let count = facts.cronBackupCount, count > 0 {
      jobs.append("\(counted(count, "backup job")) from /etc/pve/vzdump.cron")
    }
    if !jobs.isEmpty {
      warnings.append(
        Objection(
          node: name, message: "it still runs \(jobs.joined(separator: ", and "))",
          advice: "check the guests and storages, in Datacenter > Backup"))
    }
    if let zones = facts.sdnZones, !zones.isEmpty {
      warnings.append(
        Objection(
          node: name,
          message: "it still has the SDN zones \(list(zones.map { escaped($0) })), so both sides "
            + "can assign the same addresses",
          advice: "check the zones and their address pools, in Datacenter > SDN"))
    }
    return warnings
  }
}
