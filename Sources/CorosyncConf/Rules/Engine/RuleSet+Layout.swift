extension RuleSet {
  private typealias Fault = CorrectedLayout.Fault

  /// An error for which the daemon refuses the file.
  private struct Refusal: Hashable {
    let rule: RuleID
    let offset: Int
  }

  /// Returns the findings about the lines that `steps` correct, and about the corrected file.
  ///
  /// If the corrections remove no refusal of corosync, the uncorrected file is checked instead.
  func findings(
    about subject: RuleSubject, correcting steps: ArraySlice<CorrectedLayout.PassKind>
  ) -> [Diagnostic] {
    guard let step = steps.first else { return findings(about: subject) }
    let laterSteps = steps.dropFirst()
    let asRead = findings(about: subject, correcting: laterSteps)
    if asRead.contains(where: \.rule.isAboutWholeText) { return asRead }

    let document = subject.configuration.document
    guard step.mayBeNeeded(subject), let layout = CorrectedLayout(document, step) else {
      return asRead
    }
    let corrected = subject.about(layout.document)
    let asMeant = layout.inPlace(findings(about: corrected, correcting: laterSteps))
    let curedRefusals = refusals(among: asRead).subtracting(refusals(among: asMeant))
    let misreadPaths = Self.misreadPaths(in: subject, meantAs: corrected.configuration)
    let refusedOffsets = curedRefusals.map(\.offset) + misreadPaths.map(\.lowerBound)
    let faultyLines = Set(layout.faults.map { document.lineIndex(at: $0.range.lowerBound) })
    func isOnFaultyLine(_ finding: Diagnostic) -> Bool {
      faultyLines.contains(document.lineIndex(at: finding.range.lowerBound))
    }

    if refusedOffsets.isEmpty {
      // The warning about a line's layout replaces the other warnings about that line.
      let others = asRead.filter { $0.severity == .error || !isOnFaultyLine($0) }
      return (others + warnings(layout.faults)).sortedByPosition().withRepairsThatFit(document)
    }

    let (refused, accepted) = Self.divide(layout.faults, by: refusedOffsets, in: document)
    // Further faults of layout on a corrected line are reported only once the file is corrected.
    let others = asMeant.filter { !LayoutRule.ids.contains($0.rule) || !isOnFaultyLine($0) }
    return (LayoutRule.findings(refused, .error) + warnings(accepted) + others).sortedByPosition()
  }

  /// Returns the places of paths that corosync needs, and can't open as it reads them, such as a
  /// path in quotation marks.
  private static func misreadPaths(in subject: RuleSubject, meantAs meant: Configuration)
    -> [Range<Int>]
  {
    let read = subject.configuration
    var places: [Range<Int>] = []
    // If the key file was examined on the machine, `KeyFileMissingRule` has the verdict.
    if read.keyPath != nil, subject.keyFile == nil, let path = read.totem.crypto.keyFile,
      path.value != meant.totem.crypto.keyFile?.value
    {
      places.append(path.range)
    }
    if let path = subject.text("system.state_dir"), path.value != meant.stateDirectory {
      places.append(path.range)
    }
    // corosync creates its log file under any name, but not the directory.
    func directories(_ path: String?) -> [Substring]? { path?.split(separator: "/").dropLast() }
    let logging = read.logging.settings
    if logging.toLogFile.flatMap({ OnOffWord($0.value) }) == .on, let path = logging.logFile,
      directories(path.value) != directories(meant.logging.settings.logFile?.value)
    {
      places.append(path.range)
    }
    return places
  }

  /// Divides faults into those that may cause the refusals, and those that corosync accepts.
  private static func divide(
    _ faults: [Fault], by refusedOffsets: [Int], in document: Document
  ) -> (refused: [Fault], accepted: [Fault]) {
    let refusedLines = Set(refusedOffsets.map { document.lineIndex(at: $0) })
    // Only a fault in a value can be harmless: one in a name or brace affects other lines too.
    func isHarmless(_ fault: Fault) -> Bool {
      let offset = fault.range.lowerBound
      guard document.isWellFormed, let line = document.lineIndex(at: offset) else { return false }
      return !refusedLines.contains(line) && document.lines[line].value.contains(offset)
    }

    // A fault of many lines is reported once, even if corosync accepts some of them.
    let harmfulKinds = faults.filter { !isHarmless($0) }.map(\.kind)
    let refusedOnAllLines = LayoutRule.joinedKinds(of: faults).intersection(harmfulKinds)
    var refused: [Fault] = []
    var accepted: [Fault] = []
    for fault in faults {
      if isHarmless(fault), !refusedOnAllLines.contains(fault.kind) {
        accepted.append(fault)
      } else {
        refused.append(fault)
      }
    }
    // The corrections cure a refusal on some other line, so any of the faults may be its cause.
    if refused.isEmpty { return (refused: faults, accepted: []) }
    return (refused, accepted)
  }

  /// Returns warnings about faults; none if this set only has rules for what the daemon refuses.
  private func warnings(_ faults: [Fault]) -> [Diagnostic] {
    if rules.allSatisfy({ $0.stage.isDaemonRefusal }) { return [] }
    return LayoutRule.findings(faults, .warning)
  }

  private func refusals(among findings: [Diagnostic]) -> Set<Refusal> {
    var refusals: Set<Refusal> = []
    for finding in findings where finding.severity == .error {
      guard let stage = stage(of: finding.rule), stage.isDaemonRefusal else { continue }
      refusals.insert(Refusal(rule: finding.rule, offset: finding.range.lowerBound))
    }
    return refusals
  }
}
