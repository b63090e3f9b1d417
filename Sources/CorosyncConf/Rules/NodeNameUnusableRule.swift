enum NodeNameUnusableRule: Rule {
  static let ids: [RuleID] = ["node-name-unusable"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "Node names that contain characters other than letters, digits, \"-\", \".\" and \"_\".",
    why: "No host has such a name, so corosync can't identify the local node by it. Other cluster "
      + "tools treat a space as the end of the name.",
    example: ExampleBuilder.with { $0.nodes[2][0] = "name: tres (old)" },
    fix: "Use the host name as printed by \"uname -n\", and put remarks in comments.",
    source: "hostname(7); totemconfig.c find_local_node")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.nodes.compactMap { node in
      guard let name = node.name, !HostNameValidator.hasUsableBytes(name.value),
        !isOfOtherRules(name.value)
      else { return nil }
      return finding(
        at: name.range,
        "\"\(redacted(name.value))\" is not a valid host name; use the output of \"uname -n\"")
    }
  }

  /// Returns true if the rules about quotation marks or comments behind values report the name.
  private static func isOfOtherRules(_ name: String) -> Bool {
    name.hasPrefix("\"") || name.contains("#")
  }
}
