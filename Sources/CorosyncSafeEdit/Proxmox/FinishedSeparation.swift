import CorosyncConf
import CorosyncStore
import SystemPackage

/// The separation that has left this machine without `corosync.conf` on purpose.
package struct FinishedSeparation {
  /// The end of the names of backup directories, which begin with their time.
  static let backupSuffix = "-separation"

  /// The file that completes a backup.
  static let databaseCopy = "config.db"

  static func backups(in state: StateDirectory) -> FilePath { state.path.appending("replaced") }

  let backup: FilePath

  /// The state of the machine, as one clause.
  package var message: String {
    "this machine stands alone: it was separated from its cluster, with a backup in "
      + escaped(backup.string)
  }

  /// Returns nil if a record can't be read, so that the missing file stays a fault.
  init?(in state: StateDirectory, pmxcfs: PmxcfsState?) {
    let files = state.fileSystem
    // The backup also outlasts a rollback and a later join, but both leave these files.
    let filesOfMember = [Pmxcfs().nodeCopy, FilePath(Configuration.usualKeyPath)]
    guard let pmxcfs, pmxcfs.standsAlone, filesOfMember.allSatisfy(files.isMissing) else {
      return nil
    }
    let openJob = Result { try JobFolder(in: state, clock: SystemClock()).record() }
    guard case .success(nil) = openJob else { return nil }

    let directory = Self.backups(in: state)
    let names = ((try? files.names(in: directory)) ?? []).map(\.string).sorted()
    let backups = names.filter { $0.hasSuffix(Self.backupSuffix) }.map { directory.appending($0) }
    let backup = backups.last { backup in
      (try? files.status(at: backup.appending(Self.databaseCopy))) != nil
    }
    guard let backup else { return nil }
    self.backup = backup
  }
}
