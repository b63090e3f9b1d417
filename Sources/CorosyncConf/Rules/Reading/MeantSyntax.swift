/// A copy of a file in which forgotten braces and colons are put where they were probably meant.
///
/// After such a slip, keys seem to be missing or in the wrong section. The copy is a guess, so it is
/// never shown: it only tells which findings follow from the slip.
struct MeantSyntax {
  /// A file with more problems than this has more than slips.
  private static let problemLimit = 8

  let document: Document

  /// True if a section has got its opening brace, so that its closing brace is no mistake.
  private let restoresOpeningBrace: Bool

  /// Returns nil if there is nothing to correct.
  init?(_ original: Document) {
    guard (1...Self.problemLimit).contains(original.problems.count) else { return nil }
    let incomplete = original.problems.filter { $0.kind == .notAStatement }.map(\.range)
    let hasUnmatchedBrace = original.problems.contains { $0.kind == .unexpectedClose }
    let bareName = incomplete.first { original[$0].allSatisfy(Self.isPartOfName) }

    var edits = incomplete.compactMap { Self.addingColon(to: $0, in: original) }
    restoresOpeningBrace = hasUnmatchedBrace && bareName != nil
    if restoresOpeningBrace, let bareName {
      edits.append(.insert(" {".utf8, at: bareName.upperBound))
    } else if let line = original.lineWithExtraBrace {
      edits.append(.remove(original.lines[line].content))
    }
    if let section = original.sectionWithoutClosingBrace,
      let line = original.firstLine(after: original.sections[section])
    {
      edits.append(.insert("}\n".utf8, at: original.lines[line].range.lowerBound))
    }
    edits.sort { $0.range.lowerBound < $1.range.lowerBound }
    guard !edits.isEmpty, let bytes = try? edits.apply(to: original.bytes) else { return nil }
    document = Document(bytes, release: original.release)
  }

  /// Returns the findings about the slips, and those that are `remaining` in the corrected copy.
  func removingConsequences(from findings: [Diagnostic], remaining: [Diagnostic]) -> [Diagnostic] {
    var slipRules = Set(SyntaxRule.ids)
    if restoresOpeningBrace { slipRules.remove(SyntaxRule.id(of: .unexpectedClose)) }
    let slips = findings.filter { slipRules.contains($0.rule) }
    let others = findings.filter { !slipRules.contains($0.rule) }
    return (slips + others.separated(known: remaining).old).sortedByPosition()
  }

  /// Returns the edit that makes a key of `name value` or `name = value`; nil for other text.
  private static func addingColon(to statement: Range<Int>, in document: Document) -> SourceEdit? {
    let name = document[statement].prefix(while: isPartOfName)
    let separator = document[name.endIndex..<statement.upperBound].prefix { byte in
      byte.isBlank || byte == UInt8(ascii: "=")
    }
    guard !name.isEmpty, !separator.isEmpty else { return nil }
    return SourceEdit(range: separator.indices, replacement: ": ".utf8)
  }

  private static func isPartOfName(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "_")
  }
}
