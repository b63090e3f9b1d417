import CorosyncConf

/// What Pacemaker's scheduler would do now if maintenance mode were off.
///
/// Fence devices are left out: they stop with Pacemaker, and work wherever they are started.
/// Source: crm_simulate(8).
struct PacemakerForecast: Codable, Sendable, Hashable {
  /// An action that interrupts a service: anything but a start, a promotion or unfencing.
  struct Action: Codable, Sendable, Hashable {
    /// The name of the action, such as `stop`, `move`, `demote` or `fence`.
    let verb: String

    /// The resource, or the node that is fenced.
    let subject: String
    var node: String?
    var destination: String?
    var reason: String?
  }

  /// A resource that is active on a node.
  struct Instance: Codable, Sendable, Hashable {
    /// The id of the resource, which is the same for all instances of a clone or a bundle.
    let resource: String
    let node: String
    let isPromoted: Bool
  }

  private(set) var actions: [Action] = []

  /// The active resources before and after the transition.
  private(set) var current: [Instance] = []
  private(set) var predicted: [Instance] = []

  /// The resources that are connections to remote nodes, which end with the Pacemaker that hosts them.
  private var connections: Set<String> = []
}

// MARK: Asking the scheduler

extension PacemakerForecast {
  /// Runs the scheduler on a copy of the CIB in which these nodes are in standby.
  static func simulate(standby nodes: [String]) throws -> PacemakerForecast {
    try ScratchCIB.withCopy { copy in
      for node in nodes {
        try PacemakerTool.setAttribute("standby", of: node, to: "on").run(on: copy)
      }
      let options = ["--xml-file", copy.path, "--simulate", "--output-as=xml"]
      return try PacemakerForecast(output: PacemakerTool("crm_simulate", options).run())
    }
  }

  /// Parses the output of `crm_simulate --simulate`; throws if it lacks what a forecast is made of.
  init(output: [UInt8]) throws {
    try self.init(xml: output)
    let elements = PacemakerXMLElement.all(in: output)
    let actions = elements.content(of: "actions") ?? []
    let areActionsKnown = actions.allSatisfy { action in
      action.has("action", "resource") || action.has("task", "node")
    }
    let areStatesKnown = ["cluster_status", "revised_cluster_status"].allSatisfy { name in
      elements.content(of: name).map(Self.describesResources) ?? false
    }
    guard areActionsKnown, areStatesKnown else {
      throw NodeRefusal("crm_simulate printed actions or resources in an unknown form")
    }
  }

  /// True if a cluster status lists nodes, and the resources that they are said to run.
  private static func describesResources(_ status: [PacemakerXMLElement]) -> Bool {
    let nodes = status.named("node")
    let resources = status.named("resource")
    let runsResources = nodes.contains { ($0["resources_running"] ?? "0") != "0" }
    if nodes.isEmpty || (runsResources && resources.isEmpty) { return false }
    return nodes.allSatisfy { $0.has("name") } && resources.allSatisfy { $0.has("id", "role") }
  }

  /// Parses such an output, of which only the resulting cluster status has to be there.
  init(xml: [UInt8]) throws {
    let elements = PacemakerXMLElement.all(in: xml)
    guard elements.contains(where: { $0.name == "/revised_cluster_status" }) else {
      throw NodeRefusal("crm_simulate printed no resulting cluster status")
    }
    func section(_ name: String) -> ArraySlice<PacemakerXMLElement> {
      elements.drop { $0.name != name }.prefix { $0.name != "/\(name)" }
    }
    func resources(ofAgent agent: Regex<Substring>) -> Set<String> {
      let matching = elements.filter { $0["resource_agent"]?.wholeMatch(of: agent) != nil }
      return Set(matching.map { Self.resource($0["id"]) })
    }
    let fenceDevices = resources(ofAgent: /stonith:.*/)
    connections = resources(ofAgent: /ocf:+pacemaker:remote/)
    actions = elements.compactMap(Self.action).filter {
      $0.verb == "fence" || !fenceDevices.contains($0.subject)
    }
    current = Self.instances(in: section("cluster_status"), except: fenceDevices)
    predicted = Self.instances(in: section("revised_cluster_status"), except: fenceDevices)
  }

