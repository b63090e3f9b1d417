import ArgumentParser
import CorosyncConf
import CorosyncReport

struct ShowCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Print the settings of a file, and the defaults in effect.",
    discussion: """
      Prints every key with the value that corosync uses. The "effective" section lists the totem \
      timers and other settings in use, including defaults and values that corosync computes.
      """)

  @OptionGroup var secrets: SecretOptions
  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let loaded = try ConfigurationWithUidgid(input.files)
    let configuration = loaded.shown(withSecrets: secrets.showSecrets)
    let tree = ShowOutputFormatter.tree(configuration, showsSecrets: secrets.showSecrets)
    if console.format == .json {
      try console.output(json: tree)
    } else {
      for line in ShowOutputFormatter.lines(tree) { console.output(value: line) }
    }
    try loaded.report(to: console)
  }
}

/// The content of a configuration and the defaults in effect, as text and as JSON.
enum ShowOutputFormatter {
  /// The tree of the configuration, with a member `effective` that has `totem` in the same form.
  static func tree(_ configuration: Configuration, showsSecrets: Bool) -> ConfigurationTree {
    let tree = ConfigurationTree(configuration.projection, showsSecrets: showsSecrets)
    guard case .section(let members) = tree else { return tree }
    let totem = ConfigurationTree.Member("totem", configuration.effectiveTotem)
    // A section "effective" in the file is left out; corosync does not know such a section.
    let own = members.filter { $0.name != "effective" }
    return .section(own + [ConfigurationTree.Member("effective", .section([totem]))])
  }

  // MARK: Text

  static let hiddenSecret = "(secret; --show-secrets prints it)"

  /// The tree as indented lines, one for each section and key.
  static func lines(_ tree: ConfigurationTree) -> [String] {
    guard case .section(let members) = tree else { return [] }
    return members.flatMap { lines($0, depth: 0) }
  }

  /// The lines of a member; the recursion is at most 127 deep, because no name in the map has more
  /// parts.
  private static func lines(_ member: ConfigurationTree.Member, depth: Int) -> [String] {
    let blanks = String(repeating: "  ", count: depth)
    let name = escaped(member.name)
    switch member.tree {
    case .value(let value):
      return ["\(blanks)\(name): \(value.stringBytes.map { escaped($0) } ?? value.description)"]
    case .secret: return ["\(blanks)\(name): \(hiddenSecret)"]
    case .list(let elements):
      return elements.flatMap { lines(.init(member.name, $0), depth: depth) }
    case .section(let members):
      return ["\(blanks)\(name)"] + members.flatMap { lines($0, depth: depth + 1) }
    }
  }
}
