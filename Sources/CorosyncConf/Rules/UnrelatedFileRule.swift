/// Finds files without any setting for corosync: empty ones, and those of other programs.
enum UnrelatedFileRule: Rule {
  private static let empty: RuleID = "file-empty"
  static let foreign: RuleID = "file-of-other-program"

  static let ids = [empty, foreign]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds:
      "A different kind of file: one without corosync sections, command output, or a script, page "
      + "or YAML file with an embedded configuration.",
    why: "corosync does not start with it, and other findings about such a file would only "
      + "mislead.",
    example: "services:\n  web:\n    image: nginx\n",
    fix: "Specify the path of the corosync configuration, usually /etc/corosync/corosync.conf.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let document = subject.document
    // The tags of a template can stand for all of its sections.
    if let content = NonCorosyncFilePart(document), content.kind == .otherProgram,
      document.isWellFormed || TemplateOrMergeMarker(document) == nil
    {
      // The finding is at the line where corosync stops reading, if there is one.
      let line =
        document.problems.first.map { document.lines[$0.line] }
        ?? document.lines.first { !$0.isBlankOrComment }
      return [Diagnostic(foreign, .error, at: line?.content ?? 0..<0, content.reason)]
    }
    guard document.lines.allSatisfy(\.isBlankOrComment) else { return [] }
    let hasComments = document.lines.contains { $0.kind == .comment }
    return [
      Diagnostic(
        empty, .error, at: 0..<0, hasComments ? "the file has only comments" : "the file is empty")
    ]
  }

  static func explanation(of id: RuleID) -> RuleExplanation {
    guard id == empty else { return explanation }
    return explanation.about(
      "A file that is empty or has only comments.",
      fix: "Create a file with \"corosync-edit create\", or restore the one that was lost.",
      example: "")
  }
}

extension RuleID {
  /// True if a finding of this name is about the whole text, so that no other finding is reported.
  package var isAboutWholeText: Bool {
    SyntaxRule.isAboutWholeText(self) || UnrelatedFileRule.ids.contains(self)
  }
}
