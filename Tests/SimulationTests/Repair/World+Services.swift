@testable import CorosyncSafeEdit

/// The services of a machine, with the dependencies of their systemd units.
extension World.State {
  /// Does what `systemctl` does.
  mutating func perform(
    _ action: SystemService.Action, _ service: SystemService, on node: Int
  ) throws {
    if service == Node.notifier, action == .enable || action == .disable {
      nodes[node].isNotifierEnabled = action == .enable
      return
    }
    guard service == .corosync || service == .device || service == .pacemaker,
      service != .pacemaker || nodes[node].pacemaker != nil
    else { throw NodeRefusal("the service \(service) is not installed") }
    site?.witness.served.insert(node)
    defer { observeQuorum() }
    switch action {
    case .enable, .disable: setEnabled(action == .enable, service, on: node)
    case .stop: stop(service, on: node)
    case .start: try start(service, on: node)
    case .restart:
      let dependents = service == .corosync ? runningDependents(on: node) : []
      stop(service, on: node)
      for service in [service] + dependents { try start(service, on: node) }
    }
  }

  /// Stops the services that require corosync.
  mutating func stopDependents(of node: Int) {
    guard site != nil else { return }
    stopPacemaker(node)
    nodes[node].device.isRunning = false
  }

  private func runningDependents(on node: Int) -> [SystemService] {
    (nodes[node].device.isRunning ? [.device] : [])
      + (nodes[node].pacemaker?.isRunning == true ? [.pacemaker] : [])
  }

  private mutating func setEnabled(_ isEnabled: Bool, _ service: SystemService, on node: Int) {
    switch service {
    case .corosync: nodes[node].isEnabled = isEnabled
    case .device: nodes[node].device.isEnabled = isEnabled
    default: nodes[node].pacemaker?.isEnabled = isEnabled
    }
  }

  private mutating func stop(_ service: SystemService, on node: Int) {
    switch service {
    case .corosync:
      site?.witness.stopped.insert(node)
      stopCorosync(node, "stopped")
      // A daemon that is stopped sends a leave message, so the others need no timeout.
      for other in nodes.indices where other != node && areConnected(node, other) {
        nodes[other].corosync.members.remove(node)
      }
    case .device:
      nodes[node].device.isRunning = false
      site?.votequorums?[node]?.deviceClient = nil
    default: stopPacemaker(node)
    }
  }

  private mutating func start(_ service: SystemService, on node: Int) throws {
    if service == .corosync, !nodes[node].corosync.isRunning { site?.witness.started.insert(node) }
    startCorosync(node)
    guard nodes[node].corosync.isRunning else {
      throw NodeRefusal("the service \(service) did not start")
    }
    if service == .pacemaker { startPacemaker(node) }
    guard service == .device else { return }
    guard nodes[node].corosync.loaded?.deviceVotes != 0, hasCertificates(node) else {
      throw NodeRefusal("the service \(service) did not start")
    }
    nodes[node].device.isRunning = true
  }
}
