import CorosyncConf
import CorosyncRuntime
package import CorosyncStore
import Glibc
package import SystemPackage

/// The time before a guard takes a change over.
extension ChangeGuard {
  /// The number of checks in a row, one a second, that must find a program stopped before the guard
  /// takes over its change.
  private static let patience = 10

  /// Waits until no other program works on a change, and completes it if necessary.
  ///
  /// A program that is alive but stopped is killed, because the other nodes can't wait for it.
  /// Throws if the change is no longer recorded.
  package static func watch(over id: EntryID, state: FilePath?) throws {
    try watch(over: id, in: StoreAndDaemon(path: nil, state: state, command: command))
  }

  static func watch(over id: EntryID, in live: StoreAndDaemon) throws {
    let journal = live.store.journal
    var timesStopped = 0
    while true {
      guard try !journal.isHeldByLivingProcess(id), let held = try journal.hold(id) else {
        let holder = live.stoppedHolder(of: id)
        timesStopped = holder == nil ? 0 : timesStopped + 1
        if timesStopped >= Self.patience, let holder { live.machine.end(holder) }
        live.store.clock.sleep(for: .seconds(1))
        continue
      }
      defer { held.release() }
      guard held.entry.isOpen else { return }
      #if Runtime
      // The daemon may be down at the moment, but this is still its file.
      let cluster = live.cluster ?? LocalCluster()
      #else
      guard let cluster = live.cluster else { return }
      #endif
      // If the guard before this one crashed, this one may crash in the same way.
      if held.entry.process.command == Self.command { live.store.clock.sleep(for: .seconds(1)) }
      let editor = SafeEditor(
        store: live.store, cluster: cluster, options: EditOptions(reachingFrom: live.machine),
        observer: SilentObserver())
      // A second guard takes over if this one is killed, which the other nodes would not notice.
      let next = live.machine.startGuard(of: id, state: journal.directory.path)
      _ = next.isRunning(within: .seconds(5))
      let result = editor.context.changeGuard(of: held, cluster: cluster).run()
      next.dismiss()
      held.release()
      UnconfirmedSeriesUndo(after: held.entry, result, in: live)?.undo()
      return
    }
  }

  /// Returns the change of all nodes that is not complete on this node, for example after a restart
  /// of the machine; nil if there is none.
  package static func openChange(state: FilePath?) throws -> EntryID? {
    try openChange(in: StoreAndDaemon(path: nil, state: state, command: command))
  }

  static func openChange(in live: StoreAndDaemon) throws -> EntryID? {
    try live.store.openEntries().first(where: \.isOfAllNodes)?.id
  }
}

extension StoreAndDaemon {
  /// The seconds that must pass after the file was replaced before an agent can count as hanging.
  private static let usualTime = 10

  /// Returns the process that holds a change but is stopped or hangs; nil if there is none.
  func stoppedHolder(of id: EntryID) -> Int32? {
    machine.stoppedHolder(of: id, in: store.journal) { Self.isLeftBehind($0, in: store.journal) }
  }

  /// True if an agent still has the new content in the file while a member runs the rollback
  /// content.
  ///
  /// The state of the process does not show this: an agent that hangs sleeps just like one that
  /// waits for work.
  private static func isLeftBehind(_ entry: JournalEntry, in journal: Journal) -> Bool {
    #if Runtime
    var facts = stat()
    guard entry.process.command == ChangeGuard.agentCommand, stat(entry.file.string, &facts) == 0,
      time(nil) - facts.st_mtim.tv_sec >= usualTime,
      let bytes = try? FileReader.read(entry.file.string),
      bytes == (try? journal.newBytes(of: entry.id)),
      let state = try? LocalCluster().state(within: .seconds(2))
    else { return false }
    return GuardRule(entry, file: .new, state).isGivenUp
    #else
    return false
    #endif
  }
}
