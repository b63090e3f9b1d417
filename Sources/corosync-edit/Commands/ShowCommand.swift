import ArgumentParser
import CorosyncConf
import CorosyncReport

struct ShowCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Print the settings of a file, and the defaults in effect.",
    discussion: """
      Prints every key with the value that corosync uses. The "effective" section lists the totem \
      timers and other settings in use, including defaults and values that corosync computes.

        corosync-edit show
        corosync-edit show corosync.conf
        corosync-edit history last    # show the last change
      """)

  @OptionGroup var secrets: SecretOptions
  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let loaded = try ConfigurationWithUidgid(input.files)
    let configuration = loaded.shown(withSecrets: secrets.showSecrets)
    let tree = configuration.treeWithValuesInEffect(showsSecrets: secrets.showSecrets)
    if console.format == .json {
      try console.output(json: tree)
    } else {
      for line in ShowOutputFormatter.lines(tree) { console.output(value: line) }
    }
    try loaded.report(to: console)
  }
}

/// The content of a configuration and the defaults in effect, as text.
enum ShowOutputFormatter {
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
