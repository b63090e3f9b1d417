import CorosyncConf
import CorosyncStore

/// What a node of Proxmox VE shares with its cluster, and would go on using if it stood alone.
///
/// Sources: `SHARED_STORAGE` and `storage_check_enabled` of pve-storage; `Config.pm`, `CRM.pm` and
/// `watchdog-mux.c` of pve-ha-manager.
struct SeparationFacts: Codable, Hashable, Sendable {
  /// A shared storage that is enabled for this node and for others.
  struct Storage: Codable, Hashable, Sendable {
    let id: String
    let type: String

    /// The nodes to which it is restricted; empty if all may use it.
    let nodes: [String]
  }

  /// The storage types that are shared even without the property `shared`.
  private static let sharedTypes: Set = [
    "cephfs", "cifs", "drbd", "glusterfs", "iscsi", "iscsidirect", "nfs", "pbs", "rbd", "zfs",
  ]

  /// The state of the cluster file system; nil if the machine has no Proxmox VE.
  var pmxcfs: PmxcfsState?
  var sharedStorages: [Storage] = []

  /// The Ceph daemons that have data on this machine, such as `osd.3`.
  var cephDaemons: [String] = []

  /// The HA resources of all nodes, and those of this node, such as `vm:100`.
  var haResources: [String] = []
  var haGuests: [String] = []

  /// True if an HA service of this node has the watchdog open.
  var isWatchdogOpen = false
  var replicationJobs: [String] = []

  /// The backup jobs that run on this node.
  var backupJobs: [String] = []

  /// The names of the other nodes' directories in `/etc/pve/nodes`.
  var otherDirectories: [String] = []

  /// The nodes, including this one, whose root has a key in the shared `authorized_keys`.
  var nodesWithSSHKey: [String] = []

  /// The reads that failed, one clause each; the other properties may then lack something.
  var readFailures: [String] = []
}

extension SeparationFacts {
  static func here() -> SeparationFacts {
    let name = String(hostName().prefix { $0 != "." })
    var facts = SeparationFacts(of: name, in: WorkloadFileReader())
    facts.pmxcfs = .here()
    return facts
  }

  /// Reads all facts but ``pmxcfs``.
  init(of node: String, in files: WorkloadFileReader) {
    self.init()
    func sections(_ name: String) -> [ProxmoxSection] {
      ProxmoxSection.all(in: "/etc/pve/\(name)", files)
    }
    sharedStorages = sections("storage.cfg").compactMap { Self.sharedStorage($0, of: node) }
    cephDaemons = Self.cephDaemons(in: files)

    let resources = sections("ha/resources.cfg")
    haResources = resources.map { "\($0.type):\($0.id)" }
    // The manager does not know a resource that was just added, and still knows a removed one.
    let configured = resources.filter { resource in
      let directory = resource.type == "ct" ? "lxc" : "qemu-server"
      return resource.properties["state"] != "ignored"
        && files.exists("/etc/pve/nodes/\(node)/\(directory)/\(resource.id).conf")
    }
    let managed = ProxmoxHAState(in: files).nodesOfResources.filter { $0.value == node }
    haGuests = Set(configured.map { "\($0.type):\($0.id)" }).union(managed.keys).sorted()
    isWatchdogOpen = files.exists("/run/watchdog-mux.active")

    replicationJobs = sections("replication.cfg").map(\.id)
    backupJobs = sections("jobs.cfg").filter { job in
      job.type == "vzdump" && job.flag("enabled") != false && job.properties["node"] ?? node == node
    }.map(\.id)
    otherDirectories = files.names(in: "/etc/pve/nodes").filter { $0 != node }
    let comments = files.lines(of: "/etc/pve/priv/authorized_keys")
      .compactMap { $0.split(separator: " ").last }
    nodesWithSSHKey = comments.filter { $0.hasPrefix("root@") }.map { String($0.dropFirst(5)) }
      .filter { $0 == node || otherDirectories.contains($0) }.uniqued()
    readFailures = files.failures
  }

  private static func sharedStorage(_ section: ProxmoxSection, of node: String) -> Storage? {
    let isMarked = section.properties["shared"] != nil && section.flag("shared") != false
    guard isMarked || sharedTypes.contains(section.type), section.flag("disable") != true else {
      return nil
    }
    let nodes = section.elements(of: "nodes")
    let isForOthersToo = nodes.contains(node) && nodes.contains { $0 != node }
    guard nodes.isEmpty || isForOthersToo else { return nil }
    return Storage(id: section.id, type: section.type, nodes: nodes)
  }

  /// A daemon that is stopped counts too, because it starts with the machine.
  private static func cephDaemons(in files: WorkloadFileReader) -> [String] {
    ["mon", "mgr", "mds", "osd"].flatMap { kind in
      files.names(in: "/var/lib/ceph/\(kind)")
        .filter { !files.names(in: "/var/lib/ceph/\(kind)/\($0)").isEmpty }
        .map { "\(kind).\($0.trimmingPrefix("ceph-"))" }
    }
  }
}
