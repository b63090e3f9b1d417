/// The path of a key or section in a configuration, such as `totem.token` or
/// `nodelist.node[name=uno].ring0_addr`.
///
/// The names of the sections and the key are joined by dots, as in cmap_keys(7). If a section can
/// occur more than once, a selector chooses one:
///
/// - `[name=uno]`, `[linknumber=1]`, `[subsys=QUORUM]`: the section whose key has this value. A
///   value with a bracket, a dot or a quote is written in double quotes, and its own quotes are
///   doubled.
/// - `[2]`: the third section with this name in the file.
///
/// The daemon's own names work too: `nodelist.node.0.nodeid` is the first node,
/// `totem.interface.1.mcastport` belongs to link 1, `logging.logger_subsys.QUORUM.debug` to a
/// subsystem. If a key can have several values, as in `uidgid`, a selector chooses one of them:
/// `uidgid[uid=33].uid`.
public struct ConfigurationPath: Sendable, Hashable, CustomStringConvertible {
  /// A way to choose one of several sections with the same name.
  public enum Selector: Sendable, Hashable {
    /// The position among the sections with the same name, from 0.
    case position(Int)
    /// The value of a key in the section.
    case value(key: String, value: String)
  }

  /// One part of a path: a name and an optional selector.
  public struct Component: Sendable, Hashable {
    /// The name of the section or the key.
    public let name: String
    /// The choice among several sections with this name; nil for all of them.
    public let selector: Selector?

    /// Creates a part of a path from a name and an optional selector.
    public init(_ name: String, _ selector: Selector? = nil) {
      self.name = name
      self.selector = selector
    }
  }

  /// The parts of the path, at least one.
  ///
  /// The last part names a key or a section, all others name sections.
  public let components: [Component]

  /// Creates a path from its parts; nil if there are none.
  public init?(_ components: [Component]) {
    guard !components.isEmpty else { return nil }
    self.components = components
  }

  /// The last part, which names a key or a section.
  public var last: Component { components[components.count - 1] }

  /// The path of the enclosing section; nil if that is the top level.
  public var parent: ConfigurationPath? { ConfigurationPath(Array(components.dropLast())) }

  /// The path of a key or section inside the section that this path names.
  public func appending(_ name: String, _ selector: Selector? = nil) -> ConfigurationPath {
    ConfigurationPath(name, selector, in: self)
  }

  /// Makes the path of a key or section inside `section`; nil is the top level.
  package init(_ name: String, _ selector: Selector? = nil, in section: ConfigurationPath? = nil) {
    components = (section?.components ?? []) + [Component(name, selector)]
  }

  /// The names without selectors, joined by dots: `nodelist.node`.
  public var names: String { components.map(\.name).joined(separator: ".") }

  public var description: String { components.map(\.description).joined(separator: ".") }
}

extension ConfigurationPath.Component: CustomStringConvertible {
  public var description: String {
    switch selector {
    case nil: name
    case .position(let position): "\(name)[\(position)]"
    case .value(let key, let value): "\(name)[\(key)=\(Self.quotedIfNeeded(value))]"
    }
  }

  /// Puts a value with a bracket, a quote or a dot in double quotes, and doubles its own quotes.
  private static func quotedIfNeeded(_ value: String) -> String {
    let needsQuotes = value.contains { #"[]"."#.contains($0) }
    guard needsQuotes else { return value }
    return "\"" + value.replacing("\"", with: "\"\"") + "\""
  }
}

extension ConfigurationPath {
  /// The path `totem.config_version`.
  public static var configVersion: ConfigurationPath { totem.appending("config_version") }

  /// The path `totem.version`.
  public static var totemVersion: ConfigurationPath { totem.appending("version") }

  package static var quorum: ConfigurationPath { ConfigurationPath("quorum") }

  private static var totem: ConfigurationPath { ConfigurationPath("totem") }
}

/// An error in the text of a path.
public struct ConfigurationPathError: Error, Sendable, Hashable, CustomStringConvertible {
  /// The text that was parsed.
  public let text: String
  /// The mistake, in one clause.
  public let reason: String

  public var description: String { "\"\(Secrets.hidden(inValue: text))\" is not a path: \(reason)" }
}

extension ConfigurationPath {
  /// Parses a path as it is written on the command line.
  ///
  /// Throws ``ConfigurationPathError`` if a name is missing, a bracket has no partner, or a
  /// selector is neither a number nor `key=value`.
  public init(parsing text: String) throws(ConfigurationPathError) {
    var reader = ConfigurationPathParser(text)
    var parts: [Component] = []
    repeat { parts.append(try reader.component()) } while reader.skip(".")
    if let rest = reader.next { throw reader.error("unexpected \"\(rest)\"") }
    let folded = ConfigurationPath.foldingSelectors(parts)
    guard let path = ConfigurationPath(folded) else { throw reader.error("it is empty") }
    self = path
  }

