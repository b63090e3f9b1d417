/// The units that depend on ``SystemService/stack``, directly or through other units.
///
/// systemd stops the running ones along with it, and does not start them again with it.
struct DependentUnits: Codable, Hashable {
  /// The running units that are resources of Pacemaker, and that nobody else may start.
  private(set) var resources: [SystemService] = []

  /// All other running units.
  private(set) var unmanaged: [SystemService] = []

  /// The enabled services that start corosync at boot, even if it is disabled.
  private(set) var starters: [SystemService] = []

  /// Follows the dependencies; `state` queries one unit.
  init(state: (SystemService) throws -> SystemService.State) rethrows {
    var known: [SystemService: SystemService.State] = [:]
    for (unit, state) in try Self.units(following: \.dependents, &known, state)
    where state.isRunning {
      if state.isResource == true {
        resources.append(unit)
      } else {
        unmanaged.append(unit)
      }
    }
    starters = try Self.units(following: \.starters, &known, state).filter(\.state.isEnabled)
      .map(\.unit)
  }

  /// Returns the units to which a relation leads from the stack; `known` saves repeated queries.
  private static func units(
    following relation: (SystemService.State) -> [SystemService]?,
    _ known: inout [SystemService: SystemService.State],
    _ state: (SystemService) throws -> SystemService.State
  ) rethrows -> [(unit: SystemService, state: SystemService.State)] {
    var found: [(unit: SystemService, state: SystemService.State)] = []
    var queue = SystemService.stack[...]
    var visited: Set<SystemService> = []
    while let unit = queue.popFirst() {
      guard visited.insert(unit).inserted else { continue }
      let current = try known[unit] ?? state(unit)
      known[unit] = current
      queue += relation(current) ?? []
      if !SystemService.stack.contains(unit) { found.append((unit, current)) }
    }
    return found
  }
}
