import CorosyncConf
import CorosyncStore

extension MachineEnvironment {
  /// Starts corosync-qdevice if it ran before a change, and has exited over the new content.
  ///
  /// It reads its settings from corosync, so this node's daemon must run the rollback content.
  func restartDevice(
    afterRollbackOf entry: JournalEntry, in state: ClusterState, _ journal: Journal
  ) throws {
    guard state.quorum?.device == .missing, journal.wasDeviceRunning(before: entry.id) else {
      return
    }
    try perform(.start, .device)
  }
}
