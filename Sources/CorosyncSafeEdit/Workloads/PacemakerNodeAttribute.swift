import CorosyncConf

/// A node attribute in the CIB, such as `pingd`, `standby`, a fail count or a promotion score.
struct PacemakerNodeAttribute: Codable, Sendable, Hashable {
  /// The identity of an attribute.
  struct Key: Codable, Sendable, Hashable, CustomStringConvertible {
    let node: String
    let name: String

    /// True if Pacemaker erases the attribute when it stops on the node.
    let isTransient: Bool
    var isUtilization = false

    /// True for a transient attribute of a remote or guest node.
    var isRemote = false

    var description: String { "\(escaped(name)) on \(escaped(node))" }
  }

  let key: Key
  let value: String

  /// The attributes that describe one run of Pacemaker; restoring them could stop or fence a node.
  private static let ofOneRun: Set<String> = ["#feature-set", "shutdown", "terminate"]

  /// Returns the attributes in the output of `cibadmin --query`; throws if that is incomplete.
  static func all(inOutput output: [UInt8]) throws(PacemakerQuery.Failure)
    -> [PacemakerNodeAttribute]
  {
    _ = try PacemakerFacts(output: output)
    let status = PacemakerXMLElement.all(in: output).content(of: "status")
    // The status is empty until there is a DC.
    let hasNodes = status?.named("node_state").contains { $0.has("uname") }
    try PacemakerQuery.configuration.require(
      "the states of the nodes", status?.isEmpty == true || hasNodes == true)
    return all(inCIB: output)
  }

  /// Returns the attributes in a CIB, or in a part of one.
  static func all(inCIB xml: [UInt8]) -> [PacemakerNodeAttribute] {
    var attributes: [PacemakerNodeAttribute] = []
    var owner: PacemakerXMLElement?
    var isUtilization = false
    for element in PacemakerXMLElement.all(in: xml) {
      switch element.name {
      case "node", "node_state": owner = element.isEmpty ? nil : element
      case "/node", "/node_state": owner = nil
      case "utilization", "instance_attributes": isUtilization = element.name == "utilization"
      case "nvpair":
        guard let owner, let node = owner["uname"] else { continue }
        guard let name = element["name"], !ofOneRun.contains(name) else { continue }
        guard let value = element["value"], !value.isEmpty else { continue }
        let key = Key(
          node: node, name: name, isTransient: owner.name == "node_state",
          isUtilization: isUtilization, isRemote: owner["remote_node"] == "true")
        attributes.append(PacemakerNodeAttribute(key: key, value: value))
      default: break
      }
    }
    return attributes
  }

  /// Sets the transient attributes that have no value, and flushes all values to the CIB.
  ///
  /// A value that a probe has set is newer, and stays: an old `pingd` would hide a lost gateway.
  /// Without the flush, dampened values would reach the CIB only after their delay.
  static func restore(_ attributes: [PacemakerNodeAttribute]) throws {
    for attribute in attributes where try !attribute.isSet() {
      try attribute.setter.run()
    }
    try PacemakerTool("attrd_updater", ["--refresh"]).run()
  }

  /// Asks the attribute manager, which also has the values that dampening keeps out of the CIB.
  private func isSet() throws -> Bool {
    // CRM_EX_CONFIG and CRM_EX_NOSUCH: no node has the attribute.
    let unknown: Set<Int32> = [78, 105]
    let query = PacemakerTool("attrd_updater", ["--query", "--node", key.node, "--name", key.name])
    let output = try query.run(tolerating: unknown)
    return String(decoding: output, as: UTF8.self).contains(/value="[^"]/)
  }

  /// The call that sets this transient attribute.
  var setter: PacemakerTool {
    // Unlike attrd_updater, crm_attribute looks up whether the node is a remote one.
    var options = [
      "--node", key.node, "--name", key.name, "--lifetime", "reboot", "--update", value,
    ]
    if key.isUtilization { options.append("--utilization") }
    return PacemakerTool("crm_attribute", options)
  }
}
