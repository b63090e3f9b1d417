/// Finds text in a form that corosync can't read: saved in another encoding, or copied with
/// something before each line.
enum UnreadableTextRule: Rule {
  static let ids = TextFormatFaultFinder.RuleName.allCases.map(\.id)
  static let stage = RuleStage.parse
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A file that was saved or copied in a format that corosync can't read.",
    why: "corosync reads plain text with line feeds, and every character is significant. It "
      + "refuses the file, or finds no section in it.",
    example: ExampleBuilder().text.replacing("\n", with: "\r"),
    fix: "Save the file as plain text in UTF-8, with nothing but its own lines.",
    source: "coroparse.c parse_section")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    TextFormatFaultFinder.finding(in: subject.document).map { [$0] } ?? []
  }

  static func explanation(of id: RuleID) -> RuleExplanation { explanations[id] ?? explanation }

  private static let explanations: [RuleID: RuleExplanation] = [
    "file-format": explanation.about(
      "A file that is not plain text, such as a Word document, an archive, the source of a mail or "
        + "a patch.",
      fix: "Save its content as plain text.",
      example: ExampleBuilder().text.split(separator: "\n").map { line in
        let statement = line.drop(while: \.isWhitespace)
        return statement.prefix(1).uppercased() + statement.dropFirst() + "\n"
      }.joined()),
    "text-encoding": explanation.about(
      "A file in UTF-16 or UTF-32, as Notepad and PowerShell save it.",
      fix: "Save the file as UTF-8.",
      example: ExampleBuilder().text.reduce(into: "") { $0 += "\($1)\0" }),
    "line-ends": explanation.about(
      "Line endings other than a line feed, as in files from classic Mac OS.",
      fix: "Save the file with line feeds.",
      example: ExampleBuilder().text.replacing("\n", with: "\r")),
    "text-before-lines": explanation.about(
      "The same prefix on every line, as added by mail quoting, a list or \"cat -n\".",
      fix: "Remove it from all lines.",
      example: ExampleBuilder().text.split(separator: "\n").map { "> \($0)\n" }.joined()),
  ]
}
