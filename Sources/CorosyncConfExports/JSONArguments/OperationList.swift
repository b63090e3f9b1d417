import CorosyncConf

/// Reads the list of `corosync_conf_apply`, which corosync_conf.h describes.
enum OperationList {
  /// The most operations in a list; it bounds the time, because each one parses the file again.
  private static let limit = 256

  private enum Kind: String, CaseIterable {
    case addNode = "add-node"
    case removeNodes = "remove-nodes"
    case renameNode = "rename-node"
    case addLink = "add-link"
    case removeLink = "remove-link"
    case moveLink = "move-link"
    case swapLinks = "swap-links"
    case setLink = "set-link"
    case addDevice = "add-device"
    case setDevice = "set-device"
    case removeDevice = "remove-device"
    case setQuorum = "set-quorum"
    case setKey = "set-key"
    case unsetKey = "unset-key"
    case convert
    case format
  }

  static func operations(in list: JSONInput) throws -> [any EditOperation] {
    var all: [any EditOperation] = []
    for element in try list.elements() {
      all += try element.object(operations)
      if all.count > limit { throw Failure.invalid("a change has at most \(limit) operations") }
    }
    return all
  }

  private static func operations(_ fields: JSONFields) throws -> [any EditOperation] {
    let kind: Kind = try fields.required("operation").word()
    switch kind {
    case .addNode: return [try addNode(fields)]
    case .removeNodes: return try removeNodes(fields)
    case .renameNode: return [try renameNode(fields)]
    case .addLink: return [try addLink(fields)]
    case .removeLink: return [try removeLink(fields)]
    case .moveLink: return [try moveLink(fields)]
    case .swapLinks: return [try swapLinks(fields)]
    case .setLink: return [try setLink(fields)]
    case .addDevice: return [try addDevice(fields)]
    case .setDevice: return [try setDevice(fields)]
    case .removeDevice: return [try removeDevice(fields)]
    case .setQuorum: return [try setQuorum(fields)]
    case .setKey: return [try setKey(fields)]
    case .unsetKey: return [LazyEditOperation.removeIfPresent(try fields.required("path").path())]
    case .convert: return [try convert(fields)]
    case .format: return [try format(fields)]
    }
  }

  private static func setKey(_ fields: JSONFields) throws -> SetKey {
    let path = try fields.required("path").path()
    return SetKey(path, to: try fields.required("value").stringOrDigits()).translatingDuration()
  }

  private static func convert(_ fields: JSONFields) throws -> ConvertToKnet {
    ConvertToKnet(
      names: try fields["names"]?.strings() ?? [:],
      nodes: try fields["nodes"]?.elements().map { try $0.newNode() } ?? [])
  }

  private static func format(_ fields: JSONFields) throws -> FormatDocument {
    guard let indent = fields["indent"] else { return FormatDocument() }
    switch indent.value {
    case .string("tab"): return FormatDocument(Layout(indentation: .tab))
    case .integer:
      return FormatDocument(Layout(indentation: .blanks(try indent.integer(in: 0...16))))
    default: throw indent.mismatch("\"tab\" or a number of spaces")
    }
  }
}
