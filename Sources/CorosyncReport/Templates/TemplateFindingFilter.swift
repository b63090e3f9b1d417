import CorosyncConf

/// Decides which findings about a variant hold for its template, and where they are there.
struct TemplateFindingFilter {
  private let variant: TemplateVariant
  private let document: Document
  private let nodeCount: Int

  /// The text of the template itself, read as a configuration.
  private let file: Configuration

  /// True if the sections of the variant are those of a file that the template can really make.
  ///
  /// If conditions open and close sections, a variant with unbalanced braces may combine branches
  /// that never occur together.
  private let hasRealSections: Bool

  /// `configuration` is the text of the variant, and `file` that of the template.
  init(
    _ variant: TemplateVariant, _ configuration: Configuration, of template: Template,
    _ file: Configuration
  ) {
    self.variant = variant
    document = configuration.document
    nodeCount = configuration.nodes.count
    self.file = file
    hasRealSections = document.hasBalancedBraces || !template.hasConditionalBraces
  }

  /// Returns the finding that makes all others useless, at its place in the template.
  func findingAboutWholeText(among found: [Diagnostic]) -> Diagnostic? {
    if !found.isEmpty, let other = OtherProgramFileDetector.finding(in: document) {
      return inTemplate(other)
    }
    guard let whole = found.first(where: \.rule.isAboutWholeText), whole.rule != "file-empty" else {
      return nil
    }
    // Variables may stand for the sections that show whose file this is.
    let hasUnknownSections = variant.lines.contains { $0.unknown == .sectionName }
    if whole.rule == OtherProgramFileDetector.id, hasUnknownSections { return nil }
    return inTemplate(whole)
  }

  /// Returns the inputs that must be known for a finding to hold; nil if it is uncertain anyway.
  ///
  /// The list is empty for a finding that holds whatever the variables are.
  func inputs(
    of finding: Diagnostic, _ reach: RuleReach
  ) -> [KeysDependingOnVariables.PathReadByRule]? {
    guard let line = line(at: finding.range) else { return nil }
    guard isRevealedByMode(finding, reach) else { return nil }
    if case .layout = reach { return [] }
    guard hasRealSections else { return nil }
    if case .braces = reach { return [] }
    guard !quotesSecret(finding) else { return nil }
    // A finding about a placeholder is uncertain, unless the text around that is wrong by itself.
    // The exceptions point at an address, but are only about the link number in its key.
    let isAboutKey = ["link-0-missing", "udp-without-link-0", "too-many-links"].contains(
      finding.rule)
    if touchesUnknown(finding.range), !isAboutKey {
      return hasInvalidLiteralPart(finding) ? [] : nil
    }
    return inputs(of: finding, at: line, within: narrowed(reach, of: finding, at: line))
  }

  /// Like ``inputs(of:_:)``, for a finding that no placeholder in its own line makes uncertain.
  private func inputs(
    of finding: Diagnostic, at line: Line, within reach: RuleReach
  ) -> [KeysDependingOnVariables.PathReadByRule]? {
    let facts = variant.facts(of: line)
    switch reach {
    case .layout, .braces: return []
    case .line:
      // A valid address is wrong only for a cluster with the other family.
      let isAboutFamily =
        finding.rule.rawValue.hasSuffix("address-invalid")
        && IPAddress(document.text(line.value)) != nil
      return isAboutFamily ? RuleReach.families : []
    case .release:
      // A condition around the line, or a placeholder in it, may depend on the release.
      let isAlwaysWritten = facts.branch == 0 && facts.unknown == .nothing
      return isAlwaysWritten ? [] : nil
    case .notedLines:
      let areWrittenTogether = finding.notes.allSatisfy { note in
        guard let notedLine = self.line(at: note.range) else { return false }
        return variant.facts(of: notedLine).branch == facts.branch && !touchesUnknown(note.range)
      }
      return areWrittenTogether && !finding.notes.isEmpty ? [] : nil
    case .inputs(let inputs): return inputs
    case .timing(let inputs): return nodeCount <= 2 ? inputs : inputs + RuleReach.timers
    }
  }

  /// Returns true if a finding counts in a variant of this mode.
  ///
  /// The variants with one pass decide all findings. The other modes only add to them: a second
  /// iteration shows mistakes of loops, and a literal shows its own mistakes.
  private func isRevealedByMode(_ finding: Diagnostic, _ reach: RuleReach) -> Bool {
    switch (variant.mode, reach) {
    case (.onePass, _), (.twoIterations, .braces): true
    case (_, .notedLines), (_, .release): false
    case (.twoIterations, _): document.hasBalancedBraces
    case (.literals, _): finding.range.contains(where: variant.isSample)
    }
  }

