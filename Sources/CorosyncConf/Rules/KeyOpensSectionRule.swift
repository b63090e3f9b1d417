enum KeyOpensSectionRule: Rule {
  static let ids: [RuleID] = ["key-opens-section"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A line of the form \"key: value {\".",
    why: "Any line that contains \"{\" opens a section, so the key is lost and the section gets an "
      + "unintended name.",
    example: ExampleBuilder.totem("token: 5000 {", "}"),
    fix: "Remove the brace, or the value.",
    source: "coroparse.c parse_section")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let document = subject.document
    return document.sections.dropFirst().compactMap { section in
      guard let range = document.lostKey(openedBy: section) else { return nil }
      let key = subject.secrets.redacted(document[range].prefix(40))
      return finding(at: range, "\"\(key)\" is parsed as a section name, not as a key")
    }
  }
}