  /// Returns an id without the number of a clone instance, which changes when Pacemaker restarts.
  private static func resource(_ id: String?) -> String { String((id ?? "").prefix { $0 != ":" }) }

  private static func action(_ element: PacemakerXMLElement) -> Action? {
    // "Fence (on)" is unfencing, which interrupts nothing.
    if let task = element["task"], task.hasPrefix("Fence"), task != "Fence (on)" {
      return Action(verb: "fence", subject: element["node"] ?? "", reason: element["reason"])
    }
    guard let verb = element["action"], verb != "start", verb != "promote" else { return nil }
    return Action(
      verb: verb, subject: resource(element["resource"]),
      node: element["node"] ?? element["source"],
      destination: element["dest"], reason: element["reason"])
  }

  private static func instances(
    in status: ArraySlice<PacemakerXMLElement>, except ignored: Set<String>
  ) -> [Instance] {
    var instances: [Instance] = []
    // The id of the bundle and the resource that enclose the element; nil outside of them.
    var bundle: String?
    var owner: PacemakerXMLElement?
    for element in status {
      switch element.name {
      // An empty element, `<name/>`, encloses nothing, and the end tag of a bundle has no id.
      case "bundle", "/bundle": bundle = element.isEmpty ? nil : element["id"]
      case "resource": owner = element.isEmpty ? nil : element
      case "/resource": owner = nil
      case "node":
        guard let owner, let node = element["name"] else { continue }
        instances.append(
          Instance(
            resource: bundle ?? resource(owner["id"]), node: node,
            isPromoted: ["Promoted", "Master"].contains(owner["role"])))
      default: break
      }
    }
    return instances.filter { !ignored.contains($0.resource) }
  }
}

// MARK: Comparing forecasts

extension PacemakerForecast {
  /// Returns the disruptions that an earlier forecast did not have, one clause each.
  func disruptions(since earlier: PacemakerForecast) -> [String] {
    let new = actions.filter { action in !earlier.actions.contains(where: action.isSame) }
    // Actions don't show everything: the scheduler plans no stop for a resource that it no longer
    // knows to be active. So the instances that were to stay in place are compared too.
    let meantToStay = Set(earlier.current).intersection(earlier.predicted)
    // A remote connection may come back on any node, and a resource with an action has its clause.
    let reconnected = connections.intersection(predicted.map(\.resource))
    let explained = reconnected.union(new.map(\.subject))
    let displaced = meantToStay.subtracting(predicted).filter { !explained.contains($0.resource) }
    return (new.map(\.clause) + displaced.map(clause(ofDisplaced:)).sorted()).uniqued()
  }

  private func clause(ofDisplaced instance: Instance) -> String {
    let nodes = predicted.filter {
      $0.resource == instance.resource && $0.isPromoted == instance.isPromoted
    }.map { escaped($0.node) }
    let role = instance.isPromoted ? "promoted" : "active"
    let places = nodes.isEmpty ? "no node" : list(nodes)
    return "\(escaped(instance.resource)) was \(role) on \(escaped(instance.node)), and would be "
      + "\(role) on \(places)"
  }

  /// Returns a clause for each resource that `usual` runs or promotes, and that this forecast has
  /// on no node but the leaving ones.
  func outages(comparedTo usual: PacemakerForecast, leaving: [String]) -> [String] {
    let remaining = Dictionary(
      grouping: predicted.filter { !leaving.contains($0.node) }, by: \.resource)
    return usual.predicted.compactMap { instance in
      let name = escaped(instance.resource)
      guard let others = remaining[instance.resource] else { return "\(name) would run on no node" }
      let isDemoted = instance.isPromoted && !others.contains(where: \.isPromoted)
      return isDemoted ? "\(name) would be promoted on no node" : nil
    }.uniqued()
  }
}

extension PacemakerForecast.Action {
  fileprivate func isSame(as other: Self) -> Bool {
    verb == other.verb && subject == other.subject && node == other.node
  }

  fileprivate var clause: String {
    var words = ["Pacemaker would", verb, subject]
    if let node { words += [destination == nil ? "on" : "from", node] }
    if let destination { words += ["to", destination] }
    if let reason { words.append("(\(reason))") }
    return words.map { escaped($0) }.joined(separator: " ")
  }
}
