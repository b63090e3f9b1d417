import CorosyncConf

extension OperationList {
  static func addNode(_ fields: JSONFields) throws -> any EditOperation {
    let addition = AddNode(
      name: try fields.required("name").string(),
      id: try fields["nodeid"].map { NodeID(rawValue: try $0.integer()) },
      addresses: try addressesByLink(fields.required("addresses")),
      votes: try fields["votes"]?.integer(), allowsHostNames: try fields.flag("keepNames"))
    return addition.repeatable(if: try fields.flag("ifNeeded"))
  }

  static func removeNodes(_ fields: JSONFields) throws -> [any EditOperation] {
    let names = try fields.required("nodes").nonEmptyElements().map { try $0.stringOrDigits() }
    return LazyEditOperation.removeNodes(names, ifNeeded: try fields.flag("ifNeeded"))
  }

  static func renameNode(_ fields: JSONFields) throws -> any EditOperation {
    let node = try fields.required("node").stringOrDigits()
    let name = try fields.required("name").string()
    return LazyEditOperation { index throws(EditError) in
      try RenameNode(Configuration(index.document).nodeID(of: node), to: name).edits(in: index)
    }
  }

  /// Reads a list of addresses from link 0 on, or an object with link numbers as names.
  private static func addressesByLink(_ input: JSONInput) throws -> [LinkNumber: String] {
    let members: [(name: String, input: JSONInput)] =
      switch input.value {
      case .array: try input.elements().enumerated().map { (String($0.offset), $0.element) }
      case .object: try input.members()
      default: throw input.mismatch("a list, or an object with link numbers as names")
      }
    var addresses: [LinkNumber: String] = [:]
    for (name, address) in members {
      guard name.utf8.count == 1, let number = UInt8(name), number <= LinkNumber.highest.rawValue
      else { throw input.mismatch("for links 0 to \(LinkNumber.highest)") }
      addresses[LinkNumber(rawValue: number)] = try address.string()
    }
    return addresses
  }
}
