package import CorosyncConf

/// The checks for the text of a file while it is edited.
package enum EditorCheckMode: Sendable {
  /// The checks of `lint`.
  case lint(Linter)

  /// The checks of `edit`, whose result replaces a live file; `isRunning` is true if a running
  /// corosync uses the live file.
  case replacement(of: Configuration, RuleOptions, isRunning: Bool)

  var release: Release {
    switch self {
    case .lint(let linter): linter.options.release
    case .replacement(let live, _, _): live.document.release
    }
  }

  func findings(in configuration: Configuration, named name: String) -> [Diagnostic] {
    switch self {
    case .lint(let linter):
      let source = LintSource(name: name, bytes: configuration.document.bytes)
      return linter.check(configuration, source).findings.map(\.diagnostic)
    case .replacement(let live, let options, let isRunning):
      let findings = Self.rules.check(configuration, replacing: live, options: options)
      // An unreadable file has no meaning that could be compared.
      guard isRunning, configuration.document.isWellFormed else { return findings }
      let subject = HazardSubject(from: live, to: configuration, options: options)
      let hazards = Self.findings(aboutHazardsOf: subject, options)
      return findings.adding(ofChange: hazards, in: configuration.document).sortedByPosition()
    }
  }

  private static func findings(
    aboutHazardsOf subject: HazardSubject, _ options: RuleOptions
  ) -> [Diagnostic] {
    HazardRuleSet.standard.hazards(of: subject).compactMap { hazard in
      if hazard.kind == .notice { return nil }
      // `edit` makes these changes on all nodes at once, where they are no hazard.
      if hazard.remedy == .simultaneousReload, options.profile != .proxmox { return nil }
      return Diagnostic(
        hazard.id, .error, at: hazard.range ?? 0..<0, "\(hazard.message); hint: \(hazard.advice)")
    }
  }

  /// All rules except those about `config_version`, which is raised when the file is installed.
  private static let rules = RuleSet.standard.without(
    ["config-version-missing", "config-version-not-raised"])
}
