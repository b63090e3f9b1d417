enum ValueCutRule: Rule {
  static let ids: [RuleID] = ["value-cut"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A name or value whose last character ends with the byte A0 in UTF-8, such as à, Š or a "
      + "no-break space.",
    why: "corosync 3.1.8 and later treat that byte as whitespace and strip it, which leaves half a "
      + "character. Older versions keep it.",
    example: ExampleBuilder.with { $0.setTotem("cluster_name", "voil\u{E0}") },
    fix: "End the value with another character.",
    source: "coroparse.c remove_whitespace")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.marks.contains(.cut) else { return [] }
    let document = subject.document
    return subject.keys.compactMap { key in
      let end = key.valueRange.upperBound
      let isCut =
        end < document.lines[key.line].contentEnd && document.bytes[end] == 0xA0
        && end > key.valueRange.lowerBound && document.bytes[end - 1] >= 0xC2
      let endsWithA0 = document[key.valueRange].last == 0xA0 && key.valueRange.count > 1
      guard endsWithA0 || isCut else { return nil }
      return finding(
        at: key.valueRange,
        "corosync 3.1.8 and later truncate the last character of this value; end it with a "
          + "different one")
    }
  }
}
