package import CorosyncConf

/// The objections to a change: errors in the file, hazards, and failed checks of the cluster.
package struct Objections: Sendable, Hashable {
  /// The errors that the rules find in the new file.
  package internal(set) var findings: [Diagnostic]
  /// The hazards of a reload for the cluster.
  package internal(set) var hazards: [Hazard]
  /// The failed checks of the running cluster.
  package let preflight: [Preflight.Finding]

  static let none = Objections(findings: [], hazards: [], preflight: [])

  /// True if there are no objections.
  package var isEmpty: Bool { findings.isEmpty && hazards.isEmpty && preflight.isEmpty }

  /// True if there are objections that depend on the cluster.
  var concernCluster: Bool { !hazards.isEmpty || !preflight.isEmpty }

  /// The names with which `--force` overrides these objections, sorted, without those that can't be
  /// overridden.
  package var forcible: [String] {
    let names =
      findings.filter { !Objections.isNeverForced($0) }.map(\.rule.rawValue)
      + hazards.filter { $0.kind == .accepted }.map(\.id.rawValue)
      + preflight.filter(\.isForcible).map(\.check.rawValue)
    return Set(names).sorted()
  }

  /// The hazards that don't merely follow from an error in the new file.
  ///
  /// Beside a mistake in the file, those that steps avoid are left out too: the corrected file will
  /// be offered its steps.
  package var independentHazards: [Hazard] {
    let independent = hazards.independent(of: findings)
    let hasMistake = !findings.isEmpty || independent.contains { $0.remedy == nil }
    return hasMistake ? independent.filter { !$0.isRemovedBySteps } : independent
  }

  /// True for findings about files that the daemons or Proxmox VE can't read, which must never be
  /// written.
  ///
  /// A reload would leave the daemons in a state that only another reload ends, and some values
  /// make them abort.
  static func isNeverForced(_ finding: Diagnostic) -> Bool {
    RuleSet.standard.stage(of: finding.rule) == .parse || finding.isUnreadableForProxmox
  }
}
