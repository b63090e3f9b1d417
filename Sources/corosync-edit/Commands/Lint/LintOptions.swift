public import ArgumentParser
public import CorosyncConf
import CorosyncReport

/// The options for the findings to show, and for the release of corosync.
struct FindingFilterOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Show only findings of these rules. Separate them with commas, or repeat the option.",
      valueName: "rule"))
  var select: [String] = []

  @Option(
    help: ArgumentHelp(
      "Don't show findings of these rules. Separate them with commas, or repeat the option.",
      valueName: "rule"))
  var ignore: [String] = []

  @Option(help: "The lowest severity that is shown. Default: warning.")
  var severity: Diagnostic.Severity?

  @Option(
    help: ArgumentHelp(
      "The lowest severity that makes lint fail; milder findings are only shown. Default: warning.",
      valueName: "severity"))
  var failOn: Diagnostic.Severity?

  @Flag(help: "Show only errors that make corosync reject the file.")
  var daemonOnly = false

  @OptionGroup var target: ReleaseOptions

  @Option(name: .customLong("for"), help: "Also check compatibility with this tool or platform.")
  var profile: Profile?

  @Flag(help: "Resolve host names, as corosync does.")
  var resolve = false

  func validate() throws {
    if !select.isEmpty, names(select).isEmpty { throw ValidationError("--select names no rule") }
    if let mistake = KnownRuleNames().mistake(among: names(select + ignore)) {
      throw ValidationError(mistake)
    }
  }

  /// The choices that override those of settings files.
  var overrides: LintSettings {
    var settings = LintSettings()
    if !select.isEmpty { settings.selected = Set(names(select).map { RuleID(rawValue: $0) }) }
    if !ignore.isEmpty { settings.ignored = Set(names(ignore).map { RuleID(rawValue: $0) }) }
    settings.severity = severity
    settings.release = target.corosync
    settings.profile = profile
    settings.failsOn = failOn
    return settings
  }

  private func names(_ lists: [String]) -> [String] {
    lists.flatMap { $0.split { $0 == "," || $0 == " " }.map(String.init) }
  }
}

extension Diagnostic.Severity: ExpressibleByArgument {}

extension Profile: ExpressibleByArgument {}
