import CorosyncConf
import CorosyncStore
import SystemPackage

/// The part of a ``MachineWorker`` that carries out the requests of a repair.
///
/// Unlike a change, it needs no file, no running corosync and no pmxcfs.
struct MachineRepairer {
  let machine: any MachineEnvironment
  let state: StateDirectory

  private var files: any FileSystem { state.fileSystem }

  /// Kills corosync, after checking again what may have changed since the plan.
  func killDaemon(_ process: Int32, of start: String) throws {
    if let reason = machine.workloads().reasonAgainstKill {
      throw NodeRefusal("corosync was not killed, because \(reason)")
    }
    let report = machine.report()
    guard report.daemonStart == start, start.hasPrefix("\(process)@") else {
      throw NodeRefusal("corosync was not killed, because it has ended meanwhile")
    }
    // A daemon that stalls often gives no answer for longer than a query waits, so its logs decide.
    let hasHadQuorum = report.configuration.flatMap {
      machine.hasHadQuorum(loggedWith: $0.logging.settings)
    }
    guard hasHadQuorum == false, report.cluster?.isQuorate != true else {
      throw NodeRefusal("corosync was not killed, because it may have quorum by now")
    }
    machine.end(process)
  }

  func closeChanges() throws {
    let journal = machine.journal(in: state)
    for entry in try machine.entriesOfLiveFile(in: state) where entry.isOpen {
      try journal.close(entry, note: "it was replaced by a repair")
    }
    // A change is still open if the program that holds it has not released it in time.
    guard try !machine.entriesOfLiveFile(in: state).contains(where: \.isOpen) else {
      throw NodeRefusal.busy
    }
    machine.guardUnit?.removeIfUnused(by: journal)
  }

  /// Copies a file to the directory of a repair; returns the new path, nil if there is no file.
  func save(_ path: FilePath, as name: String, in copies: String) throws -> String? {
    try files.contentIfPresent(of: path).map { try writeCopy($0, as: name, in: copies) }
  }

  /// Writes a file to `replaced/COPIES` in the state directory; returns its path.
  func writeCopy(_ bytes: [UInt8], as name: String, in copies: String) throws -> String {
    var directory = state.path
    try state.prepare()
    for component in ["replaced", copies] {
      directory.append(component)
      try StateDirectory(path: directory, user: state.user, fileSystem: files).prepare()
    }
    let path = directory.appending(name)
    try files.putWhole(bytes, at: path, permissions: 0o600)
    return path.string
  }

  /// Replaces the file that corosync reads, and records that in the journal.
  func write(_ bytes: [UInt8], to path: FilePath, by command: String, access: FileAccess?)
    throws
  {
    let new = Configuration(Document(bytes))
    // A file with `totem.key` has the key itself in it, so not everybody may read it.
    let hasInlineKey = new.totem.crypto.key != nil
    guard try tolerating(.noSuchFileOrDirectory, try files.resolve(path)) != nil else {
      return try files.putWhole(
        bytes, at: path, permissions: hasInlineKey ? 0o600 : 0o644,
        access: hasInlineKey ? access?.forSecret : access)
    }
    let store = try ConfigurationStore(
      path: path, state: state, process: machine.process(command), backend: .directory,
      clock: machine.clock
    ).logging(to: machine.log)
    let lock = try store.lock()
    defer { lock.release() }
    let snapshot = try store.read()
    let change = Change(
      command: command,
      oldVersion: Configuration(Document(snapshot.bytes)).configVersion.map { "\($0)" },
      newVersion: new.configVersion.map { "\($0)" }, user: state.user)
    let written = try store.write(
      bytes, over: snapshot, as: change.inJob(JournalEntry.repairJob), under: lock)
    try written.entry.advance(to: .completed)
  }

  func replaceSharedFile(with bytes: [UInt8], copies: String) throws -> String? {
    let store = try ConfigurationStore(
      path: Pmxcfs().sharedFile, state: state, process: machine.process(), clock: machine.clock)
    guard let file = try SharedFile(of: store) else { throw NodeRefusal("pmxcfs is not running") }
    let old = try file.read().bytes
    if old == bytes { return nil }
    let copy = try writeCopy(
      old, as: "pve-corosync.conf.\(Checksum(old).text.prefix(8))", in: copies)
    // A program that had the lock when quorum was lost could not give it back. So this waits for as
    // long as a lock can last.
    let isWritten = try SharedFileUpdate(store: store).write(
      bytes, as: EntryID(time: machine.clock.now(), number: 1), waiting: Pmxcfs.lockLifetime,
      replaces: { $0 == old }, keepsBackup: { _ in false })
    guard isWritten else { throw NodeRefusal("someone else has changed \(Pmxcfs().sharedFile)") }
    return copy
  }
}
