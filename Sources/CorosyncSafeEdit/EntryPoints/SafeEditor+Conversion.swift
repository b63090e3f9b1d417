package import CorosyncConf
import CorosyncStore
import SystemPackage

/// What a conversion of the live file needs from the machines.
extension SafeEditor {
  /// Returns the build that allows the least, among those installed on the nodes that answer.
  package func strictestInstalledBuild() throws(SafeEditError) -> Release.Build {
    var reports = [localMachine.report()]
    if let reach = options.reach {
      let local = try clusterState()?.localNode
      let others = try liveConfiguration().nodes.filter { $0.id?.value != local }
      reports += machines(of: others, from: local, by: reach).machines.map(\.report)
    }
    return reports.compactMap(\.installedRelease?.build).min() ?? options.release.build
  }

  /// Writes a new key if this node lacks the key file of its configuration; returns its path then.
  package func createMissingKeyFile() throws -> String? {
    let file = try liveConfiguration()
    let files = store.journal.directory.fileSystem
    guard let path = file.keyPath, try files.contentIfPresent(of: FilePath(path)) == nil else {
      return nil
    }
    return try MachineWorker.put(
      key: localMachine.randomBytes(RenewKeyJob.size), for: file, in: files)
  }
}
