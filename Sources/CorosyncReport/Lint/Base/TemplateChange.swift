import CorosyncConf

/// The dangers of the change between two versions of a template.
///
/// Changed literals are judged as in a plain file, on the assumption that the variables keep their
/// values. A change that depends on those values is named if it could be dangerous.
struct TemplateChange {
  private let old: ComparedTemplate
  private let new: ComparedTemplate
  private let options: LintOptions

  init(from old: Template, to new: Template, _ options: LintOptions) {
    self.old = ComparedTemplate(old, release: options.release)
    self.new = ComparedTemplate(new, release: options.release)
    self.options = options
  }

  var findings: [Diagnostic] {
    let certain =
      TemplateNodeChange(from: old.template, to: new.template).findings
      + new.variants.flatMap(findingsAboutLiterals).uniqued { "\($0.rule) \($0.range)" }
    let places = Set(certain.map(\.range))
    return certain + findingsAboutVariables.filter { !places.contains($0.range) }
  }

  static func notJudged(_ reason: String, at range: Range<Int>) -> Diagnostic {
    Diagnostic(
      "change-not-judged", .warning, at: range,
      "\(reason), so the change can't be judged without rendering; run \"lint --base\" on the "
        + "rendered files")
  }

  // MARK: Keys

  /// The keys that identify a node.
  private static let identityPaths = paths(
    ["nodeid", "name"] + (0...LinkNumber.highest.rawValue).map { "ring\($0)_addr" },
    in: "nodelist.node")

  private static let cryptoPaths = paths(["secauth", "crypto_cipher", "crypto_hash"], in: "totem")
  private static let linkPaths = paths(
    ["linknumber", "mcastport", "knet_transport"], in: "totem.interface")
  private static let networkPaths =
    paths(["transport", "ip_version", "key", "keyfile"], in: "totem") + cryptoPaths + linkPaths
    + paths(["mcastaddr", "broadcast"], in: "totem.interface")

  private static let votePaths =
    ["nodelist.node.quorum_votes"]
    + paths(
      [
        "provider", "expected_votes", "two_node", "wait_for_all", "last_man_standing",
        "auto_tie_breaker", "auto_tie_breaker_node", "device.model", "device.votes",
        "device.net.algorithm",
      ], in: "quorum")

  private static func paths(_ names: [String], in section: String) -> [String] {
    names.map { "\(section).\($0)" }
  }

  /// True if no variable affects the votes in either version.
  private var areVotesKnown: Bool {
    [old, new].allSatisfy { $0.unknowns.areKnown(RuleReach.votes) }
  }

  // MARK: Variables

  private var findingsAboutVariables: [Diagnostic] {
    var uncertain = new.settings.pathsDependingOnVariables(comparedTo: old.settings)
    if !areVotesKnown { uncertain.formUnion(Self.votePaths) }
    let dangerousPaths = Self.identityPaths + Self.networkPaths + Self.votePaths
    return dangerousPaths.filter(uncertain.contains).compactMap(findingAboutVariables)
  }

  private func findingAboutVariables(at path: String) -> Diagnostic? {
    let before = old.settings.forms(at: path)
    let after = new.settings.forms(at: path)
    let addsLink = path.hasSuffix("_addr") && before.isEmpty
    if addsLink || after == before || onlyAddsNode(at: path) { return nil }
    let known = Set(before)
    let settings = new.settings.all.filter { $0.path == path }
    let changed = settings.first { !known.contains($0.form) } ?? settings.last
    return Self.notJudged(
      "\(path) changes in a way that depends on variables", at: changed?.origin ?? 0..<0)
  }

  /// Returns true if a key of the nodes only differs by one more `node` section at the end, in a
  /// branch that the old template has too.
  private func onlyAddsNode(at path: String) -> Bool {
    guard Self.identityPaths.contains(path),
      new.template.nodeSectionCount == old.template.nodeSectionCount + 1
    else { return false }
    let after = new.settings.forms(at: path)
    guard let added = after.last, after.dropLast() == old.settings.forms(at: path)[...] else {
      return false
    }
    return old.settings.branches.contains(added.branch)
  }

  // MARK: Literals

