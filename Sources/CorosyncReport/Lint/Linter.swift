public import CorosyncConf

/// Lints single files or whole directories, from any thread.
public struct Linter: Sendable {
  /// The options for the rules and for the findings that are shown.
  public internal(set) var options: LintOptions

  /// The known findings that are not shown again; nil if there are none.
  public internal(set) var baseline: Baseline?

  /// The standard rules, followed by the program's own.
  private let rules: RuleSet
  let ruleNames: KnownRuleNames

  /// Creates a linter.
  ///
  /// - Parameters:
  ///   - options: The options; a directory's settings file overrides them.
  ///   - baseline: The findings to leave out.
  ///   - ownRules: Rules to check besides the standard ones. Settings files and comments can name
  ///     them like any other.
  public init(
    _ options: LintOptions = LintOptions(), baseline: Baseline? = nil,
    ownRules: [any Rule.Type] = []
  ) {
    self.options = options
    self.baseline = baseline
    rules = RuleSet(RuleSet.standard.rules + ownRules)
    ruleNames = KnownRuleNames(own: RuleSet(ownRules).ids)
  }

  /// Lints files, and the configuration files in directories, as `corosync-edit lint` does.
  ///
  /// Settings files and suppressions apply, and the files are compared with each other. A file that
  /// can't be read is in ``LintResult/failures``; the others are still linted.
  ///
  /// - Parameters:
  ///   - paths: Files and directories; `-` is the standard input.
  ///   - base: A git revision, a directory or a file with the older content; the change is checked
  ///     too.
  ///   - baselineFile: A file with known findings, instead of ``baseline``. If it does not exist, it
  ///     is created with all current findings.
  /// - Returns: The reports about all files.
  /// - Throws: ``InputError`` if the base or the baseline can't be used.
  public func lint(
    paths: [String], base: String? = nil, baselineFile: String? = nil
  ) throws -> LintResult {
    try LintRun(self, base: base, baselineFile: baselineFile).lint(paths)
  }

  /// Returns the report about a file.
  public func lint(_ source: LintSource) -> FileReport {
    let checked = check(source)
    let document = checked.configuration.document
    // The secrets are looked for when they are first used, so not in a file without findings.
    let findings = checked.findings.map {
      LintFinding(
        $0.diagnostic, in: document, checked.configuration.secrets, file: source.name,
        fingerprint: $0.fingerprint)
    }
    return FileReport(source, checked, findings: findings, options: options)
  }

  /// Returns the findings that ``lint(_:)`` shows, without their lines of source.
  package func diagnostics(in source: LintSource) -> [Diagnostic] {
    check(source).findings.map(\.diagnostic)
  }

  /// Returns the number of faults for which the daemon refuses the file, by rule; findings that are
  /// not shown count too.
  func refusals(_ source: LintSource) -> [RuleID: Int] {
    let configuration = Configuration(Document(source.bytes, release: options.release))
    let findings = RuleSet.daemonOnly.check(configuration, options: options.rules)
    return Dictionary(findings.map { ($0.rule, 1 + $0.unmadeCount) }, uniquingKeysWith: +)
  }

  func check(_ source: LintSource) -> ConfigurationWithFindings {
    check(Configuration(Document(source.bytes, release: options.release)), source)
  }

  /// Checks a file that was already read as a configuration.
  func check(_ configuration: Configuration, _ source: LintSource) -> ConfigurationWithFindings {
    let document = configuration.document
    let change = ChangeFromLintBase(source, as: configuration, options.rules)
    let asPlainFile = activeRules.check(
      configuration, replacing: change?.versionBase, options: options.rules)
    // Nil unless the file is a template.
    let asTemplate = templateCheck.result(
      for: configuration, named: source.name, asPlainFile: asPlainFile)
    let all = asTemplate?.findings ?? completed(asPlainFile, about: configuration)
    let isAboutWholeText = all.contains(where: \.rule.isAboutWholeText)
    let isTemplate = asTemplate != nil && !isAboutWholeText
    let isDraft = isTemplate || isAboutWholeText

    var suppressions = SuppressionList(document)
    var kept = all.filter { !suppressions.suppress($0, in: document) }
    if !options.daemonOnly, !isDraft {
      kept = joiningFindingsOfOldRelease(kept, in: configuration, &suppressions)
      if let change {
        let refusals = findings(about: change, besides: all, asPlainFile: asPlainFile)
        kept = kept.adding(ofChange: refusals.filter(options.shows), in: document)
      }
      // This comes last, when it is known which comments have suppressed nothing.
      kept += suppressions.complaints(idle: idleRules(hasBase: change != nil), ruleNames)
        .withRepairsThatFit(document).withAllowedRepairs(in: document)
      kept = kept.sortedByPosition()
    } else if !options.daemonOnly, isTemplate, let change {
      let refusals = change.findings(asTemplate: templateCheck, besides: all)
      kept = kept.adding(ofChange: refusals.filter(options.shows), in: document).sortedByPosition()
    }

    var fingerprints = FingerprintMaker(document, identity: source.identity)
    let shown = kept.filter(options.shows).map {
      ConfigurationWithFindings.Finding(diagnostic: $0, fingerprint: fingerprints.next(for: $0))
    }
    var knownCount = 0
    for finding in shown where isCoveredByBaseline(finding) {
      knownCount += 1 + finding.diagnostic.unmadeCount
    }
    var uncheckedParts = asTemplate?.uncheckedParts ?? []
    if let note = change?.noteOnUncheckedChange { uncheckedParts.append(note) }
    return ConfigurationWithFindings(
      configuration: configuration, suppressions: suppressions,
      findings: shown.filter { !isCoveredByBaseline($0) }, knownCount: knownCount,
      isDraft: isDraft, isTemplate: isTemplate, uncheckedParts: uncheckedParts,
      base: base(of: source, change?.old ?? configuration))
  }

