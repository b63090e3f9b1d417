import CorosyncConf
import CorosyncSafeEdit

/// The stop of corosync-qdevice after the removal of the device, as a command shows it.
struct DeviceServiceStop {
  let services: DeviceServiceStopper
  let console: Console

  /// Adds the stop on some nodes to the plan of a change, in place of the tasks for the operator.
  static func announce(
    on nodes: Set<NodeID>, of file: Configuration, in frontEnd: inout ChangeFrontEnd
  ) {
    frontEnd.work.stopsDevice = true
    frontEnd.additions.changes.append("disable corosync-qdevice, and delete its certificates")
    frontEnd.additions.daemons = SystemService.device.effects(.stop, on: file.labels(of: nodes))
  }

  /// Throws an exit code if a service was not stopped.
  func run() throws {
    let (stopped, failures, note) = services.stop()
    if !stopped.isEmpty {
      console.note(
        "corosync-qdevice stopped, and its certificates removed: "
          + list(stopped.map { escaped($0) }))
    }
    if let note { console.note("note: \(note)") }
    try unregister(after: failures)
  }

  /// Unregisters the device where it is left over; returns true if that was so on any node.
  ///
  /// Throws an exit code if that has failed on a node, or if there are `earlier` failures.
  @discardableResult
  func unregister(after earlier: [Objection] = []) throws -> Bool {
    let (cleared, later) = services.unregister()
    if !cleared.isEmpty {
      console.note("leftover device unregistered: \(list(cleared.map { escaped($0) }))")
    }
    let failures = (earlier + later).uniqued()
    if failures.isEmpty, services.unreachable.isEmpty { return !cleared.isEmpty }
    console.complain(failures.map { "error: \($0)" })
    console.complain(services.unreachable.map { Objection(unreachable: $0) }.lines)
    console.complain("to retry on these nodes: \(here: LeftoverDevice.removal)")
    throw ExitStatus.refused.code
  }
}
