import FoundationEssentials

/// The state of the HA manager of Proxmox VE.
///
/// Source: pve-ha-manager.
struct ProxmoxHAState {
  /// The content of `manager_status`.
  private struct ManagerStatus: Decodable {
    struct DisarmState: Decodable { let state: String? }
    struct Resource: Decodable { let node: String? }

    let disarm: DisarmState?
    let serviceStatus: [String: Resource]?
  }

  /// The content of a node's `lrm_status`.
  private struct LRMStatus: Decodable {
    let state: String?
    let mode: String?

    /// An agent that was stopped leaves its last state behind.
    var hasWatchdog: Bool {
      ["active", "maintenance", "lost_agent_lock"].contains(state)
        && !["restart", "shutdown", "reboot"].contains(mode)
    }
  }

  /// True if a node resets itself after a minute without quorum.
  let isArmed: Bool

  /// The nodes of the HA resources, by the ids of the resources.
  let nodesOfResources: [String: String]

  init(in files: WorkloadFileReader) {
    func read<Value: Decodable>(_ path: String, as type: Value.Type) -> Value? {
      let decoder = JSONDecoder()
      decoder.keyDecodingStrategy = .convertFromSnakeCase
      // The files are empty until their daemon first writes them.
      guard let bytes = files.bytes(of: path), !bytes.isEmpty else { return nil }
      do {
        return try decoder.decode(type, from: Data(bytes))
      } catch {
        files.recordFailure(of: path, "unexpected content")
        return nil
      }
    }
    let manager = read("/etc/pve/ha/manager_status", as: ManagerStatus.self)
    nodesOfResources = manager?.serviceStatus?.compactMapValues(\.node) ?? [:]
    if files.exists("/run/watchdog-mux.active") {
      isArmed = true
    } else if let manager, manager.disarm?.state != "disarmed" {
      isArmed = files.names(in: "/etc/pve/nodes").contains { node in
        read("/etc/pve/nodes/\(node)/lrm_status", as: LRMStatus.self)?.hasWatchdog == true
      }
    } else {
      isArmed = false
    }
  }
}
