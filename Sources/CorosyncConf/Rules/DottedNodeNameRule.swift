enum DottedNodeNameRule: Rule {
  static let ids: [RuleID] = ["dotted-node-name"]
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, a node name that contains a dot.",
    why: "pmxcfs cuts the host name at the first dot, and looks for the node and its guests under "
      + "the short name. Only a machine that just votes, without Proxmox VE, can have such a name.",
    example: ExampleBuilder.with { $0.nodes[2][0] = "name: tres.example.com" },
    fix: "Use the host name without its domain.",
    source: "pmxcfs.c main")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.options.profile == .proxmox else { return [] }
    return subject.nodes.compactMap { node in
      node.name.flatMap(DottedNodeName.init).map {
        finding(at: $0.range, "\($0.message); \($0.advice)")
      }
    }
  }
}

/// A node name that Proxmox VE can't use, because it has a dot.
struct DottedNodeName {
  let range: Range<Int>
  let message: String
  let advice: String

  /// Returns nil for a name without a dot.
  init?(_ name: Sourced<String>) {
    let text = name.value
    guard let dot = text.firstIndex(of: ".") else { return nil }
    range = name.range
    message =
      "Proxmox VE cuts host names at the first dot, so a node named \"\(redacted(text))\" can't "
      + "find its guests"
    let hasDomain = HostNameValidator.isPlausible(text)
    advice = hasDomain ? "use \"\(text[..<dot])\"" : "use the host name without its domain"
  }
}
