import CorosyncConf

/// What becomes of the nodes that are not members during a change, and how they are brought back.
///
/// The refusal, the plan and the result all print its ``task``. That follows from the two files, and
/// not from ssh, so it is the same in all three, and can be carried out on a machine without power.
struct MissedChange {
  /// What corosync does when it starts with the old file; the worst comes last.
  enum Fate: Comparable {
    case cannotDecrypt, reachesNoMember, joins, exits, stallsMembers
  }

  private let nodes: [Node]
  let fate: Fate
  private let isOfProxmox: Bool

  /// True unless the members have seen each of the nodes run the old file.
  private let mayHaveOlderFile: Bool

  /// Returns nil if no node misses the change.
  ///
  /// `supplied` has the labels of the nodes that get the new file although they are not members.
  init?(
    from old: Configuration, to new: Configuration, in state: ClusterState, isOfProxmox: Bool,
    besides supplied: [String] = []
  ) {
    let nodes = old.nodes(in: new.nodeIDs.subtracting(state.joinedIDs))
      .filter { !supplied.contains($0.label) }
    let ids = Set(nodes.compactMap(\.id?.value))
    let members = new.nodeIDs.subtracting(ids)
    let fates = ids.map { Fate(of: $0, with: old, meeting: members, with: new) }
    guard let worst = fates.max(), old.document.bytes != new.document.bytes else { return nil }
    self.nodes = nodes
    fate = worst
    self.isOfProxmox = isOfProxmox
    let seenWithOldFile = state.members.filter { $0.configVersion ?? 0 == old.version }.map(\.id)
    mayHaveOlderFile = !ids.isSubset(of: seenWithOldFile)
  }

  /// What will happen, and what to do; the command at its end must end the line.
  var task: String { "\(consequence); \(instruction)" }

  /// The ``task`` as a part of a plan.
  var tasks: ShownPlan.Tasks { ShownPlan.Tasks([task], " for \(names)") }

  private var names: String { list(nodes.map { escaped($0.label) }) }

  private var consequence: String {
    let effect =
      switch fate {
      case .cannotDecrypt: "can't decrypt the cluster's traffic"
      case .reachesNoMember: "reaches no member"
      case .joins: "joins with the old settings"
      case .exits where isOfProxmox: "exits, which can hang pmxcfs on all nodes"
      case .exits: "exits"
      case .stallsMembers: "reaches only some members, and can stall them all"
      }
    let subject = "\(names) \(nodes.count == 1 ? "keeps" : "keep") the old file"
    let doubt =
      isHarmful || !mayBeHarmful ? "" : ", or with a still older file may stall the members"
    return "\(subject), so when corosync starts there, it \(effect)\(doubt)"
  }

  private var instruction: String {
    let repair = "\(here: "corosync-edit doctor --fix")"
    guard isHarmful || mayBeHarmful else {
      return "once \(nodes.count == 1 ? "the machine is" : "the machines are") up, run: \(repair)"
    }
    return "if \(nodes.count == 1 ? "the" : "a") machine is off or cut off, keep its network "
      + "unplugged until it is up and you have run \"\(command: "systemctl stop corosync")\" on "
      + "its console; then plug it in, and run: \(repair)"
  }

  /// True if the members suffer from a start with the old file.
  private var isHarmful: Bool { fate == .stallsMembers || (fate == .exits && isOfProxmox) }

  /// True if an earlier change that the nodes have missed may decide their fate.
  private var mayBeHarmful: Bool { mayHaveOlderFile && fate != .cannotDecrypt }
}

extension MissedChange.Fate {
  /// Predicts what a node with an old file does beside members that have a new one.
  ///
  /// A daemon compares the `config_version` only after its first synchronization. One that reaches
  /// only some members never gets that far, and they form new memberships without end.
  init(
    of node: NodeID, with old: Configuration, meeting members: Set<NodeID>, with new: Configuration
  ) {
    let reached = members.count { old.sharesLink(of: node, and: $0, with: new) }
    if old.cannotDecrypt(new) {
      self = .cannotDecrypt
    } else if reached == 0 {
      self = .reachesNoMember
    } else if reached < members.count {
      self = .stallsMembers
    } else {
      self = old.version == 0 ? .joins : .exits
    }
  }
}

extension Configuration {
  /// False in doubt: another key file may have the same key, unless it is that of a renewal.
  fileprivate func cannotDecrypt(_ new: Configuration) -> Bool {
    let own = totem.crypto
    let other = new.totem.crypto
    if own.effectiveCipher != other.effectiveCipher { return true }
    if own.effectiveHash != other.effectiveHash { return true }
    return new.namesNewKeyFile && keyPath != new.keyPath
  }

  /// True if two nodes have a link that another file leaves as it is.
  fileprivate func sharesLink(of first: NodeID, and second: NodeID, with other: Configuration)
    -> Bool
  {
    guard totem.transport == other.totem.transport else { return false }
    return links.contains { link in
      port(of: link) == other.port(of: link)
        && [first, second].allSatisfy { mayKeepAddress(of: $0, on: link, in: other) }
    }
  }

  /// True also if one of the files has a host name, which may stand for the same address.
  private func mayKeepAddress(of id: NodeID, on link: LinkNumber, in other: Configuration) -> Bool {
    guard let own = node(id)?.addresses[link], let theirs = other.node(id)?.addresses[link] else {
      return false
    }
    guard let old = IPAddress(own.value), let new = IPAddress(theirs.value) else { return true }
    return old == new
  }
}