  /// Returns what the comparison of copies needs to know of a file's `former` configuration.
  private func base(of source: LintSource, _ former: Configuration) -> ClusterTraits.Base? {
    if source.isNew { return .missing }
    return source.base == nil ? nil : .contents(former.codeOfSharedKeys)
  }

  private var activeRules: RuleSet { options.daemonOnly ? RuleSet.daemonOnly : rules }
  private var templateCheck: TemplateCheck { TemplateCheck(rules: activeRules, options: options) }

  /// In a file for corosync 1 or 2, replaces the findings about its old lines by a single one.
  private func joiningFindingsOfOldRelease(
    _ findings: [Diagnostic], in configuration: Configuration, _ suppressions: inout SuppressionList
  ) -> [Diagnostic] {
    guard options.shows(OldReleaseFileCheck.id) else { return findings }
    let joined = OldReleaseFileCheck.joined(findings, in: configuration) { repaired in
      activeRules.check(repaired, options: options.rules)
    }
    // The new finding can be suppressed too; the others have passed the suppressions already.
    return joined.filter { finding in
      guard finding.rule == OldReleaseFileCheck.id else { return true }
      return !suppressions.suppress(finding, in: configuration.document)
    }
  }

  /// Returns the findings about the change to a file that is no template now.
  ///
  /// `all` are the findings about the file itself, and `asPlainFile` only those of the rules.
  private func findings(
    about change: ChangeFromLintBase, besides all: [Diagnostic], asPlainFile: [Diagnostic]
  ) -> [Diagnostic] {
    guard change.wasTemplate else { return change.findings(besides: asPlainFile) }
    let reportedRules = Set(all.map(\.rule))
    return change.findings(asTemplate: templateCheck, besides: all).filter {
      $0.rule.isAddedMistake || !reportedRules.contains($0.rule)
    }
  }

  private func isCoveredByBaseline(_ finding: ConfigurationWithFindings.Finding) -> Bool {
    guard let baseline, baseline.contains(finding.fingerprint) else { return false }
    // If a baseline covered a finding about a change, it would accept every later change there.
    let rule = finding.diagnostic.rule
    let isAboutChange = LintHazardDescription[rule] != nil || rule == "config-version-not-raised"
    let isAddedMistake = rule.isAddedMistake && finding.diagnostic.severity == .error
    return !isAboutChange && !isAddedMistake
  }

  /// Adds the findings of the team's requirements to those of the rules.
  ///
  /// For a text of another kind, such as a log, returns only the finding that says what it is.
  private func completed(_ found: [Diagnostic], about configuration: Configuration) -> [Diagnostic]
  {
    let document = configuration.document
    // If a wrong encoding or the like hides the sections, that is the cause to report.
    let mayBeOtherText = !found.isEmpty && !found.contains(where: SyntaxRule.hidesSections)
    if mayBeOtherText, let other = OtherProgramFileDetector.finding(in: document) { return [other] }
    guard document.isWellFormed, !found.contains(where: \.rule.isAboutWholeText) else {
      return found
    }
    return found + options.checkedRequirements.flatMap { $0.findings(in: configuration) }
  }

  /// Returns the rules that can't find anything because a profile or an older file is missing.
  ///
  /// A comment that suppresses one of them is not reported as unused.
  private func idleRules(hasBase: Bool) -> Set<RuleID> {
    let profile = options.rules.profile
    // A comment that accepts a change stays in the file after the change is merged.
    var idle = Set(LintHazardDescription.all.map(\.id))
    if !hasBase { idle.insert("config-version-not-raised") }
    if options.requirements.isEmpty { idle.insert(LintRequirement.id) }
    // A profile is either a platform, which has a guide, or a tool, which reads the file itself.
    let isForPlatform = profile?.guide != nil
    let isForTool = profile != nil && !isForPlatform
    if !isForPlatform { idle.insert("differs-from-guide") }
    if !isForTool { idle.insert("read-differently") }
    if profile != .proxmox {
      idle.formUnion(["link-without-interface", "fenced-while-forming", "two-node-on-proxmox"])
      idle.formUnion(["interface-without-link", "config-version-missing", "dotted-node-name"])
    }
    return idle
  }
}