  /// Turns the daemon's names `node.0`, `interface.1` and `logger_subsys.QUORUM` into selectors.
  private static func foldingSelectors(_ parts: [Component]) -> [Component] {
    var result: [Component] = []
    for part in parts {
      if let section = result.last, section.selector == nil, part.selector == nil,
        let selector = selector(section: result.map(\.name), part.name)
      {
        result[result.count - 1] = Component(section.name, selector)
      } else {
        result.append(part)
      }
    }
    return result
  }

  /// Returns the selector that a name stands for behind a section; nil if it is an ordinary name.
  ///
  /// Behind a logging section, any name that is not one of its keys selects a subsystem or daemon.
  private static func selector(section: [String], _ name: String) -> Selector? {
    switch section {
    case ["nodelist", "node"]: number(name).map { .position($0) }
    case ["totem", "interface"]:
      number(name).map { .value(key: "linknumber", value: String($0)) }
    case ["logging", "logger_subsys"]
    where Catalogue.key(name, inSection: "logging.logger_subsys") == nil:
      .value(key: "subsys", value: name)
    case ["logging", "logging_daemon"]
    where Catalogue.key(name, inSection: "logging.logging_daemon") == nil:
      .value(key: "name", value: name)
    default: nil
    }
  }

  private static func number(_ name: String) -> Int? { Int(name).flatMap { $0 < 0 ? nil : $0 } }
}

extension ConfigurationPath: ExpressibleByStringLiteral {
  /// Creates a path from a literal in the program, such as `"totem.token"`.
  ///
  /// A literal that is not a path becomes a name that no key or section can have: reading it finds
  /// nothing, and setting it throws an ``EditError`` with the text. Parse texts from outside with
  /// ``init(parsing:)``, which says what is wrong with them.
  public init(stringLiteral text: String) {
    self = (try? ConfigurationPath(parsing: text)) ?? ConfigurationPath(text, nil)
  }
}

private struct ConfigurationPathParser {
  private let text: String
  private var rest: Substring

  init(_ text: String) {
    self.text = text
    rest = text[...]
  }

  var next: Character? { rest.first }

  func error(_ reason: String) -> ConfigurationPathError {
    ConfigurationPathError(text: text, reason: reason)
  }

  /// Consumes the next character if it is this one, and returns true if it was.
  mutating func skip(_ character: Character) -> Bool {
    guard rest.first == character else { return false }
    rest.removeFirst()
    return true
  }

  mutating func component() throws(ConfigurationPathError) -> ConfigurationPath.Component {
    let name = take { $0 != "." && $0 != "[" && $0 != "]" }
    if name.isEmpty { throw error("a name is missing") }
    guard skip("[") else { return ConfigurationPath.Component(name) }
    let selector = try selector()
    if !skip("]") { throw error("\"]\" is missing") }
    return ConfigurationPath.Component(name, selector)
  }

  private mutating func selector() throws(ConfigurationPathError) -> ConfigurationPath.Selector {
    let key = take { $0 != "=" && $0 != "]" }
    if skip("=") {
      if key.isEmpty { throw error("the key before \"=\" is missing") }
      return .value(key: key, value: try value())
    }
    guard let position = Int(key), position >= 0 else {
      throw error("a selector is a number or key=value, but \"\(key)\" was given")
    }
    return .position(position)
  }

  private mutating func value() throws(ConfigurationPathError) -> String {
    guard skip("\"") else { return take { $0 != "]" } }
    var value = ""
    while true {
      value += take { $0 != "\"" }
      if !skip("\"") { throw error("the closing quote is missing") }
      // Two quotes are one quote of the value.
      guard skip("\"") else { return value }
      value.append("\"")
    }
  }

  private mutating func take(while condition: (Character) -> Bool) -> String {
    let taken = rest.prefix(while: condition)
    rest = rest.dropFirst(taken.count)
    return String(taken)
  }
}

extension ConfigurationPath {
  /// Returns the path with this selector on its last part.
  func selecting(_ selector: Selector) -> ConfigurationPath {
    ConfigurationPath(last.name, selector, in: parent)
  }
}
