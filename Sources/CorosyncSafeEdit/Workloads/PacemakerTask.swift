import FoundationEssentials

/// A request to the Pacemaker of a machine.
enum PacemakerTask: Codable, Hashable, Sendable {
  /// Switch the maintenance mode of the cluster, in which resources stay as they are.
  case setMaintenance(Bool)
  /// Wait until Pacemaker has nothing left to do.
  case settle
  /// Remove the node with this name from the configuration and from all caches.
  ///
  /// This can fail silently on a busy machine, so the caller has to check the result.
  case forget(String)
  /// Print the nodes in the cache of the controller, in lines such as `3 tres lost`.
  case listNodes
  /// Print the ``PacemakerNodeAttribute``s of all nodes as JSON.
  case readAttributes
  /// Set those of these transient attributes that have no value.
  case restoreAttributes([PacemakerNodeAttribute])
  /// Print the ``PacemakerForecast`` as JSON, assuming that these nodes are in standby.
  case forecast(standby: [String])
  /// Print the ``PacemakerFacts`` of the running CIB as JSON.
  case readFacts
  /// Set the cluster property `cluster-name`.
  case setClusterName(String)

  /// Carries the request out, and returns its output; throws if it fails.
  func perform() throws -> [UInt8] {
    switch self {
    case .setMaintenance(let isOn):
      return try PacemakerTool.setMaintenance(isOn).run()
    case .settle:
      let timeout = "--timeout=\(PacemakerTool.limit - 10)s"
      return try PacemakerTool("crm_resource", ["--wait", timeout]).run()
    case .forget(let name):
      try Self.forget(name) { tool in try tool.run() }
      return []
    case .listNodes:
      return try PacemakerTool.listNodes.run()
    case .readAttributes:
      let attributes = try PacemakerNodeAttribute.all(inOutput: PacemakerTool.queryCIB.run())
      return Array(try JSONEncoder().encode(attributes))
    case .restoreAttributes(let attributes):
      try PacemakerNodeAttribute.restore(attributes)
      return []
    case .forecast(let standby):
      return Array(try JSONEncoder().encode(PacemakerForecast.simulate(standby: standby)))
    case .readFacts:
      let facts = try PacemakerFacts(output: PacemakerTool.queryCIB.run())
      return Array(try JSONEncoder().encode(facts))
    case .setClusterName(let name):
      return try PacemakerTool.setClusterName(name).run()
    }
  }

  /// Removes a node, up to ten times while this machine's controller still lists it.
  ///
  /// The crm_node of Pacemaker 2.1.5 disconnects without waiting for the controller, which then drops
  /// the request unless it has read it already. On a busy machine, five of six requests get lost.
  static func forget(_ name: String, run: (PacemakerTool) throws -> [UInt8]) rethrows {
    for _ in 1...10 {
      _ = try run(.forget(name))
      let lines = String(decoding: try run(.listNodes), as: UTF8.self).split(separator: "\n")
      let names = lines.compactMap { $0.split(separator: " ").dropFirst().first }
      if !names.contains(name[...]) { return }
    }
  }
}
