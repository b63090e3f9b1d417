import CorosyncConf
import CorosyncRuntime
public import CorosyncStore
import SystemPackage

extension StoreAndDaemon {
  /// Returns options whose default timeout allows for the timers of the running daemon.
  func allowingForTimers(_ options: EditOptions) -> EditOptions {
    options.allowingForTimers(inFileAt: cluster == nil ? nil : daemonFile, on: machine)
  }

  /// Returns an editor for the file, with access to the files and names that the daemon reads on
  /// this machine.
  package func editor(
    _ options: EditOptions = EditOptions(), observer: any EditObserver = SilentObserver()
  ) -> SafeEditor {
    var options = allowingForTimers(options)
    options.release = options.chosenRelease ?? release()
    options.nodeSetup.isFileOfStoppedDaemon = isFileOfStoppedDaemon
    options.nodeSetup.unaskedDaemon = hasUnaskedDaemon ? reasonForNoCluster : nil
    options.nodeSetup.machine = machine
    options.nodeSetup.copyReader = machine.copyReader
    options.nodeSetup.clusterLog = machine.clusterLog
    options.host = machine.host(beside: daemonFile ?? store.file.path.string) { [cluster] in
      (try? cluster?.state(within: LocalDaemonProcess.askLimit))?.localNode
    }
    return SafeEditor(store: store, cluster: cluster, options: options, observer: observer)
  }
}

extension ReadsLocalNode {
  /// The machine of this node.
  var localMachine: any MachineEnvironment { localNode.setup.machine ?? RealMachineEnvironment() }
}

extension SafeEditor {
  /// Returns an editor for the file of the running corosync, with all checks of the command.
  ///
  /// If each node has its own file, the editor changes all of them. For that it starts the
  /// `corosync-edit` that is installed on this machine, and reaches the other nodes with ssh. Set
  /// ``EditOptions/leavesOthers`` to change only this node's file.
  ///
  /// - Parameters:
  ///   - path: The path of the file; nil for the one that the running corosync uses.
  ///   - command: The name of the program that makes the changes, for the journal.
  ///   - options: The options of the changes; ``EditOptions/release`` and ``EditOptions/reach``
  ///     are filled in unless you have set them.
  ///   - observer: The receiver of questions and events. The default writes every change that
  ///     passes all checks without a question.
  /// - Returns: The editor, which has not read the file yet.
  /// - Throws: `StoreError` if the file can't be used.
  public static func live(
    path: String? = nil, command: String, options: EditOptions = EditOptions(),
    observer: any EditObserver = SilentObserver()
  ) throws(StoreError) -> SafeEditor {
    let live = try StoreAndDaemon(path: path, command: command)
    var options = options
    options.nodeSetup.lacksProgram = !live.machine.isExecutable(OwnExecutable.path.string)
    // On Proxmox VE the local copies need the program. Without it, only the shared file is written:
    // that reaches all nodes too, but they have no guards to roll it back.
    options.nodeSetup.changesOwnCopies = !options.nodeSetup.lacksProgram
    let writesOnlySharedFile = options.nodeSetup.lacksProgram && live.store.backend.distributes
    let changesOnlyThisFile =
      options.leavesOthers || NodeReach.isSwitchedOff || writesOnlySharedFile
    if options.reach == nil, !changesOnlyThisFile { options.reach = NodeReach() }
    return live.editor(options, observer: observer)
  }
}

extension NodeReach {
  /// True if the variable `COROSYNC_EDIT_HERE` is set, which says that the nodes share one file, so
  /// that the other nodes need not be reached.
  package static var isSwitchedOff: Bool {
    guard let value = variable("COROSYNC_EDIT_HERE") else { return false }
    return !value.isEmpty
  }
}
