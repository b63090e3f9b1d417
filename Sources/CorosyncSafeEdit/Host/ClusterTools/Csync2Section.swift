import Glibc
import SystemPackage

/// The statements of a `group` in the configuration of csync2.
///
/// Source: csync2's `cfgfile_scanner.l`, and `match_pattern_list` in its `groups.c`.
struct Csync2Section {
  private typealias Statement = [String]

  private(set) var hosts: [String] = []
  private(set) var keyFile: String?
  private var patterns: [(text: String, includes: Bool)] = []

  /// Returns the groups of a file, with the files that it includes; empty if there is no file.
  static func groups(at path: String, in files: WorkloadFileReader) -> [Csync2Section] {
    let all = statements(in: files.bytes(of: path) ?? []).flatMap { statement in
      guard statement.first == "config", statement.count == 2 else { return [statement] }
      return statements(in: files.bytes(of: statement[1]) ?? [])
    }
    var groups: [Csync2Section] = []
    for statement in all {
      if statement.first == "group" {
        groups.append(Csync2Section())
      } else if !groups.isEmpty {
        groups[groups.count - 1].add(statement)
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
      let flags = pattern.text.contains("**") ? 0 : FNM_PATHNAME
      return pattern.text.hasPrefix("/")
        && pathAndParents.contains { fnmatch(pattern.text, $0.string, flags) == 0 }
    }
    let forName = patterns.last { fnmatch($0.text, file.lastComponent?.string ?? "", 0) == 0 }
    return forPath?.includes == true && forName?.includes != false
  }

  private mutating func add(_ statement: Statement) {
    let values = statement.dropFirst()
    switch statement.first {
    case "host": hosts += values.map { host in String(host.prefix { $0 != "@" }) }
    case "key": keyFile = values.first
    case "include": patterns += values.map { ($0, true) }
    case "exclude": patterns += values.map { ($0, false) }
    default: break
    }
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
      // A host in parentheses only receives files.
      case " ", "\t", "\r", "\n", "(", ")": rest.removeFirst()
      case "\"":
        rest.removeFirst()
        statements[statements.count - 1].append(take(until: "\""))
        rest = rest.dropFirst()
      default: statements[statements.count - 1].append(take(until: " \t\r\n();#\""))
      }
    }
    return statements
  }
}
