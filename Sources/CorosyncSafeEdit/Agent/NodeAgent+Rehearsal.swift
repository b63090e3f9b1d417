import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// This node's part in the rehearsal of new links.
extension NodeAgent {
  private var network: any MachineNetwork { live.machine.network }

  func perform(_ task: RehearsalTask) throws -> any Encodable {
    switch task {
    case .bind(let request):
      rehearsal = try lockForRehearsal().map { try network.startRehearsal(request, under: $0) }
      return rehearsal?.bindings ?? [:]
    case .measure(let paths): return rehearsal?.measure(paths) ?? [:]
    case .close: return endRehearsal()
    case .readRunningLatencies: return try runningLatencies()
    }
  }

  @discardableResult
  func endRehearsal() -> Bool {
    defer { rehearsal = nil }
    return rehearsal?.close() ?? false
  }

  /// Waits for other rehearsals and for changes; returns nil if they take too long.
  ///
  /// A change writes its record and then waits for the lock, so one always sees the other.
  private func lockForRehearsal() throws -> (any PortReservation)? {
    try clock.poll(every: .milliseconds(50), within: LinkRehearsal.lockLimit) {
      guard let lock = network.reservePorts(), try live.store.openEntries().isEmpty else {
        return nil
      }
      return lock
    }
  }

  private func runningLatencies() throws -> [UInt32: Double] {
    guard RuntimeTrait.isEnabled else { return [:] }
    let node = try cluster.state(within: LocalDaemonProcess.askLimit).localNode
    let watcher = LinkWatcher.start(try editor().liveConfiguration(), from: node)
    return watcher?.watch(where: { _ in false }).paths.lowestLatencies ?? [:]
  }
}
