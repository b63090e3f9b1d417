public import ArgumentParser
public import CorosyncConf
import CorosyncReport

/// The options for the findings to show, and for the release of corosync.
struct LintSelectionOptions: ParsableArguments {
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

  @Option(help: "The lowest severity that is shown and affects the exit status. Default: warning.")
  var severity: Diagnostic.Severity?

  @Flag(help: "Show only mistakes for which corosync refuses the file.")
  var daemonOnly = false

  @OptionGroup var target: ReleaseOptions

  @Option(name: .customLong("for"), help: "Another tool that reads the files, or their platform.")
  var profile: Profile?

  @Flag(help: "Look host names up, as corosync does.")
  var resolve = false

  func validate() throws {
    if !select.isEmpty, names(select).isEmpty { throw ValidationError("--select names no rule") }
    for name in names(select) + names(ignore) where !LintRules.isKnown(RuleID(rawValue: name)) {
      let nearest = LintRules.nearest(to: name).first.map { "; did you mean \"\($0)\"?" }
      throw ValidationError("there is no rule \"\(escaped(name))\"\(nearest ?? "")")
    }
  }

  var selection: LintSelection {
    LintSelection(
      select: select.isEmpty ? nil : names(select), ignore: ignore.isEmpty ? nil : names(ignore),
      severity: severity, daemonOnly: daemonOnly,
      release: target.corosync, profile: profile, resolve: resolve)
  }

  private func names(_ lists: [String]) -> [String] {
    lists.flatMap { $0.split { $0 == "," || $0 == " " }.map(String.init) }
  }
}

/// The findings to show, and the release of corosync.
struct LintSelection {
  /// The names of rules; nil for those of the settings file.
  var select: [String]?
  var ignore: [String]?
  var severity: Diagnostic.Severity?
  var daemonOnly = false

  /// Nil for the installed release.
  var release: Release?
  var profile: Profile?
  var resolve = false

  /// Overrides options with those of the command line.
  func apply(to options: inout LintOptions) {
    if let select { options.selected = Set(select.map { RuleID(rawValue: $0) }) }
    if let ignore { options.ignored = Set(ignore.map { RuleID(rawValue: $0) }) }
    if let severity { options.severity = severity }
    if let release { options.release = release }
    if let profile { options.rules.profile = profile }
    options.daemonOnly = daemonOnly
  }
}

extension Diagnostic.Severity: ExpressibleByArgument {}

extension Profile: ExpressibleByArgument {}

struct LintOutputOptions: ParsableArguments {
  enum Format: String, ExpressibleByArgument, CaseIterable {
    case text
    case json
    case sarif
    case github
    case gitlab
    case junit
  }

  @Option(help: "Print findings as text for people or in the format of a program.")
  var format = Format.text

  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }
}
