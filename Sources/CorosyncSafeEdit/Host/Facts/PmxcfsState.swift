import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The state of the cluster file system on a node of Proxmox VE.
struct PmxcfsState: Codable, Sendable, Hashable {
  /// True if the file system is mounted at `/etc/pve`.
  let isMounted: Bool

  /// True if the file system is mounted, but its program hangs or has ended; nil means false.
  var isDead: Bool?

  /// The process id of pmxcfs if it was started for this node alone, with `pmxcfs -l`; nil
  /// otherwise.
  let localProcess: Int32?

  /// The content of the shared file; nil if there is none or it can't be read.
  var file: Data?

  /// The names of the nodes whose pmxcfs takes no part in the file system; nil if that is not known.
  var offlineNodes: [String]?

  /// The address at which the other nodes manage this one; nil if that is not known.
  var address: String?

  /// The host name with which pmxcfs was started; nil if that is not known.
  var nodeName: String?

  /// Returns the state of this node; nil if the machine has no pmxcfs database.
  static func here() -> PmxcfsState? {
    let files = BoundedFileSystem()
    guard (try? files.status(at: Pmxcfs.database)) != nil else { return nil }
    let backend = try? ConfigurationBackend(holding: "/etc/pve/corosync.conf", in: files)
    let isMounted = backend?.distributes ?? false
    var state = PmxcfsState(
      isMounted: isMounted, localProcess: isMounted ? processStartedAlone() : nil, file: nil)
    // The file is only read if a request for its status succeeds.
    do throws(FileSystemError) {
      _ = try files.status(at: "/etc/pve/corosync.conf")
      let file = isMounted ? try? FileReader.readInTime("/etc/pve/corosync.conf") : nil
      state.file = file.map { Data($0) }
      let members = file == nil ? nil : ProxmoxMembers.here()
      state.offlineNodes = members?.offlineNodes
      state.nodeName = members?.nodename
      state.address = members?.address(of: String(hostName().prefix { $0 != "." }))
    } catch {
      state.isDead = isMounted && error.isOfDeadFileSystem
    }
    return state
  }

  private static func processStartedAlone() -> Int32? {
    guard let id = ProcessTable.processID(inFile: "/run/pve-cluster.pid"),
      let words = ProcessTable().arguments(of: id)
    else { return nil }
    return words.contains("-l") || words.contains("--local") ? id : nil
  }
}
