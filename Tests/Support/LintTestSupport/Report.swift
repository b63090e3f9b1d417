import CorosyncConf
import CorosyncReport

/// The library's report about a text.
func report(_ text: String, _ change: (inout LintOptions) -> Void = { _ in }) -> FileReport {
  var options = LintOptions()
  options.release = .debian12
  change(&options)
  return Linter(options).lint(LintSource(name: "corosync.conf", bytes: Array(text.utf8)))
}

/// The rules that report something in a text, by place.
func rules(_ text: String, _ change: (inout LintOptions) -> Void = { _ in }) -> [RuleID] {
  report(text, change).findings.map(\.rule)
}
