import CorosyncConf
import CorosyncStore

/// The members of a Proxmox VE cluster that would not get a new `/etc/pve/corosync.conf`.
struct PmxcfsOfMembers {
  enum Fault: Equatable {
    /// Its pmxcfs does not respond.
    case dead

    /// Its pmxcfs gets no files any more: see ``PmxcfsGroups``.
    case left

    /// Its sshd accepts connections, and never answers.
    case machineHangs(UnreachableNode)
  }

  var faults: [NodeID: Fault] = [:]

  /// The reason why it is unknown if a pmxcfs has left the cluster; nil if that is known.
  var failure: Objection?
}

extension PmxcfsOfMembers {
  /// Asks this machine, its corosync, and with a `reach` the other members; writes nothing.
  static func ask(_ members: [Node], from local: NodeID, by reach: NodeReach?) -> PmxcfsOfMembers {
    var found = PmxcfsOfMembers()
    do {
      let ids = Set(members.compactMap(\.id?.value))
      for id in try PmxcfsGroups.unsynchronizedNodes(among: ids, from: local) {
        found.faults[id] = .left
      }
    } catch {
      found.failure = error
    }
    if PmxcfsState.isDeadHere { found.faults[local] = .dead }

    let others = members.filter { $0.id?.value != local }
    for (node, login) in zip(others, reach?.connectAndKeep(to: others) ?? []) {
      guard let id = node.id?.value, let fault = Self.fault(shownBy: login) else { continue }
      found.faults[id] = fault
    }
    return found
  }

  private static func fault(shownBy login: Result<NodeConnection, UnreachableNode>) -> Fault? {
    switch login {
    case .success(let connection): connection.isPmxcfsDead ? .dead : nil
    case .failure(let node) where node.isPmxcfsDead: .dead
    case .failure(let node): node.seemsToHang ? .machineHangs(node) : nil
    }
  }
}
