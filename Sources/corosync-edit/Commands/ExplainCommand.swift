import ArgumentParser
import CorosyncConf
import CorosyncReport

struct ExplainCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Explain a key, a corosync log message, or a lint rule.",
    discussion: """
      It also knows the messages of knet, the quorum device and Proxmox VE. You can paste a log \
      line with its timestamp and host name. Without an argument it lists the rules.

        corosync-edit explain totem.token
        journalctl -b | corosync-edit explain -
      """)

  @Argument(
    help: ArgumentHelp(
      "A rule, a key, a section, or a message of corosync; - reads a whole log.",
      valueName: "rule-key-or-message"))
  var words: [String] = []

  @Option(
    help: ArgumentHelp(
      "The corosync version to describe. Default: the newest.", valueName: "version"))
  var corosync: Release?

  @OptionGroup var output: OutputOptions

  func run() throws {
    let text = words.joined(separator: " ")
    if text.isEmpty { return try list() }
    if text == "-" { return try explainLog() }
    guard let explanation = Explanation(text, release: corosync ?? .newest) else {
      let nearest = Explanation.nearest(to: text).prefix(3).map { "\"\($0)\"" }
      let hint =
        if nearest.isEmpty {
          "give a complete log line, or a key such as totem.token"
        } else {
          "did you mean \(CorosyncConf.list(nearest, "or"))?"
        }
      throw CommandError(
        .refused, "\"\(redacted(text))\" is not a known rule, key or message", hints: [hint])
    }
    switch explanation {
    case .rule(let rule): try console.print(rule, Self.blocks([rule.lines]))
    case .keys(let keys): try console.print(keys, Self.blocks(keys.map(\.lines)))
    case .messages(let messages):
      try console.print(messages, Self.blocks(messages.map(\.lines)))
    }
  }

  private func explainLog() throws {
    var log = LogSummary()
    try InputReader.readPieces { log.read($0) }
    log.finish()
    let entries = log.entries
    try console.print(entries, Self.blocks(entries.map(\.lines)))
    if entries.isEmpty {
      throw CommandError(.refused, "no known message in \(counted(log.lineCount, "line"))")
    }
  }

  private func list() throws {
    let rules = RuleDescription.all
    let lines = rules.flatMap { ["\($0.rule): \($0.severity ?? "warning")", "  \($0.finds)"] }
    try console.print(rules, Self.blocks([lines]))
  }

  /// The lines of all blocks, with an empty line between two, within 80 columns.
  private static func blocks(_ blocks: [[String]]) -> [String] {
    blocks.joined(separator: [""]).flatMap(ExplanationLayout.lines)
  }
}

struct SchemaCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "schema", abstract: "Print the schema of all keys and sections as JSON.",
    discussion: """
      Prints types, limits, allowed values, defaults, units, versions, the effect of a reload, and \
      references to the documentation. If the structure of the JSON changes, its "format" field is \
      incremented.
      """)

  func run() throws { try Console().output(json: Catalogue.schema) }
}
