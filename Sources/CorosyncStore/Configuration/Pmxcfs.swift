public import SystemPackage

/// The cluster file system of Proxmox VE, usually at `/etc/pve`.
///
/// pmxcfs copies each change to every node, and makes the daemons load a new `corosync.conf`. The
/// file system is read-only without quorum, and sets the owner and mode of its files itself.
public struct Pmxcfs: Sendable {
  /// The database with the files of pmxcfs, which exists even if nothing is mounted.
  package static let database: FilePath = "/var/lib/pve-cluster/config.db"

  /// The largest file that pmxcfs accepts, in bytes.
  static let sizeLimit = 1 << 20

  /// The path where the file system is mounted.
  public let root: FilePath

  /// The copy of `corosync.conf` that the daemon of each node reads.
  public let nodeCopy: FilePath

  /// The `corosync.conf` that all nodes share.
  package var sharedFile: FilePath { root.appending("corosync.conf") }

  /// The file that identifies the installation to backup software, since pve-cluster 9.1.13.
  package var clusterID: FilePath { root.appending("cluster-id") }

  /// The time for which a call that fails with `EBUSY` is repeated.
  let busyLimit: Duration

  /// Creates a value for the file system that is mounted at `root`.
  ///
  /// - Parameters:
  ///   - root: The path where it is mounted.
  ///   - nodeCopy: The copy of `corosync.conf` that the daemon of each node reads.
  ///   - busyLimit: The time for which calls are repeated while it synchronizes after a loss of
  ///     quorum.
  public init(
    root: FilePath = "/etc/pve", nodeCopy: FilePath = "/etc/corosync/corosync.conf",
    busyLimit: Duration = .seconds(15)
  ) {
    self.root = root
    self.nodeCopy = nodeCopy
    self.busyLimit = busyLimit
  }

  /// Returns a file system that repeats its calls while pmxcfs is busy, which it is for seconds
  /// after each new membership.
  func retrying(_ fileSystem: any FileSystem, clock: any StoreClock) -> any FileSystem {
    BoundedFileSystem(fileSystem, repeatingFor: busyLimit, clock: clock)
  }

  /// The file that shows if the cluster is quorate.
  package var members: FilePath { root.appending(".members") }

  /// The folder for records that all nodes have to see.
  var sharedRecords: FilePath { root.appending("priv").appending("corosync-edit") }

  /// The path `FILE.bak` beside `file`, which has the last good content.
  func backup(of file: FilePath) -> FilePath? { FilePath(bytes: file.bytes + Array(".bak".utf8)) }

  /// The meaning of a failed call on pmxcfs; nil if there is nothing to add to the error.
  func backendError(for error: FileSystemError, in fileSystem: any FileSystem) -> BackendError? {
    switch error.errno {
    case .resourceBusy: return .busy(waited: busyLimit)
    case .notPermitted, .permissionDenied:
      // These errors come from missing quorum or missing permissions; `.members` shows which.
      let bytes = try? fileSystem.content(of: members, limit: Self.sizeLimit)
      guard let bytes, let isQuorate = ProxmoxMembers(bytes)?.isQuorate else {
        return .notQuorate(members: members, isSeen: false)
      }
      return isQuorate ? nil : .notQuorate(members: members, isSeen: true)
    default: return nil
    }
  }

  /// Returns true if an error proves that no node has applied a change.
  ///
  /// After any other error, this node can show the old state while the others have the new one.
  /// Source: `dcdb_send_fuse_message` of pmxcfs.
  static func provesNoChange(_ error: FileSystemError) -> Bool {
    switch error.errno {
    case .resourceBusy: true
    // Without quorum nothing is sent. But before 9.1.10, a change that was sent just before corosync
    // died fails with EBUSY, and only the next attempt with EACCES.
    case .permissionDenied: !error.followsBusyAttempt
    default: false
    }
  }

  /// Returns the reason why a file must not be changed; nil if it can be.
  ///
  /// On Proxmox VE, the local copy must not be changed while the shared file exists, and neither of
  /// them while pmxcfs is stopped.
  static func objection(
    to path: FilePath, in fileSystem: any FileSystem
  ) throws(StoreError) -> StoreError? {
    let usual = Pmxcfs()
    let shared = usual.sharedFile
    guard path == usual.nodeCopy || path == shared else { return nil }
    // A machine with Proxmox VE has the database of pmxcfs, even if nothing is mounted.
    let isProxmox = (try? fileSystem.status(at: database)) != nil
    guard isProxmox else { return nil }
    let backend = try ConfigurationBackend(holding: shared, in: fileSystem)
    guard backend.distributes else { return .pveClusterStopped(path) }
    // Without a shared file, as on a node outside of any cluster, there is no objection.
    do {
      _ = try fileSystem.status(at: shared)
    } catch {
      if error.isOfDeadFileSystem { throw .call(error) }
      return nil
    }
    return path == shared ? nil : .nodeCopy(path, of: shared)
  }
}

/// The meaning of a failed call on pmxcfs: it has no quorum, or is busy.
@nonexhaustive
public enum BackendError: Hashable, Sendable {
  /// The cluster has no quorum, which makes pmxcfs read-only.
  ///
  /// - Parameters:
  ///   - members: The file `.members`, which shows if the cluster has quorum.
  ///   - isSeen: True if that file was read and shows no quorum; false if the loss is only assumed.
  case notQuorate(members: FilePath, isSeen: Bool)

  /// pmxcfs was still busy after this time: it is synchronizing, or has left the cluster.
  case busy(waited: Duration)
}
