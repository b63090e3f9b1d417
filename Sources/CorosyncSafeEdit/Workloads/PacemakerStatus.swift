import CorosyncConf
import CorosyncStore

/// The cluster as the running Pacemaker of a node sees it.
///
/// Source: crm_mon(8).
struct PacemakerStatus: Codable, Sendable, Hashable, CustomStringConvertible {
  /// A node of corosync's cluster.
  struct Node: Codable, Sendable, Hashable {
    let name: String
    let id: UInt32?
    let isOnline: Bool

    /// True if the node may still run resources, so that Pacemaker must fence it.
    let isUnclean: Bool
  }

  /// The name of the node that makes the decisions, the DC; nil while there is none.
  private(set) var controller: String?

  /// True if the DC says that its partition has no quorum; otherwise nil.
  private var lacksQuorum: Bool?

  /// True if Pacemaker leaves all resources as they are.
  private(set) var isInMaintenance = false
  private(set) var nodes: [Node] = []

  /// The names of the nodes that run a resource which Pacemaker would not stop or move.
  private(set) var nodesWithUnmanaged: Set<String> = []

  /// The names of the remote and guest nodes that are not connected; nil for none.
  ///
  /// A connection ends with the Pacemaker that hosts it, and is not started in maintenance mode.
  /// Its start then erases the node's transient attributes.
  private(set) var offlineRemoteNodes: [String]?

  /// The ids of the active resources, without fence devices, by the names of their nodes.
  private var resources: [String: Set<String>]?

  /// The ids of those ``resources`` that are unpromoted instances of clones.
  private var cloneInstances: [String: Set<String>]?

  /// Asks the Pacemaker of this machine.
  static func here() throws(PacemakerQuery.Failure) -> PacemakerStatus {
    try PacemakerStatus(output: PacemakerQuery.status.ask())
  }

  /// Reads the output of `crm_mon`; throws if it lacks something on which decisions are based.
  init(output: [UInt8]) throws(PacemakerQuery.Failure) {
    let elements = PacemakerXMLElement.all(in: output)
    self.init(elements)
    let query = PacemakerQuery.status
    let ends: [Substring] = ["/pacemaker-result", "/crm_mon"]
    try query.require("its end", elements.contains { ends.contains($0.name) })
    let dc = elements.named("current_dc").first
    try query.require("the DC", dc?["present"] == "false" || dc?.has("name", "with_quorum") == true)
    let options = elements.named("cluster_options")
    try query.require("the maintenance mode", options.contains { $0.has("maintenance-mode") })

    // A Pacemaker that has never had a DC knows no nodes.
    let listed = (elements.content(of: "nodes") ?? []).named("node")
    let areDescribed = listed.allSatisfy { node in
      node.has("name", "id", "type", "online", "pending", "unclean")
    }
    let hasController = controller == nil || nodes.contains { $0.name == controller }
    try query.require("the states of the nodes", areDescribed && hasController)

    let runsResources = listed.contains { ($0["resources_running"] ?? "0") != "0" }
    let places = elements.named("node").filter { $0.has("cached") }
    let resources = elements.named("resource")
    let arePlaced = !places.isEmpty && !resources.isEmpty && places.allSatisfy { $0.has("name") }
    try query.require("the active resources", arePlaced || !runsResources)
    try query.require(
      "the states of the resources", resources.allSatisfy { $0.has("id", "role", "managed") })
  }

  /// Reads what there is of such an output.
  init(xml: [UInt8]) { self.init(PacemakerXMLElement.all(in: xml)) }

  private init(_ elements: [PacemakerXMLElement]) {
    var resource: PacemakerXMLElement?
    var isInClone = false
    for element in elements {
      switch element.name {
      case "clone": isInClone = !element.isEmpty
      case "/clone": isInClone = false
      case "resource": resource = element
      // Only a node element inside a resource has `cached`; it names the node on which that runs.
      case "node" where element["cached"] != nil:
        if let resource { add(resource, on: element["name"] ?? "", isInClone: isInClone) }
      case "current_dc":
        controller = element["name"]
        if element["with_quorum"] == "false" { lacksQuorum = true }
      case "cluster_options": isInMaintenance = element["maintenance-mode"] == "true"
      case "node" where element["type"] == "member":
        nodes.append(
          Node(
            name: element["name"] ?? "", id: element["id"].flatMap { UInt32($0) },
            isOnline: element["online"] == "true" && element["pending"] != "true",
            isUnclean: element["unclean"] == "true"))
      case "node" where element["type"] == "remote" && element["online"] == "false":
        offlineRemoteNodes = (offlineRemoteNodes ?? []) + [element["name"] ?? ""]
      default: break
      }
    }
  }

  private mutating func add(_ resource: PacemakerXMLElement, on node: String, isInClone: Bool) {
    if resource["managed"] == "false" { nodesWithUnmanaged.insert(node) }
    let isFenceDevice = resource["resource_agent"]?.hasPrefix("stonith:") == true
    guard let id = resource["id"], !isFenceDevice else { return }
    if resources == nil { resources = [:] }
    resources?[node, default: []].insert(id)
    let isPromoted = ["Promoted", "Master"].contains(resource["role"])
    guard isInClone, !isPromoted else { return }
    if cloneInstances == nil { cloneInstances = [:] }
    cloneInstances?[node, default: []].insert(id)
  }

  /// Returns the active resources of a node, without those that are meant to run on several nodes.
  func exclusiveResources(on id: UInt32) -> Set<String> {
    let cloned = nodes.filter { $0.id == id }.flatMap { cloneInstances?[$0.name] ?? [] }
    return activeResources(on: id).subtracting(cloned)
  }

  /// Returns the ids of the resources that are active on a node, without fence devices.
  func activeResources(on id: UInt32) -> Set<String> {
    Set(nodes.filter { $0.id == id }.flatMap { resources?[$0.name] ?? [] })
  }

  /// The reasons why Pacemaker does not manage the cluster now, one clause each.
  var problems: [String] {
    guard controller != nil else { return ["Pacemaker has no DC"] }
    return nodes.filter(\.isUnclean).map { "\(escaped($0.name)) is UNCLEAN in Pacemaker" }
  }

  /// The ``problems`` as objections to stopping a node.
  var objections: [Objection] {
    problems.map {
      Objection(
        forcedBy: Workloads.CheckID.pacemakerUnsettled, $0,
        advice: "wait until Pacemaker has settled; to check: crm_mon -1")
    }
  }

  func isOnline(_ id: UInt32) -> Bool { nodes.contains { $0.id == id && $0.isOnline } }

  /// True if a quorate DC knows that a node has stopped in order or was fenced, and runs nothing.
  func isCleanlyOffline(_ id: UInt32) -> Bool {
    guard controller != nil, lacksQuorum != true, activeResources(on: id).isEmpty else {
      return false
    }
    return nodes.contains { $0.id == id && !$0.isOnline && !$0.isUnclean }
  }

  var description: String {
    var facts = [controller.map { "DC: \(escaped($0))" } ?? "no DC"]
    facts += nodes.filter(\.isUnclean).map { "unclean: \(escaped($0.name))" }
    // Such a partition elects a DC of its own, and takes the nodes of the quorate one for unclean.
    if lacksQuorum == true { facts = ["no quorum on this node"] }
    if isInMaintenance { facts.append("maintenance mode") }
    return "Pacemaker (\(facts.joined(separator: ", ")))"
  }
}
