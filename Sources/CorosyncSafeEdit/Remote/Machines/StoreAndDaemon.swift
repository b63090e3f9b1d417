package import CorosyncConf
import CorosyncRuntime
package import CorosyncStore
import Glibc
package import SystemPackage

/// A file to change, with the running corosync that uses it, if there is one.
package struct StoreAndDaemon: Sendable {
  package private(set) var store: ConfigurationStore

  /// The running daemon; nil if it does not use this file.
  package let cluster: (any ClusterRuntime)?

  /// The reason why ``cluster`` is nil, as one clause; nil if there is a cluster.
  package let reasonForNoCluster: String?

  /// True if a daemon uses the file, or may use it, and this program can't ask it.
  private(set) var hasUnaskedDaemon = false

  /// True if corosync is stopped on this machine, and will read the file when it starts.
  package private(set) var isFileOfStoppedDaemon = false

  /// The machine that runs the programs of a change.
  let machine: any MachineEnvironment

  /// The path from which the running daemon reads its file; the folder `uidgid.d` is beside it.
  let daemonFile: String?

  /// Looks up the release of the machine's corosync.
  package let release: @Sendable () -> Release

  /// Finds the file and the running daemon.
  ///
  /// - Parameters:
  ///   - path: The file; nil for the one that the running daemon uses.
  ///   - state: The folder of the lock and the journal; nil for the default one.
  ///   - command: The name of the program that makes the changes, for the journal.
  /// - Throws: `StoreError` if the file or the folder can't be used.
  package init(path: String?, state: FilePath? = nil, command: String) throws(StoreError) {
    StandardDescriptors.reserve()
    let daemon = LocalDaemonProcess.find()
    let store = try ConfigurationStore(
      path: FilePath(path ?? LocalDaemonProcess.file(of: daemon)),
      state: StateDirectory(ofThisUserAt: state),
      process: ProcessFacts(id: getpid(), command: command, node: hostName()))
    self.init(store, daemon)
  }

  /// Takes the local copy of a Proxmox VE node for an ordinary file, without touching `/etc/pve`.
  ///
  /// This is only for reading: a change would bypass the shared file.
  package init(readingLocalCopyWith state: FilePath?, command: String) throws(StoreError) {
    let daemon = LocalDaemonProcess.find()
    let store = try ConfigurationStore(
      path: FilePath(daemon?.configurationFile ?? LocalDaemonProcess.defaultFile),
      state: StateDirectory(ofThisUserAt: state),
      process: ProcessFacts(id: getpid(), command: command, node: hostName()), backend: .directory)
    self.init(store, daemon)
  }

  /// True if a file, by default the live one, can't be read now because `/etc/pve` does not answer.
  package static func isBlockedByPmxcfs(path: String?) -> Bool {
    let liveFiles = [Pmxcfs().sharedFile, Pmxcfs().nodeCopy]
    let isLiveFile = path.map { liveFiles.contains(FilePath($0)) } ?? true
    return isLiveFile && PmxcfsProbe.isMounted && PmxcfsState.isDeadHere
  }

  private init(_ store: ConfigurationStore, _ daemon: LocalDaemonProcess?) {
    self.store = LocalDaemonProcess.isStopped(daemon) ? store.forNextStart : store
    machine = RealMachineEnvironment()
    daemonFile = daemon?.configurationFile
    release = { .ofThisMachine(running: daemon) }
    reasonForNoCluster = Self.reasonForNoCluster(daemon, for: store)
    cluster = reasonForNoCluster == nil ? LocalCluster.ofThisMachine() : nil
    hasUnaskedDaemon = cluster == nil && LocalDaemonProcess.mayUse(store, daemon)
    isFileOfStoppedDaemon =
      LocalDaemonProcess.isStopped(daemon) && LocalDaemonProcess.startsWith(store.file)
    if isLiveFile { self.store = self.store.logging(to: SystemLog.add) }
  }

  /// Creates the configuration of a file that the corosync of `machine` uses; `cluster` is nil if
  /// it does not run.
  init(
    _ store: ConfigurationStore, _ cluster: (any ClusterRuntime)?,
    on machine: any MachineEnvironment
  ) {
    self.store = store
    self.cluster = cluster
    self.machine = machine
    reasonForNoCluster = cluster == nil ? "no running corosync was found on this machine" : nil
    daemonFile = machine.daemonFile
    release = { .newest }
  }

  private static func reasonForNoCluster(
    _ daemon: LocalDaemonProcess?, for store: ConfigurationStore
  ) -> String? {
    guard RuntimeTrait.isEnabled else {
      return "this build of corosync-edit can't connect to corosync"
    }
    guard let daemon else {
      if DaemonProcess.isHidden() {
        return "only root can query the running corosync; run the command with sudo"
      }
      return "no running corosync was found on this machine"
    }
    if daemon.uses(store) { return nil }
    return "the running corosync uses \(daemon.configurationFile), not this file"
  }

  /// True if this machine's corosync uses the file, or will use it when it starts.
  package var isLiveFile: Bool {
    cluster != nil || hasUnaskedDaemon || isFileOfStoppedDaemon || store.isOfProxmox
  }

  /// True if this user can't change the file, and root has a journal that may have its changes.
  package var hasJournalOnlyForRoot: Bool {
    let isRoot = geteuid() == 0
    if isRoot { return false }
    let canWriteFile = access(store.file.realPath.string, W_OK) == 0
    if canWriteFile { return false }
    let rootHasJournal = access(StateDirectory.pathForRoot.string, F_OK) == 0
    return rootHasJournal
  }
}
