import CorosyncConf

/// The corosync-qdevice services of all nodes, which are stopped when the device is removed.
package struct DeviceServiceStopper {
  private let machines: [ReachedMachine]

  /// The nodes that can't be reached, whose services keep running.
  package let unreachable: [UnreachableNode]

  /// Connects to all nodes while the device still votes.
  package init(_ editor: SafeEditor, by reach: NodeReach) throws(SafeEditError) {
    let found = try editor.machines(
      of: editor.liveConfiguration().nodes, from: editor.clusterState()?.localNode, by: reach)
    machines = found.machines
    unreachable = found.missing
  }

  /// Stops and disables the services, and removes their certificates.
  package func stop() -> (stopped: [String], failures: [Objection]) {
    let failures = machines.removeDevice()
    let failed = Set(failures.map(\.node))
    return (machines.map(\.label).filter { !failed.contains($0) }, failures)
  }
}
