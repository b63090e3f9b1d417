enum NodeNameUnusableRule: Rule {
  static let ids: [RuleID] = ["node-name-unusable"]
  static let explanation = RuleExplanation(
    finds: "Names of nodes with other characters than letters, digits, \"-\", \".\" and \"_\".",
    why: "No host has such a name, so that a daemon does not find its own node by it, and the "
      + "tools around corosync take a blank for the end of the name.",
    example: ExampleBuilder.with { $0.nodes[2][0] = "name: tres (old)" },
    fix: "Write the host name as \"uname -n\" prints it, and put remarks into comments.",
    source: "hostname(7); totemconfig.c find_local_node")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.nodes.compactMap { node in
      guard let name = node.name, !HostNameValidator.hasUsableBytes(name.value),
        !isOfOtherRules(name.value)
      else { return nil }
      return finding(
        at: name.range,
        "\"\(redacted(name.value))\" can't be the name of a host; write what \"uname -n\" prints")
    }
  }

  /// Returns true if the rules about quotation marks or comments behind values report the name.
  private static func isOfOtherRules(_ name: String) -> Bool {
    name.hasPrefix("\"") || name.contains("#")
  }
}
