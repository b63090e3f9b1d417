import CorosyncConf
import CorosyncStore

/// The state of the HA manager of Proxmox VE.
///
/// Source: pve-ha-manager.
struct ProxmoxHAState {
  /// The content of `manager_status`.
  private struct ManagerStatus: Decodable {
    struct DisarmState: Decodable { let state: String? }
    struct Resource: Decodable {
      let node: String?
      let state: String?

      /// The node to which the resource is migrating.
      let target: String?
    }

    let disarm: DisarmState?
    let serviceStatus: [String: Resource]?

    /// The nodes with a resource for which the LRM must keep its watchdog open.
    var busyNodes: Set<String> {
      let resources = (serviceStatus ?? [:]).values
      let active = resources.filter {
        !["stopped", "freeze", "error", "request_start"].contains($0.state)
      }
      return Set(active.compactMap(\.node) + active.compactMap(\.target))
    }
  }

  /// The content of a node's `lrm_status`.
  private struct LRMStatus: Decodable {
    let state: String?
    let mode: String?

    /// The seconds since 1970 at which the agent wrote this, which it does every few seconds.
    let timestamp: Double?

    /// An agent that was stopped, or whose node has died, leaves its last state behind.
    func hasWatchdog(at now: UTCTime, isBusy: Bool) -> Bool {
      if let timestamp, Double(now.secondsSince1970) - timestamp > 10 * 60 { return false }
      // In maintenance mode, an agent closes its watchdog once the node is empty.
      if state == "maintenance", !isBusy { return false }
      return ["active", "maintenance", "lost_agent_lock"].contains(state)
        && !["restart", "shutdown", "reboot"].contains(mode)
    }
  }

  /// True if a node resets itself after a minute without quorum.
  let isArmed: Bool

  /// True from `disarm-ha` until `arm-ha`, even while watchdogs are still open.
  let isDisarmRequested: Bool

  /// The nodes of the HA resources, by the ids of the resources.
  let nodesOfResources: [String: String]

  init(in files: WorkloadFileReader) {
    func read<Value: Decodable>(_ path: String, as type: Value.Type) -> Value? {
      // The files are empty until their daemon first writes them.
      guard let bytes = files.bytes(of: path), !bytes.isEmpty else { return nil }
      do {
        return try JSONReader.decode(type, from: bytes, hasSnakeCaseKeys: true)
      } catch {
        files.recordFailure(of: path, "unexpected content")
        return nil
      }
    }
    let manager = read("/etc/pve/ha/manager_status", as: ManagerStatus.self)
    nodesOfResources = manager?.serviceStatus?.compactMapValues(\.node) ?? [:]
    isDisarmRequested = manager?.disarm != nil
    if files.exists("/run/watchdog-mux.active") {
      isArmed = true
    } else if let manager, manager.disarm?.state != "disarmed" {
      let now = SystemClock().now()
      let busyNodes = manager.busyNodes
      isArmed = Self.nodesOfCluster(in: files).contains { node in
        let status = read("/etc/pve/nodes/\(node)/lrm_status", as: LRMStatus.self)
        return status?.hasWatchdog(at: now, isBusy: busyNodes.contains(node)) == true
      }
    } else {
      isArmed = false
    }
  }

  /// Returns the directories in `/etc/pve/nodes`, without those that `pvecm delnode` has left.
  private static func nodesOfCluster(in files: WorkloadFileReader) -> [String] {
    let directories = files.names(in: "/etc/pve/nodes")
    let nodes = Configuration(Document(files.bytes(of: "/etc/pve/corosync.conf") ?? [])).nodes
    let names = Set(nodes.compactMap { $0.name?.value })
    guard !nodes.isEmpty, names.count == nodes.count else { return directories }
    return directories.filter(names.contains)
  }
}
