import CorosyncStore

/// The work of a guard while corosync is stopped on its node.
///
/// The guard does not hold the change meanwhile, so that `recover` can. It starts corosync once if
/// that has exited over the change's `config_version`, and never if it was stopped for another reason.
struct StoppedDaemonWatch {
  enum Ending {
    /// corosync runs again, or the change can be closed without it.
    case resume
    /// corosync has exited, and the guard can't bring it back.
    case leaveToRecover
  }

  /// The time that the members get to roll back, after corosync has met them with the new content.
  private static let patience = Duration.seconds(90)

  /// The longest time between two looks into the log, each of which may start programs.
  private static let longestPause = Duration.seconds(15)

  let rollback: MissedRollback

  private var entry: JournalEntry { rollback.entry }
  private var journal: Journal { rollback.store.journal }
  private var clock: any StoreClock { rollback.clock }

  /// Waits until there is something else to do; throws if the change is no longer recorded.
  func run() throws(StoreError) -> Ending {
    let start = clock.uptime()
    var nextLook = start
    var exitedSince: Duration?
    while try needsDaemon(), rollback.machine.isCorosyncStopped {
      if clock.uptime() >= nextLook {
        if let mismatch = rollback.mismatch {
          let since = exitedSince ?? clock.uptime()
          exitedSince = since
          if let ending = restart(after: mismatch) { return ending }
          if clock.uptime() - since >= Self.patience { return .leaveToRecover }
        }
        nextLook = clock.uptime() + min(Self.longestPause, (clock.uptime() - start) / 2)
      }
      clock.sleep(for: .seconds(1))
    }
    return .resume
  }

  /// False if the change was closed, or if somebody has replaced the file.
  private func needsDaemon() throws(StoreError) -> Bool {
    guard try journal.entry(entry.id).isOpen else { return false }
    // A file that can't be read now is read again in a second.
    guard let live = try? rollback.store.liveContent(of: entry) else { return true }
    return live.content != nil
  }

  /// Writes the rollback content and starts corosync; returns nil if that has to be tried again.
  private func restart(after mismatch: VersionMismatch) -> Ending? {
    guard entry.hasCaused(mismatch) else { return .leaveToRecover }
    guard rollback.isEvident(after: mismatch), let held = try? journal.hold(entry.id) else {
      return nil
    }
    defer { held.release() }
    // Another guard, or a command, may have been faster.
    guard held.entry.isOpen, rollback.machine.isCorosyncStopped else { return .resume }
    if journal.hasStartedDaemon(for: entry.id) { return .leaveToRecover }
    do {
      try rollback.write(held)
      try journal.markDaemonStarted(for: entry.id)
    } catch {
      return nil
    }
    return (try? rollback.machine.startCorosync()) == nil ? .leaveToRecover : .resume
  }
}

extension JournalEntry {
  /// True if both versions belong to this change.
  func hasCaused(_ mismatch: VersionMismatch) -> Bool {
    content(withVersion: mismatch.own) != nil && content(withVersion: mismatch.highest) != nil
  }
}
