import CorosyncConf
import Glibc
import SystemPackage

extension MachineDiagnostics.FolderFault {
  /// Returns the faults of the folders to which corosync writes on this machine.
  ///
  /// Without a file that describes a cluster, the machine will get one that may name the usual log
  /// folder, so a full disk counts there too.
  static func all(for file: Configuration?) -> [Self] {
    let work = file?.stateDirectory ?? Configuration.usualStateDirectory
    let log = file.flatMap { DaemonLogReader.file($0.logging.settings) }
    let folders = [work, log?.removingLastComponent().string, "/run", "/dev/shm"]
    let faults = folders.compactMap(\.self).compactMap(fault)
    if log != nil || file?.describesCluster == true { return faults }
    return faults
      + NewConfiguration.logDirectoriesHere.compactMap(fault).filter { $0.kind == .full }
  }

  private static func fault(of path: String) -> Self? {
    var disk = statvfs()
    guard statvfs(path, &disk) == 0 else {
      return UnitFolders.willMake(path) ? nil : Self(path: path, kind: .missing)
    }
    if disk.f_flag & UInt(ST_RDONLY) != 0 { return Self(path: path, kind: .readOnly) }
    let isFull = disk.f_bavail == 0 && disk.f_blocks > 0
    return isFull ? Self(path: path, kind: .full) : nil
  }
}
