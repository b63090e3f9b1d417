import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

struct LintCommand: CommandWithConsole {
  static let configuration = CommandConfiguration(
    commandName: "lint", abstract: "Check files for errors; --fix corrects some.",
    discussion: """
      Without a path, lint checks the live file. In a directory, it checks the configurations and \
      templates with "corosync" in their name. It exits with 1 if there are findings. "man \
      corosync-edit-lint" describes the settings file .corosync-edit, and comments that suppress a \
      finding.

        corosync-edit lint
        corosync-edit lint corosync.conf
        corosync-edit lint --fix corosync.conf
        corosync-edit lint . --base origin/main
      """)

  enum Format: String, OutputFormat, CaseIterable {
    case text
    case json
    case sarif
    case github
    case gitlab
    case junit
  }

  @OptionGroup var input: InputFileListOptions
  @OptionGroup var selection: FindingFilterOptions

  @Flag(help: "Apply the safe fixes.")
  var fix = false

  @Flag(help: "With --fix or --diff: also apply fixes that may change the meaning of a file.")
  var unsafe = false

  @Flag(help: "Show what --fix would change, and change nothing.")
  var diff = false

  @Option(
    help: ArgumentHelp(
      "Also check the change since this git revision, directory or file.",
      discussion: "Finds changes that a reload refuses or that endanger the cluster.",
      valueName: "rev-or-path"))
  var base: String?

  @Option(
    help: ArgumentHelp(
      "Hide the findings that this file lists. If it does not exist, it is created, except in CI.",
      valueName: "path"),
    completion: .file())
  var baseline: String?

  @Flag(help: "Write the current findings to the baseline.")
  var updateBaseline = false

  @Flag(help: "Skip the named files that \"lint .\" would not pick; for hooks.")
  var discover = false

  @OptionGroup var formats: FormatOptions<Format>
  var format: Format { formats.chosen }

  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }

  func run() throws {
    let paths = input.all.isEmpty ? [try liveFile()] : input.all
    let options = options(for: paths)
    var run = try LintRun(
      Linter(options), base: base, baselineFile: baseline,
      updatesBaseline: updateBaseline,
      needsBaseline: Self.isInCI)
    run.overrides = selection.overrides
    run.discovers = discover
    if fix || diff {
      let daemonFile = diff ? nil : LocalDaemonProcess.find()?.realPath
      run.repair = .init(isUnsafe: unsafe, isWritten: !diff, daemonFile: daemonFile)
    }
    // The user may type the input at the terminal, so the "working" notice must not appear.
    if input.all.contains("-") { ProgressLine.end() }
    let reporter = LintReporter(format: format, console: console)
    let result: LintResult
    do {
      result = try run.lint(paths, progress: reporter.showProgress)
    } catch let error as InputError where error.isWrongUsage {
      throw ValidationError(error.description)
    }
    // A version that `--corosync` gives has had these warnings already.
    if selection.target.corosync == nil {
      result.releases.min()?.warnIfTooOld(console)
      // Warn only about a version that a settings file has asked for, not about the installed one.
      let named = result.releases.filter { $0.number != options.release.number && $0 != .next }
      named.max()?.warnIfTooNew(console)
    }
    try reporter.print(result, baseline: baseline, isFix: fix, isDiff: diff)
    if paths.count == 1, base == nil, format == .text { hintAtDryRun(ofCopy: paths[0]) }
    try exitStatus(of: result).throwUnlessDone()
  }

  private func exitStatus(of result: LintResult) -> ExitStatus {
    let refusals = result.repairs.compactMap(\.refusal)
    if !result.failures.isEmpty || refusals.contains(where: \.isFailure) { return .files }
    let hasDifference = diff && result.repairs.contains { !$0.applied.isEmpty }
    if !result.hasPassed || !refusals.isEmpty || hasDifference { return .refused }
    return .done
  }

  /// Suggests a dry run if the file is a copy beside the live file.
  ///
  /// Such a copy is about to replace the live file, and a valid file can still be a harmful change.
  private func hintAtDryRun(ofCopy path: String) {
    guard LocalDaemonProcess.find()?.hasCopy(at: path) == true else { return }
    let command: ShellCommand = "corosync-edit apply \(path: path) --dry-run"
    console.note("hint: to check it against the running cluster too: \(here: command)")
  }

  /// The file to check if none is named; throws on a machine that has none.
  private func liveFile() throws -> String {
    let path = LocalDaemonProcess.file()
    if BoundedFileSystem().isMissing(FilePath(path)) { try input.requireFile() }
    if format == .text { console.note("checking \(escaped(path))") }
    return path
  }

  /// True if a variable is set by which systems for CI make themselves known.
  private static var isInCI: Bool {
    ["CI", "JENKINS_URL", "TF_BUILD", "TEAMCITY_VERSION"].contains { (name: String) in
      guard let value = variable(name)?.lowercased() else { return false }
      return !["", "0", "false"].contains(value)
    }
  }

  /// The options that apply unless a settings file changes them.
  private func options(for paths: [String]) -> LintOptions {
    var options = LintOptions()
    let release = selection.target.release
    options.release = release
    options.daemonOnly = selection.daemonOnly
    if paths.count == 1 {
      options.rules.machine = .here(startingWith: paths[0])
      options.rules.profile = .here(of: paths[0])
      if options.rules.profile != nil { options.releaseOfLiveFile = release }
    }
    guard selection.resolve else { return options }
    if RuntimeTrait.isEnabled {
      options.rules.resolver = .system
    } else {
      console.complain("note: host names were not checked: this static build can't resolve them")
    }
    return options
  }

  func validate() throws {
    // A script whose list of files is empty must not repair or judge the live file instead.
    let needsNamedFiles = fix || discover || base != nil || baseline != nil
    if needsNamedFiles { try input.requireFile() }
    if unsafe, !fix, !diff { throw ValidationError("--unsafe needs --fix or --diff") }
    if updateBaseline, baseline == nil {
      throw ValidationError("--update-baseline needs --baseline")
    }
    if updateBaseline, fix || diff {
      throw ValidationError("--update-baseline can't be combined with --fix or --diff")
    }
    if diff, format != .text {
      throw ValidationError("--diff can't be combined with --format")
    }
    if let base, base.isEmpty || base.hasPrefix("-") {
      throw ValidationError(
        "--base takes a revision, a directory or a file, not \"\(escaped(base))\"")
    }
    let fixesStandardInput = input.all.contains("-") && fix && !diff
    guard fixesStandardInput else { return }
    if input.all.count > 1 { throw ValidationError("--fix with - takes no other path") }
    if format != .text {
      throw ValidationError("--fix with - prints the repaired text, and takes no --format")
    }
  }
}
