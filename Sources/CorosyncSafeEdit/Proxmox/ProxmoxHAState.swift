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
    let masterNode: String?
    let serviceStatus: [String: Resource]?

    /// False if the list of resources, which every manager writes, was not found.
    var isUnderstood: Bool {
      guard let serviceStatus else { return masterNode == nil }
      return serviceStatus.values.allSatisfy { $0.node != nil }
    }

    /// True if a node may have a resource for which its LRM must keep the watchdog open.
    func isBusy(_ node: String) -> Bool {
      (serviceStatus ?? [:]).values.contains { resource in
        if ["stopped", "freeze", "error", "request_start"].contains(resource.state) {
          return false
        }
        let hasUnknownTarget =
          resource.target == nil && ["migrate", "relocate"].contains(resource.state)
        return resource.node == node || resource.target == node || hasUnknownTarget
      }
    }
  }

  /// The content of a node's `lrm_status`.
  private struct LRMStatus: Decodable {
    let state: String?
    let mode: String?

    /// The seconds since 1970 at which the agent wrote this, which it does every few seconds.
    let timestamp: Double?

    /// True if the agent has not written for a while, or if its clock is behind.
    func isOutdated(at now: UTCTime) -> Bool {
      timestamp.map { Double(now.secondsSince1970) - $0 > 10 * 60 } ?? false
    }

    /// False only for the states in which an agent is known to have closed its watchdog.
    func mayHaveWatchdog(isBusy: Bool) -> Bool {
      if state == "wait_for_agent_lock" { return false }
      // In maintenance mode, an agent closes its watchdog once the node is empty.
      if state == "maintenance", !isBusy { return false }
      // An agent that was stopped leaves its last state behind.
      return !["restart", "shutdown", "reboot"].contains(mode)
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
    if manager?.isUnderstood == false {
      files.recordFailure(of: "/etc/pve/ha/manager_status", "unexpected content")
    }
    nodesOfResources = manager?.serviceStatus?.compactMapValues(\.node) ?? [:]
    isDisarmRequested = manager?.disarm != nil
    if files.exists("/run/watchdog-mux.active") {
      isArmed = true
    } else if let manager, manager.disarm?.state != "disarmed" {
      let now = SystemClock().now()
      isArmed = Self.nodesOfCluster(in: files).contains { node in
        guard let status = read("/etc/pve/nodes/\(node)/lrm_status", as: LRMStatus.self),
          status.mayHaveWatchdog(isBusy: manager.isBusy(node))
        else { return false }
        guard status.isOutdated(at: now) else { return true }
        // A dead node leaves its last state behind, and without quorum no agent can write. Neither
        // may block a rescue.
        guard let bytes = files.bytes(of: "/etc/pve/.members") else { return false }
        return ProxmoxMembers(bytes)?.mayBeQuorateMember(node) ?? true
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
