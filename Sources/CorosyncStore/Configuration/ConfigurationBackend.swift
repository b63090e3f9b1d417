public import SystemPackage

/// The kind of file system that a configuration file is on.
public enum ConfigurationBackend: Sendable {
  /// An ordinary directory of one machine, such as `/etc/corosync`.
  case directory
  /// The cluster file system of Proxmox VE.
  case pmxcfs(Pmxcfs)

  /// Finds the kind of file system that contains `path`.
  ///
  /// - Parameters:
  ///   - path: The file, without symbolic links.
  ///   - fileSystem: The file system with the mount table; without a table in `/proc` the path
  ///     counts as one in an ordinary directory.
  /// - Throws: ``StoreError/call(_:)`` if the mount table can't be read.
  public init(holding path: FilePath, in fileSystem: any FileSystem) throws(StoreError) {
    let table: FilePath = "/proc/self/mountinfo"
    self = .directory
    guard
      let bytes = try calling(
        tolerating(.noSuchFileOrDirectory, fileSystem.content(of: table, limit: 64 << 20)))
    else { return }
    guard let bytes else { throw .tooLarge(table, limit: 64 << 20) }
    // Other FUSE file systems have a subtype, as in `fuse.sshfs`.
    guard let mount = MountTable(bytes).mount(holding: path),
      mount.type == "fuse" || mount.type == "fuse.pmxcfs"
    else { return }
    self = .pmxcfs(Pmxcfs(root: mount.point))
  }

  /// True if the file system itself copies new content to all nodes and makes them load it.
  public var distributes: Bool { pmxcfs != nil }

  /// The cluster file system; nil for an ordinary directory.
  public var pmxcfs: Pmxcfs? { if case .pmxcfs(let pmxcfs) = self { pmxcfs } else { nil } }
}

extension ConfigurationStore {
  /// True if Proxmox VE manages the file: the shared one, or a node's copy for the next start.
  package var isOfProxmox: Bool { backend.distributes || sharedFile != nil }
}
