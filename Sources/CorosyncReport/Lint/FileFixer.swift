import CorosyncConf

/// Repairs a file in rounds, and keeps a round only if it helps and does no harm.
///
/// A round is harmful if the daemon refuses the file for a new reason afterwards. It is then tried
/// again with fewer repairs, until the harmful one is found and can be left out.
struct FileFixer {
  /// The highest number of rounds, and of harmful repairs that are skipped.
  ///
  /// The limit ends repairs that cause each other again and again.
  private static let limit = 40

  /// The repairs that can be made at once.
  private struct Round {
    var selection = CompatibleFixes()
    var applied: [FixRun.Applied] = []

    /// The fingerprints of the findings that are repaired.
    var fingerprints: [Fingerprint] = []
  }

  private let linter: Linter
  private let isUnsafeAllowed: Bool

  /// The file after the rounds that were kept, and their repairs.
  private(set) var source: LintSource
  private(set) var applied: [FixRun.Applied] = []

  /// The findings about `source`, and how often the daemon refuses it for each rule.
  private var file: ConfigurationWithFindings
  private var refusals: [RuleID: Int]

  /// The contents that the file has had, to end repairs that undo each other.
  private var seenContents: Set<[UInt8]>

  /// The rules whose repairs have left as many findings as there were.
  private var futileRules: Set<RuleID> = []
  private var harmfulRepairs: Set<Fingerprint> = []

  /// The highest number of repairs in a round; nil unless a harmful one is being searched for.
  private var roundSize: Int?

  init(
    _ source: LintSource, checkedAs file: ConfigurationWithFindings, with linter: Linter,
    allowingUnsafe isUnsafeAllowed: Bool
  ) {
    self.linter = linter
    self.isUnsafeAllowed = isUnsafeAllowed
    self.source = source
    self.file = file
    refusals = linter.refusals(source)
    seenContents = [source.bytes]
  }

  mutating func run() {
    var roundCount = 0
    while roundCount < Self.limit && harmfulRepairs.count < Self.limit {
      let round = nextRound()
      guard let repaired = result(of: round) else { return }
      let refusalsAfterwards = linter.refusals(repaired)
      if isHarmful(round, refusalsAfterwards) {
        searchHarmfulRepair(in: round)
      } else {
        roundCount += 1
        keepIfHelpful(round, repaired, refusalsAfterwards)
      }
    }
  }

  private func nextRound() -> Round {
    var round = Round()
    for found in file.findings where !harmfulRepairs.contains(found.fingerprint) {
      let finding = found.diagnostic
      if futileRules.contains(finding.rule) { continue }
      if let roundSize, round.applied.count == roundSize { break }
      guard let fix = finding.fixIts.first(where: { $0.isSafe || isUnsafeAllowed }),
        round.selection.take(fix)
      else { continue }
      round.applied.append(
        FixRun.Applied(
          rule: finding.rule, message: finding.message, title: fix.title,
          line: file.configuration.document.position(of: finding.range.lowerBound).line,
          changesMap: fix.changesMap))
      round.fingerprints.append(found.fingerprint)
    }
    return round
  }

  /// Returns the file after a round; nil if the repairs have to end here.
  private func result(of round: Round) -> LintSource? {
    if round.applied.isEmpty { return nil }
    guard let bytes = try? round.selection.edits.apply(to: source.bytes) else { return nil }
    let wouldRepeatForever = seenContents.contains(bytes)
    if wouldRepeatForever || FileSizeLimit.isExceeded(by: bytes) { return nil }
    return source.replacing(bytes)
  }

  /// Returns true if the daemon refuses the file for a reason that it did not have before.
  private func isHarmful(_ round: Round, _ refusalsAfterwards: [RuleID: Int]) -> Bool {
    // A repair of the whole text, such as of its encoding, only reveals refusals that were there.
    if round.applied.contains(where: \.rule.isAboutWholeText) { return false }
    let hasNewRefusal = refusalsAfterwards.contains { rule, count in
      count > refusals[rule, default: 0]
    }
    guard hasNewRefusal else { return false }
    // With several repairs it is not known which one has caused that, so the round must be split.
    if round.applied.count > 1 { return true }
    // Repairing one refusal may reveal a second one that the first had hidden; that is no harm.
    let repairsRefusal = round.applied.contains { refusals[$0.rule] != nil }
    let hasMoreRefusals = refusalsAfterwards.values.reduce(0, +) > refusals.values.reduce(0, +)
    let onlyRevealsRefusal = repairsRefusal && !hasMoreRefusals
    return !onlyRevealsRefusal
  }

  /// Halves the next round, until the harmful repair is alone in it and can be left out.
  private mutating func searchHarmfulRepair(in round: Round) {
    if round.applied.count > 1 {
      roundSize = round.applied.count / 2
    } else {
      harmfulRepairs.formUnion(round.fingerprints)
      roundSize = nil
    }
  }

  private mutating func keepIfHelpful(
    _ round: Round, _ repaired: LintSource, _ refusalsAfterwards: [RuleID: Int]
  ) {
    let checked = linter.check(repaired)
    // If a rule still finds the fault, its repair would be made again and again.
    let unhelpful = Set(round.applied.map(\.rule)).filter { rule in
      checked.count(of: rule) >= file.count(of: rule)
    }
    guard unhelpful.isEmpty else {
      futileRules.formUnion(unhelpful)
      return
    }
    source = repaired
    file = checked
    refusals = refusalsAfterwards
    seenContents.insert(repaired.bytes)
    applied += round.applied
    roundSize = nil
    // A repair that was futile may help after another one.
    futileRules = []
  }
}

extension ConfigurationWithFindings {
  fileprivate func count(of rule: RuleID) -> Int {
    findings.count { $0.diagnostic.rule == rule }
  }
}
