import CorosyncConf
import CorosyncReport

struct LintReporter {
  /// The highest number of findings that are printed for one file.
  static let limit = 1000

  let format: LintOutputOptions.Format
  let console: Console

  /// Prints the findings in the chosen format.
  ///
  /// Only the first findings of each file are printed; the number of the others goes to the error
  /// output. The reports in `unsearched` were already printed there, and are repeated in the
  /// formats that list unreadable files.
  func print(_ all: [FileReport], _ unsearched: [FileReport] = []) throws {
    let reports = all.map { $0.first(Self.limit) }
    let findings = reports.lazy.flatMap(\.findings)
    switch format {
    case .text: printText(findings)
    case .json: try console.output(json: findings.map { LintFindingJSON($0) })
    case .sarif:
      try console.output(json: SarifLog(reports + unsearched, version: CorosyncEditCommand.release))
    case .gitlab: try console.output(json: findings.map { GitLabIssue($0) })
    case .junit: console.output(bytes: Array(JUnitReport(reports + unsearched).text.utf8))
    case .github: printGitHub(reports + unsearched)
    }
    for (report, shown) in zip(all, reports) where report.count > shown.findings.count {
      let others = report.count - shown.findings.count
      console.complain(
        "\(escaped(report.file)): "
          + "\(counted(others, "more finding is", "more findings are")) not shown")
    }
    console.complain(reports.compactMap(\.failure).map { "error: \($0)" })
  }

  func complain(_ reports: [FileReport]) {
    let renderer = TextRenderer()
    console.complain(reports.flatMap { $0.first(Self.limit).findings }.flatMap(renderer.lines))
    console.complain(reports.compactMap(\.failure).map { "error: \($0)" })
  }

  /// The totals in one line: `2 errors, 1 warning in 2 of 5 files`.
  func summary(_ reports: [FileReport]) -> String {
    let errors = reports.reduce(0) { $0 + $1.count(of: .error) }
    let warnings = reports.reduce(0) { $0 + $1.count(of: .warning) }
    let faulty = reports.count { !$0.findings.isEmpty }
    let unread = reports.count { $0.failure != nil }
    let files = count(reports.count, "file")
    let clean =
      unread == reports.count
      ? "no file was checked"
      : "nothing found in \(unread == 0 ? "" : "\(reports.count - unread) of ")\(files)"
    let text =
      errors + warnings == 0
      ? clean
      : "\(count(errors, "error")), \(count(warnings, "warning")) in \(faulty) of \(files)"
    let known = reports.reduce(0) { $0 + $1.knownCount }
    return text + (known == 0 ? "" : "; \(known) known from the baseline")
      + (unread == 0 ? "" : "; \(unread) not read")
  }

  private func printText(_ findings: some Sequence<LintFinding>) {
    let renderer = TextRenderer(usesColors: console.colorsOutput)
    for finding in findings {
      // The lines are written as bytes: the renderer already escapes the content of files, and the
      // console would also escape the color codes.
      let lines = renderer.lines(finding).flatMap { console.wrapped($0) }.map { $0 + "\n" }
      console.output(bytes: Array(lines.joined().utf8))
    }
  }

  private func printGitHub(_ reports: [FileReport]) {
    for report in reports {
      for finding in report.findings { console.output(GitHubCommands.line(finding)) }
      if let failure = report.failure {
        console.output(GitHubCommands.line(file: report.file, failure: failure))
      }
    }
  }

  func count(_ number: Int, _ word: String) -> String {
    counted(number, word)
  }
}
