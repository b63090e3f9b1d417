import CorosyncConf
import CorosyncStore
import SystemPackage

/// What a node of Proxmox VE shares with its cluster, and would go on using if it stood alone.
///
/// The optional properties, apart from ``pmxcfs``, are nil if an older version of this program
/// has read the facts.
///
/// Sources: `Config.pm`, `CRM.pm` and `watchdog-mux.c` of pve-ha-manager.
struct SeparationFacts: Codable, Hashable, Sendable {
  /// A shared storage that is enabled for this node and for others.
  struct Storage: Codable, Hashable, Sendable {
    let id: String
    let type: String

    /// The nodes to which it is restricted; empty if all may use it.
    let nodes: [String]
    var content: ProxmoxStorage.Content?
  }

  /// The state of the cluster file system; nil if the machine has no Proxmox VE.
  var pmxcfs: PmxcfsState?

  /// The content of `/etc/pve/cluster-id`; nil if there is none.
  var clusterID: String?

  /// The names of the files that programs have written into `/etc/pve` while it is not mounted.
  var strayFiles: [String]?
  var sharedStorages: [Storage] = []

  /// The guests of this node; nil in the job records of releases that did not list them.
  var guests: [GuestVolumes]?

  /// The Ceph daemons that have data on this machine, such as `osd.3`.
  var cephDaemons: [String] = []

  /// The HA resources of all nodes, and those of this node, such as `vm:100`.
  var haResources: [String] = []
  var haGuests: [String] = []

  /// Those of the ``haGuests`` that were taken out of HA, and that the manager has yet to drop.
  var formerHAGuests: [String]?
  var isHADisarmed: Bool?

  /// True if an HA service of this node has the watchdog open.
  var isWatchdogOpen = false
  var replicationJobs: [String] = []

  /// The backup jobs in `jobs.cfg` that run on this node, and the number of those in `vzdump.cron`.
  var backupJobs: [String] = []
  var cronBackupCount: Int?
  var sdnZones: [String]?

  /// The names of the other nodes' directories in `/etc/pve/nodes`.
  var otherDirectories: [String] = []
  var guestsOfOtherDirectories: [String: [ProxmoxGuest]]?

  /// The nodes, including this one, whose root has a key in the shared `authorized_keys`.
  var nodesWithSSHKey: [String] = []

  /// The reads that failed, one clause each; the other properties may then lack something.
  var readFailures: [String] = []

  var guestsOnSharedStorage: [GuestVolumes] { (guests ?? []).filter { !$0.shared.isEmpty } }
}

extension SeparationFacts {
  static func here() -> SeparationFacts {
    let name = String(hostName().prefix { $0 != "." })
    var facts = SeparationFacts(of: name, in: WorkloadFileReader())
    facts.pmxcfs = .here()
    if facts.pmxcfs?.absence == .stopped {
      facts.strayFiles = WorkloadFileReader().names(in: Pmxcfs().root.string)
    }
    return facts
  }

  /// Reads all facts but ``pmxcfs``.
  init(of node: String, in files: WorkloadFileReader) {
    self.init()
    func sections(_ name: String) -> [ProxmoxSection] {
      ProxmoxSection.all(in: "/etc/pve/\(name)", files)
    }
    clusterID = files.lines(of: Pmxcfs().clusterID.string).first.map(String.init)
    let storages = StoragesOfLeavingNode(sections("storage.cfg"), node: node)
    sharedStorages = storages.shared.filter { $0.isEnabled(on: node) }.map { storage in
      Storage(
        id: storage.section.id, type: storage.section.type, nodes: storage.nodes,
        content: storage.content)
    }
    let directories = DirectoryMappings(of: node, in: files)
    guests = ProxmoxGuest.all(of: node, in: files).map { guest in
      GuestVolumes(of: guest, lines: files.lines(of: guest.path(on: node)), storages, directories)
    }
    cephDaemons = Self.cephDaemons(in: files)
    readHA(sections("ha/resources.cfg"), of: node, in: files)

    replicationJobs = sections("replication.cfg").map(\.id)
    backupJobs = sections("jobs.cfg").filter { Self.isBackup($0, on: node) }.map(\.id)
    cronBackupCount = files.lines(of: "/etc/pve/vzdump.cron").count { Self.isBackup($0, on: node) }
    sdnZones = sections("sdn/zones.cfg").filter { $0.applies(to: node) }.map(\.id)

    otherDirectories = files.names(in: "/etc/pve/nodes").filter { $0 != node }
    guestsOfOtherDirectories = Dictionary(
      keepingFirst: otherDirectories.map { ($0, ProxmoxGuest.all(of: $0, in: files)) })
    nodesWithSSHKey = Self.hostsWithRootKey(in: files).filter { host in
      host == node || otherDirectories.contains(host)
    }
    readFailures = files.failures
  }

  private mutating func readHA(
    _ resources: [ProxmoxSection], of node: String, in files: WorkloadFileReader
  ) {
    func name(_ resource: ProxmoxSection) -> String { "\(resource.type):\(resource.id)" }
    haResources = resources.map(name)
    let active = resources.filter { $0.properties["state"] != "ignored" }
    // Both the configuration and the manager's state count: the manager does not know a resource
    // that was just added, and still knows a removed one.
    let configured = active.filter { resource in
      let kind: ProxmoxGuest.Kind = resource.type == "ct" ? .container : .virtualMachine
      return files.exists("\(kind.directory(of: node))/\(resource.id).conf")
    }
    let manager = ProxmoxHAState(in: files)
    let managed = Set(manager.nodesOfResources.filter { $0.value == node }.keys)
    haGuests = managed.union(configured.map(name)).sorted()
    formerHAGuests = managed.subtracting(active.map(name)).sorted()
    isHADisarmed = manager.isDisarmRequested
    isWatchdogOpen = files.exists("/run/watchdog-mux.active")
  }

  /// Returns the hosts that the comments `root@HOST` in the shared `authorized_keys` name.
  private static func hostsWithRootKey(in files: WorkloadFileReader) -> [String] {
    var hosts: [String] = []
    for line in files.lines(of: "/etc/pve/priv/authorized_keys") {
      guard let comment = line.split(separator: " ").last, comment.hasPrefix("root@") else {
        continue
      }
      hosts.append(String(comment.dropFirst("root@".count)))
    }
    return hosts.uniqued()
  }

  /// Returns true if a section of `jobs.cfg` is an enabled backup job that runs on the node.
  private static func isBackup(_ job: ProxmoxSection, on node: String) -> Bool {
    let isEnabled = job.flag("enabled") ?? true
    guard job.type == "vzdump", isEnabled else { return false }
    guard let onlyNode = job.properties["node"] else { return true }
    return onlyNode == node
  }

  /// Returns true if a line of `vzdump.cron` is an enabled job that runs on the node.
  private static func isBackup(_ line: Substring, on node: String) -> Bool {
    let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(String.init)
    guard words.contains("vzdump") else { return false }
    let wordAfterNodeOption = words.drop { $0 != "--node" }.dropFirst().first
    guard let onlyNode = wordAfterNodeOption else { return true }
    return onlyNode == node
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
