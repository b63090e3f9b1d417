public import CorosyncConf

/// The result of repairing a file, in rounds until nothing is left to repair.
public struct FixRun: Sendable {
  /// A repair that was made.
  public struct Applied: Sendable, Hashable {
    /// The rule whose finding was repaired.
    public let rule: RuleID

    /// The message of the finding, with the old values.
    public let message: String
    /// The repair as an imperative.
    public let title: String

    /// The line number of the finding, in the file as it was after the earlier rounds of repairs.
    public let line: Int

    /// True if the daemon loads different keys or values because of the repair, or accepts a file
    /// that it refused.
    public let changesMap: Bool
  }

  /// The highest number of rounds, and of harmful repairs that are skipped.
  ///
  /// The limit ends repairs that cause each other again and again.
  private static let limit = 40

  /// The repaired content; the old content if there was nothing to repair.
  public private(set) var bytes: [UInt8]

  /// The repairs in the order in which they were made.
  public private(set) var applied: [Applied] = []

  /// The reason why a file with findings must not be changed at all; nil if it may be.
  package private(set) var objection: EditError?

  /// Repairs a file.
  ///
  /// A repair is left out if it would give the daemon a new reason to refuse the file.
  ///
  /// - Parameters:
  ///   - source: The file.
  ///   - linter: Finds the problems; findings that it does not show are not repaired.
  ///   - isUnsafeAllowed: True if repairs are allowed that may change the file's meaning.
  public init(_ source: LintSource, with linter: Linter, allowingUnsafe isUnsafeAllowed: Bool) {
    bytes = source.bytes
    var seen: Set<[UInt8]> = [bytes]
    var futile: Set<RuleID> = []
    var harmful: Set<Fingerprint> = []
    // The highest number of repairs in a round; halved to find a harmful one among several.
    var most = Int.max
    var now = linter.check(source)
    if now.findings.allSatisfy(\.diagnostic.fixIts.isEmpty) {
      objection = now.findings.isEmpty ? nil : now.configuration.document.objection(to: .rewrite)
      return
    }
    var refusals = linter.refusals(source)
    var rounds = 0
    while rounds < Self.limit && harmful.count < Self.limit {
      let round = Round(
        now, without: futile, harmful, atMost: most, allowingUnsafe: isUnsafeAllowed)
      // If this content was there before, the repairs would repeat forever.
      guard !round.applied.isEmpty, let next = try? round.selection.edits.apply(to: bytes),
        !seen.contains(next), !FileSizeLimit.isExceeded(by: next)
      else { return }
      let afterwards = linter.refusals(source.replacing(next))
      if round.isHarmful(refusals, afterwards) {
        most = round.applied.count / 2
        if most == 0 {
          harmful.formUnion(round.fingerprints)
          most = .max
        }
        continue
      }
      rounds += 1
      let after = linter.check(source.replacing(next))
      // If the rule still finds the fault, its repair would be made again and again.
      let unhelpful = Set(round.applied.map(\.rule)).filter {
        after.count(of: $0) >= now.count(of: $0)
      }
      futile.formUnion(unhelpful)
      guard unhelpful.isEmpty else { continue }
      seen.insert(next)
      bytes = next
      now = after
      refusals = afterwards
      most = .max
      // A repair that was futile may help after another one.
      futile = []
      applied += round.applied
    }
  }

  /// The repairs that can be made at once.
  private struct Round {
    var selection = CompatibleFixes()
    var applied: [Applied] = []

    /// The fingerprints of the findings that are repaired.
    var fingerprints: [Fingerprint] = []

    init(
      _ file: ConfigurationWithFindings, without futile: Set<RuleID>, _ harmful: Set<Fingerprint>,
      atMost most: Int, allowingUnsafe isUnsafeAllowed: Bool
    ) {
      for found in file.findings where !harmful.contains(found.fingerprint) {
        let finding = found.diagnostic
        if futile.contains(finding.rule) { continue }
        if applied.count == most { break }
        guard let fix = finding.fixIts.first(where: { $0.isSafe || isUnsafeAllowed }),
          selection.take(fix)
        else { continue }
        applied.append(
          Applied(
            rule: finding.rule, message: finding.message, title: fix.title,
            line: file.configuration.document.position(of: finding.range.lowerBound).line,
            changesMap: fix.changesMap))
        fingerprints.append(found.fingerprint)
      }
    }

    /// Returns true if the daemon refuses the file for a reason that it did not have before.
    ///
    /// Repairing one fault may reveal a second fault that the first had hidden; that is no harm.
    func isHarmful(_ before: [RuleID: Int], _ after: [RuleID: Int]) -> Bool {
      // Before this repair, the text could not be checked at all.
      if applied.contains(where: \.rule.isAboutWholeText) { return false }
      guard after.contains(where: { $0.value > before[$0.key, default: 0] }) else { return false }
      let mends = applied.contains { before[$0.rule] != nil }
      let count = { (refusals: [RuleID: Int]) in refusals.values.reduce(0, +) }
      return applied.count > 1 || !mends || count(after) > count(before)
    }
  }
}

extension ConfigurationWithFindings {
  fileprivate func count(of rule: RuleID) -> Int {
    findings.count { $0.diagnostic.rule == rule }
  }
}

extension LintSource {
  /// Returns the same file with other content.
  public func replacing(_ bytes: [UInt8]) -> LintSource {
    var source = LintSource(name: name, identity: identity, bytes: bytes, base: base)
    source.target = target
    return source
  }
}

/// A set of repairs that can be made together.
struct CompatibleFixes {
  private(set) var edits: [SourceEdit] = []

  /// The ranges that the chosen repairs change, in order.
  private var taken: [Range<Int>] = []

  /// Adds a repair as a whole, unless one of its edits conflicts with an earlier repair; returns
  /// true if it was added.
  mutating func take(_ fix: Diagnostic.FixIt) -> Bool {
    guard !fix.edits.isEmpty, fix.edits.allSatisfy({ isFree($0.range) }) else { return false }
    edits += fix.edits
    for edit in fix.edits { taken.insert(edit.range, at: place(of: edit.range)) }
    return true
  }

  /// Returns the index at which a range belongs in ``taken``.
  private func place(of range: Range<Int>) -> Int {
    taken.prefixCount { $0.upperBound < range.lowerBound }
  }

  /// Returns true if a range neither overlaps nor touches one in ``taken``.
  ///
  /// Texts that two repairs write at the same place may not fit together.
  private func isFree(_ range: Range<Int>) -> Bool {
    let next = place(of: range)
    guard next < taken.count else { return true }
    return range.upperBound < taken[next].lowerBound
  }
}
