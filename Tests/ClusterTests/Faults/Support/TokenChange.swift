import TestSupport
import Testing

/// A change of the token, with its own state folder.
struct TokenChange {
  let bench: EditBench

  /// The content of the file before the change.
  let old: String

  /// The content of the file after the change.
  let new: String
  let token: Int
  let state: String

  /// A change with a number from 0 to 1249, made after `former` others in the same state folder.
  init(_ bench: EditBench, number: Int, after former: Int = 0) throws {
    self.bench = bench
    state = bench.folder["state-\(number)"]
    for token in 9000..<(9000 + former) {
      let result = try bench.run(["set", "totem.token", "\(token)", "--yes"], state: state)
      try #require(result.status == 0, "\(result)")
    }
    old = bench.content
    // All tokens have four digits, and are four apart. The next change uses the token after this
    // one, and ping timers differ only between tokens that are at least two apart.
    // If the ping timers follow the token, they are also close, because a jump is made in steps.
    token = 3001 + (bench.reloads == .twice ? number % 100 + 1 : number) * 4
    try #require((3001...7997).contains(token))
    new = try Self.content(old, token: token)
  }

  var command: [String] {
    bench.command(["set", "totem.token", "\(token)", "--yes", "--verbose"], state: state)
  }

  var journal: StateFolder { StateFolder(path: state) }

  /// The version in a file's text.
  static func version(of text: String) -> String {
    let line = text.split(separator: "\n").first { $0.contains("config_version:") } ?? ""
    return String(line.filter(\.isNumber))
  }

  /// The text with another token and the next version; all other bytes stay.
  static func content(_ text: String, token: Int) throws -> String {
    var changed = 0
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      guard let colon = line.firstIndex(of: ":") else { return String(line) }
      let key = line[..<colon].filter { $0 != " " && $0 != "\t" }
      let value = line[line.index(after: colon)...].filter { $0 != " " }
      switch key {
      case "token":
        changed += 1
        return "\(line[...colon]) \(token)"
      case "config_version":
        changed += 1
        return "\(line[...colon]) \((Int(value) ?? 0) + 1)"
      default: return String(line)
      }
    }
    try #require(changed == 2, "the file has no token and version")
    return lines.joined(separator: "\n")
  }
}
