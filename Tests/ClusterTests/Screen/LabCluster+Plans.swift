import TestSupport
import Testing

/// Judges of the plan that a command shows.
extension LabCluster {
  /// The daemons that a plan can name, by the names of their processes.
  private static let daemonNames = [
    "corosync": "corosync", "corosync-qdevic": "corosync-qdevice", "pacemakerd": "Pacemaker",
    "pmxcfs": "pve-cluster",
  ]

  /// Returns the names of the commands that have an option, such as `link add`.
  static func commands(withOption option: String) throws -> [String] {
    struct Command: Decodable {
      struct Argument: Decodable {
        let valueName: String?
      }
      let commandName: String
      let arguments: [Argument]?
      let subcommands: [Command]?

      func names(with option: String) -> [String] {
        let hasOption = arguments?.contains { $0.valueName == option } ?? false
        let below = (subcommands ?? []).flatMap { $0.names(with: option) }
        return (hasOption ? [commandName] : []) + below.map { "\(commandName) \($0)" }
      }
    }
    struct Dump: Decodable {
      let command: Command
    }
    let help = try CommandProcess.run(program + ["--experimental-dump-help"])
    return try (decode(Dump.self, help).command.subcommands ?? []).flatMap {
      $0.names(with: option)
    }
  }

  /// Returns the process ids of the daemons on some nodes, by texts such as `corosync on uno`.
  private func processIDs(on nodes: [String]) throws -> [String: Set<Substring>] {
    let script = """
      own=$(readlink /proc/self/ns/net)
      grep -sHxE '\(Self.daemonNames.keys.joined(separator: "|"))' /proc/[0-9]*/comm |
        while IFS=: read -r file name; do
          process=${file%/comm}
          [ "$(readlink "$process/ns/net")" != "$own" ] || echo "$name $process"
        done
      """
    var ids: [String: Set<Substring>] = [:]
    for node in nodes {
      for line in try run(["sh", "-c", script], on: node).lines {
        let words = line.split(separator: " ")
        let daemon = try #require(Self.daemonNames[String(words[0])])
        ids["\(daemon) on \(node)", default: []].insert(words[1])
      }
    }
    return ids
  }

  /// Returns the daemons that the first plan in a text stops or starts, as `corosync on uno`.
  private func namedDaemons(in text: String, on nodes: [String]) -> Set<String> {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    var named: Set<String> = []
    for line in lines.drop(while: { $0 != "effect:" }).dropFirst().prefix(while: { !$0.isEmpty }) {
      guard let daemon = line.split(separator: " ").first,
        Self.daemonNames.values.contains(String(daemon))
      else { continue }
      for clause in line.matches(of: /(?:stops|starts) on ([^;]*)/) {
        let words = clause.1.split { !$0.isLetter }.map(String.init)
        named.formUnion(words.filter(nodes.contains).map { "\(daemon) on \($0)" })
      }
    }
    return named
  }

  /// Runs a command that succeeds, and checks that its plan names exactly the daemons whose
  /// processes change.
  ///
  /// Returns all that the command has printed.
  @discardableResult
  func requireKeepsToPlan(
    _ command: String, among nodes: [String] = ClusterTests.nodes,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let before = try processIDs(on: nodes)
    let printed = try require("\(command) 2>&1", sourceLocation: sourceLocation)
    let after = try processIDs(on: nodes)
    let changed = Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
    #expect(
      namedDaemons(in: printed, on: nodes) == changed, "\(command)\n\(printed)",
      sourceLocation: sourceLocation)
    return printed
  }

  /// Returns the lines of a screen without what differs between two runs.
  static func comparableLines(of screen: some StringProtocol) -> [Substring] {
    String(screen).replacing(/\d+\.\d ms|\d{8}T\d{6}Z|candidates\/[\d-]+/, with: "")
      .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
  }

  /// Returns the lines of a dry run above its closing line, and checks its JSON against them.
  func planOfDryRun(_ command: String) throws -> [Substring] {
    struct Answer: Decodable {
      struct Preview: Decodable {
        struct Step: Decodable {
          let number: Int
          let title: String
        }
        let steps: [Step]
      }
      let warnings: [String]
      let preview: Preview
    }
    let text = try require("\(command) --dry-run 2>&1", prints: "dry run: ")
    let lines = Array(Self.comparableLines(of: text).prefix { !$0.hasPrefix("dry run: ") })
    let json = try decode(Answer.self, try run(["sh", "-c", "\(command) --dry-run --json"]))
    let warnings = lines.compactMap { $0.firstMatch(of: /(?:^|: )warning: (.*)/)?.1 }
    #expect(Set(warnings).isSubset(of: json.warnings.flatMap(Self.comparableLines)), "\(text)")
    // `convert` also numbers the work that it leaves to the operator, above its plan.
    let steps = lines.drop { !$0.hasPrefix("steps") }.filter { $0.starts(with: #/  \d+\. /#) }
    #expect(steps == json.preview.steps.map { "  \($0.number). \($0.title)" }, "\(text)")
    return lines
  }

  /// Returns the lines above the question of a command, and answers no.
  func screenAboveQuestion(of command: String) throws -> [Substring] {
    let terminal = try terminal(["env", "TERM=dumb", "sh", "-c", command], on: "uno")
    try terminal.expect("? [y/N] ", within: .seconds(120))
    let lines = Self.comparableLines(of: terminal.screen).dropLast()
    try terminal.type("n")
    #expect(try terminal.end() == 1, "\(terminal.screen)")
    return Array(lines)
  }
}
