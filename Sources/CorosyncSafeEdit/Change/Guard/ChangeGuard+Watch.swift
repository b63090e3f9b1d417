import CorosyncConf
import CorosyncRuntime
package import CorosyncStore
package import SystemPackage

/// The time before a guard takes a change over.
extension ChangeGuard {
  /// The number of checks in a row, one a second, that must find a program stopped before the guard
  /// takes over its change.
  private static let checksBeforeKill = 10

  /// Waits until no other program works on a change, and completes it if necessary.
  ///
  /// A program that is alive but stopped is killed, because the other nodes can't wait for it.
  /// Throws if the change is no longer recorded.
  package static func watch(over id: EntryID, state: FilePath?) throws {
    try watch(over: id, in: StoreAndDaemon(path: nil, state: state, command: command))
  }

  /// Watches over a change in the journal of `live`.
  static func watch(over id: EntryID, in live: StoreAndDaemon) throws {
    // The daemon may be down at the moment, but this is still its file.
    guard let cluster = live.cluster ?? live.machine.daemonClient else { return }
    var options = live.allowingForTimers(EditOptions(reachingFrom: live.machine))
    options.nodeSetup.machine = live.machine
    let context = SafeEditor(
      store: live.store, cluster: cluster, options: options, observer: SilentObserver()
    ).context
    let journal = live.store.journal
    while true {
      try awaitRelease(of: id, in: live)
      // A node whose corosync is stopped can't see a rollback of the others in the cluster.
      if live.machine.isCorosyncStopped {
        let rollback = context.missedRollback(of: try journal.entry(id), on: live.machine)
        if try StoppedDaemonWatch(rollback: rollback).run() == .leaveToRecover { return }
      }
      // Another program may have taken the change in the meantime.
      guard let held = try journal.hold(id) else {
        live.store.clock.sleep(for: .seconds(1))
        continue
      }
      defer { held.release() }
      // This also covers a program that has died just after it closed the change.
      guard held.entry.isOpen else {
        live.machine.guardUnit?.removeIfUnused(by: journal)
        return
      }
      let result = context.changeGuard(of: held, cluster: cluster).runWithSuccessor(
        on: live.machine)
      // A guard gets this result when corosync has stopped, which the next round deals with.
      if result == .waitingForOthers { continue }
      // Programs that wait for the release then find the machine as it was before the change.
      live.machine.guardUnit?.removeIfUnused(by: journal)
      // The change is released before the `defer` does it, because undoing a series makes new
      // changes.
      held.release()
      UnconfirmedSeriesUndo(after: held.entry, result, in: live)?.undo()
      let isStepOfSeries = held.entry.change.step != nil
      if isStepOfSeries { live.closeEndedSeries() }
      return
    }
  }

  /// Waits until no other program holds a change, and kills one that stays stopped.
  private static func awaitRelease(of id: EntryID, in live: StoreAndDaemon) throws {
    var timesStopped = 0
    while try live.store.journal.isHeldByLivingProcess(id) {
      if let holder = live.stoppedHolder(of: id) {
        timesStopped += 1
        if timesStopped >= Self.checksBeforeKill { live.machine.end(holder) }
      } else {
        timesStopped = 0
      }
      live.store.clock.sleep(for: .seconds(1))
    }
  }

  /// Works on the change while a second guard is ready to take over if this one is killed.
  ///
  /// The other nodes would not notice that this node has lost its guard.
  private func runWithSuccessor(on machine: any MachineEnvironment) -> Recovery.Result {
    // If the guard before this one crashed, this one may crash in the same way.
    let followsOtherGuard = entry.process.command == Self.command
    if followsOtherGuard { clock.sleep(for: .seconds(1)) }
    let successor = machine.startGuard(of: entry.id, state: journal.directory.path)
    defer { successor.dismiss() }
    // The successor gets time to start, but the work goes on even without it.
    _ = successor.isRunning(within: .seconds(5))
    return run()
  }

  /// Returns the change of all nodes that is not complete on this node, for example after a restart
  /// of the machine; nil if there is none.
  ///
  /// A unit that has outlasted its change is removed.
  package static func openChange(state: FilePath?) throws -> EntryID? {
    try openChange(state: state, on: RealMachineEnvironment())
  }

  static func openChange(state: FilePath?, on machine: any MachineEnvironment) throws -> EntryID? {
    let journal = Journal(
      directory: try machine.stateDirectory(at: state),
      process: ProcessFacts(id: machine.identity.process, command: command), clock: machine.clock)
    machine.guardUnit?.removeIfUnused(by: journal)
    // systemd also starts the guard on a machine that has left its cluster.
    if machine.files.isMissing(FilePath(machine.liveFile)) {
      if try !journal.openEntriesOfAllFiles().contains(where: \.isOfAllNodes) { return nil }
    }
    let live = try machine.live(path: nil, state: state, command: command)
    return try live.store.openEntries().first(where: \.isOfAllNodes)?.id
  }
}

extension Journal {
  /// Returns true if a program holds a change, or takes it over within a moment.
  ///
  /// A guard looks only once a second whether its change is released. So nobody holds a change just
  /// after its command has left it to wait for confirmation.
  func isHeldOrTakenOver(_ entry: JournalEntry, clock: any StoreClock) throws(StoreError) -> Bool {
    let limit: Duration = entry.awaitsConfirmation(at: clock.now()) ? .seconds(3) : .zero
    let isHeld = try clock.poll(every: .milliseconds(100), within: limit) {
      () throws(StoreError) in try isHeldByLivingProcess(entry.id) ? true : nil
    }
    return isHeld ?? false
  }
}

extension StoreAndDaemon {
  /// The seconds that must pass after the file was replaced before an agent can count as hanging.
  private static let secondsBeforeHang = 10

  /// Returns the process that holds a change but is stopped or hangs; nil if there is none.
  func stoppedHolder(of id: EntryID) -> Int32? {
    machine.stoppedHolder(of: id, in: store.journal) { isLeftBehind($0) }
  }

  /// True if an agent still has the new content in the file while a member runs the rollback
  /// content.
  ///
  /// The state of the process does not show this: an agent that hangs sleeps just like one that
  /// waits for work.
  private func isLeftBehind(_ entry: JournalEntry) -> Bool {
    let journal = store.journal
    guard entry.process.command == ChangeGuard.agentCommand, let cluster = machine.daemonClient,
      let status = try? machine.files.status(at: entry.file)
    else { return false }

    let timeSinceWrite = .seconds(store.clock.now().secondsSince1970) - status.modified
    guard timeSinceWrite >= .seconds(Self.secondsBeforeHang) else { return false }

    guard let bytes = try? machine.read(entry.file.string) else { return false }
    let hasNewContent = bytes == (try? journal.newBytes(of: entry.id))
    guard hasNewContent, let state = try? cluster.state(within: .seconds(2)) else {
      return false
    }
    return GuardRule(entry, file: .new, state).doesMemberRunRollback
  }
}
