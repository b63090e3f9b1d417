import CorosyncConf
import CorosyncReport

/// Prints the result of `lint`.
struct LintReporter {
  let format: LintCommand.Format
  let console: Console

  func showProgress(_ done: Int, of count: Int) {
    guard count > LintRun.batch else { return }
    console.progress("\(done) of \(counted(count, "file"))")
  }

  func print(_ result: LintResult, baseline: String?, isFix: Bool, isDiff: Bool) throws {
    console.complain(result.warnings.map { "warning: \($0)" })
    if let baseline, let count = result.recordedCount {
      let findings = counted(count, "finding is", "findings are")
      console.note("\(findings) recorded in \(escaped(baseline))")
    }
    console.complain(result.repairs.compactMap(\.refusal).map { "error: \($0.reason)" })
    if isDiff {
      for repair in result.repairs {
        guard let (old, new) = repair.contents, old != new else { continue }
        let difference = UnifiedDiff(from: old, to: new, path: repair.file, remark: " (repaired)")
        console.output(bytes: difference.bytes(escaping: true))
      }
    } else if let repaired = result.repairs.first?.contents?.new {
      // Without --diff, only a repair of the standard input has its contents. The standard output
      // is then for the repaired text alone.
      console.output(bytes: repaired)
      let findings = result.files.flatMap { $0.first(LintResult.shownLimit).findings }
      console.complain(findings.flatMap(TextRenderer().lines))
    } else {
      try printFindings(result)
    }
    // An error in a settings file or in the base makes many files fail, but is printed once.
    let failures = (result.unsearched + result.files).compactMap(\.failure).uniqued()
    console.complain(failures.map { "error: \($0)" })
    for report in result.files {
      for part in report.uncheckedParts {
        console.note("\(escaped(report.file)):\(part.line): note: \(part.message)")
      }
    }
    if result.isComparedWithItself {
      console.note(
        "note: the base is the checked-out commit, so no change was compared; after a push, give "
          + "the commit before the push as the base")
    }
    if isFix || isDiff { printRepairs(result.repairs, isDiff: isDiff) }
    console.note("\(isDiff ? "left: " : "")\(summary(result.files))\(limits(of: result))")
  }

  /// Prints the findings in the chosen format.
  ///
  /// Only the first findings of each file are printed; the number of the others goes to the error
  /// output.
  private func printFindings(_ result: LintResult) throws {
    let all = result.files
    let unsearched = result.unsearched
    let shortened = all.map { $0.first(LintResult.shownLimit) }
    let findings = shortened.lazy.flatMap(\.findings)
    switch format {
    case .text: printText(findings)
    case .json: try console.output(json: result)
    case .sarif:
      try console.output(
        json: SarifLog(shortened + unsearched, version: CorosyncEditCommand.release))
    case .gitlab: try console.output(json: findings.map { GitLabIssue($0) })
    case .junit: console.output(bytes: Array(JUnitReport(result).text.utf8))
    case .github: printGitHub(shortened + unsearched)
    }
    for (report, shown) in zip(all, shortened) where report.count > shown.findings.count {
      let others = report.count - shown.findings.count
      console.complain(
        "\(escaped(report.file)): "
          + "\(counted(others, "more finding is", "more findings are")) not shown")
    }
  }

  /// Lists the repairs that were made; with `--diff` the difference already shows them.
  private func printRepairs(_ files: [FileRepairResult], isDiff: Bool) {
    for file in files {
      if let reason = file.objection {
        console.note("\(escaped(file.file)): not repaired: \(reason)")
      }
    }
    for file in files where !isDiff {
      for repair in file.applied {
        console.note(
          "\(escaped(file.file)):\(repair.line): repaired (\(repair.title)): "
            + "\(repair.message) [\(repair.rule)]")
      }
      if file.isStillRefused {
        console.note("\(escaped(file.file)): corosync still refuses the file")
      }
    }
    let repairs = files.flatMap(\.applied)
    let changes = repairs.count { $0.changesMap }
    let state = isDiff ? "possible" : "made"
    let repaired = counted(files.count { !$0.applied.isEmpty }, "file")
    var text = "\(counted(repairs.count, "repair")) \(state) in \(repaired)"
    if changes > 0 {
      let verb = changes == 1 ? "changes" : "change"
      text += "; \(changes) of them \(verb) what the daemon loads"
    }
    console.note(text)
  }

  /// The totals in one line: `2 errors, 1 warning in 2 of 5 files`.
  private func summary(_ reports: [FileReport]) -> String {
    let errors = reports.reduce(0) { $0 + $1.count(of: .error) }
    let warnings = reports.reduce(0) { $0 + $1.count(of: .warning) }
    let faulty = reports.count { !$0.findings.isEmpty }
    let unread = reports.count { $0.failure != nil }
    let files = counted(reports.count, "file")
    var text =
      if errors + warnings > 0 {
        "\(counted(errors, "error")), \(counted(warnings, "warning")) in \(faulty) of \(files)"
      } else if unread == reports.count {
        "no file was checked"
      } else if unread > 0 {
        "nothing found in \(reports.count - unread) of \(files)"
      } else {
        "nothing found in \(files)"
      }
    let known = reports.reduce(0) { $0 + $1.knownCount }
    if known > 0 { text += "; \(known) known from the baseline" }
    if unread > 0 { text += "; \(unread) not read" }
    return text
  }

  /// The end of the summary: what was not checked, and what does not fail.
  private func limits(of result: LintResult) -> String {
    let templates = result.files.count(where: \.isTemplate)
    var clauses: [String] = []
    if templates > 0 {
      clauses.append("only the literal text of \(counted(templates, "template")) was checked")
    }
    if result.uncomparedCount > 0 {
      let files = counted(result.uncomparedCount, "file has", "files have")
      clauses.append("\(files) no version in the base to be compared with")
    }
    if result.excludedCount > 0 {
      clauses.append("the settings exclude \(counted(result.excludedCount, "path"))")
    }
    if result.hasPassed, !result.isClean { clauses.append(reasonForPassing(result)) }
    return clauses.map { "; \($0)" }.joined()
  }

  /// Says why a result with findings has passed.
  private func reasonForPassing(_ result: LintResult) -> String {
    let areAllTolerated = result.files.allSatisfy { report in
      report.toleratedRules.isSuperset(of: report.findings.map(\.rule))
    }
    guard areAllTolerated, let rule = result.findings.first?.rule else {
      return "warnings don't fail"
    }
    return "\(rule) fails only if it is selected"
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
    var failures: Set<String> = []
    for report in reports {
      for finding in report.findings { console.output(GitHubCommands.line(finding)) }
      if let failure = report.failure, failures.insert(failure).inserted {
        console.output(GitHubCommands.line(file: report.file, failure: failure))
      }
    }
  }
}
