import CorosyncConf

/// Jinja's option `trim_blocks`, which removes the newline after each statement and comment.
enum JinjaWhitespace {
  /// Returns true if a template is rendered with `trim_blocks`, which is Ansible's default.
  static func trimsBlocks(in bytes: [UInt8], path: String) -> Bool {
    let text = bytes[...]
    let header = text.prefix { $0 != .lineFeed }.filter { !$0.isSpace && !$0.isQuote }[...]
    if header.has("#jinja2:"), header.includes("trim_blocks:") {
      return header.includes("trim_blocks:True") || header.includes("trim_blocks:true")
    }
    let ansibleVariables = ["ansible_", "hostvars", "groups[", "inventory_hostname", "play_hosts"]
    if ansibleVariables.contains(where: text.includes) { return true }
    let saltVariables = ["salt[", "salt.", "pillar", "grains", "map.jinja"]
    if saltVariables.contains(where: text.includes) { return false }
    // `{%-` at the start of a line is the usual style where the option is off.
    return path.hasSuffix(".j2")
      && !text.split(separator: .lineFeed).contains { $0.trimmed.has("{%-") }
  }
}