  /// Returns the reach of one finding, for the rules that find several kinds of mistakes.
  private func narrowed(_ reach: RuleReach, of finding: Diagnostic, at line: Line) -> RuleReach {
    // If neither timer is written, the cause is the token timeout, which has its own finding.
    if finding.rule == "consensus-below-join", finding.range.isEmpty {
      return .inputs(RuleReach.timers)
    }
    if finding.rule == "node-list-missing", nodeCount == 0, document.hasBalancedBraces {
      return .inputs(RuleReach.nodeCount)
    }
    if finding.rule == "node-list-missing", nodeCount > 0 {
      return .inputs(
        RuleReach.links + [.presence("nodelist.node.name"), .presence("totem.interface")])
    }
    guard line.kind == .pair else { return reach }
    let key = document.text(line.name)
    let value = document.text(line.value)
    switch finding.rule {
    case "totem-version": return .line
    case "hash-weak" where variant.isSample(at: line.value.lowerBound):
      return .inputs(RuleReach.transport)
    // A list with commas or without a number is wrong by itself; other values depend on the nodes.
    case "tie-breaker-node" where value.contains(",") || !value.contains(where: \.isNumber):
      return .inputs(RuleReach.tieBreaker)
    case "node-id-missing": return .inputs(RuleReach.transport)
    case "setting-unused": return .inputs(RuleReach.inputs(ofUnusedKey: key))
    case "timer-too-low" where !key.hasPrefix("token"): return .line
    case "timer-too-low" where key == "token", "ping-timeout-low" where key == "token":
      guard let token = Int(value), token < Self.lowestUsualToken else { return reach }
      return .timing([])
    // The device's votes default to one less than there are nodes.
    case "device-votes-and-algorithm" where !key.hasSuffix("votes"): return .inputs(RuleReach.votes)
    default: return reach
    }
  }

  /// A token timeout below this is a mistake whatever the other timers are; see `token-low`.
  private static let lowestUsualToken = 1000

  /// True if the text around a placeholder makes any value invalid, as in `{{ address }}/24`.
  private func hasInvalidLiteralPart(_ finding: Diagnostic) -> Bool {
    guard let line = line(at: finding.range), line.value.contains(finding.range.lowerBound) else {
      return false
    }
    var literal: ArraySlice<UInt8> = []
    for place in finding.range where !variant.isSample(at: place) {
      if !document.bytes[place].isSpace { literal.append(document.bytes[place]) }
    }
    switch finding.rule {
    case "address-invalid", "interface-address-invalid":
      let isPort = literal.equals(":5405")
      let fitsIntoAddress = literal.allSatisfy { $0.isOfWord || ".:-%".utf8.contains($0) }
      return isPort || !fitsIntoAddress
    case "value-out-of-range": return literal.contains { !"+-0123456789".utf8.contains($0) }
    default: return false
    }
  }

  /// Returns a finding at its place in the template, without repairs.
  func inTemplate(_ finding: Diagnostic) -> Diagnostic {
    var moved = Diagnostic(
      finding.rule, finding.severity, at: variant.origin(of: finding.range), message(of: finding),
      notes: finding.notes.map { Diagnostic.Note(at: variant.origin(of: $0.range), $0.message) })
    moved.unmadeCount = finding.unmadeCount
    return moved
  }

  /// The message of a finding; our own if the rule's would quote a sample or a secret.
  private func message(of finding: Diagnostic) -> String {
    switch finding.rule {
    case TemplateCheck.id where document[finding.range].has("<"):
      "a placeholder was not replaced; fill in the value, or name the file as a template, such as "
        + "corosync.conf.in"
    case TemplateCheck.id:
      "this is neither a value nor a complete template tag; correct its delimiters"
    case "not-a-statement":
      "the line is not \"key: value\", \"section {\" or \"}\"; complete it, or comment it out with "
        + "\"#\""
    case "text-after-opening-brace": "\"{\" must be the last thing on its line"
    case "text-around-closing-brace": "\"}\" must be alone on its line"
    case "value-out-of-range" where touchesUnknown(finding.range):
      "the value must be a plain number; remove the text around the placeholder"
    case "address-invalid" where touchesUnknown(finding.range),
      "interface-address-invalid" where touchesUnknown(finding.range):
      "the value must be a plain address or host name, without a prefix length or port; remove the extra text"
    case "node-id-missing" where line(at: finding.range)?.kind == .pair:
      "a node gets nodeid 0, which is treated as unset; number the nodes from 1"
    case "node-id-missing": "the node has no nodeid; give it a unique number from 1 to 65535"
    case "votes-zero": "at least half of the nodes have no vote; remove \"quorum_votes\""
    case "node-name-missing":
      "the node has no name, which is required with several links; add \"name\" with its host name"
    default: finding.message
    }
  }

  private func line(at range: Range<Int>) -> Line? {
    document.lineIndex(at: range.lowerBound).map { document.lines[$0] }
  }

  /// Returns true if a range includes a part of its line that depends on variables.
  private func touchesUnknown(_ range: Range<Int>) -> Bool {
    guard let line = line(at: range) else { return false }
    return switch variant.facts(of: line).unknown {
    // A line that is unknown as a whole is empty in the variant.
    case .nothing, .everything: false
    case .value, .linkNumber:
      range.upperBound > line.name.upperBound || variant.isSample(at: range.lowerBound)
    case .sectionName: true
    }
  }

  /// True if the finding is about a secret that only the text of the template shows to be one.
  private func quotesSecret(_ finding: Diagnostic) -> Bool {
    let start = variant.origin(of: finding.range).lowerBound
    guard !file.secrets.isEmpty, let index = file.document.lineIndex(at: start) else {
      return false
    }
    let lineOfTemplate = file.document.lines[index].range
    guard let startOfSecret = file.secrets.start(inLine: lineOfTemplate), startOfSecret <= start
    else { return false }
    guard let line = line(at: finding.range) else { return true }
    // If the variant has the name of a secret key too, the rule has hidden the value itself.
    return !Secrets.hides(document.text(line.name))
  }
}

extension Document {
  var hasBalancedBraces: Bool {
    !problems.contains { $0.kind == .missingClose || $0.kind == .unexpectedClose }
  }
}
