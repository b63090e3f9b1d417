import CorosyncConf
import CorosyncStore

/// This node's part in the rehearsal of new links.
extension ChangeMember {
  private var network: any MachineNetwork { live.machine.network }

  func beginRehearsal(_ request: RehearsalSockets.Request) throws -> BindSockets.Reply {
    rehearsal = try lockForRehearsal().map { try network.startRehearsal(request, under: $0) }
    return rehearsal?.bindings ?? [:]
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
}
