/// The running units that systemd stops along with ``SystemService/stack``, directly or through other
/// units, and does not start again with it.
struct DependentUnits: Codable, Hashable {
  /// The units that are resources of Pacemaker, and that nobody else may start.
  private(set) var resources: [SystemService] = []

  /// All other units.
  private(set) var unmanaged: [SystemService] = []

  /// Follows the dependencies; `state` queries one unit.
  init(state: (SystemService) throws -> SystemService.State) rethrows {
    var queue = SystemService.stack[...]
    var visited: Set<SystemService> = []
    while let unit = queue.popFirst() {
      guard visited.insert(unit).inserted else { continue }
      let current = try state(unit)
      queue += current.dependents ?? []
      guard current.isRunning, !SystemService.stack.contains(unit) else { continue }
      if current.isResource == true {
        resources.append(unit)
      } else {
        unmanaged.append(unit)
      }
    }
  }
}
