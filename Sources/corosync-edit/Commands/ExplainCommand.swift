import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct ExplainCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Explain a key, a corosync log message, a lint rule, or a check.",
    discussion: """
      It also knows the messages of knet, the quorum device and Proxmox VE. You can paste a log \
      line with its timestamp and host name. The name in brackets at the end of a finding or a \
      refusal is a rule or a check. Without an argument it lists the rules.

        corosync-edit explain totem.token
        journalctl -b | corosync-edit explain -
      """)

  @Argument(
    help: ArgumentHelp(
      "A rule, a check, a key, a section, or a message of corosync; - reads a whole log.",
      valueName: "rule-key-or-message"))
  var words: [String] = []

  @Option(
    help: ArgumentHelp(
      "The corosync version to describe. Default: the newest.", valueName: "version"))
  var corosync: Release?

  @OptionGroup var output: OutputOptions

  func validate() { corosync?.warnIfTooNew(Console()) }

  func run() throws {
    let text = words.joined(separator: " ")
    if text.isEmpty { return try list() }
    if text == "-" { return try explainLog() }
    // A name in brackets was copied from the end of a finding or a refusal.
    let isBracketed = text.hasPrefix("[") && text.hasSuffix("]")
    let id = RuleID(rawValue: isBracketed ? String(text.dropFirst().dropLast()) : text)
    let check = CheckExplanation(id)
    if isBracketed, let check { return try console.print(check.json, Self.blocks([check.lines])) }

    let explanation =
      RuleDescription(id).map(Explanation.rule) ?? Explanation(text, release: corosync ?? .newest)
    // A check can have the same name as a rule or a key; the text then shows both.
    let blocksOfCheck = check.map { [$0.lines] } ?? []
    switch (explanation, check) {
    case (.rule(let rule), _):
      try console.print(
        rule, Self.blocks([rule.lines, check?.lines(after: rule)].compactMap(\.self)))
    case (.keys(let keys), _):
      try console.print(keys, Self.blocks(blocksOfCheck + keys.map(\.lines)))
    case (_, let check?): try console.print(check.json, Self.blocks(blocksOfCheck))
    case (_, nil) where Self.isFile(text): throw Self.error(aboutFile: text)
    case (.messages(let messages), nil):
      try console.print(messages, Self.blocks(messages.map(\.lines)))
    case (nil, nil): throw Self.error(aboutUnknown: text)
    }
  }

  private static func isFile(_ text: String) -> Bool {
    (try? BoundedFileSystem().status(at: FilePath(text)))?.kind == .regular
  }

  private static func error(aboutFile path: String) -> CommandError {
    CommandError(
      .refused, "\"\(escaped(path))\" is a file, and explain reads only its standard input",
      hints: [
        "for a log: \(command: "corosync-edit explain - <\(path: path)")",
        "for a configuration: \(command: "corosync-edit lint \(path: path)")",
      ])
  }

  private static func error(aboutUnknown text: String) -> CommandError {
    let checks = Catalogue.nearest(to: text, in: CheckExplanation.ids.map(\.rawValue))
    let nearest = (Explanation.nearest(to: text) + checks).uniqued().prefix(3).map { "\"\($0)\"" }
    let hint =
      if nearest.isEmpty {
        "give a complete log line, or a key such as totem.token"
      } else {
        "did you mean \(CorosyncConf.list(nearest, "or"))?"
      }
    return CommandError(
      .refused, "\"\(redacted(text))\" is not a known rule, check, key or message", hints: [hint])
  }

  private func explainLog() throws {
    var log = LogSummary()
    try InputReader.readPieces { log.read($0) }
    log.finish()
    guard log.isText else {
      throw CommandError(
        .files, "the input is not UTF-8 text",
        hints: [
          "unpack a compressed log first, or convert it with iconv; read a journal file with journalctl"
        ])
    }
    let entries = log.entries
    try console.print(entries, Self.blocks(entries.map(\.lines)))
    if log.continuationCount > 0 {
      console.note(
        "note: skipped \(counted(log.continuationCount, "line")) without a time; if long lines "
          + "were wrapped, messages may be missing, so use the log itself in place of a copy")
    }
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
