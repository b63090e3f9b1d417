import CorosyncReport
import TestSupport
import Testing

/// Pages that are generated from the code.
enum GeneratedText: String, CaseIterable {
  case commands = "reference/commands.md"
  case keys = "reference/keys.md"
  case rules = "rules.md"
  case logMessages = "reference/log-messages.md"
  case rulesManual = "man/corosync-edit-rules.8"
  case checksManual = "man/corosync-edit-checks.8"

  func text() throws -> String {
    switch self {
    case .commands: try HelpTree.load().page
    case .keys: KeysPage.text
    case .rules: RulesPage.text
    case .logMessages: MessagesPage.text
    case .rulesManual: RulesManual.text
    case .checksManual: ChecksManual.text
    }
  }
}

struct GeneratedTextTests {
  /// With COROSYNC_EDIT_REWRITE=1 the test writes the page anew, and fails.
  @Test(arguments: GeneratedText.allCases)
  func `the page tells what the code knows`(_ page: GeneratedText) throws {
    try GoldenFile(
      path: Repository.path("Documentation/\(page.rawValue)"), variable: "COROSYNC_EDIT_REWRITE"
    ).expect(page.text())
  }
}

extension String {
  /// The text with the special characters of Markdown escaped, also for tables.
  var markdown: String {
    unicodeScalars.reduce(into: "") { text, scalar in
      switch scalar {
      case "\\", "`", "*", "<", "|": text += "\\"
      default: break
      }
      text.unicodeScalars.append(scalar)
    }
  }

  /// The text as code in Markdown, also for tables.
  var code: String { "`\(split(separator: "|").joined(separator: "\\|"))`" }
}

extension Sequence where Element: Hashable {
  /// The elements in their order, without repetitions.
  var once: [Element] {
    var seen: Set<Element> = []
    return filter { seen.insert($0).inserted }
  }
}

/// The page with all commands and their options, taken from their help.
extension HelpTree {
  var page: String {
    let groups = subcommands.filter { $0.commandName != "help" }
    let rows = groups.map { group in
      let name = group.commandName
      return "| [\(name)](#\(name)) | \((group.abstract ?? "").markdown) |"
    }
    let common = commonOptions
    let sections = groups.flatMap { group -> [String] in
      let parts = (group.subcommands ?? []).filter(\.shouldDisplay)
      let name = group.commandName
      return group.section("## \(name)", without: common)
        + parts.flatMap { $0.section("### \(name) \($0.commandName)", without: common) }
    }
    let head = [
      "# Commands",
      "This page is generated from `corosync-edit help COMMAND`. The manual has more: "
        + "`man corosync-edit`.",
      (["| command | what it does |", "|---------|--------------|"] + rows).joined(separator: "\n"),
    ]
    let options = ["## Options of many commands", Argument.table(common)]
    return (head + options + sections).joined(separator: "\n\n") + "\n"
  }

  /// The options that at least eight commands have.
  var commonOptions: [Argument] {
    let all = leaves.flatMap { $0.command.ownOptions }
    return all.once.filter { option in all.count { $0 == option } >= 8 }
  }
}

extension HelpTree.Command {
  var ownOptions: [HelpTree.Argument] {
    (arguments ?? []).filter { $0.shouldDisplay && $0.kind != "positional" }
  }

  /// The paragraphs after the abstract, with command lines as code.
  fileprivate var prose: [String] {
    (discussion ?? "").split(separator: "\n\n").map { paragraph in
      guard paragraph.hasPrefix("  ") else { return String(paragraph).markdown }
      let lines = paragraph.split(separator: "\n").map { $0.dropFirst(2) }
      return (["```sh cluster"] + lines + ["```"]).joined(separator: "\n")
    }
  }

  /// The parts of the command's section.
  fileprivate func section(_ heading: String, without common: [HelpTree.Argument]) -> [String] {
    let own = ownOptions.filter { option in
      !common.contains(option) && !(option.names ?? []).contains { $0.name == "help" }
    }
    let rows = (arguments ?? []).filter { $0.shouldDisplay && $0.kind == "positional" } + own
    return [heading, (abstract ?? "").markdown] + prose
      + (rows.isEmpty ? [] : [HelpTree.Argument.table(rows)])
  }
}

extension HelpTree.Argument {
  fileprivate static func table(_ arguments: [Self]) -> String {
    (["| option | meaning |", "|--------|---------|"] + arguments.map(\.row))
      .joined(separator: "\n")
  }

  private var row: String {
    let value = valueName.map { "<\($0)>" } ?? ""
    let names = (names ?? []).map { $0.kind == "long" ? "--\($0.name)" : "-\($0.name)" }
      .joined(separator: ", ")
    let words = names.isEmpty ? value : names + (kind == "option" ? " \(value)" : "")
    let meaning = (abstract ?? "").split(separator: "\n").joined(separator: " ")
    return "| \(words.code) | \(meaning.markdown) |"
  }
}