/// A file to be linted.
public struct LintSource: Sendable {
  /// The file as it was named; `-` for the standard input.
  public let name: String

  /// The name of the file in fingerprints: a path that is the same on every machine.
  public let identity: String

  /// The content of the file.
  public let bytes: [UInt8]

  /// The older content that `bytes` replaces; nil if there is none.
  public let base: [UInt8]?

  /// The content in the branch into which the change from ``base`` goes; nil if it is ``base``.
  var target: [UInt8]?

  /// True if a change is checked that adds this file.
  var isNew = false

  /// Creates a source; `base` is the older content that `bytes` replaces, if there is any.
  public init(name: String, identity: String? = nil, bytes: [UInt8], base: [UInt8]? = nil) {
    self.name = name
    self.identity = identity ?? name
    self.bytes = bytes
    self.base = base
  }
}

/// A file with its findings and its content.
struct ConfigurationWithFindings {
  struct Finding {
    let diagnostic: Diagnostic
    let fingerprint: Fingerprint
  }

  let configuration: Configuration
  let suppressions: SuppressionList
  let findings: [Finding]

  /// The number of findings that are left out because the baseline has them.
  let knownCount: Int

  /// True if the file is not a configuration yet, or in a form that corosync can't read.
  let isDraft: Bool

  /// True if the file was checked as a template.
  let isTemplate: Bool
  let uncheckedParts: [TemplateCheck.UncheckedPart]
  let base: ClusterTraits.Base?
}

/// The options of a ``Linter``.
public struct LintOptions: Sendable {
  /// The rules whose findings are shown; nil for all.
  public var selected: Set<RuleID>?

  /// The rules whose findings are not shown.
  public var ignored: Set<RuleID> = []

  /// The lowest severity that is shown.
  public var severity = Diagnostic.Severity.warning

  /// The lowest severity of findings that fail the check; milder ones are only shown.
  public var failsOn = Diagnostic.Severity.warning

  /// The rules about a design that many sound clusters have, such as four nodes.
  private static let advisoryRules: Set<RuleID> = ["even-votes-without-tie-breaker"]

  /// The rules whose findings don't fail the check: the advisory ones that are not selected.
  var toleratedRules: Set<RuleID> { Self.advisoryRules.subtracting(selected ?? []) }

  /// The team's own rules.
  var requirements: [LintRequirement] = []

  var checkedRequirements: [LintRequirement] { daemonOnly ? [] : requirements }

  /// True if only the errors that make corosync refuse the file are shown.
  public var daemonOnly = false

  /// The corosync version that the files are for.
  ///
  /// For the profile of Proxmox VE, a default build is replaced with the one that it ships.
  public var release: Release {
    get { releaseOfLiveFile ?? namedRelease.shipped(by: rules.profile) }
    set {
      namedRelease = newValue
      releaseOfLiveFile = nil
    }
  }

  private var namedRelease = Release.newest

  /// The release that is known to read the files, whatever the profile; setting ``release`` ends it.
  package var releaseOfLiveFile: Release?

  /// Facts and choices beyond the file that the rules take into account.
  public var rules = RuleOptions()

  /// Creates options that show everything.
  public init() {}

  func shows(_ finding: Diagnostic) -> Bool {
    // The more severe one of two severities sorts first.
    finding.severity <= severity && shows(finding.rule)
  }

  /// Returns true if the findings of this rule are shown.
  func shows(_ rule: RuleID) -> Bool {
    !ignored.contains(rule) && (selected?.contains(rule) ?? true)
  }
}

/// The ids of everything that linting can find.
package enum LintRules {
  /// The name of findings about a suppression that suppresses nothing.
  package static let unusedSuppression: RuleID = "unused-suppression"

  /// All names: those of the rules for one file, between files and for changes, and of linting itself.
  package static let ids: [RuleID] =
    RuleSet.standard.ids + CrossFileRules.ids + LintHazardDescription.all.map(\.id)
    + [OldReleaseFileCheck.id, LintRequirement.id, unusedSuppression]

  /// Returns true if a finding can have this name.
  package static func isKnown(_ id: RuleID) -> Bool { known.contains(id) }

  /// Returns the names that a misspelt name was probably meant to be, the best one first; may be
  /// empty.
  package static func nearest(to name: String) -> [String] {
    Catalogue.nearest(to: name, in: ids.lazy.map(\.rawValue))
  }

  /// Returns the stage at which the problem that a rule finds first appears; nil for findings
  /// between files and for those of linting itself.
  package static func stage(of id: RuleID) -> RuleStage? { stages[id] }

  private static let known = Set(ids)

  private static let stages: [RuleID: RuleStage] = Dictionary(
    keepingFirst: RuleSet.standard.rules.flatMap { rule in rule.ids.map { ($0, rule.stage) } })
}
