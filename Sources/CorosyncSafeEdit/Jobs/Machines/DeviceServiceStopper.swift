package import CorosyncConf
import CorosyncRuntime

/// The corosync-qdevice services of all nodes, which are stopped when the device is removed.
package struct DeviceServiceStopper {
  private let machines: [ReachedMachine]
  private let editor: SafeEditor

  /// The nodes that can't be reached, whose services keep running.
  package let unreachable: [UnreachableNode]

  /// Connects to all nodes while the device still votes, apart from those that are being removed.
  package static func connect(
    _ editor: SafeEditor, by reach: NodeReach, besides removed: Set<NodeID> = []
  )
    throws(SafeEditError) -> DeviceServiceStopper
  {
    let found = try editor.machines(
      of: editor.liveConfiguration().nodes(notIn: removed), from: editor.clusterState()?.localNode,
      by: reach)
    return DeviceServiceStopper(
      machines: found.machines, editor: editor, unreachable: found.missing)
  }

  /// Stops and disables the services, and removes their certificates.
  package func stop() -> (stopped: [String], failures: [Objection]) {
    let failures = machines.removeDevice()
    let failed = Set(failures.map(\.node))
    return (machines.map(\.label).filter { !failed.contains($0) }, failures)
  }

  /// Unregisters the device where corosync-qdevice has died without doing so.
  package func unregister() -> (cleared: [String], failures: [Objection]) {
    guard editor.mayHaveLeftoverDevice else { return ([], []) }
    let answers = machines.values(Bool.self, of: .unregisterDevice, in: nil)
    var cleared: [String] = []
    for case (let machine, .success(true)) in zip(machines, answers) {
      cleared.append(machine.label)
    }
    return (cleared, answers.failures())
  }
}

extension SafeEditor {
  /// False if the running corosync shows that no member has a registered corosync-qdevice.
  package var mayHaveLeftoverDevice: Bool {
    do {
      return try cluster?.runningQuorum().map(LeftoverDevice.mayExist(in:)) ?? false
    } catch {
      return true
    }
  }
}
