import SystemPackage

/// Proxmox's own lock for `corosync.conf`.
///
/// The lock is a directory, which can't be removed without quorum. pmxcfs drops the lock 120 s
/// after its holder died.
extension Pmxcfs {
  /// The longest time for which a dead holder can keep the lock, plus time to notice that it has
  /// expired.
  package static let lockLifetime = Duration.seconds(130)

  /// The directory whose existence is the lock.
  var lockDirectory: FilePath { locks.appending("file-corosync_conf") }

  private var locks: FilePath { root.appending("priv").appending("lock") }

  /// Takes the lock that excludes other nodes; removing ``lockDirectory`` gives it back.
  ///
  /// Waits at most `limit`; if `isPatient` is true, at least ``lockLifetime`` for another holder.
  /// If this takes long, `whenLocked` is called once with the holder, or with nil if it is unknown.
  /// `fileSystem` must not repeat busy calls, because `limit` applies to them too.
  func takeLock(
    for process: ProcessFacts, in fileSystem: any FileSystem, clock: any StoreClock,
    waiting limit: Duration, isPatient: Bool = true, whenLocked: (ProcessFacts?) -> Void
  ) throws(StoreError) {
    let start = clock.uptime()
    let limitForHolder = max(limit, isPatient ? Self.lockLifetime : .zero)
    var hasReportedWait = false
    while true {
      do throws(FileSystemError) {
        try makeLock(in: fileSystem)
        // The record only names the holder; the lock works without it.
        try? record(process, in: retrying(fileSystem, clock: clock))
        return
      } catch {
        let waited = clock.uptime() - start
        switch error.errno {
        case .fileExists:
          let holder = holder(in: fileSystem)
          guard waited < limitForHolder else {
            throw .clusterLocked(lockDirectory, waited: waited, by: holder)
          }
          if let holder, isLeftBehind(holder, thisProcess: process, in: fileSystem) {
            try removeLock(in: fileSystem)
          } else {
            // This asks pmxcfs to check if the lock has expired. A failure does not matter.
            try? fileSystem.resetTimes(of: lockDirectory)
            if !hasReportedWait, waited >= .seconds(1) {
              whenLocked(holder)
              hasReportedWait = true
            }
          }
        // pmxcfs is synchronizing, so try again after the pause below.
        case .resourceBusy where waited < limit: break
        default: throw failure(error, in: fileSystem, waited: waited)
        }
      }
      clock.sleep(for: .milliseconds(500))
    }
  }

  private func failure(
    _ error: FileSystemError, in fileSystem: any FileSystem, waited: Duration
  ) -> StoreError {
    guard var reason = backendError(for: error, in: fileSystem) else { return .call(error) }
    if case .busy = reason { reason = .busy(waited: waited) }
    return .write(
      WriteFailure(cause: error, backendError: reason, file: sharedFile, liveContent: .old))
  }

  /// Creates the directory of the lock, and its parents if they are missing.
  private func makeLock(in fileSystem: any FileSystem) throws(FileSystemError) {
    do {
      try fileSystem.makeDirectory(lockDirectory, permissions: 0o700)
    } catch {
      guard error.errno == .noSuchFileOrDirectory else { throw error }
      for parent in [root.appending("priv"), locks] {
        try tolerating(.fileExists, fileSystem.makeDirectory(parent, permissions: 0o700))
      }
      try fileSystem.makeDirectory(lockDirectory, permissions: 0o700)
    }
  }

  /// Removes the lock; if it is gone already or pmxcfs is busy, the next try finds that out.
  private func removeLock(in fileSystem: any FileSystem) throws(StoreError) {
    do {
      try fileSystem.removeDirectory(lockDirectory)
    } catch {
      guard error.errno == .noSuchFileOrDirectory || error.errno == .resourceBusy else {
        throw failure(error, in: fileSystem, waited: .zero)
      }
    }
  }

  // MARK: Who has it

  /// The file with the name of the program that took the lock last.
  ///
  /// The file is not inside the lock's directory, because a directory with a file in it can't be
  /// removed.
  private var holderFile: FilePath { sharedRecords.appending("lock") }

  private func record(
    _ process: ProcessFacts, in fileSystem: any FileSystem
  ) throws(FileSystemError) {
    var text = KeyValueText()
    process.append(to: &text)
    text.append("taken", String(try lockTime(in: fileSystem)).utf8)
    try tolerating(.fileExists, fileSystem.makeDirectory(sharedRecords, permissions: 0o700))
    try fileSystem.writeFile(holderFile, text.bytes, for: .rewriting)
  }

  /// True if a program has the lock now.
  func hasLock(_ process: ProcessFacts, in fileSystem: any FileSystem) -> Bool {
    guard let holder = holder(in: fileSystem) else { return false }
    return holder.id == process.id && holder.node == process.node
  }

  /// The program that has the lock; nil if it is unknown or a program of Proxmox.
  private func holder(in fileSystem: any FileSystem) -> ProcessFacts? {
    guard let bytes = try? fileSystem.content(of: holderFile, limit: 1 << 16),
      let text = KeyValueText(bytes), let time = try? lockTime(in: fileSystem)
    else { return nil }
    // The file outlasts the lock, so it may be about an earlier holder.
    guard text.text("taken") == String(time) else { return nil }
    return try? ProcessFacts(text)
  }

  /// The time at which the lock was taken; no program can change this time.
  private func lockTime(in fileSystem: any FileSystem) throws(FileSystemError) -> Int64 {
    try fileSystem.status(at: lockDirectory).modified.components.seconds
  }

  /// True if the lock was left by a program of this machine that died, or by this program.
  ///
  /// This program leaves its lock behind if quorum is lost, because the lock can't be removed then.
  private func isLeftBehind(
    _ holder: ProcessFacts, thisProcess process: ProcessFacts, in fileSystem: any FileSystem
  ) -> Bool {
    guard let node = holder.node, !node.isEmpty, node == process.node else { return false }
    return holder.id == process.id || fileSystem.isMissing(FilePath("/proc/\(holder.id)"))
  }
}
