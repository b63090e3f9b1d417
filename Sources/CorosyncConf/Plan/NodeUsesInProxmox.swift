/// The places besides `corosync.conf` in which Proxmox VE names a node.
package struct NodeUsesInProxmox: Sendable, Hashable {
  /// The ids of the jobs that replicate guests from or to the node.
  package var replicationJobs: [String] = []

  /// The HA resources that are on the node, such as `vm:100`.
  package var haResources: [String] = []

  /// The HA rules and groups that name the node.
  package var haRules: [String] = []
  package var hasCephMonitor = false

  /// True if the key of the node's root lets it log in on all nodes.
  package var hasSSHKey = false

  package init() {}
}
