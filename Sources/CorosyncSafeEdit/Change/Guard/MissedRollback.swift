import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The rollback of a change that the other nodes have made while corosync was down on this one.
///
/// The rollback content has the highest `config_version`, so corosync exits here as soon as it meets
/// them. ``GuardRule`` can't help then, because it needs the daemon's view of the members.
struct MissedRollback: ReadsLocalNode {
  let localNode: LocalNode
  let reach: NodeReach?
  let machine: any MachineEnvironment
  let lockLimit: Duration
  let entry: JournalEntry

  /// The mismatch over which corosync has exited since the last boot; nil if there was none.
  var mismatch: VersionMismatch? {
    guard let file = try? store.liveContent(of: entry).file else { return nil }
    return machine.versionMismatch(loggedWith: configuration(file.bytes).logging.settings)
  }

  /// True if corosync has logged that a member runs the rollback content, or if ssh finds it there.
  func isEvident(after mismatch: VersionMismatch?) -> Bool {
    if let mismatch, entry.content(withVersion: mismatch.highest) == .rollback { return true }
    guard let reach, let rollback = try? store.journal.content(.rollback, of: entry) else {
      return false
    }
    let own = Set(machine.addresses.map { "\($0)" })
    let others = configuration(rollback).nodes(in: entry.nodes)
      .filter { own.isDisjoint(with: $0.addresses.texts) }
    // Only nodes whose corosync runs start an agent.
    let nodes = others.map { reach.destination(of: $0) }
    let group = reach.connect(to: nodes, from: nil, state: store.journal.directory.path)
      .compactMap { try? $0.get() }
    return group.readFiles(within: .seconds(5)).contains {
      $0.answer.reply?.file.elementsEqual(rollback) == true
    }
  }

  /// Gives this node's file the rollback content, with which corosync can join again.
  func write(_ held: HeldEntry) throws(StoreError) {
    try store.writeRollback(of: held, waiting: lockLimit)
  }
}

extension ConfigurationStore {
  /// Gives the file that this node's daemon reads the rollback content of a change of all nodes.
  func writeRollback(of held: HeldEntry, waiting limit: Duration) throws(StoreError) {
    // The file matters more than the record, and may be on another disk.
    try? held.advance(to: .prepared, note: "rolling back")
    let file = try ownCopy()
    let lock = try file.lock(waiting: limit)
    defer { lock.release() }
    _ = try file.place(.rollback, of: held, under: lock)
  }
}
