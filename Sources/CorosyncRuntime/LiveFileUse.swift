package import CorosyncStore
package import SystemPackage

/// The way in which a running cluster depends on a file, which must then not simply be replaced.
///
/// Such a file has to be loaded after each change, and the cluster has to be seen to run it.
package enum LiveFileUse: CustomStringConvertible {
  /// pmxcfs copies the file to all nodes, and makes them load it.
  case distributed

  /// The corosync of this machine reads the file.
  case read

  /// Finds the use of a file, which need not exist; returns nil if no running cluster depends on it.
  package init?(of path: FilePath) throws(StoreError) {
    let file = try Self.place(of: path)
    let hasUsualName = file.lastComponent == Pmxcfs().sharedFile.lastComponent
    if hasUsualName, try ConfigurationBackend(holding: file, in: LocalFileSystem()).distributes {
      self = .distributed
      return
    }
    let daemon = DaemonProcess.running()
    let ofDaemon = FilePath(daemon?.configurationFile ?? DaemonProcess.defaultFile)
    // This user may be allowed to write the file, but not to inspect the daemon.
    guard file == (try? Self.place(of: ofDaemon)), daemon != nil || DaemonProcess.isHidden() else {
      return nil
    }
    self = .read
  }

  /// The words after the name of the file.
  package var description: String {
    switch self {
    case .distributed: "is distributed to every node, which needs a new config_version"
    case .read: "is the file of the running corosync"
    }
  }

  /// Returns the path without symbolic links at which a file is, or would be created.
  private static func place(of path: FilePath) throws(StoreError) -> FilePath {
    do {
      return try ConfigurationFile(path: path).realPath
    } catch {
      guard case .call(let failure) = error, failure.errno == .noSuchFileOrDirectory,
        let name = path.lastComponent
      else { throw error }
      let parent = path.removingLastComponent()
      return try ConfigurationFile(path: parent.isEmpty ? "." : parent).realPath.appending(name)
    }
  }
}
