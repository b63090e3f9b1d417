import CorosyncConf
import CorosyncStore
import SystemPackage

/// The part of a ``MachineWorker`` that makes a node of Proxmox VE stand alone.
struct MachineSeparator {
  /// The files in `/etc/pve` by which a node with quorum would act on other nodes or their guests.
  private static let clusterDuties = [
    "replication.cfg", "ha/resources.cfg", "ha/rules.cfg", "ha/manager_status", "ha/crm_commands",
  ]

  let machine: any MachineEnvironment
  let state: StateDirectory

  private var files: any FileSystem { state.fileSystem }
  private var copies: FilePath { FinishedSeparation.backups(in: state) }

  /// Copies the files and the database.
  ///
  /// The copy of the database gets its name last, so its presence shows that the backup is
  /// complete.
  func backUp(named name: String, _ keyPath: String) throws {
    let directory = copies.appending(name)
    try state.prepare()
    for path in [copies, directory] {
      try StateDirectory(path: path, user: state.user, fileSystem: files).prepare()
    }
    var originals = [("corosync.conf", Pmxcfs().nodeCopy), ("authkey", FilePath(keyPath))]
    for name in ["corosync.conf"] + Self.clusterDuties {
      originals.append(("pve-" + name.replacing("/", with: "-"), Pmxcfs().root.appending(name)))
    }
    for (name, original) in originals {
      guard let bytes = try files.contentIfPresent(of: original) else { continue }
      try files.putWhole(bytes, at: directory.appending(name), permissions: 0o600)
    }
    let database = directory.appending(FinishedSeparation.databaseCopy)
    let partial = files.temporary(for: database)
    try files.removeWhole(database)
    try machine.perform(PmxcfsTask.copyDatabase(to: partial))
    try files.makePrivate(partial)
    try synchronize(partial, for: .reading)
    try files.rename(partial, to: database)
    try synchronize(directory, for: .directory)
  }

  private func synchronize(_ path: FilePath, for purpose: OpenPurpose) throws {
    let file = try files.open(path, for: purpose)
    defer { files.close(file) }
    try files.synchronize(file)
  }

  func standAlone(_ keyPath: String, renewingClusterID: Bool) throws {
    guard !machine.report().isRunning else { throw NodeRefusal("corosync runs there") }
    // pve-cluster starts corosync even if that is disabled. Without its key, the node can't rejoin
    // after a reboot and replace the cluster's database with the one that is edited below.
    try setAside(FilePath(keyPath))
    do {
      try editDatabase(removingClusterID: renewingClusterID)
    } catch {
      // The service must run again: a pmxcfs in local mode would keep its forced quorum, and
      // without any pmxcfs, ssh logins fail.
      try? startService()
      throw error
    }
    try startService()
  }

  private func editDatabase(removingClusterID: Bool) throws {
    // Even a pmxcfs that stands alone already lets nobody remove the cluster ID without `-l`.
    let isInLocalMode = machine.separationFacts().pmxcfs?.localProcess != nil
    if !isInLocalMode {
      try machine.perform(.stop, .pveCluster)
      try machine.perform(PmxcfsTask.startLocal)
    }
    // Without corosync.conf the node has quorum at every start, and would act on the cluster's
    // duties. So these go first.
    for name in Self.clusterDuties { try setAside(Pmxcfs().root.appending(name)) }
    try setAside(Pmxcfs().sharedFile)
    // The next start makes a new ID. This comes after corosync.conf, because a node that rejoined
    // without an ID could make the whole cluster get a new one.
    if removingClusterID { try files.removeIfPresent(Pmxcfs().clusterID) }
    try removeStateOfCorosync()
    try setAside(FilePath(QdeviceStatusReader.certificateFolder))
    try setAside(Pmxcfs().nodeCopy)
  }

  private func startService() throws {
    try machine.perform(PmxcfsTask.stopLocal)
    try machine.perform(.start, .pveCluster)
  }

  /// Removes the ring numbers and expected votes, which would carry over to another cluster.
  private func removeStateOfCorosync() throws {
    let directory = FilePath(Configuration.usualStateDirectory)
    if files.isMissing(directory) { return }
    for name in try files.names(in: directory)
    where name.string.hasPrefix("ringid_") || name == "ev_tracking" {
      try files.removeWhole(directory.appending(name))
    }
  }

  private func setAside(_ path: FilePath) throws {
    if files.isMissing(path) { return }
    _ = try putAside(path.string) { name throws(FileSystemError) in try files.place(path, at: name)
    }
    try synchronize(path.removingLastComponent(), for: .directory)
  }
}
