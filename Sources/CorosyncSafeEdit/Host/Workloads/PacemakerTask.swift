import FoundationEssentials

/// A request to the Pacemaker of a machine.
enum PacemakerTask: Codable, Hashable, Sendable {
  /// Switch the maintenance mode of the cluster, in which resources stay as they are.
  case setMaintenance(Bool)
  /// Wait until Pacemaker has nothing left to do.
  case settle
  /// Remove the node with this name from the configuration and from all caches.
  ///
  /// crm_node does not wait for the controller, which misses every second request on a busy machine.
  case forget(String)
  /// Print the nodes in the cache of the controller, in lines such as `3 tres lost`.
  case listNodes
  /// Print the ``PacemakerNodeAttribute``s of all nodes as JSON.
  case readAttributes
  /// Set those of these transient attributes that have no value.
  case restoreAttributes([PacemakerNodeAttribute])
  /// Print the ``PacemakerForecast`` as JSON, assuming that these nodes are in standby.
  case forecast(standby: [String])

  /// Carries the request out, and returns its output; throws if it fails.
  func perform() throws -> [UInt8] {
    switch self {
    case .setMaintenance(let isOn):
      return try PacemakerTool.setMaintenance(isOn).run()
    case .settle:
      let timeout = "--timeout=\(PacemakerTool.limit - 10)s"
      return try PacemakerTool("crm_resource", ["--wait", timeout]).run()
    case .forget(let name):
      return try PacemakerTool.forget(name).run()
    case .listNodes:
      return try PacemakerTool("crm_node", ["--list"]).run()
    case .readAttributes:
      let attributes = PacemakerNodeAttribute.all(inCIB: try PacemakerTool.queryCIB.run())
      return Array(try JSONEncoder().encode(attributes))
    case .restoreAttributes(let attributes):
      try PacemakerNodeAttribute.restore(attributes)
      return []
    case .forecast(let standby):
      return Array(try JSONEncoder().encode(PacemakerForecast.simulate(standby: standby)))
    }
  }
}
