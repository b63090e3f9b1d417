import CorosyncConf
import TestSupport
import Testing

/// An operation on a file, and the file after it.
struct OperationCase: Sendable, CustomTestStringConvertible {
  let name: String
  let operation: any EditOperation
  let before: String
  let after: String

  var testDescription: String { name }

  init(_ name: String, _ operation: any EditOperation, _ before: String, _ after: String) {
    self.name = name
    self.operation = operation
    self.before = before
    self.after = after
  }

  func expectResult(_ location: SourceLocation = #_sourceLocation) throws {
    #expect(
      try operation.applied(to: before) == after, "\(name)", sourceLocation: location)
  }
}

/// An operation on a file, and words of the reason why it is refused.
struct RefusalCase: Sendable, CustomTestStringConvertible {
  let name: String
  let operation: any EditOperation
  let file: String
  let reason: String

  var testDescription: String { name }

  init(_ name: String, _ operation: any EditOperation, _ file: String, _ reason: String) {
    self.name = name
    self.operation = operation
    self.file = file
    self.reason = reason
  }

  func expectRefusal(_ location: SourceLocation = #_sourceLocation) throws {
    let error = try #require(throws: EditError.self, "\(name)", sourceLocation: location) {
      try operation.applied(to: file)
    }
    #expect("\(error)".contains(reason), "\(name): \(error)", sourceLocation: location)
  }
}

/// A key that is set or removed, with the file before and after.
struct EditCase: Sendable, CustomTestStringConvertible {
  let name: String
  let path: String

  /// The value to set; nil to remove the key.
  let value: String?
  let before: String
  let after: String

  var testDescription: String { name }

  init(
    _ name: String, _ path: String, _ value: String?, _ before: String, _ after: String
  ) {
    self.name = name
    self.path = path
    self.value = value
    self.before = before
    self.after = after
  }

  func operation() throws -> any EditOperation {
    let path = try ConfigurationPath(parsing: path)
    if let value { return SetKey(path, to: value) }
    return UnsetKey(path)
  }
}

extension EditOperation {
  /// The text of a file after the operation.
  func applied(to text: String) throws -> String {
    latin1(try apply(to: Document(latin1(text), release: .debian12)).bytes)
  }
}

/// Files of small clusters in the usual layout.
enum SmallCluster {
  /// A file of nodes `uno`, `due`, `tre` … with `10.0.L.N` on each link.
  static func file(
    nodes: Int = 2, links: [UInt8] = [0], names: Bool = true, ids: Bool = true,
    totem: String = "", quorum: String = ""
  ) -> String {
    let list = (1...nodes).map { node($0, links: links, hasName: names, hasID: ids) }
    return "totem {\n  version: 2\n\(totem)}\nnodelist {\n\(list.joined())}\n"
      + (quorum.isEmpty ? "" : "quorum {\n  provider: corosync_votequorum\n\(quorum)}\n")
  }

  private static func node(
    _ number: Int, links: [UInt8], hasName: Bool, hasID: Bool
  ) -> String {
    "  node {\n" + (hasName ? "    name: \(name(number))\n" : "")
      + (hasID ? "    nodeid: \(number)\n" : "")
      + links.map { "    ring\($0)_addr: 10.0.\($0).\(number)\n" }.joined() + "  }\n"
  }

  static func name(_ number: Int) -> String {
    let names = ["uno", "due", "tre", "quattro", "cinque"]
    return number <= names.count ? names[number - 1] : "nodo\(number)"
  }

  /// The addresses of nodes 1, 2 and so on.
  static func addresses(_ addresses: String...) -> [NodeID: String] {
    Dictionary(
      uniqueKeysWithValues: addresses.enumerated().map {
        (NodeID(rawValue: UInt32($0.offset + 1)), $0.element)
      })
  }
}

extension LinkNumber {
  static let one = LinkNumber(rawValue: 1)
  static let two = LinkNumber(rawValue: 2)
}
