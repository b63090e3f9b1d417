import Glibc
import SystemPackage

/// The statements of a `group` in the configuration of csync2.
///
/// Source: csync2's `cfgfile_scanner.l` and `cfgfile_parser.y`, and
/// `match_pattern_list` in its `groups.c`.
struct Csync2Section {
  private typealias Statement = [String]

  private(set) var hosts: [String] = []
  private(set) var keyFile: String?
  private var patterns: [(text: String, includes: Bool)] = []

  /// Returns the groups of a file, with the files that it includes; empty if there is no file.
  static func groups(at path: String, on hostName: String, in files: WorkloadFileReader)
    -> [Csync2Section]
  {
    // The statement `config FILE` includes another file.
    let all = statements(in: files.bytes(of: path) ?? []).flatMap { statement in
      guard statement.first == "config", statement.count == 2 else { return [statement] }
      return statements(in: files.bytes(of: statement[1]) ?? [])
    }
    let prefixes = prefixes(in: all, on: hostName)
    var groups: [Csync2Section] = []
    for statement in all {
      if statement.first == "group" {
        groups.append(Csync2Section())
      } else if !groups.isEmpty {
        groups[groups.count - 1].add(statement, prefixes)
      }
    }
    return groups
  }

  /// True if the group copies a file.
  ///
  /// The last matching pattern for paths must include the file, and the last matching pattern for
  /// base names must not exclude it.
  func copies(_ path: String) -> Bool {
    let file = FilePath(path)
    let pathAndParents = sequence(first: file) { path in
      path.lastComponent == nil ? nil : path.removingLastComponent()
    }
    let forPath = patterns.last { pattern in
      // Wildcards match slashes only in a pattern with `**`.
      let flags = pattern.text.contains("**") ? 0 : FNM_PATHNAME
      return pattern.text.hasPrefix("/")
        && pathAndParents.contains { fnmatch(pattern.text, $0.string, flags) == 0 }
    }
    let forName = patterns.last { fnmatch($0.text, file.lastComponent?.string ?? "", 0) == 0 }
    let isIncludedByPath = forPath?.includes ?? false
    let isExcludedByName = forName?.includes == false
    return isIncludedByPath && !isExcludedByName
  }

  private mutating func add(_ statement: Statement, _ prefixes: [String: String]) {
    let values = statement.dropFirst()
    switch statement.first {
    case "host":
      // An entry is `HOST` or `HOST@INTERFACE`, with or without blanks around the at sign.
      let list = values.joined(separator: " ").replacing(/\s?@\s?/, with: "@")
      let entries = list.split(separator: " ")
      hosts += entries.map { host in String(host.prefix { $0 != "@" }) }
    case "key": keyFile = values.first
    case "include": patterns += values.map { (Self.expanding($0, prefixes), true) }
    case "exclude": patterns += values.map { (Self.expanding($0, prefixes), false) }
    default: break
    }
  }

  /// Replaces a leading `%NAME%` with the path of that prefix, and removes trailing slashes.
  private static func expanding(_ pattern: String, _ prefixes: [String: String]) -> String {
    let name = pattern.dropFirst().prefix { $0 != "%" }
    guard pattern.hasPrefix("%"), let path = prefixes[String(name)] else {
      return withoutTrailingSlashes(pattern)
    }
    return withoutTrailingSlashes(path + pattern.dropFirst("%\(name)%".count))
  }

  private static func withoutTrailingSlashes(_ path: String) -> String {
    guard let last = path.lastIndex(where: { $0 != "/" }) else { return String(path.prefix(1)) }
    return String(path[...last])
  }

  /// Returns the paths of the prefixes on a host, by their names.
  ///
  /// In `prefix NAME { on HOSTS: PATH; … }`, the first `on` whose pattern matches the host counts.
  private static func prefixes(in statements: [Statement], on hostName: String) -> [String: String]
  {
    var paths: [String: String] = [:]
    var prefixName: String?
    for statement in statements {
      if statement.first == "prefix" { prefixName = statement.last }
      guard statement.first == "on", let prefixName, paths[prefixName] == nil else { continue }
      let hostsAndPath = statement.dropFirst().joined()
      let parts = hostsAndPath.split(separator: ":", maxSplits: 1).map(String.init)
      guard parts.count == 2, fnmatch(parts[0], hostName.lowercased(), 0) == 0 else { continue }
      paths[prefixName] = withoutTrailingSlashes(parts[1])
    }
    return paths
  }

  /// Splits a file into statements, which end at a semicolon or a brace, and these into words.
  private static func statements(in bytes: [UInt8]) -> [Statement] {
    var statements: [Statement] = [[]]
    var rest = bytes[...]
    func take(until ends: String) -> String {
      let word = rest.prefix { !ends.utf8.contains($0) }
      rest.removeFirst(word.count)
      return String(decoding: word, as: UTF8.self)
    }
    while let byte = rest.first {
      switch Unicode.Scalar(byte) {
      case "#": _ = take(until: "\n")
      case ";", "{", "}":
        rest.removeFirst()
        statements.append([])
      // Parentheses mark a host that only receives files, which makes no difference here.
      case " ", "\t", "\r", "\n", "(", ")": rest.removeFirst()
      case "\"":
        rest.removeFirst()
        statements[statements.count - 1].append(take(until: "\""))
        // The closing quote may be missing at the end of the file.
        rest = rest.dropFirst()
      default: statements[statements.count - 1].append(take(until: " \t\r\n();#\""))
      }
    }
    return statements
  }
}
