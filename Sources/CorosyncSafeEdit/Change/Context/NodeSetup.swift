package import CorosyncConf

/// The facts of the machine on which an editor runs, and the tools that it uses there.
///
/// None of these is a wish of the caller. The parts of a change read them from ``LocalNode``.
package struct NodeSetup: Sendable {
  /// The tool or platform that a file other than the live one is for.
  package var profile: Profile?

  /// The machine that tests new networks if no agents do, and waits for pmxcfs; nil to do neither.
  var machine: (any MachineEnvironment)?

  /// The reason why the daemon that uses the file can't be asked; nil if it can, or if there is none.
  var unaskedDaemon: String?

  /// True if corosync is stopped on this machine, and will read the file when it starts.
  var isFileOfStoppedDaemon = false

  /// True if `corosync-edit`, which changes the files of all nodes, is not installed.
  var lacksProgram = false

  // MARK: Proxmox VE

  /// True if changes are made in the nodes' local copies first: see ``ProxmoxFileChoice``.
  package var changesOwnCopies = true

  /// The reader of the copies that other nodes have of the shared file.
  var copyReader = ProxmoxCopyReader.ssh

  /// The log for changes of the shared file.
  package var clusterLog = ProxmoxClusterLogWriter.perl

  /// The time that the nodes have to load a shared file.
  ///
  /// After it they are asked again, because the file system may deliver the file to a node only
  /// after the first reload. An interrupted change waits as long to learn if its file is shared.
  package var timeToSpread: Duration = .seconds(5)
}