  private static let rulesAboutVotes: Set<RuleID> = [
    .quorumLost, .neverQuorate, .splitBrain, .votesJump, .tieBreakerRemoved,
    .deviceEnded, .noNodeCanFail, .tieBreakerPending, .trackedVotesPending,
  ]

  private static let versionRule = RuleSet.standard.only(["config-version-not-raised"])

  /// Judges the change of one variant as that of a plain file.
  ///
  /// For that, both versions are turned into sample files. Placeholders get sample values, and keys
  /// whose change depends on variables are left out, except those that identify a node.
  private func findingsAboutLiterals(in variant: ComparedTemplate.Variant) -> [Diagnostic] {
    guard let oldVariant = old.counterpart(of: variant) else { return [] }
    let uncertain = variant.settings.pathsDependingOnVariables(comparedTo: oldVariant.settings)
    var samples = TemplateSamples(omitting: uncertain.subtracting(Self.identityPaths))
    let before = samples.file(of: oldVariant)
    let after = samples.file(of: variant)
    let hasSameSettings = oldVariant.settings.all.map(\.form) == variant.settings.all.map(\.form)
    if hasSameSettings { return [] }
    guard before.document.isWellFormed, after.document.isWellFormed else {
      // A mistake in the new version has a finding of its own.
      if before.document.isWellFormed { return [] }
      return [Self.notJudged("the sections of the previous template are unclear", at: 0..<0)]
    }

    let subject = HazardSubject(from: before, to: after, options: options.rules)
    let areNodesComparable = uncertain.isDisjoint(with: Self.identityPaths)
    var found = HazardFindings(subject: subject, file: "FILE").findings(besides: [])
      .filter { holdsForRenderedFiles($0.rule, areNodesComparable: areNodesComparable) }
    let hasLiteralVersion = variant.settings.all.contains { setting in
      setting.path == "totem.config_version" && setting.isCertain
    }
    if hasLiteralVersion {
      found += Self.versionRule.check(after, replacing: before, options: options.rules)
    }
    // The keys that need not have the same values in the rendered files as in the samples.
    let sampled = Set(variant.settings.all.filter { !$0.isCertain }.map(\.path)).union(uncertain)
    return found.map { finding in
      let place = Self.place(of: finding, in: after.document, madeFrom: variant)
      if let path = Self.inputs(of: finding.rule).first(where: sampled.contains) {
        return Self.notJudged("the effect depends on the value of \(path)", at: place)
      }
      return Diagnostic(finding.rule, finding.severity, at: place, finding.message)
    }
  }

  /// Returns the place in the template of a finding about a sample file, which has the same lines
  /// as its variant.
  private static func place(
    of finding: Diagnostic, in sample: Document, madeFrom variant: ComparedTemplate.Variant
  ) -> Range<Int> {
    guard let index = sample.lineIndex(at: finding.range.lowerBound) else { return 0..<0 }
    let line = variant.document.lines[index]
    return variant.text.origin(of: line.kind == .pair ? line.value : line.name)
  }

  /// Returns the keys whose samples would decide a hazard, or appear in its message.
  private static func inputs(of rule: RuleID) -> [String] {
    switch rule {
    case .linkPortChanged, .linkTransportChanged: linkPaths
    case .encryptionSwitchedOn, .encryptionSwitchedOff, .cipherSwitchedAlone, .hashWithoutCipher,
      .secauthOverridden:
      cryptoPaths
    case .deviceSettingPending:
      ["host", "port", "algorithm", "tie_breaker"].map { "quorum.device.net.\($0)" }
    case .deviceTimeoutLowered: ["quorum.device.timeout"]
    case .consensusTooShort: ["totem.consensus"]
    default: []
    }
  }

  /// Returns true if a hazard of the sample files is to be reported for the template.
  ///
  /// `areNodesComparable` is true if no change of a name, nodeid or address depends on variables.
  private func holdsForRenderedFiles(_ rule: RuleID, areNodesComparable: Bool) -> Bool {
    // `TemplateNodeChange` finds these, even in values that are only partly literal.
    if rule == .nodeIDChanged || rule == .linkAddressChanged { return false }
    if Self.rulesAboutVotes.contains(rule) { return areVotesKnown && areNodesComparable }
    let isAboutNodes = LintHazardDescription[rule]?.section == "nodelist"
    return isAboutNodes ? areNodesComparable : true
  }
}
