import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// A run of `lint`: the files, and what is done with them.
struct LintJob {
  let paths: [String]
  var selection = LintSelection()
  var fix = false
  var unsafe = false
  var diff = false
  var base: String?
  var baseline: String?
  var updateBaseline = false
  var format = LintOutputOptions.Format.text
  let console: Console

  init(_ paths: [String], _ console: Console) {
    (self.paths, self.console) = (paths, console)
  }

  func run() throws {
    let settings = SettingsFinder()
    let search = ConfigurationSearch(paths, settings: settings)
    let stored = try storedBaseline()
    let run = try lintRun(settings, baseline: updateBaseline ? nil : stored)
    try validateBase(run.base, search.files)
    let unsearched = search.unsearched
    console.complain(unsearched.compactMap(\.failure).map { "error: \($0)" })
    if selection.release == nil {
      let releases = search.files.compactMap { try? run.linter(for: $0).options.release }
      releases.min()?.warnIfTooOld(console)
    }
    let outcomes = run.outcomes(search.files)
    var reports = outcomes.map(\.report)
    completeAcrossFiles(&reports, run)
    if let baseline, updateBaseline || stored == nil, !diff {
      try write(Baseline(reports), to: baseline)
      reports = reports.map { $0.failure == nil ? $0.withoutFindings : $0 }
    }
    try show(outcomes, reports, unsearched)
    let hasFailure =
      !unsearched.isEmpty || reports.contains { $0.failure != nil }
      || outcomes.contains { $0.refusal?.isFailure ?? false }
    if hasFailure { throw ExitStatus.files.code }
    let hasFindings = reports.contains { !$0.findings.isEmpty }
    if hasFindings || outcomes.contains(where: { $0.refusal != nil || !$0.difference.isEmpty }) {
      throw ExitStatus.refused.code
    }
  }
}

// MARK: - The parts of a run

extension LintJob {
  /// Refuses a base with which some of the files can't be compared.
  private func validateBase(_ base: LintBase?, _ files: [String]) throws {
    switch base {
    case .content where files.count > 1:
      throw ValidationError("--base with a file takes one file to lint; give a revision instead")
    case .revision where files.contains("-"):
      throw ValidationError("--base with a revision does not go with -; give a file instead")
    default: break
    }
  }

  private func lintRun(_ settings: SettingsFinder, baseline stored: Baseline?) throws -> LintRun {
    var defaults = LintOptions()
    defaults.release = selection.release ?? .ofThisMachine()
    if selection.resolve { defaults.rules.resolver = resolver() }
    if paths.count == 1 {
      defaults.rules.machine = RuleOptions.Machine.here(startingWith: paths[0])
    }
    let home = baseline.map { FilePath($0).removingLastComponent() } ?? FilePath(".")
    let repair: LintRun.Repair =
      diff ? .show(unsafe: unsafe) : fix ? .write(unsafe: unsafe) : .none
    return LintRun(
      defaults: defaults, selection: selection, settings: settings, baseline: stored,
      home: SettingsFinder.absolute(home), base: try base.map { try LintBase($0) },
      repair: repair, ownFiles: fix && !diff ? OwnFiles() : nil,
      console: console)
  }

  private func resolver() -> Resolver? {
    #if Runtime
    return SystemResolver().resolver
    #else
    console.complain("note: host names were not checked: this program can't look them up")
    return nil
    #endif
  }

  private func completeAcrossFiles(_ reports: inout [FileReport], _ run: LintRun) {
    let check = CrossFileCheck(reports)
    guard !check.candidates.isEmpty else { return }
    let files = reports.map(\.file)
    check.complete(&reports) { index in
      // The standard input can't be read a second time.
      files[index] == "-"
        ? nil : try? run.source(files[index], bytes: try InputFile.read(files[index]))
    } linter: { index in
      (try? run.linter(for: files[index])) ?? Linter(LintOptions())
    }
  }

  private func storedBaseline() throws -> Baseline? {
    guard let baseline, let bytes = try InputFile.readIfPresent(baseline) else { return nil }
    do {
      return try Baseline(parsing: String(decoding: bytes, as: UTF8.self))
    } catch {
      throw Failure(.files, "\(escaped(baseline)):\(error.line): \(error)")
    }
  }

  private func write(_ found: Baseline, to path: String) throws {
    let bytes = Array(found.text.utf8)
    do throws(StoreError) {
      let file = try ConfigurationFile(path: FilePath(path))
      console.complain(try file.replace(with: bytes, over: file.read()).map { "warning: \($0)" })
    } catch .call(let error) where error.errno == .noSuchFileOrDirectory {
      try NewFile.make(path, of: bytes)
    } catch {
      throw error
    }
    let count = counted(found.count, "finding is", "findings are")
    console.note("\(count) on record in \(escaped(path))")
  }

  private func show(
    _ outcomes: [LintRun.Outcome], _ reports: [FileReport], _ unsearched: [FileReport]
  ) throws {
    let reporter = LintReporter(format: format, console: console)
    for outcome in outcomes {
      if let refusal = outcome.refusal { console.complain("error: \(refusal.reason)") }
      console.output(bytes: outcome.difference.flatMap { Array("\($0)\n".utf8) })
    }
    if let repaired = outcomes.lazy.compactMap(\.repaired).first {
      console.output(bytes: repaired)
      reporter.complain(reports)
    } else if diff {
      console.complain(reports.compactMap(\.failure).map { "error: \($0)" })
    } else {
      try reporter.print(reports, unsearched)
    }
    if fix || diff { showRepairs(outcomes, reporter) }
    console.note("\(diff ? "left: " : "")\(reporter.summary(reports))")
  }

  /// Lists the repairs that were made; with `--diff` the difference already shows them.
  private func showRepairs(_ outcomes: [LintRun.Outcome], _ reporter: LintReporter) {
    for outcome in outcomes {
      guard let reason = outcome.hindrance else { continue }
      console.note("\(escaped(outcome.report.file)): not repaired: \(reason)")
    }
    for outcome in outcomes where !diff {
      for repair in outcome.repairs {
        console.note(
          "\(escaped(outcome.report.file)):\(repair.line): repaired (\(repair.title)): "
            + "\(repair.message) [\(repair.rule)]")
      }
    }
    let repairs = outcomes.flatMap(\.repairs)
    let changes = repairs.count { $0.changesMap }
    let effect =
      changes == 0
      ? "" : "; \(changes) of them \(changes == 1 ? "changes" : "change") what the daemon loads"
    console.note(
      "\(reporter.count(repairs.count, "repair")) \(diff ? "possible" : "made") in "
        + reporter.count(outcomes.count { !$0.repairs.isEmpty }, "file") + effect)
  }
}
