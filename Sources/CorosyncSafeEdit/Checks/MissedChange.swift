import CorosyncConf
import CorosyncStore

/// What becomes of the nodes that are not members during a change, and how they are brought back.
///
/// The refusal, the plan and the result all print its ``task``, and so do `status` and `doctor` later.
/// That follows from the two files, and not from ssh, so it is the same in all of them, and can be
/// carried out on a machine without power.
package struct MissedChange {
  /// What corosync does when it starts with the old file; the worst comes last.
  enum Fate: Comparable {
    case cannotDecrypt, reachesNoMember, joins, exits, stallsMembers
  }

  private let nodes: [Node]
  let fate: Fate
  private let isOfProxmox: Bool

  /// True if the old file has a quorum device, whose unit starts corosync again after each exit.
  private let hasDevice: Bool

  /// True unless the members have seen each of the nodes run the old file.
  private var mayHaveOlderFile: Bool

  /// True if nothing shows whether the nodes have got the new file since the change.
  private var mayHaveCaughtUp = false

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
    hasDevice = old.quorum.device != nil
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
      case .exits where hasDevice: "exits, and corosync-qdevice starts it again and again"
      case .exits: "exits"
      case .stallsMembers: "reaches only some members, and can stall them all"
      }
    let verb = mayHaveCaughtUp ? "may still have" : nodes.count == 1 ? "keeps" : "keep"
    let subject = "\(names) \(verb) the old file"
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
  private var isHarmful: Bool {
    fate == .stallsMembers || (fate == .exits && (isOfProxmox || hasDevice))
  }

  /// True if an earlier change that the nodes have missed may decide their fate.
  private var mayBeHarmful: Bool { mayHaveOlderFile && fate != .cannotDecrypt }
}

extension MissedChange {
  /// A missed change as it is told later, while its nodes are still absent.
  package struct Reminder: Codable, Hashable, Sendable {
    let labels: [String]
    package let consequence: String
    package let instruction: String
  }

  /// Returns one reminder for each older file that absent nodes are known to have.
  static func reminders(
    running file: Configuration, in state: ClusterState, _ store: ConfigurationStore
  ) -> [Reminder] {
    let absent = file.nodes(awayFrom: state)
    if absent.isEmpty { return [] }
    let history = FormerFiles(in: store)
    let seen = state.members.keyed(by: \.id)
    // corosync forgets the versions of absent nodes when it restarts.
    let nodesByVersion = Dictionary(grouping: absent) { node -> UInt64 in
      guard let id = node.id?.value else { return file.version }
      return seen[id].map { $0.configVersion ?? 0 } ?? history.lastVersion(of: id) ?? file.version
    }
    return nodesByVersion.filter { $0.key < file.version }.sorted { $0.key < $1.key }
      .compactMap { version, nodes in
        let recorded = history.file(withVersion: version)
        let labels = nodes.map(\.label)
        guard let old = recorded ?? file.withVersion(version),
          var missed = MissedChange(
            from: old, to: file, in: state, isOfProxmox: store.isOfProxmox,
            besides: absent.map(\.label).filter { !labels.contains($0) })
        else { return nil }
        if recorded == nil { missed.mayHaveOlderFile = true }
        missed.mayHaveCaughtUp = nodes.contains { $0.id.flatMap { seen[$0.value] } == nil }
        return Reminder(
          labels: labels, consequence: missed.consequence, instruction: missed.instruction)
      }
  }
}

/// The files from before the changes in a journal; one that can't be read counts as unknown.
private struct FormerFiles {
  private let journal: Journal
  private let newestFirst: [JournalEntry]

  init(in store: ConfigurationStore) {
    journal = store.journal
    newestFirst = (try? store.entries()) ?? []
  }

  func file(withVersion version: UInt64) -> Configuration? {
    newestFirst.first { $0.change.oldVersion ?? "0" == "\(version)" }.flatMap(file(before:))
  }

  /// Returns the version from before the latest changes, if these were made without a listed node.
  func lastVersion(of node: NodeID) -> UInt64? {
    let missed = newestFirst.prefix { $0.change.members?.contains(node.rawValue) == false }
    return missed.reversed().lazy.compactMap(file(before:)).first { $0.node(node) != nil }?.version
  }

  private func file(before entry: JournalEntry) -> Configuration? {
    (try? journal.oldBytes(of: entry.id)).map { Configuration(Document($0)) }
  }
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
